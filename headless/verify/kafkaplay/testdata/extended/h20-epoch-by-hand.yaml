name: h20-epoch-by-hand
about: >-
  The controller epoch is raised by hand: the next fenced write fails.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [1,2] [2,3]'
  - 'zk set /controller_epoch 7'
  - 'broker kill 3'
  - 'topic create u [2,1]'
  - 'broker start 3'
  - 'broker stop 2'
