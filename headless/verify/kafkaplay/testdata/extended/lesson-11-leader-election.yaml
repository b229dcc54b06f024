name: lesson-11-leader-election
about: >-
  One partition goes through all four election strategies. Pausing the leader keeps the preferred
  replica out of the ISR, and a second request stands in for the rebalancing timer.
brokers:
  - {id: 9}
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create orders [1,2,3]'
  - 'broker kill 2'
  - 'broker start 2'
  - 'broker kill 1'
  - 'broker pause 2'
  - 'broker start 1'
  - 'elect preferred orders-0'
  - 'broker resume 2'
  - 'elect preferred orders-0'
  - 'broker stop 1'
  - 'reassign orders-0 [9,3]'
