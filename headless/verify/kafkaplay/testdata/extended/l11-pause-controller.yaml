name: l11-pause-controller
about: >-
  The controller is paused while a broker dies, and again while its own session ends.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3] [3,1]'
  - 'broker pause 1'
  - {do: 'broker kill 3', quiet_ms: 4000}
  - 'broker resume 1'
  - 'broker start 3'
  - {do: 'broker pause 1', settle: false}
  - {do: 'zk expire 1', winner: 2, quiet_ms: 4000}
  - 'broker resume 1'
  - 'elect preferred *'
