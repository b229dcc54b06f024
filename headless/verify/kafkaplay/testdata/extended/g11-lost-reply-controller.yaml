name: g11-lost-reply-controller
about: >-
  The winner of a controller election loses ZooKeeper's response to its creation of /controller.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3]'
  - {do: 'zk lose-reply 2 /controller', settle: false}
  - {do: 'zk delete /controller', winner: 2, quiet_ms: 3500}
  - 'topic create u [3,2]'
