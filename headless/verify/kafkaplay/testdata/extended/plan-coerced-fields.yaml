name: plan-coerced-fields
about: >-
  Kafka's JSON parser coerces mistyped fields in /admin/reassign_partitions, but not in
  /admin/preferred_replica_election.
brokers:
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create 7 [1,2] [1,2]'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":7,"partition":" 1 ","replicas":[2,1]}]}'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":null,"partition":0,"replicas":[1]},{"topic":7,"partition":1.9,"replicas":[1,2]}]}'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"7","partition":"","replicas":[2,2,1]}]}'
  - 'zk delete /admin/reassign_partitions'
  - 'zk create /admin/preferred_replica_election {"version":"x","partitions":[{"topic":"7","partition":0,"x":1}]}'
  - 'zk create /admin/preferred_replica_election {"partitions":[{"topic":"7","partition":"0"}]}'
