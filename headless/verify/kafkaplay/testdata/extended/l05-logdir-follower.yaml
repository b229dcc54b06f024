name: l05-logdir-follower
about: >-
  A log directory fails when a topic is created; the topic is then deleted while its other replica
  is dead.
brokers:
  - {id: 1}
  - {id: 2, log_dirs: 2}
  - {id: 3, log_dirs: 2}
steps:
  - 'topic create a [1,2,3] [2,3]'
  - 'logdir block 2 0 b-0'
  - 'topic create b [3,2]'
  - 'broker kill 3'
  - 'topic delete b'
  - 'broker start 3'
  - {do: 'zk delete /controller', winner: 3}
  - 'topic create c [2,3]'
  - 'reassign a-1 [3,1]'
