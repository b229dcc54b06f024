name: h01-delete-dead-then-reassign
about: >-
  While a deletion waits for a dead replica, another topic is reassigned. Requests to reassign or
  expand the deleted topic, or to move a replica to the dead broker, are rejected.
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
