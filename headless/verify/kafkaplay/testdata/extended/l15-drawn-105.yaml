name: l15-drawn-105
about: >-
  Randomly generated: four brokers at protocol 2.6 come and go.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
config:
  inter.broker.protocol.version: "2.6"
steps:
  - {do: 'topic create t [3]', quiet_ms: 5000}
  - {do: 'broker kill 3', quiet_ms: 5000}
  - {do: 'broker kill 2', quiet_ms: 5000}
  - {do: 'topic delete t', quiet_ms: 5000}
  - {do: 'broker start 2', quiet_ms: 5000}
  - {do: 'broker pause 4', quiet_ms: 5000}
  - {do: 'broker resume 4', quiet_ms: 5000}
  - {do: 'broker stop 1', winner: 4, quiet_ms: 5000}
  - {do: 'broker stop 4', winner: 2, quiet_ms: 5000}
  - {do: 'broker start 4', quiet_ms: 5000}
  - {do: 'config set brokers/2 background.threads=12', quiet_ms: 5000}
