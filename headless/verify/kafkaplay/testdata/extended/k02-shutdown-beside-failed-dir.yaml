name: k02-shutdown-beside-failed-dir
about: >-
  Controlled shutdown where one replica of a partition is on a failed log dir and another on a dead broker.
brokers:
  - {id: 1}
  - {id: 2, log_dirs: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [3,2,4] [2,3,4]'
  - 'logdir block 2 0 u-0'
  - 'topic create u [2,3]'
  - 'broker kill 4'
  - 'broker stop 3'
  - 'broker start 3'
  - 'logdir unblock 2 0 u-0'
  - 'broker stop 2'
  - 'broker start 2'
  - 'broker start 4'
  - 'elect preferred *'
