name: k05-ids-downgraded-controller
about: >-
  Topics are changed, created and deleted after a downgrade to a protocol version without topic IDs;
  then a controller that supports them takes over.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [1,2]'
  - 'broker config 1 inter.broker.protocol.version=2.7'
  - 'broker config 2 inter.broker.protocol.version=2.7'
  - 'broker config 3 inter.broker.protocol.version=2.7'
  - 'broker stop 3'
  - 'broker start 3'
  - 'broker stop 2'
  - 'broker start 2'
  - {do: "broker stop 1", winner: 2}
  - 'broker start 1'
  - 'topic create u [2,3]'
  - 'reassign t-0 [1,3]'
  - 'topic add-partitions t [2,3]'
  - 'topic delete t'
  - 'topic create t [3,1]'
  - 'broker config 3 inter.broker.protocol.version=2.8'
  - 'broker stop 3'
  - 'broker start 3'
  - {do: "zk expire 2", winner: 3}
