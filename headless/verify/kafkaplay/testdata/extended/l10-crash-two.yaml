name: l10-crash-two
about: >-
  Brokers crash one after another without losing their sessions; a topic is created on one of them.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [2,3,4] [3,4,2] [4,2,3]'
  - 'broker crash 3'
  - 'topic create u [3,2]'
  - 'zk expire 3'
  - 'broker start 3'
  - 'broker crash 4'
  - 'broker start 4'
  - 'zk expire 4'
  - 'broker start 4'
  - 'elect preferred *'
