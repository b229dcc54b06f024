# A Kafka incident with its expected effects, replayed by incident_test.go.
title: "The operator deletes /controller while the old controller is busy"
source: "KAFKA-6082, KAFKA-4447"
theme: "fencing, old controller"
initial:
  brokers: [1, 2, 3]
  controller: 1
  controller_epoch: 1
  topics:
    t-0: {ar: [3, 2], leader: 3, leader_epoch: 0, isr: [3, 2], version: 0}
    t-1: {ar: [2, 3], leader: 2, leader_epoch: 0, isr: [2, 3], version: 0}
setup: |
  cluster brokers=1,2,3 scope.alterisr.auto=false auto.leader.rebalance.enable=false
  broker start 1
  until idle
  broker start 2
  until idle
  broker start 3
  until idle
  topic create t [3,2] [2,3]
  until idle
steps:
  - step: 1
    do: "the event thread of controller 1 is paused (its session stays alive)"
    script: |
      hold 1
      until idle
    expect:
      znode_writes: []
      requests: []
      state_changes: {}
  - step: 2
    do: "session of broker 3 expires (BrokerChange is queued on 1)"
    script: |
      broker kill 3
      until idle
    expect:
      znode_writes: []
      requests: []
      state_changes: {}
  - step: 3
    do: "topic n is created with n-0 on [1, 2] (TopicChange is queued on 1)"
    script: |
      zk create /brokers/topics/n {"version":3,"partitions":{"0":[1,2]},"topic_id":"AAAAAAAAAAAAAAAAAAAABA","adding_replicas":{},"removing_replicas":{}}
      until idle
    expect:
      znode_writes: []
      requests: []
      state_changes: {}
  - step: 4
    do: "the operator deletes /controller (Reelect is queued on 1); broker 2 wins the election"
    script: |
      zk delete /controller
      until idle
    expect:
      znode_writes:
        - "create /controller: brokerid=2 (ephemeral)"
        - "set /controller_epoch -> version 2: 2"
        - "set /brokers/topics/t/partitions/0/state -> version 1: leader=-1 leader_epoch=1 isr=[2] controller_epoch=2"
        - "set /brokers/topics/t/partitions/1/state -> version 1: leader=2 leader_epoch=1 isr=[2] controller_epoch=2"
        - "create /brokers/topics/n/partitions (no data)"
        - "create /brokers/topics/n/partitions/0 (no data)"
        - "create /brokers/topics/n/partitions/0/state: leader=1 leader_epoch=0 isr=[1, 2] controller_epoch=2"
        - "set /brokers/topics/t/partitions/0/state -> version 2: leader=2 leader_epoch=2 isr=[2] controller_epoch=2"
      requests:
        - "UpdateMetadata from 2 (epoch 2) to 1,2, live brokers [1, 2]: no partitions"
        - "LeaderAndIsr from 2 (epoch 2) to 2: t-0 leader=3 leader_epoch=0 isr=[3, 2] zk_version=0 replicas=[3, 2]; t-1 leader=2 leader_epoch=0 isr=[2, 3] zk_version=0 replicas=[2, 3]"
        - "UpdateMetadata from 2 (epoch 2) to 1,2, live brokers [1, 2]: t-0 leader=3 leader_epoch=0 isr=[3, 2] offline=[3]; t-1 leader=2 leader_epoch=0 isr=[2, 3] offline=[3]"
        - "LeaderAndIsr from 2 (epoch 2) to 2: t-0 leader=-1 leader_epoch=1 isr=[2] zk_version=1 replicas=[3, 2]; t-1 leader=2 leader_epoch=1 isr=[2] zk_version=1 replicas=[2, 3]"
        - "UpdateMetadata from 2 (epoch 2) to 1,2, live brokers [1, 2]: t-0 leader=-1 leader_epoch=1 isr=[2] offline=[3]; t-1 leader=2 leader_epoch=1 isr=[2] offline=[3]"
        - "LeaderAndIsr from 2 (epoch 2) to 1: n-0 leader=1 leader_epoch=0 isr=[1, 2] zk_version=0 replicas=[1, 2] isNew"
        - "LeaderAndIsr from 2 (epoch 2) to 2: n-0 leader=1 leader_epoch=0 isr=[1, 2] zk_version=0 replicas=[1, 2] isNew; t-0 leader=2 leader_epoch=2 isr=[2] zk_version=2 replicas=[3, 2]"
        - "UpdateMetadata from 2 (epoch 2) to 1,2, live brokers [1, 2]: n-0 leader=1 leader_epoch=0 isr=[1, 2]; t-0 leader=2 leader_epoch=2 isr=[2] offline=[3]"
      state_changes:
        n-0: OnlinePartition
        n-0 on 1: OnlineReplica
        n-0 on 2: OnlineReplica
        t-0 on 3: OfflineReplica
        t-1 on 3: OfflineReplica
  - step: 5
    do: "broker 1 is resumed and handles BrokerChange with controller epoch 1"
    script: |
      release 1
      until event.name = EventFinished and event.thread = '1.controller' and event.args.event = BrokerChange
      hold 1
      until idle
    expect:
      znode_writes: []
      requests: []
      note: "broker 1 still believes it is the controller. Both state znodes carry controller_epoch 2, so the election for t-0 and the ISR removals fail one by one; nothing is written and nothing is sent"
  - step: 6
    do: "broker 1 handles TopicChange"
    script: |
      release 1
      until event.name = EventFinished and event.thread = '1.controller' and event.args.event = TopicChange
      hold 1
      until idle
    expect:
      znode_writes: []
      requests: []
      note: "the create of /brokers/topics/n/partitions is sent together with a check of the /controller_epoch version (expected 1, is 2); the check fails, broker 1 resigns: all controller state is cleared"
  - step: 7
    do: "broker 1 handles Reelect"
    script: |
      release 1
      until idle
    expect:
      znode_writes: []
      requests: []
      note: "/controller exists, so broker 1 stops the election"
final:
  t-0: {leader: 2, leader_epoch: 2, isr: [2], controller_epoch: 2, version: 2}
  t-1: {leader: 2, leader_epoch: 1, isr: [2], controller_epoch: 2, version: 1}
  n-0: {leader: 1, leader_epoch: 0, isr: [1, 2], controller_epoch: 2, version: 0}
  controller: 2
  controller_epoch: 2
