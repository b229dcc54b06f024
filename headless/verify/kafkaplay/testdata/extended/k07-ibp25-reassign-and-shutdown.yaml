name: k07-ibp25-reassign-and-shutdown
about: >-
  Protocol 2.5: a replica leaves by reassignment while brokers stop and start.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
config:
  inter.broker.protocol.version: "2.5"
steps:
  - 'topic create t [1,2] [2,3]'
  - 'broker stop 3'
  - 'reassign t-0 [3,4] t-1 [4,1]'
  - {do: "broker start 3", quiet_ms: 5000}
  - {do: "broker stop 2", quiet_ms: 5000}
  - 'topic delete t'
  - {do: "broker start 2", quiet_ms: 5000}
