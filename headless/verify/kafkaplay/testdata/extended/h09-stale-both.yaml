name: h09-stale-both
about: >-
  Two controllers crash in turn. Each fails to restart until its old ZooKeeper session has expired.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [1,2] [2,1]'
  - 'broker crash 1'
  - 'broker start 1'
  - {do: 'zk expire 1', winner: 3}
  - 'broker start 1'
  - 'broker crash 3'
  - 'broker start 3'
  - {do: 'zk expire 3', winner: 2}
  - 'broker start 3'
