name: lesson-02-startup
about: >-
  The only replica's broker starts, crashes, restarts too soon, restarts after its session has
  expired, and stops.
brokers:
  - {id: 9}
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create orders [2]'
  - 'broker kill 2'
  - 'broker start 2'
  - 'broker crash 2'
  - 'broker start 2'
  - 'zk expire 2'
  - 'broker start 2'
  - 'broker stop 2'
