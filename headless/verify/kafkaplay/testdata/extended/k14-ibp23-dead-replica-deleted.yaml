name: k14-ibp23-dead-replica-deleted
about: >-
  Protocol 2.3: deletion waits for a dead replica, the controller moves, the replica returns.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
config:
  inter.broker.protocol.version: "2.3"
steps:
  - 'topic create t [2,3] [3,1]'
  - 'broker kill 3'
  - 'topic delete t'
  - {do: "zk expire 1", winner: 2}
  - 'broker start 3'
  - 'topic create t [3,2]'
