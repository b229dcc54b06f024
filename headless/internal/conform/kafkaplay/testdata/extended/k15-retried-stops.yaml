name: k15-retried-stops
about: >-
  A broker that leads stops while its controller is frozen, and again when it goes on.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3] [3,2] [2,1]'
  - 'broker pause 3'
  - 'broker stop 2'
  - 'broker resume 3'
  - 'broker start 2'
  - 'reassign t-2 [3,1]'
  - 'broker stop 3'
  - 'broker start 3'
