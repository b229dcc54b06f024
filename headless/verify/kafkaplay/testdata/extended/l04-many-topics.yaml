name: l04-many-topics
about: >-
  Six topics with nineteen partitions go through a broker restart, preferred elections and a
  failover. Two topics are then deleted together.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create a [1,2,3] [2,3,1]'
  - 'topic create b 3x2'
  - 'topic create c 4x3'
  - 'topic create d [3] [2] [1]'
  - 'topic create e [2,3] [3,2]'
  - 'topic create f 5x2'
  - 'broker kill 2'
  - 'elect preferred *'
  - 'broker start 2'
  - 'elect preferred *'
  - {do: 'zk expire 1', winner: 2}
  - 'topic delete a b'
