name: g25-reassign-znode-mixed
about: >-
  /admin/reassign_partitions moves two partitions off a dead broker. One belongs to a topic that is
  waiting to be deleted.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [2,3]'
  - 'topic create u [3,2]'
  - 'broker kill 3'
  - 'topic delete u'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[2,4]},{"topic":"u","partition":0,"replicas":[2,4]}]}'
  - 'broker start 3'
