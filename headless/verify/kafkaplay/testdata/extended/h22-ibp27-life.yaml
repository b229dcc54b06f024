name: h22-ibp27-life
about: >-
  Common cluster operations at inter-broker protocol 2.7, which has AlterIsr but no topic IDs.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
config:
  inter.broker.protocol.version: "2.7"
steps:
  - 'topic create t [1,2] [2,3]'
  - 'broker kill 2'
  - 'broker start 2'
  - 'reassign t-0 [2,3]'
  - 'elect preferred *'
  - 'topic delete t'
  - 'broker stop 1'
