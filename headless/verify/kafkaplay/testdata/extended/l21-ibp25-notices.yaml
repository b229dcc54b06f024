name: l21-ibp25-notices
about: >-
  At protocol 2.5, where leaders write ISR changes to ZooKeeper, two brokers die and return in turn.
  The second dies while the controller is paused.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
config:
  inter.broker.protocol.version: "2.5"
steps:
  - {do: 'topic create t [2,3] [3,2] [2,3]', quiet_ms: 5000}
  - {do: 'topic create u [3,2]', quiet_ms: 5000}
  - {do: 'broker kill 3', quiet_ms: 5000}
  - {do: 'broker start 3', quiet_ms: 6000}
  - {do: 'broker pause 1', settle: false}
  - {do: 'broker kill 2', quiet_ms: 6000}
  - {do: 'broker resume 1', quiet_ms: 6000}
  - {do: 'broker start 2', quiet_ms: 6000}
  - {do: 'elect preferred *', quiet_ms: 5000}
