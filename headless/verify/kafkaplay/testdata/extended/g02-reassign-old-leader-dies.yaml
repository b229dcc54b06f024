name: g02-reassign-old-leader-dies
about: >-
  The leader, which a pending reassignment would remove, dies; the target responds later.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [2,3]'
  - 'produce t-0 5'
  - 'broker pause 4'
  - 'reassign t-0 [3,4]'
  - 'broker kill 2'
  - 'broker resume 4'
  - 'broker start 2'
