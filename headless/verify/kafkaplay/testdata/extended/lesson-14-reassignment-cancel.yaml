name: lesson-14-reassignment-cancel
about: >-
  A move is canceled before the new replica has joined the ISR. Pausing the leader keeps it from
  catching up.
brokers:
  - {id: 9}
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create orders [1,2]'
  - 'produce orders-0 5'
  - 'broker pause 1'
  - 'reassign orders-0 [3,2]'
  - 'reassign cancel orders-0'
  - 'broker resume 1'
