# A Kafka incident with its expected effects, replayed by incident_test.go.
title: "All replicas of a partition fail one after another, then return in the wrong order"
source: "KAFKA-5083, KAFKA-3096"
theme: "ISR, offline partitions"
initial:
  brokers: [1, 2, 3, 4]
  controller: 4
  controller_epoch: 1
  config:
    unclean.leader.election.enable: "false"
  topics:
    t-0: {ar: [1, 2, 3], leader: 1, leader_epoch: 0, isr: [1, 2, 3], version: 0}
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
  topic create t [1,2,3]
  until idle
steps:
  - step: 1
    do: "session of broker 3 (follower) expires"
    script: |
      broker kill 3
      until idle
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/0/state -> version 1: leader=1 leader_epoch=1 isr=[1, 2] controller_epoch=1"
      requests:
        - "LeaderAndIsr from 4 (epoch 1) to 1,2: t-0 leader=1 leader_epoch=1 isr=[1, 2] zk_version=1 replicas=[1, 2, 3]"
        - "UpdateMetadata from 4 (epoch 1) to 1,2,4, live brokers [1, 2, 4]: t-0 leader=1 leader_epoch=1 isr=[1, 2] offline=[3]"
        - "UpdateMetadata from 4 (epoch 1) to 1,2,4, live brokers [1, 2, 4]: no partitions"
      state_changes:
        t-0 on 3: OfflineReplica
      metrics: {OfflinePartitionsCount: 0, PreferredReplicaImbalanceCount: 0}
  - step: 2
    do: "session of broker 1 (leader) expires"
    script: |
      broker kill 1
      until idle
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/0/state -> version 2: leader=2 leader_epoch=2 isr=[2] controller_epoch=1"
      requests:
        - "LeaderAndIsr from 4 (epoch 1) to 2: t-0 leader=2 leader_epoch=2 isr=[2] zk_version=2 replicas=[1, 2, 3]"
        - "UpdateMetadata from 4 (epoch 1) to 2,4, live brokers [2, 4]: t-0 leader=2 leader_epoch=2 isr=[2] offline=[1, 3]"
        - "LeaderAndIsr from 4 (epoch 1) to 2: t-0 leader=2 leader_epoch=2 isr=[2] zk_version=2 replicas=[1, 2, 3]"
        - "UpdateMetadata from 4 (epoch 1) to 2,4, live brokers [2, 4]: t-0 leader=2 leader_epoch=2 isr=[2] offline=[1, 3]"
      state_changes:
        t-0 on 1: OfflineReplica
      metrics: {OfflinePartitionsCount: 0, PreferredReplicaImbalanceCount: 1}
  - step: 3
    do: "session of broker 2 (leader, last in-sync replica) expires"
    script: |
      broker kill 2
      until idle
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/0/state -> version 3: leader=-1 leader_epoch=3 isr=[2] controller_epoch=1"
      requests:
        - "UpdateMetadata from 4 (epoch 1) to 4, live brokers [4]: t-0 leader=-1 leader_epoch=3 isr=[2] offline=[1, 2, 3]"
      state_changes:
        t-0: OfflinePartition
        t-0 on 2: OfflineReplica
      metrics: {OfflinePartitionsCount: 1, PreferredReplicaImbalanceCount: 1}
  - step: 4
    do: "broker 1 registers again"
    script: |
      broker start 1
      until idle
    expect:
      znode_writes: []
      requests:
        - "UpdateMetadata from 4 (epoch 1) to 4, live brokers [1, 4]: no partitions"
        - "UpdateMetadata from 4 (epoch 1) to 1, live brokers [1, 4]: t-0 leader=-1 leader_epoch=3 isr=[2] offline=[2, 3]"
        - "LeaderAndIsr from 4 (epoch 1) to 1: t-0 leader=-1 leader_epoch=3 isr=[2] zk_version=3 replicas=[1, 2, 3]"
        - "UpdateMetadata from 4 (epoch 1) to 1,4, live brokers [1, 4]: t-0 leader=-1 leader_epoch=3 isr=[2] offline=[2, 3]"
      state_changes:
        t-0 on 1: OnlineReplica
      metrics: {OfflinePartitionsCount: 1, PreferredReplicaImbalanceCount: 1}
      note: "broker 1 is live and assigned, but not in the ISR: it must not become leader"
  - step: 5
    do: "broker 3 registers again"
    script: |
      broker start 3
      until idle
    expect:
      znode_writes: []
      requests:
        - "UpdateMetadata from 4 (epoch 1) to 1,4, live brokers [1, 3, 4]: no partitions"
        - "UpdateMetadata from 4 (epoch 1) to 3, live brokers [1, 3, 4]: t-0 leader=-1 leader_epoch=3 isr=[2] offline=[2]"
        - "LeaderAndIsr from 4 (epoch 1) to 3: t-0 leader=-1 leader_epoch=3 isr=[2] zk_version=3 replicas=[1, 2, 3]"
        - "UpdateMetadata from 4 (epoch 1) to 1,3,4, live brokers [1, 3, 4]: t-0 leader=-1 leader_epoch=3 isr=[2] offline=[2]"
      state_changes:
        t-0 on 3: OnlineReplica
      metrics: {OfflinePartitionsCount: 1, PreferredReplicaImbalanceCount: 1}
  - step: 6
    do: "broker 2 registers again"
    script: |
      broker start 2
      until idle
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/0/state -> version 4: leader=2 leader_epoch=4 isr=[2] controller_epoch=1"
      requests:
        - "UpdateMetadata from 4 (epoch 1) to 1,3,4, live brokers [1, 2, 3, 4]: no partitions"
        - "UpdateMetadata from 4 (epoch 1) to 2, live brokers [1, 2, 3, 4]: t-0 leader=-1 leader_epoch=3 isr=[2]"
        - "LeaderAndIsr from 4 (epoch 1) to 2: t-0 leader=-1 leader_epoch=3 isr=[2] zk_version=3 replicas=[1, 2, 3]"
        - "UpdateMetadata from 4 (epoch 1) to 1,2,3,4, live brokers [1, 2, 3, 4]: t-0 leader=-1 leader_epoch=3 isr=[2]"
        - "LeaderAndIsr from 4 (epoch 1) to 1,2,3: t-0 leader=2 leader_epoch=4 isr=[2] zk_version=4 replicas=[1, 2, 3]"
        - "UpdateMetadata from 4 (epoch 1) to 1,2,3,4, live brokers [1, 2, 3, 4]: t-0 leader=2 leader_epoch=4 isr=[2]"
      state_changes:
        t-0: OnlinePartition
        t-0 on 2: OnlineReplica
      metrics: {OfflinePartitionsCount: 0, PreferredReplicaImbalanceCount: 1}
final:
  t-0: {leader: 2, leader_epoch: 4, isr: [2], controller_epoch: 1, version: 4}
