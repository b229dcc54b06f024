name: g06-shutdown-last-isr
about: >-
  Both replicas of a partition stop cleanly, in order, and return in the wrong order.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3]'
  - 'produce t-0 3'
  - 'broker stop 3'
  - 'broker stop 2'
  - 'broker start 3'
  - 'broker start 2'
