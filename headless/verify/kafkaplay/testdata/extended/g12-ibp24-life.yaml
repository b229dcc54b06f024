name: g12-ibp24-life
about: >-
  Inter-broker protocol 2.4: topic ids, features and AlterIsr do not exist; a broker dies, a topic moves and is deleted.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
config:
  inter.broker.protocol.version: "2.4"
steps:
  - 'topic create t [1,2] [2,3]'
  - 'broker kill 2'
  - 'broker start 2'
  - 'reassign t-0 [1,3]'
  - 'broker stop 3'
  - 'broker start 3'
  - 'topic delete t'
