name: g05-shutdown-twice
about: >-
  Controlled shutdown is asked for in the name of a broker that goes on; twice; with a stale epoch; then it really stops.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3] [3,2]'
  - 'topic create s [2]'
  - 'request shutdown 2'
  - 'request shutdown 2'
  - 'request shutdown 2 E2.0'
  - 'broker stop 2'
  - 'broker start 2'
