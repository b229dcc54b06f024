# A Kafka incident with its expected effects, replayed by incident_test.go.
title: "The operator removes a topic znode by hand and creates the topic again"
source: "KIP-688 (describes the workaround)"
theme: "state machines, topic znode"
initial:
  brokers: [1, 2, 4]
  controller: 4
  controller_epoch: 1
  topics:
    t-0: {ar: [1, 2], leader: 1, leader_epoch: 0, isr: [1, 2], version: 0}
setup: |
  cluster brokers=4,1,2 scope.alterisr.auto=false auto.leader.rebalance.enable=false
  broker start 4
  until idle
  broker start 1
  until idle
  broker start 2
  until idle
  topic create t [1,2]
  until idle
steps:
  - step: 1
    do: "the operator deletes /brokers/topics/t with all children (no /admin/delete_topics entry)"
    script: |
      zk delete /brokers/topics/t/partitions/0/state
      zk delete /brokers/topics/t/partitions/0
      zk delete /brokers/topics/t/partitions
      zk delete /brokers/topics/t
      until idle
    expect:
      znode_writes: []
      requests: []
      state_changes: {}
      note: "the controller forgets assignment and leadership of t, but the partition and replica states stay in its cache"
  - step: 2
    do: "topic t is created again with t-0 on [2, 1]"
    script: |
      zk create /brokers/topics/t {"version":3,"partitions":{"0":[2,1]},"topic_id":"AAAAAAAAAAAAAAAAAAAABw","adding_replicas":{},"removing_replicas":{}}
      until idle
    expect:
      znode_writes: []
      requests: []
      state_changes: {}
      note: "t-0 is still OnlinePartition and both replicas still OnlineReplica in memory: the transitions to NewPartition and NewReplica are illegal; then the transition to OnlinePartition is treated as an election, which fails because there is no state znode. The topic has no leader and no partitions znode"
  - step: 3
    do: "session of broker 1 expires and broker 1 registers again (two separate events)"
    script: |
      broker kill 1
      until idle
      broker start 1
      until idle
    expect:
      znode_writes: []
      requests:
        - "UpdateMetadata from 4 (epoch 1) to 2,4, live brokers [2, 4]: no partitions"
        - "UpdateMetadata from 4 (epoch 1) to 2,4, live brokers [2, 4]: no partitions"
        - "UpdateMetadata from 4 (epoch 1) to 2,4, live brokers [1, 2, 4]: no partitions"
        - "UpdateMetadata from 4 (epoch 1) to 1, live brokers [1, 2, 4]: no partitions"
      state_changes: {}
      note: "broker events do not repair it: partitions in OnlinePartition without leadership are not elected"
  - step: 4
    do: "the operator deletes /controller; broker 1 wins the election"
    script: |
      hold 2
      hold 4
      zk delete /controller
      until controller[1].isActive
      release 2
      release 4
      until idle
    expect:
      znode_writes:
        - "create /controller: brokerid=1 (ephemeral)"
        - "set /controller_epoch -> version 2: 2"
        - "create /brokers/topics/t/partitions (no data)"
        - "create /brokers/topics/t/partitions/0 (no data)"
        - "create /brokers/topics/t/partitions/0/state: leader=2 leader_epoch=0 isr=[2, 1] controller_epoch=2"
      requests:
        - "UpdateMetadata from 1 (epoch 2) to 1,2,4, live brokers [1, 2, 4]: no partitions"
        - "LeaderAndIsr from 1 (epoch 2) to 1,2: t-0 leader=2 leader_epoch=0 isr=[2, 1] zk_version=0 replicas=[2, 1] isNew"
        - "UpdateMetadata from 1 (epoch 2) to 1,2,4, live brokers [1, 2, 4]: t-0 leader=2 leader_epoch=0 isr=[2, 1]"
      state_changes: {}
      note: "only a new controller, starting from an empty cache, initializes the partition"
final:
  t-0: {leader: 2, leader_epoch: 0, isr: [2, 1], controller_epoch: 2, version: 0}
  controller: 1
  controller_epoch: 2
