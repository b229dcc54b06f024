name: disk-failure-under-new-replica
about: >-
  A replica that a reassignment is still adding becomes the leader, and its log directory fails. The controller
  does not ask about that replica, so it stays the leader.
brokers:
  - {id: 1}
  - {id: 2, log_dirs: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [3,1]'
  - 'broker pause 4'
  - 'reassign t-0 [2,1,4]'
  - 'elect preferred t-0'
  - 'topic create a [2]'
  - 'logdir block 2 0 u-0'
  - 'topic create u [2]'
