name: g14-logdir-leader-and-delete
about: >-
  A topic is created while one of its leader's log directories is blocked. Two other topics are
  deleted, one before and one after that broker is killed.
brokers:
  - {id: 1}
  - {id: 2, log_dirs: 2}
  - {id: 3}
steps:
  - 'topic create a [2,3]'
  - 'topic create b [2,1]'
  - 'logdir block 2 1 c-0'
  - 'topic create c [2,3]'
  - 'topic delete b'
  - 'broker kill 2'
  - 'topic delete a'
  - 'logdir unblock 2 1 c-0'
  - 'broker start 2'
