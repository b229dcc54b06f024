name: l26-drawn-211
about: >-
  Randomly generated, protocol 2.6: a leader's session expires, both replicas are paused in turn,
  and partitions are added.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
config:
  inter.broker.protocol.version: "2.6"
steps:
  - {do: 'topic create t [3,4]', quiet_ms: 5000}
  - {do: 'zk expire 3', quiet_ms: 5000}
  - {do: 'broker pause 4', quiet_ms: 5000}
  - {do: 'broker resume 4', quiet_ms: 5000}
  - {do: 'broker pause 3', quiet_ms: 5000}
  - {do: 'broker kill 2', quiet_ms: 5000}
  - {do: 'broker resume 3', quiet_ms: 5000}
  - {do: 'topic add-partitions t [3,1] [1,4]', quiet_ms: 5000}
