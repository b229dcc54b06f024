name: k06-ibp26-notices-controller-moves
about: >-
  Protocol 2.6: ISRs change while the controller moves; the new one finds the notifications.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
config:
  inter.broker.protocol.version: "2.6"
steps:
  - 'topic create t [2,3] [3,4] [4,2]'
  - 'broker kill 4'
  - {do: "broker start 4", settle: false}
  - {do: "zk expire 1", winner: 3, quiet_ms: 5000}
  - {do: "broker kill 2", quiet_ms: 5000}
  - {do: "broker start 2", settle: false}
  - {do: "zk delete /controller", winner: 4, quiet_ms: 5000}
  - {do: "elect preferred *", quiet_ms: 5000}
