name: deletion-waits-for-leaderless-reassignment
about: >-
  A deletion starts during a reassignment and removes the leader. After a failover, the deletion waits
  for the reassignment, which cannot finish without a leader.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
start: [1, 2]
quiet_ms: 3000
steps:
  - 'topic create t [3,1]'
  - 'reassign t-0 [2,3,1]'
  - 'topic delete t'
  - 'broker pause 1'
  - 'broker start 3'
  - {do: 'zk delete /controller', winner: 2}
  - 'broker resume 1'
