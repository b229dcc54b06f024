name: h24-ibp10-life
about: >-
  Common cluster operations at inter-broker protocol 1.0.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
config:
  inter.broker.protocol.version: "1.0"
steps:
  - 'topic create t [1,2] [2,3]'
  - 'broker stop 2'
  - 'broker start 2'
  - 'reassign t-0 [2,3]'
  - 'elect preferred *'
  - 'topic delete t'
  - 'broker kill 1'
