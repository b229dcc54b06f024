# A Kafka incident with its expected effects, replayed by incident_test.go.
title: "Automatic leader rebalance: the threshold, and an unrelated reassignment that blocks it"
source: "KAFKA-10149, KAFKA-9866"
theme: "preferred leader, reassignment"
initial:
  brokers: [1, 2, 3]
  controller: 3
  controller_epoch: 1
  config:
    auto.leader.rebalance.enable: "true (ticks are given as steps)"
    leader.imbalance.per.broker.percentage: "10"
  topics:
    "a-0 .. a-9": {ar: [1, 2], leader: 1, leader_epoch: 0, isr: [1, 2], version: 0}
    "b-0 .. b-9": {ar: [2, 1], leader: 2, leader_epoch: 0, isr: [2, 1], version: 0}
setup: |
  cluster brokers=3,1,2 scope.alterisr.auto=false auto.leader.rebalance.enable=true leader.imbalance.check.interval.seconds=3600
  broker start 3
  until idle
  broker start 1
  until idle
  broker start 2
  until idle
  topic create a [1,2] [1,2] [1,2] [1,2] [1,2] [1,2] [1,2] [1,2] [1,2] [1,2]
  until idle
  topic create b [2,1] [2,1] [2,1] [2,1] [2,1] [2,1] [2,1] [2,1] [2,1] [2,1]
  until idle
steps:
  - step: 1
    do: "prepare: broker 1 stops and returns, rejoins every ISR, then a-0 .. a-8 (not a-9) are moved back by ElectLeaders (preferred)"
    script: |
      broker stop 1
      until idle
      broker start 1
      until idle
      alterisr 3 2 a-0 1 1 [2,1]
      alterisr 3 2 a-1 1 1 [2,1]
      alterisr 3 2 a-2 1 1 [2,1]
      alterisr 3 2 a-3 1 1 [2,1]
      alterisr 3 2 a-4 1 1 [2,1]
      alterisr 3 2 a-5 1 1 [2,1]
      alterisr 3 2 a-6 1 1 [2,1]
      alterisr 3 2 a-7 1 1 [2,1]
      alterisr 3 2 a-8 1 1 [2,1]
      alterisr 3 2 a-9 1 1 [2,1]
      alterisr 3 2 b-0 1 1 [2,1]
      alterisr 3 2 b-1 1 1 [2,1]
      alterisr 3 2 b-2 1 1 [2,1]
      alterisr 3 2 b-3 1 1 [2,1]
      alterisr 3 2 b-4 1 1 [2,1]
      alterisr 3 2 b-5 1 1 [2,1]
      alterisr 3 2 b-6 1 1 [2,1]
      alterisr 3 2 b-7 1 1 [2,1]
      alterisr 3 2 b-8 1 1 [2,1]
      alterisr 3 2 b-9 1 1 [2,1]
      elect preferred a-0 a-1 a-2 a-3 a-4 a-5 a-6 a-7 a-8
    expect:
      metrics: {PreferredReplicaImbalanceCount: 1}
      a-0: {leader: 1, leader_epoch: 2, isr: [2, 1], controller_epoch: 1, version: 3}
      a-9: {leader: 2, leader_epoch: 1, isr: [2, 1], controller_epoch: 1, version: 2}
      b-0: {leader: 2, leader_epoch: 1, isr: [2, 1], controller_epoch: 1, version: 2}
  - step: 2
    do: "rebalance tick: 1 of the 10 partitions that prefer broker 1 is led elsewhere"
    script: |
      clock +5s
      until idle
    expect:
      znode_writes: []
      requests: []
      state_changes: {}
      metrics: {PreferredReplicaImbalanceCount: 1}
      note: "1/10 is not larger than 10 percent: nothing is done"
  - step: 3
    do: "AlterPartitionReassignments b-0 -> [2, 3]; broker 3 never catches up"
    script: |
      reassign b-0 [2,3]
    expect:
      znode_writes:
        - "set /brokers/topics/b -> version 1: 0:[2, 3, 1] adding [3] removing [1]; 1:[2, 1]; 2:[2, 1]; 3:[2, 1]; 4:[2, 1]; 5:[2, 1]; 6:[2, 1]; 7:[2, 1]; 8:[2, 1]; 9:[2, 1]"
        - "set /brokers/topics/b/partitions/0/state -> version 3: leader=2 leader_epoch=2 isr=[2, 1] controller_epoch=1"
      state_changes:
        b-0 on 3: NewReplica
      metrics: {PreferredReplicaImbalanceCount: 1}
      reply: "b-0: NONE"
  - step: 4
    do: "broker 1 stops and returns and rejoins the ISR of a-0 .. a-9"
    script: |
      broker stop 1
      until idle
      broker start 1
      until idle
      alterisr 3 2 a-0 3 4 [2,1]
      alterisr 3 2 a-1 3 4 [2,1]
      alterisr 3 2 a-2 3 4 [2,1]
      alterisr 3 2 a-3 3 4 [2,1]
      alterisr 3 2 a-4 3 4 [2,1]
      alterisr 3 2 a-5 3 4 [2,1]
      alterisr 3 2 a-6 3 4 [2,1]
      alterisr 3 2 a-7 3 4 [2,1]
      alterisr 3 2 a-8 3 4 [2,1]
      alterisr 3 2 a-9 2 3 [2,1]
    expect:
      metrics: {PreferredReplicaImbalanceCount: 10}
      a-0: {leader: 2, leader_epoch: 3, isr: [2, 1], controller_epoch: 1, version: 5}
      a-9: {leader: 2, leader_epoch: 2, isr: [2, 1], controller_epoch: 1, version: 4}
  - step: 5
    do: "rebalance tick: 10 of 10 are led elsewhere and all are electable"
    script: |
      clock +3600s
      until idle
    expect:
      znode_writes: []
      requests: []
      state_changes: {}
      metrics: {PreferredReplicaImbalanceCount: 10}
      note: "no partition is a candidate while any partition of the cluster is being reassigned"
  - step: 6
    do: "the reassignment of b-0 is canceled (null target)"
    script: |
      reassign cancel b-0
    expect:
      znode_writes:
        - "set /brokers/topics/b -> version 2: 0:[2, 1]; 1:[2, 1]; 2:[2, 1]; 3:[2, 1]; 4:[2, 1]; 5:[2, 1]; 6:[2, 1]; 7:[2, 1]; 8:[2, 1]; 9:[2, 1]"
        - "set /brokers/topics/b/partitions/0/state -> version 5: leader=2 leader_epoch=4 isr=[2] controller_epoch=1"
        - "set /brokers/topics/b -> version 3: 0:[2, 1]; 1:[2, 1]; 2:[2, 1]; 3:[2, 1]; 4:[2, 1]; 5:[2, 1]; 6:[2, 1]; 7:[2, 1]; 8:[2, 1]; 9:[2, 1]"
      state_changes:
        b-0 on 3: NonExistentReplica (forgotten)
      metrics: {PreferredReplicaImbalanceCount: 10}
      reply: "b-0: NONE"
  - step: 7
    do: "rebalance tick"
    script: |
      clock +3600s
      until idle
    expect:
      state_changes: {}
      metrics: {PreferredReplicaImbalanceCount: 0}
      a-0: {leader: 1, leader_epoch: 4, isr: [2, 1], controller_epoch: 1, version: 6}
      a-9: {leader: 1, leader_epoch: 3, isr: [2, 1], controller_epoch: 1, version: 5}
      note: "all ten move in one batch: one LeaderAndIsr request per broker"
final:
  a-0: {leader: 1, leader_epoch: 4, isr: [2, 1], controller_epoch: 1, version: 6}
  a-9: {leader: 1, leader_epoch: 3, isr: [2, 1], controller_epoch: 1, version: 5}
  b-0: {leader: 2, leader_epoch: 4, isr: [2], controller_epoch: 1, version: 5}
