name: l09-admin-znodes
about: >-
  Reassignment, election and deletion by znodes, while a broker is dead, twice, empty, unreadable.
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
