name: k15-retried-stops
about: >-
  A leader shuts down while its follower is paused; later, the follower shuts down too.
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
