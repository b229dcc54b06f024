name: l07-ibp011-life
about: >-
  Common cluster operations at inter-broker protocol 0.11.0, whose requests lack the isNew and
  offlineReplicas fields.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
config:
  inter.broker.protocol.version: "0.11.0"
steps:
  - {do: 'topic create t [2,3] [3,2] [1,2]', quiet_ms: 5000}
  - {do: 'broker kill 2', quiet_ms: 5000}
  - {do: 'broker start 2', quiet_ms: 5000}
  - {do: 'topic delete t', quiet_ms: 5000}
  - {do: 'broker stop 3', quiet_ms: 5000}
