name: lesson-11-leader-election-unclean
about: >-
  An unclean election chooses a replica with five of the eight records, and the old leader
  returns.
brokers:
  - {id: 9}
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create orders [1,2]'
  - 'produce orders-0 5'
  - 'broker kill 2'
  - 'produce orders-0 3'
  - 'broker kill 1'
  - 'broker start 2'
  - 'elect unclean orders-0'
  - 'broker start 1'
