name: k10-unclean-by-hand-after-growth
about: >-
  Adding partitions on a dead broker is rejected. Unclean elections are then requested for an
  offline partition and for the partitions that were never added.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3]'
  - 'broker kill 3'
  - 'topic add-partitions t [3,2] [2,3]'
  - 'broker kill 2'
  - 'elect unclean t-0 t-1'
  - 'broker start 3'
  - 'elect preferred t-0'
  - 'elect unclean t-0 t-1 t-2'
  - 'broker start 2'
  - 'elect preferred *'
