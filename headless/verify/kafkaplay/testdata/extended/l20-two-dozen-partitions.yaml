name: l20-two-dozen-partitions
about: >-
  Twenty-four partitions go through two controller failures, each followed by a preferred election.
  All three topics are then deleted together.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t 12x2'
  - 'topic create u 9x3'
  - 'topic create v 3x1'
  - 'broker kill 1'
  - 'broker start 1'
  - 'elect preferred *'
  - 'broker kill 2'
  - 'broker start 2'
  - 'elect preferred t-10 t-1 u-0 t-4 t-7 u-3'
  - 'topic delete t u v'
