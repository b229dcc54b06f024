name: h08-partitions-while-down
about: >-
  Adding partitions with a replica on a dead broker is rejected, but creating such a topic succeeds.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [1,2]'
  - 'broker kill 3'
  - 'topic add-partitions t [1,3] [2,3]'
  - 'topic add-partitions t [3,1]'
  - 'topic create u [3,2]'
  - 'broker start 3'
  - 'broker kill 2'
  - 'topic add-partitions t [2,3]'
  - 'broker start 2'
  - 'elect preferred *'
