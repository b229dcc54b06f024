name: lesson-14-reassignment
about: >-
  A partition moves off its leader. The new replica is paused at first, while records arrive.
brokers:
  - {id: 9}
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create orders [1,2]'
  - 'produce orders-0 5'
  - 'broker pause 3'
  - 'reassign orders-0 [3,2]'
  - 'produce orders-0 3'
  - 'broker resume 3'
