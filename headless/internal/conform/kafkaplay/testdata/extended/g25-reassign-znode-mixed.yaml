name: g25-reassign-znode-mixed
about: >-
  The legacy znode asks for a topic that is deleted meanwhile, a duplicate, and a move that is already done.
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
