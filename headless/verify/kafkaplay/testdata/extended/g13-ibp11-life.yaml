name: g13-ibp11-life
about: >-
  A broker restart, a preferred election and a topic deletion at inter-broker protocol 1.1.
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
