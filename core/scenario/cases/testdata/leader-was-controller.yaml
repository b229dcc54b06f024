# A Kafka incident with its expected effects, replayed by incident_test.go.
title: "The dead leader was also the controller"
source: "KAFKA-3143"
theme: "controller failover, leader epoch"
initial:
  brokers: [1, 2, 3, 4]
  controller: 1
  controller_epoch: 1
  topics:
    t-0: {ar: [1, 2, 3], leader: 1, leader_epoch: 0, isr: [1, 2, 3], version: 0}
setup: |
  cluster brokers=1,2,3,4 scope.alterisr.auto=false auto.leader.rebalance.enable=false
  broker start 1
  until idle
  broker start 2
  until idle
  broker start 3
  until idle
  broker start 4
  until idle
  topic create t [1,2,3]
  until idle
steps:
  - step: 1
    do: "session of broker 1 (controller and leader) expires; broker 2 wins the election"
    script: |
      hold 3
      hold 4
      broker kill 1
      until controller[2].isActive
      release 3
      release 4
      until idle
    expect:
      znode_writes:
        - "create /controller: brokerid=2 (ephemeral)"
        - "set /controller_epoch -> version 2: 2"
        - "set /brokers/topics/t/partitions/0/state -> version 1: leader=-1 leader_epoch=1 isr=[2, 3] controller_epoch=2"
        - "set /brokers/topics/t/partitions/0/state -> version 2: leader=2 leader_epoch=2 isr=[2, 3] controller_epoch=2"
      requests:
        - "UpdateMetadata from 2 (epoch 2) to 2,3,4, live brokers [2, 3, 4]: no partitions"
        - "LeaderAndIsr from 2 (epoch 2) to 2,3: t-0 leader=1 leader_epoch=0 isr=[1, 2, 3] zk_version=0 replicas=[1, 2, 3]"
        - "UpdateMetadata from 2 (epoch 2) to 2,3,4, live brokers [2, 3, 4]: t-0 leader=1 leader_epoch=0 isr=[1, 2, 3] offline=[1]"
        - "LeaderAndIsr from 2 (epoch 2) to 2,3: t-0 leader=-1 leader_epoch=1 isr=[2, 3] zk_version=1 replicas=[1, 2, 3]"
        - "UpdateMetadata from 2 (epoch 2) to 2,3,4, live brokers [2, 3, 4]: t-0 leader=-1 leader_epoch=1 isr=[2, 3] offline=[1]"
        - "LeaderAndIsr from 2 (epoch 2) to 2,3: t-0 leader=2 leader_epoch=2 isr=[2, 3] zk_version=2 replicas=[1, 2, 3]"
        - "UpdateMetadata from 2 (epoch 2) to 2,3,4, live brokers [2, 3, 4]: t-0 leader=2 leader_epoch=2 isr=[2, 3] offline=[1]"
      state_changes:
        t-0 on 1: OfflineReplica
      metrics: {OfflinePartitionsCount: 0, PreferredReplicaImbalanceCount: 1}
      note: "two leader epochs are used: one when the new controller takes the dead leader out of the ISR while starting the replica state machine (leader -1), one when it starts the partition state machine and elects"
final:
  t-0: {leader: 2, leader_epoch: 2, isr: [2, 3], controller_epoch: 2, version: 2}
