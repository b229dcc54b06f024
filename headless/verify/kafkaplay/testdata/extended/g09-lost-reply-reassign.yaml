name: g09-lost-reply-reassign
about: >-
  ZooKeeper's response to the topic znode write that starts a reassignment is lost.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [2,3]'
  - {do: 'zk lose-reply 1 /brokers/topics/t', settle: false}
  - {do: 'reassign t-0 [3,4]', quiet_ms: 3500}
  - 'topic create u [2,3]'
