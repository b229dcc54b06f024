name: h23-ibp22-life
about: >-
  Common cluster operations at inter-broker protocol 2.2, which has broker epochs but no partition
  states in StopReplica.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
config:
  inter.broker.protocol.version: "2.2"
steps:
  - 'topic create t [1,2] [2,3]'
  - 'broker stop 2'
  - {do: 'broker start 2', quiet_ms: 8000} # until the leaders have announced what they changed
  - {do: 'reassign t-0 [2,3]', quiet_ms: 8000}
  - 'elect preferred *'
  - 'topic delete t'
  - {do: 'zk expire 1', winner: 3}
