name: l09-admin-znodes
about: >-
  A reassignment and an election are requested through /admin znodes while a broker is dead. An
  empty plan, a malformed plan and deletions of an unknown and an existing topic follow.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3] [3,1]'
  - 'broker kill 3'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,3]},{"topic":"t","partition":1,"replicas":[1,2]}]}'
  - 'zk create /admin/preferred_replica_election {"version":1,"partitions":[{"topic":"t","partition":0},{"topic":"t","partition":1},{"topic":"q","partition":0}]}'
  - 'zk set /admin/reassign_partitions {"version":1,"partitions":[]}'
  - 'broker start 3'
  - 'zk create /admin/reassign_partitions junk'
  - 'zk create /admin/delete_topics/nope'
  - 'zk create /admin/delete_topics/t'
