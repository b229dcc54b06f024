# A Kafka incident with its expected effects, replayed by incident_test.go.
title: "Every step of one reassignment: znodes, epochs, requests"
source: "KAFKA-9212, KAFKA-9672, KAFKA-10314"
theme: "reassignment"
initial:
  brokers: [1, 2, 3, 4, 5]
  controller: 5
  controller_epoch: 1
  topics:
    t-0: {ar: [1, 2], leader: 1, leader_epoch: 0, isr: [1, 2], version: 0}
    t-1: {ar: [2, 1], leader: 2, leader_epoch: 0, isr: [2, 1], version: 0}
setup: |
  cluster brokers=5,1,2,3,4 scope.alterisr.auto=false auto.leader.rebalance.enable=false
  broker start 5
  until idle
  broker start 1
  until idle
  broker start 2
  until idle
  broker start 3
  until idle
  broker start 4
  until idle
  topic create t [1,2] [2,1]
  until idle
steps:
  - step: 1
    do: "AlterPartitionReassignments t-0 -> [3, 4]"
    script: |
      reassign t-0 [3,4]
    expect:
      znode_writes:
        - "set /brokers/topics/t -> version 1: 0:[3, 4, 1, 2] adding [3, 4] removing [1, 2]; 1:[2, 1]"
        - "set /brokers/topics/t/partitions/0/state -> version 1: leader=1 leader_epoch=1 isr=[1, 2] controller_epoch=1"
      requests:
        - "LeaderAndIsr from 5 (epoch 1) to 1,2: t-0 leader=1 leader_epoch=1 isr=[1, 2] zk_version=1 replicas=[3, 4, 1, 2] adding=[3, 4] removing=[1, 2]"
        - "LeaderAndIsr from 5 (epoch 1) to 3,4: t-0 leader=1 leader_epoch=1 isr=[1, 2] zk_version=1 replicas=[3, 4, 1, 2] adding=[3, 4] removing=[1, 2] isNew"
        - "UpdateMetadata from 5 (epoch 1) to 1,2,3,4,5, live brokers [1, 2, 3, 4, 5]: t-0 leader=1 leader_epoch=1 isr=[1, 2]"
        - "LeaderAndIsr from 5 (epoch 1) to 3: t-0 leader=1 leader_epoch=1 isr=[1, 2] zk_version=1 replicas=[3, 4, 1, 2] adding=[3, 4] removing=[1, 2] isNew"
        - "UpdateMetadata from 5 (epoch 1) to 1,2,3,4,5, live brokers [1, 2, 3, 4, 5]: t-0 leader=1 leader_epoch=1 isr=[1, 2]"
        - "LeaderAndIsr from 5 (epoch 1) to 4: t-0 leader=1 leader_epoch=1 isr=[1, 2] zk_version=1 replicas=[3, 4, 1, 2] adding=[3, 4] removing=[1, 2] isNew"
        - "UpdateMetadata from 5 (epoch 1) to 1,2,3,4,5, live brokers [1, 2, 3, 4, 5]: t-0 leader=1 leader_epoch=1 isr=[1, 2]"
      state_changes:
        t-0 on 3: NewReplica
        t-0 on 4: NewReplica
      metrics: {PreferredReplicaImbalanceCount: 0}
      reply: "t-0: NONE"
      note: "isNew is true only for the brokers being added; UpdateMetadata already shows leader_epoch 1"
  - step: 2
    do: "leader 1 proposes isr [1, 2, 3] (AlterIsr)"
    script: |
      alterisr 5 1 t-0 1 1 [1,2,3]
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/0/state -> version 2: leader=1 leader_epoch=1 isr=[1, 2, 3] controller_epoch=1"
      requests:
        - "UpdateMetadata from 5 (epoch 1) to 1,2,3,4,5, live brokers [1, 2, 3, 4, 5]: t-0 leader=1 leader_epoch=1 isr=[1, 2, 3]"
      state_changes: {}
      metrics: {PreferredReplicaImbalanceCount: 1}
      reply: "t-0: leader=1 leader_epoch=1 isr=[1, 2, 3] version=2"
      note: "a successful ISR change does not change the leader epoch"
  - step: 3
    do: "leader 1 proposes isr [1, 2, 3, 4] (AlterIsr)"
    script: |
      alterisr 5 1 t-0 1 2 [1,2,3,4]
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/0/state -> version 3: leader=1 leader_epoch=1 isr=[1, 2, 3, 4] controller_epoch=1"
        - "set /brokers/topics/t/partitions/0/state -> version 4: leader=3 leader_epoch=2 isr=[1, 2, 3, 4] controller_epoch=1"
        - "set /brokers/topics/t/partitions/0/state -> version 5: leader=3 leader_epoch=3 isr=[2, 3, 4] controller_epoch=1"
        - "set /brokers/topics/t/partitions/0/state -> version 6: leader=3 leader_epoch=4 isr=[3, 4] controller_epoch=1"
        - "set /brokers/topics/t -> version 2: 0:[3, 4]; 1:[2, 1]"
      requests:
        - "UpdateMetadata from 5 (epoch 1) to 1,2,3,4,5, live brokers [1, 2, 3, 4, 5]: t-0 leader=1 leader_epoch=1 isr=[1, 2, 3, 4]"
        - "LeaderAndIsr from 5 (epoch 1) to 3,4: t-0 leader=3 leader_epoch=2 isr=[1, 2, 3, 4] zk_version=4 replicas=[3, 4]"
        - "UpdateMetadata from 5 (epoch 1) to 1,2,3,4,5, live brokers [1, 2, 3, 4, 5]: t-0 leader=3 leader_epoch=2 isr=[1, 2, 3, 4]"
        - "LeaderAndIsr from 5 (epoch 1) to 3,4: t-0 leader=3 leader_epoch=4 isr=[3, 4] zk_version=6 replicas=[3, 4]"
        - "UpdateMetadata from 5 (epoch 1) to 1,2,3,4,5, live brokers [1, 2, 3, 4, 5]: t-0 leader=3 leader_epoch=4 isr=[3, 4]"
        - "StopReplica from 5 (epoch 1) to 1: t-0 leader_epoch=2 delete=no"
        - "StopReplica from 5 (epoch 1) to 2: t-0 leader_epoch=3 delete=no"
        - "StopReplica from 5 (epoch 1) to 1,2: t-0 leader_epoch=4 delete=yes"
        - "UpdateMetadata from 5 (epoch 1) to 1,2,3,4,5, live brokers [1, 2, 3, 4, 5]: t-0 leader=3 leader_epoch=4 isr=[3, 4]"
      state_changes:
        t-0 on 3: OnlineReplica
        t-0 on 4: OnlineReplica
        t-0 on 1: NonExistentReplica (forgotten)
        t-0 on 2: NonExistentReplica (forgotten)
      metrics: {PreferredReplicaImbalanceCount: 0}
      reply: "t-0: leader=1 leader_epoch=1 isr=[1, 2, 3, 4] version=3"
      note: "the target set is now in sync: the reassignment completes inside this event. The two ISR removals may happen in either order, so the middle ISR may be [1, 3, 4] or [2, 3, 4] and the StopReplica (no delete) epochs of brokers 1 and 2 may be swapped; the end state is the same"
final:
  t-0: {leader: 3, leader_epoch: 4, isr: [3, 4], controller_epoch: 1, version: 6}
  t-1: {leader: 2, leader_epoch: 0, isr: [2, 1], controller_epoch: 1, version: 0}
  "/brokers/topics/t": "0:[3, 4]; 1:[2, 1] (version 2)"
