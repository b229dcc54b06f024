name: l17-drawn-119
about: >-
  Randomly generated: a topic's creation is rejected, so requests to elect leaders for it, expand
  it, reassign it and configure it fail.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [1] [3,1] [2] [1,2]'
  - 'elect unclean t-0'
  - 'elect preferred *'
  - 'topic add-partitions t [2] [2]'
  - 'reassign t-0 [3]'
  - 'topic add-partitions t [3] [2]'
  - 'broker kill 2'
  - 'config set topics/t max.message.bytes=3458'
  - 'broker start 2'
  - 'topic create u [1,3] [3,1] [3,1] [2,3]'
