name: h12-controller-paused
about: >-
  Deletion, reassignment and election znodes are written while the controller is paused, then its session ends.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [1,2] [2,3]'
  - 'topic create d [2,3]'
  - 'broker pause 1'
  - 'zk create /admin/delete_topics/d'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"t","partition":1,"replicas":[3,2]}]}'
  - 'zk create /admin/preferred_replica_election {"version":1,"partitions":[{"topic":"t","partition":0},{"topic":"t","partition":1}]}'
  - {do: 'zk expire 1', winner: 2}
  - 'broker resume 1'
