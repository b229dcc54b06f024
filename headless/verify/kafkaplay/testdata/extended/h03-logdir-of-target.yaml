name: h03-logdir-of-target
about: >-
  A log directory is blocked on a reassignment target that has two, and then on a leader that has
  only one.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3, log_dirs: 2}
steps:
  - 'topic create t [1,2] [2,1]'
  - 'logdir block 3 0 t-0'
  - 'reassign t-0 [1,3]'
  - 'broker stop 3'
  - 'logdir unblock 3 0 t-0'
  - 'broker start 3'
  - 'logdir block 2 0 u-0'
  - 'topic create u [2,3]'
  - 'topic delete u'
  - 'broker kill 2'
  - 'broker start 2'
