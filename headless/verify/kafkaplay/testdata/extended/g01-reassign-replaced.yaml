name: g01-reassign-replaced
about: >-
  A reassignment that waits for its target is replaced by another one, then by the original replicas.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [1,2]'
  - 'produce t-0 5'
  - 'broker pause 4'
  - 'reassign t-0 [1,4]'
  - 'reassign t-0 [3,2]'
  - 'reassign t-0 [1,2]'
  - 'broker resume 4'
