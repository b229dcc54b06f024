name: h05-ibp26-controller-dies
about: >-
  Protocol 2.6: the controller dies while a reassignment waits, ISR changes are announced by znodes.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
config:
  inter.broker.protocol.version: "2.6"
steps:
  - 'topic create t [1,2] [2,3]'
  - 'broker pause 4'
  - 'reassign t-0 [2,4] t-1 [3,4]'
  - {do: 'broker kill 1', winner: 3}
  - 'broker resume 4'
  - 'broker start 1'
  - 'elect preferred *'
  - 'broker stop 3'
  - 'broker start 3'
