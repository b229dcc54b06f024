name: g21-znode-by-hand
about: >-
  The operator writes what only Kafka writes: a state znode, a topic znode with one more partition, a broken topic znode.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3]'
  - 'zk set /brokers/topics/t/partitions/0/state {"controller_epoch":1,"leader":3,"version":1,"leader_epoch":7,"isr":[3]}'
  - 'broker kill 3'
  - 'broker start 3'
  - 'zk delete /brokers/topics/t/partitions/0/state'
  - {do: 'zk delete /controller', winner: 2}
