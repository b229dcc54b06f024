name: g13-ibp11-life
about: >-
  Inter-broker protocol 1.1: the oldest StopReplica and LeaderAndIsr in use here.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
config:
  inter.broker.protocol.version: "1.1"
steps:
  - 'topic create t [1,2] [2,3]'
  - 'broker kill 2'
  - 'broker start 2'
  - 'elect preferred *'
  - 'topic delete t'
