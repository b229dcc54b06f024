name: plan-float-replicas
about: >-
  A reassignment plan has broker IDs such as 2.0, which Scala treats as equal to 2 but cannot unbox
  to an Int.
brokers:
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create a [1,2] [1,2] [1,2]'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[2.0,1.0]}]}'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"a","partition":1,"replicas":[1,2.0]}]}'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"a","partition":2,"replicas":[2,1.0]}]}'
