# A Kafka incident with its expected effects, replayed by incident_test.go.
title: "A topic is deleted while one replica is on a dead broker"
source: "KAFKA-10548 (open limitation), KAFKA-8366"
theme: "topic deletion"
initial:
  brokers: [1, 2, 3, 4]
  controller: 4
  controller_epoch: 1
  config:
    delete.topic.enable: "true"
  topics:
    t-0: {ar: [1, 2], leader: 1, leader_epoch: 0, isr: [1, 2], version: 0}
    t-1: {ar: [3, 1], leader: 3, leader_epoch: 0, isr: [3, 1], version: 0}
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
  topic create t [1,2] [3,1]
  until idle
steps:
  - step: 1
    do: "session of broker 2 (follower of t-0) expires"
    script: |
      broker kill 2
      until idle
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/0/state -> version 1: leader=1 leader_epoch=1 isr=[1] controller_epoch=1"
      requests:
        - "LeaderAndIsr from 4 (epoch 1) to 1: t-0 leader=1 leader_epoch=1 isr=[1] zk_version=1 replicas=[1, 2]"
        - "UpdateMetadata from 4 (epoch 1) to 1,3,4, live brokers [1, 3, 4]: t-0 leader=1 leader_epoch=1 isr=[1] offline=[2]"
        - "UpdateMetadata from 4 (epoch 1) to 1,3,4, live brokers [1, 3, 4]: no partitions"
      state_changes:
        t-0 on 2: OfflineReplica
      metrics: {TopicsToDeleteCount: 0, TopicsIneligibleToDeleteCount: 0, ReplicasToDeleteCount: 0, ReplicasIneligibleToDeleteCount: 0, OfflinePartitionsCount: 0}
  - step: 2
    do: "/admin/delete_topics/t is created"
    script: |
      hold net.4>1
      hold net.4>3
      zk create /admin/delete_topics/t
      until idle
    expect:
      znode_writes:
        - "set /brokers/topics/t/partitions/0/state -> version 2: leader=-1 leader_epoch=2 isr=[1] controller_epoch=1"
        - "set /brokers/topics/t/partitions/1/state -> version 1: leader=3 leader_epoch=1 isr=[3] controller_epoch=1"
        - "set /brokers/topics/t/partitions/1/state -> version 2: leader=-1 leader_epoch=2 isr=[3] controller_epoch=1"
      requests:
        - "UpdateMetadata from 4 (epoch 1) to 1,3,4, live brokers [1, 3, 4]: t-0 leader=-2 leader_epoch=0 isr=[1] offline=[2]; t-1 leader=-2 leader_epoch=0 isr=[3, 1]"
        - "StopReplica from 4 (epoch 1) to 1: t-0 leader_epoch=-2 delete=no; t-1 leader_epoch=-2 delete=no"
        - "StopReplica from 4 (epoch 1) to 3: t-1 leader_epoch=-2 delete=no"
        - "StopReplica from 4 (epoch 1) to 1: t-0 leader_epoch=-2 delete=yes; t-1 leader_epoch=-2 delete=yes"
        - "StopReplica from 4 (epoch 1) to 3: t-1 leader_epoch=-2 delete=yes"
      state_changes:
        t-0: NonExistentPartition
        t-1: NonExistentPartition
        t-0 on 1: ReplicaDeletionStarted
        t-0 on 2: ReplicaDeletionIneligible
        t-1 on 1: ReplicaDeletionStarted
        t-1 on 3: ReplicaDeletionStarted
      metrics: {TopicsToDeleteCount: 1, TopicsIneligibleToDeleteCount: 1, ReplicasToDeleteCount: 4, ReplicasIneligibleToDeleteCount: 1, OfflinePartitionsCount: 0}
      note: "order of StopReplica: first without deletion, then with deletion; leader_epoch -2 marks a topic being deleted. The dead replica goes straight to ReplicaDeletionIneligible and is sent nothing"
  - step: 3
    do: "brokers 1 and 3 respond to the StopReplica (delete) requests without error, 1 first"
    script: |
      release net.4>1
      until idle
      release net.4>3
      until idle
    expect:
      znode_writes: []
      requests: []
      state_changes:
        t-0 on 1: ReplicaDeletionSuccessful
        t-0 on 2: OfflineReplica
        t-1 on 1: ReplicaDeletionSuccessful
        t-1 on 3: ReplicaDeletionSuccessful
      metrics: {TopicsToDeleteCount: 1, TopicsIneligibleToDeleteCount: 1, ReplicasToDeleteCount: 1, ReplicasIneligibleToDeleteCount: 0, OfflinePartitionsCount: 0}
      note: "once no replica is in ReplicaDeletionStarted the dead replica is reset to OfflineReplica for a retry, but the topic stays ineligible: nothing more happens until broker 2 returns"
  - step: 4
    do: "broker 2 registers again"
    script: |
      hold net.4>2/2
      broker start 2
      until idle
    expect:
      znode_writes: []
      requests:
        - "UpdateMetadata from 4 (epoch 1) to 1,3,4, live brokers [1, 2, 3, 4]: no partitions"
        - "UpdateMetadata from 4 (epoch 1) to 2, live brokers [1, 2, 3, 4]: no partitions"
        - "LeaderAndIsr from 4 (epoch 1) to 2: t-0 leader=-1 leader_epoch=2 isr=[1] zk_version=2 replicas=[1, 2]"
        - "UpdateMetadata from 4 (epoch 1) to 1,2,3,4, live brokers [1, 2, 3, 4]: t-0 leader=-2 leader_epoch=0 isr=[1]"
        - "UpdateMetadata from 4 (epoch 1) to 1,2,3,4, live brokers [1, 2, 3, 4]: t-0 leader=-2 leader_epoch=0 isr=[1]; t-1 leader=-2 leader_epoch=0 isr=[3]"
        - "StopReplica from 4 (epoch 1) to 2: t-0 leader_epoch=-2 delete=no"
        - "StopReplica from 4 (epoch 1) to 2: t-0 leader_epoch=-2 delete=yes"
      state_changes:
        t-0 on 2: ReplicaDeletionStarted
      metrics: {TopicsToDeleteCount: 1, TopicsIneligibleToDeleteCount: 0, ReplicasToDeleteCount: 1, ReplicasIneligibleToDeleteCount: 0, OfflinePartitionsCount: 0}
  - step: 5
    do: "broker 2 responds to the StopReplica (delete) without error"
    script: |
      release net.4>2/2
      until idle
    expect:
      znode_writes:
        - "delete /brokers/topics/t/partitions/0/state"
        - "delete /brokers/topics/t/partitions/0"
        - "delete /brokers/topics/t/partitions/1/state"
        - "delete /brokers/topics/t/partitions/1"
        - "delete /brokers/topics/t/partitions"
        - "delete /brokers/topics/t"
        - "delete /config/topics/t"
        - "delete /admin/delete_topics/t"
      requests: []
      state_changes:
        t-0 on 1: NonExistentReplica (forgotten)
        t-0 on 2: NonExistentReplica (forgotten)
        t-1 on 1: NonExistentReplica (forgotten)
        t-1 on 3: NonExistentReplica (forgotten)
      metrics: {TopicsToDeleteCount: 0, TopicsIneligibleToDeleteCount: 0, ReplicasToDeleteCount: 0, ReplicasIneligibleToDeleteCount: 0, OfflinePartitionsCount: 0}
      note: "children before parents; the config znode goes before the deletion marker"
final:
  "/brokers/topics/t": absent
  "/config/topics/t": absent
  "/admin/delete_topics/t": absent
