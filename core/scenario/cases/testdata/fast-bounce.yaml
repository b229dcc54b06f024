# A Kafka incident with its expected effects, replayed by incident_test.go.
title: "A broker restarts so fast that the controller never sees it missing"
source: "KAFKA-1120, KAFKA-7235"
theme: "broker epoch, watches"
initial:
  brokers: [1, 2, 3, 4]
  controller: 4
  controller_epoch: 1
  topics:
    t-0: {ar: [1, 2, 3], leader: 1, leader_epoch: 0, isr: [1, 2, 3], version: 0}
    t-1: {ar: [3, 1, 2], leader: 3, leader_epoch: 0, isr: [3, 1, 2], version: 0}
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
  topic create t [1,2,3] [3,1,2]
  until idle
steps:
  - step: 1
    do: "broker 3 is bounced: its session ends and it registers again before the controller reads /brokers/ids (one child watch fires, one BrokerChange event)"
    script: |
      broker bounce 3
      until idle
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/1/state -> version 1: leader=1 leader_epoch=1 isr=[1, 2] controller_epoch=1"
        - "set /brokers/topics/t/partitions/0/state -> version 1: leader=1 leader_epoch=1 isr=[1, 2] controller_epoch=1"
      requests:
        - "LeaderAndIsr from 4 (epoch 1) to 1,2: t-1 leader=1 leader_epoch=1 isr=[1, 2] zk_version=1 replicas=[3, 1, 2]"
        - "UpdateMetadata from 4 (epoch 1) to 1,2,4, live brokers [1, 2, 4]: t-1 leader=1 leader_epoch=1 isr=[1, 2] offline=[3]"
        - "LeaderAndIsr from 4 (epoch 1) to 1,2: t-0 leader=1 leader_epoch=1 isr=[1, 2] zk_version=1 replicas=[1, 2, 3]; t-1 leader=1 leader_epoch=1 isr=[1, 2] zk_version=1 replicas=[3, 1, 2]"
        - "UpdateMetadata from 4 (epoch 1) to 1,2,4, live brokers [1, 2, 4]: t-0 leader=1 leader_epoch=1 isr=[1, 2] offline=[3]; t-1 leader=1 leader_epoch=1 isr=[1, 2] offline=[3]"
        - "UpdateMetadata from 4 (epoch 1) to 1,2,4, live brokers [1, 2, 3, 4]: no partitions"
        - "UpdateMetadata from 4 (epoch 1) to 3, live brokers [1, 2, 3, 4]: t-0 leader=1 leader_epoch=1 isr=[1, 2]; t-1 leader=1 leader_epoch=1 isr=[1, 2]"
        - "LeaderAndIsr from 4 (epoch 1) to 3: t-0 leader=1 leader_epoch=1 isr=[1, 2] zk_version=1 replicas=[1, 2, 3]; t-1 leader=1 leader_epoch=1 isr=[1, 2] zk_version=1 replicas=[3, 1, 2]"
        - "UpdateMetadata from 4 (epoch 1) to 1,2,3,4, live brokers [1, 2, 3, 4]: t-0 leader=1 leader_epoch=1 isr=[1, 2]; t-1 leader=1 leader_epoch=1 isr=[1, 2]"
      state_changes: {}
      note: "all requests to broker 3 in this step carry the new broker epoch (the czxid of the new /brokers/ids/3), which is larger than the old one"
  - step: 2
    do: "leader 1 proposes isr [1, 2, 3] for t-1 (AlterIsr with leader_epoch 1, version 1)"
    script: |
      alterisr 4 1 t-1 1 1 [1,2,3]
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/1/state -> version 2: leader=1 leader_epoch=1 isr=[1, 2, 3] controller_epoch=1"
      requests:
        - "UpdateMetadata from 4 (epoch 1) to 1,2,3,4, live brokers [1, 2, 3, 4]: t-1 leader=1 leader_epoch=1 isr=[1, 2, 3]"
      state_changes: {}
      reply: "t-1: leader=1 leader_epoch=1 isr=[1, 2, 3] version=2"
final:
  t-0: {leader: 1, leader_epoch: 1, isr: [1, 2], controller_epoch: 1, version: 1}
  t-1: {leader: 1, leader_epoch: 1, isr: [1, 2, 3], controller_epoch: 1, version: 2}
