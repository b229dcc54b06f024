name: h14-shutdown-requests
about: >-
  ControlledShutdown is sent on behalf of running brokers, including the controller, and a dead one.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3] [3,2] [1,2]'
  - 'request shutdown 2'
  - 'request shutdown 3'
  - 'elect preferred *'
  - 'broker kill 3'
  - 'request shutdown 3'
  - 'request shutdown 1'
  - 'broker start 3'
  - 'broker stop 1'
