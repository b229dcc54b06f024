name: g07-add-partitions-while-deleting
about: >-
  A deletion waits for a dead replica; partitions are added to that topic and to another one.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3]'
  - 'topic create u [1,2]'
  - 'broker kill 3'
  - 'topic delete t'
  - 'topic add-partitions t [2,1]'
  - 'topic add-partitions u [2,1]'
  - 'topic create t [1,2]'
  - 'broker start 3'
