name: h01-delete-dead-then-reassign
about: >-
  A deletion waits for a dead replica; other topics, and the topic itself, are reassigned meanwhile; then the broker returns.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create d [1,2] [2,3]'
  - 'topic create t [1,2] [3,4]'
  - 'broker kill 2'
  - 'topic delete d'
  - 'reassign t-0 [1,3]'
  - 'reassign d-0 [1,3]'
  - 'topic add-partitions d [1,3]'
  - 'reassign t-1 [2,4]'
  - 'broker start 2'
