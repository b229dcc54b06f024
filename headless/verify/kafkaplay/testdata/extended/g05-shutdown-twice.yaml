name: g05-shutdown-twice
about: >-
  ControlledShutdown is sent on behalf of a running broker, twice and then with a stale epoch,
  before the broker really stops.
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
