name: plan-quoted-second-replica
about: >-
  A reassignment plan with a quoted broker ID after a valid one fails only after the leader epoch
  has been raised.
brokers:
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create a [1]'
  - 'topic create b [1,2]'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[1,"2"]}]}'
  - 'topic create c [1]'
  - 'reassign a-0 [1]'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"b","partition":0,"replicas":[2,1]}]}'
