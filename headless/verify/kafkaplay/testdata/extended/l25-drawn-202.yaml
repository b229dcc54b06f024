name: l25-drawn-202
about: >-
  Randomly generated, protocol 2.4: a preferred election gets no response for a partition that was
  created on a dead broker.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
  - {id: 5}
config:
  inter.broker.protocol.version: "2.4"
steps:
  - {do: 'topic create t [2] [4,1,2] [4,1] [3,2,1]', quiet_ms: 5000}
  - {do: 'config set topics/t max.message.bytes=6353', quiet_ms: 5000}
  - {do: 'topic add-partitions t [4] [3]', quiet_ms: 5000}
  - {do: 'broker kill 2', quiet_ms: 5000}
  - {do: 'topic create u [2] [2] [3] config unclean.leader.election.enable=true', quiet_ms: 5000}
  - {do: 'elect preferred u-0', quiet_ms: 5000}
  - {do: 'broker start 2', quiet_ms: 5000}
  - {do: 'broker kill 4', quiet_ms: 5000}
  - {do: 'broker start 4', quiet_ms: 5000}
  - {do: 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2]}]}', quiet_ms: 5000}
  - {do: 'broker bounce 4', quiet_ms: 5000}
