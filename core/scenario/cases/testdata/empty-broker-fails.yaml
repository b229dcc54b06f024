# A Kafka incident with its expected effects, replayed by incident_test.go.
title: "A broker without replicas dies while some other partition is offline"
source: "KAFKA-13225"
theme: "metadata propagation"
initial:
  brokers: [1, 2, 3, 4]
  controller: 4
  controller_epoch: 1
  topics:
    t-0: {ar: [1], leader: 1, leader_epoch: 0, isr: [1], version: 0}
    u-0: {ar: [2, 4], leader: 2, leader_epoch: 0, isr: [2, 4], version: 0}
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
  topic create t [1]
  until idle
  topic create u [2,4]
  until idle
steps:
  - step: 1
    do: "session of broker 1 expires: t-0 goes offline"
    script: |
      broker kill 1
      until idle
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/0/state -> version 1: leader=-1 leader_epoch=1 isr=[1] controller_epoch=1"
      requests:
        - "UpdateMetadata from 4 (epoch 1) to 2,3,4, live brokers [2, 3, 4]: t-0 leader=-1 leader_epoch=1 isr=[1] offline=[1]"
      state_changes:
        t-0: OfflinePartition
        t-0 on 1: OfflineReplica
      metrics: {OfflinePartitionsCount: 1}
  - step: 2
    do: "session of broker 3 (hosts no replica) expires"
    script: |
      broker kill 3
      until idle
    expect:
      znode_writes: []
      requests: []
      state_changes: {}
      metrics: {OfflinePartitionsCount: 1}
      note: "no request at all is sent: the explicit UpdateMetadata is skipped because an offline leader exists somewhere, and no partition changed. Brokers 2 and 4 keep broker 3 in their list of live brokers"
  - step: 3
    do: "session of broker 2 (leader of u-0) expires"
    script: |
      broker kill 2
      until idle
    expect:
      znode_writes:
        - "set /brokers/topics/u/partitions/0/state -> version 1: leader=4 leader_epoch=1 isr=[4] controller_epoch=1"
      requests:
        - "LeaderAndIsr from 4 (epoch 1) to 4: u-0 leader=4 leader_epoch=1 isr=[4] zk_version=1 replicas=[2, 4]"
        - "UpdateMetadata from 4 (epoch 1) to 4, live brokers [4]: u-0 leader=4 leader_epoch=1 isr=[4] offline=[2]"
        - "LeaderAndIsr from 4 (epoch 1) to 4: u-0 leader=4 leader_epoch=1 isr=[4] zk_version=1 replicas=[2, 4]"
        - "UpdateMetadata from 4 (epoch 1) to 4, live brokers [4]: u-0 leader=4 leader_epoch=1 isr=[4] offline=[2]"
      state_changes:
        u-0 on 2: OfflineReplica
      metrics: {OfflinePartitionsCount: 1}
      note: "the next change that sends UpdateMetadata for any reason repairs the list"
final:
  t-0: {leader: -1, leader_epoch: 1, isr: [1], controller_epoch: 1, version: 1}
  u-0: {leader: 4, leader_epoch: 1, isr: [4], controller_epoch: 1, version: 1}
