name: g19-reassign-many-one-topic
about: >-
  Several partitions of one topic are moved at once, one of them without a live target; it is canceled.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [1,2] [2,3] [3,1]'
  - 'broker pause 4'
  - 'reassign t-0 [2,3] t-1 [4,3] t-2 [1]'
  - 'reassign cancel t-1'
  - 'broker resume 4'
  - 'reassign cancel t-1'
