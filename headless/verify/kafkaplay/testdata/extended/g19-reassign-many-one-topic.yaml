name: g19-reassign-many-one-topic
about: >-
  Three partitions of one topic are reassigned at once. The move to a paused broker is canceled, and
  a second cancellation is rejected.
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
