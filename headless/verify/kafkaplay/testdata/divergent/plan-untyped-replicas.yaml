name: plan-untyped-replicas
about: >-
  Reassignment plans list fractions, large numbers, booleans, lists, objects and null as replicas.
brokers:
  - {id: 1}
steps:
  - 'topic create a [1] [1] [1] [1] [1]'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[1.0]}]}'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"a","partition":1,"replicas":[2.50,4294967297]}]}'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"a","partition":2,"replicas":[true,[1],{"id":1}]}]}'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"a","partition":3,"replicas":[null]}]}'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"a","partition":4,"replicas":[1,null]}]}'
