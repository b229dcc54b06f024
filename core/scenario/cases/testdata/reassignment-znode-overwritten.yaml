# A Kafka incident with its expected effects, replayed by incident_test.go.
title: "/admin/reassign_partitions is overwritten while a reassignment runs"
source: "KAFKA-9478"
theme: "watches, reassignment"
initial:
  brokers: [1, 2, 3, 4]
  controller: 4
  controller_epoch: 1
  topics:
    t-0: {ar: [1, 2], leader: 1, leader_epoch: 0, isr: [1, 2], version: 0}
    t-1: {ar: [2, 1], leader: 2, leader_epoch: 0, isr: [2, 1], version: 0}
setup: |
  cluster brokers=4,1,2,3 scope.alterisr.auto=false auto.leader.rebalance.enable=false
  broker start 4
  until idle
  broker start 1
  until idle
  broker start 2
  until idle
  broker start 3
  until idle
  topic create t [1,2] [2,1]
  until idle
steps:
  - step: 1
    do: "/admin/reassign_partitions is created: t-0 -> [1, 3]"
    script: |
      zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,3]}]}
      until idle
    expect:
      znode_writes:
        - "set /brokers/topics/t -> version 1: 0:[1, 3, 2] adding [3] removing [2]; 1:[2, 1]"
        - "set /brokers/topics/t/partitions/0/state -> version 1: leader=1 leader_epoch=1 isr=[1, 2] controller_epoch=1"
      state_changes:
        t-0 on 3: NewReplica
  - step: 2
    do: "a tool overwrites the znode: t-0 -> [2, 3], t-1 -> [2, 3]"
    script: |
      zk set /admin/reassign_partitions {"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[2,3]},{"topic":"t","partition":1,"replicas":[2,3]}]}
      until idle
    expect:
      znode_writes: []
      requests: []
      state_changes: {}
      note: "a data change is not an event for this znode; the one-time watch is used up and not set again"
  - step: 3
    do: "leader 1 proposes isr [1, 2, 3] for t-0 (AlterIsr): the first reassignment completes"
    script: |
      alterisr 4 1 t-0 1 1 [1,2,3]
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/0/state -> version 2: leader=1 leader_epoch=1 isr=[1, 2, 3] controller_epoch=1"
        - "set /brokers/topics/t/partitions/0/state -> version 3: leader=1 leader_epoch=2 isr=[1, 2, 3] controller_epoch=1"
        - "set /brokers/topics/t/partitions/0/state -> version 4: leader=1 leader_epoch=3 isr=[1, 3] controller_epoch=1"
        - "set /brokers/topics/t -> version 2: 0:[1, 3]; 1:[2, 1]"
        - "set /admin/reassign_partitions -> version 2: t-0 -> [2, 3]; t-1 -> [2, 3]"
      state_changes:
        t-0 on 3: OnlineReplica
        t-0 on 2: NonExistentReplica (forgotten)
      reply: "t-0: leader=1 leader_epoch=1 isr=[1, 2, 3] version=2"
      note: "an entry is removed from the znode only if partition and replica list both equal the finished reassignment; [2, 3] is not [1, 3], so both entries stay and nothing will act on them"
  - step: 4
    do: "the operator deletes /controller; broker 1 wins the election"
    script: |
      hold 2
      hold 3
      hold 4
      zk delete /controller
      until controller[1].isActive
      release 2
      release 3
      release 4
      until idle
    expect:
      znode_writes:
        - "create /controller: brokerid=1 (ephemeral)"
        - "set /controller_epoch -> version 2: 2"
        - "set /brokers/topics/t -> version 3: 0:[2, 3, 1] adding [2] removing [1]; 1:[2, 1]"
        - "set /brokers/topics/t/partitions/0/state -> version 5: leader=1 leader_epoch=4 isr=[1, 3] controller_epoch=2"
        - "set /brokers/topics/t -> version 4: 0:[2, 3, 1] adding [2] removing [1]; 1:[2, 3, 1] adding [3] removing [1]"
        - "set /brokers/topics/t/partitions/1/state -> version 1: leader=2 leader_epoch=1 isr=[2, 1] controller_epoch=2"
      state_changes:
        t-0 on 2: NewReplica
        t-1 on 3: NewReplica
      note: "the new controller reads the znode and starts both entries. A real Kafka starts t-1 first (hash order): its version 3 is 0:[1, 3]; 1:[2, 3, 1] adding [3] removing [1], version 4 as here"
final:
  t-0: {leader: 1, leader_epoch: 4, isr: [1, 3], controller_epoch: 2, version: 5}
  t-1: {leader: 2, leader_epoch: 1, isr: [2, 1], controller_epoch: 2, version: 1}
  "/brokers/topics/t": "0:[2, 3, 1] adding [2] removing [1]; 1:[2, 3, 1] adding [3] removing [1] (version 4)"
  "/admin/reassign_partitions": "t-0 -> [2, 3]; t-1 -> [2, 3] (version 2)"
