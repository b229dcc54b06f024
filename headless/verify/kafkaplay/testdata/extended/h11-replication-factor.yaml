name: h11-replication-factor
about: >-
  Creating a topic with unequal replica counts is rejected, so every later attempt to change its
  replication factor fails.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [1] [2] [3,4]'
  - 'reassign t-0 [1,2,3] t-1 [2,3] t-2 [3,4,1,2]'
  - 'reassign t-0 [3] t-2 [1,2]'
  - 'broker pause 4'
  - 'reassign t-1 [2,3,4]'
  - 'reassign t-1 [2,4]'
  - 'reassign cancel t-1'
  - 'broker resume 4'
  - 'reassign t-1 [4]'
  - 'elect preferred *'
