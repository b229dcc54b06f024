# A Kafka incident with its expected effects, replayed by incident_test.go.
title: "The response to a committed write is lost and the client repeats the write"
source: "KAFKA-1382, KAFKA-2729 (class of problem)"
theme: "connection loss, conditional writes"
initial:
  brokers: [1, 2, 3, 4]
  controller: 4
  controller_epoch: 1
  topics:
    t-0: {ar: [1, 2, 3], leader: 1, leader_epoch: 0, isr: [1, 2, 3], version: 0}
    t-1: {ar: [2, 1, 3], leader: 2, leader_epoch: 0, isr: [2, 1, 3], version: 0}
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
  topic create t [1,2,3] [2,1,3]
  until idle
steps:
  - step: 1
    do: "session of broker 1 expires; for each state znode the response to the first controller write is lost after the write was applied (the client sees connection loss and repeats the request)"
    script: |
      zk lose-reply 4 /brokers/topics/t/partitions/0/state
      zk lose-reply 4 /brokers/topics/t/partitions/1/state
      broker kill 1
      until idle
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/0/state -> version 1: leader=2 leader_epoch=1 isr=[2, 3] controller_epoch=1"
        - "set /brokers/topics/t/partitions/0/state -> version 2: leader=2 leader_epoch=2 isr=[2, 3] controller_epoch=1"
        - "set /brokers/topics/t/partitions/1/state -> version 1: leader=2 leader_epoch=1 isr=[2, 3] controller_epoch=1"
      requests:
        - "LeaderAndIsr from 4 (epoch 1) to 2,3: t-0 leader=2 leader_epoch=2 isr=[2, 3] zk_version=2 replicas=[1, 2, 3]"
        - "UpdateMetadata from 4 (epoch 1) to 2,3,4, live brokers [2, 3, 4]: t-0 leader=2 leader_epoch=2 isr=[2, 3] offline=[1]"
        - "LeaderAndIsr from 4 (epoch 1) to 2,3: t-0 leader=2 leader_epoch=2 isr=[2, 3] zk_version=2 replicas=[1, 2, 3]; t-1 leader=2 leader_epoch=1 isr=[2, 3] zk_version=1 replicas=[2, 1, 3]"
        - "UpdateMetadata from 4 (epoch 1) to 2,3,4, live brokers [2, 3, 4]: t-0 leader=2 leader_epoch=2 isr=[2, 3] offline=[1]; t-1 leader=2 leader_epoch=1 isr=[2, 3] offline=[1]"
      state_changes:
        t-0 on 1: OfflineReplica
        t-1 on 1: OfflineReplica
      note: "t-0 needed an election: the repeated write fails its version check, the controller reads the znode again and elects again, so two leader epochs are used. t-1 only needed an ISR change: on the second read there is nothing left to remove, so one epoch is used"
  - step: 2
    do: "leader 2 proposes isr [2] for t-0 (AlterIsr, leader_epoch 2, version 2); the response to the ZooKeeper write is lost in the same way"
    script: |
      zk lose-reply 4 /brokers/topics/t/partitions/0/state
      alterisr 4 2 t-0 2 2 [2]
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/0/state -> version 3: leader=2 leader_epoch=2 isr=[2] controller_epoch=1"
      requests:
        - "UpdateMetadata from 4 (epoch 1) to 2,3,4, live brokers [2, 3, 4]: t-0 leader=2 leader_epoch=2 isr=[2, 3] offline=[1]"
      state_changes: {}
      reply: "t-0: INVALID_UPDATE_VERSION"
      note: "the znode has the new ISR at version 3, but the leader is told it failed and the controller keeps the old ISR in its cache and in UpdateMetadata. A 2.8.2 leader gives up on this response: the change stays pending, it keeps waiting for broker 3 and proposes nothing more until it gets a larger leader epoch"
  - step: 3
    do: "the harness sends the same proposal again (leader_epoch 2, version 2)"
    script: |
      alterisr 4 2 t-0 2 2 [2]
    expect:
      znode_writes: []
      requests:
        - "UpdateMetadata from 4 (epoch 1) to 2,3,4, live brokers [2, 3, 4]: t-0 leader=2 leader_epoch=2 isr=[2, 3] offline=[1]"
      state_changes: {}
      reply: "t-0: INVALID_UPDATE_VERSION"
  - step: 4
    do: "session of broker 3 expires"
    script: |
      broker kill 3
      until idle
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/1/state -> version 2: leader=2 leader_epoch=2 isr=[2] controller_epoch=1"
      requests:
        - "LeaderAndIsr from 4 (epoch 1) to 2: t-0 leader=2 leader_epoch=2 isr=[2] zk_version=3 replicas=[1, 2, 3]; t-1 leader=2 leader_epoch=2 isr=[2] zk_version=2 replicas=[2, 1, 3]"
        - "UpdateMetadata from 4 (epoch 1) to 2,4, live brokers [2, 4]: t-0 leader=2 leader_epoch=2 isr=[2] offline=[1, 3]; t-1 leader=2 leader_epoch=2 isr=[2] offline=[1, 3]"
        - "UpdateMetadata from 4 (epoch 1) to 2,4, live brokers [2, 4]: no partitions"
      state_changes:
        t-0 on 3: OfflineReplica
        t-1 on 3: OfflineReplica
      note: "the controller now learns the real ISR of t-0 (nothing to remove, no write), but sends it to leader 2 with an unchanged leader epoch, and a broker ignores LeaderAndIsr whose leader epoch is not larger than its own: leader 2 stays stuck on t-0 but not on t-1"
  - step: 5
    do: "the harness sends the same proposal once more (leader_epoch 2, version 2)"
    script: |
      alterisr 4 2 t-0 2 2 [2]
    expect:
      znode_writes: []
      requests:
        - "UpdateMetadata from 4 (epoch 1) to 2,4, live brokers [2, 4]: t-0 leader=2 leader_epoch=2 isr=[2] offline=[1, 3]"
      state_changes: {}
      reply: "t-0: leader=2 leader_epoch=2 isr=[2] version=3"
      note: "now it equals the controller cache: success with the current version, without a write"
final:
  t-0: {leader: 2, leader_epoch: 2, isr: [2], controller_epoch: 1, version: 3}
  t-1: {leader: 2, leader_epoch: 2, isr: [2], controller_epoch: 1, version: 2}
