name: plan-null-replicas
about: >-
  One entry with null replicas fails a whole reassignment plan, whose znode stays in place.
brokers:
  - {id: 1}
steps:
  - 'topic create a [1]'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[1]},{"topic":"b","partition":0,"replicas":null}]}'
  - 'zk delete /admin/reassign_partitions'
