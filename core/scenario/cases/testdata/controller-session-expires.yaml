# A Kafka incident with its expected effects, replayed by incident_test.go.
title: "The session of the active controller expires while requests wait in its event queue"
source: "KAFKA-10193, KAFKA-5473"
theme: "session expiry, event queue"
initial:
  brokers: [1, 2, 3]
  controller: 1
  controller_epoch: 1
  topics:
    t-0: {ar: [1, 2], leader: 1, leader_epoch: 0, isr: [1, 2], version: 0}
    t-1: {ar: [2, 3], leader: 2, leader_epoch: 0, isr: [2, 3], version: 0}
setup: |
  cluster brokers=1,2,3 scope.alterisr.auto=false auto.leader.rebalance.enable=true
  broker start 1
  until idle
  broker start 2
  until idle
  broker start 3
  until idle
  topic create t [1,2] [2,3]
  until idle
steps:
  - step: 1
    do: "event thread of controller 1 is busy; these events are queued in order: AlterPartitionReassignments t-0 -> [1, 3]; ElectLeaders preferred t-0; ControlledShutdown of broker 3; AlterIsr from broker 2 for t-1 isr [2]; automatic leader rebalance tick"
    script: |
      hold 1
      ask 1 reassign t-0 [1,3]
      ask 1 elect preferred t-0
      ask 1 request shutdown 3
      until idle
      alterisr 1 2 t-1 0 0 [2]
      clock +5s
      expect count(queue[1]) = 5
    expect:
      znode_writes: []
      requests: []
      state_changes: {}
  - step: 2
    do: "ZooKeeper expires the session of broker 1; broker 2 wins the election"
    script: |
      hold client.1
      hold 3
      zk expire 1
      until controller[2].isActive
      release 3
      until idle
    expect:
      znode_writes:
        - "create /controller: brokerid=2 (ephemeral)"
        - "set /controller_epoch -> version 2: 2"
        - "set /brokers/topics/t/partitions/0/state -> version 1: leader=-1 leader_epoch=1 isr=[2] controller_epoch=2"
        - "set /brokers/topics/t/partitions/0/state -> version 2: leader=2 leader_epoch=2 isr=[2] controller_epoch=2"
      requests:
        - "UpdateMetadata from 2 (epoch 2) to 2,3, live brokers [2, 3]: no partitions"
        - "LeaderAndIsr from 2 (epoch 2) to 2: t-0 leader=1 leader_epoch=0 isr=[1, 2] zk_version=0 replicas=[1, 2]; t-1 leader=2 leader_epoch=0 isr=[2, 3] zk_version=0 replicas=[2, 3]"
        - "LeaderAndIsr from 2 (epoch 2) to 3: t-1 leader=2 leader_epoch=0 isr=[2, 3] zk_version=0 replicas=[2, 3]"
        - "UpdateMetadata from 2 (epoch 2) to 2,3, live brokers [2, 3]: t-0 leader=1 leader_epoch=0 isr=[1, 2] offline=[1]; t-1 leader=2 leader_epoch=0 isr=[2, 3]"
        - "LeaderAndIsr from 2 (epoch 2) to 2: t-0 leader=-1 leader_epoch=1 isr=[2] zk_version=1 replicas=[1, 2]"
        - "UpdateMetadata from 2 (epoch 2) to 2,3, live brokers [2, 3]: t-0 leader=-1 leader_epoch=1 isr=[2] offline=[1]"
        - "LeaderAndIsr from 2 (epoch 2) to 2: t-0 leader=2 leader_epoch=2 isr=[2] zk_version=2 replicas=[1, 2]"
        - "UpdateMetadata from 2 (epoch 2) to 2,3, live brokers [2, 3]: t-0 leader=2 leader_epoch=2 isr=[2] offline=[1]"
      state_changes:
        t-0 on 1: OfflineReplica
  - step: 3
    do: "broker 1 learns that its session expired: the queue is drained, Expire is enqueued and handled, and only then a new session is opened"
    script: |
      release client.1
      until idle
      release 1
      until event.name = EventFinished and event.thread = '1.controller' and event.args.event = Expire
    expect:
      znode_writes: []
      requests: []
      reply: "AlterPartitionReassignments: NOT_CONTROLLER; ElectLeaders: NOT_CONTROLLER; ControlledShutdown: ControllerMoved(NOT_CONTROLLER); AlterIsr: dropped silently; rebalance tick: dropped silently"
      note: "AlterIsr is dropped without a response: the leader waits until its request fails at the connection or it gets a new LeaderAndIsr"
  - step: 4
    do: "broker 1 opens a new session, registers /brokers/ids/1 again, then looks at /controller"
    script: |
      until idle
    expect:
      znode_writes: []
      requests:
        - "UpdateMetadata from 2 (epoch 2) to 2,3, live brokers [1, 2, 3]: no partitions"
        - "UpdateMetadata from 2 (epoch 2) to 1, live brokers [1, 2, 3]: t-0 leader=2 leader_epoch=2 isr=[2]; t-1 leader=2 leader_epoch=0 isr=[2, 3]"
        - "LeaderAndIsr from 2 (epoch 2) to 1: t-0 leader=2 leader_epoch=2 isr=[2] zk_version=2 replicas=[1, 2]"
        - "UpdateMetadata from 2 (epoch 2) to 1,2,3, live brokers [1, 2, 3]: t-0 leader=2 leader_epoch=2 isr=[2]"
      state_changes:
        t-0 on 1: OnlineReplica
      note: "broker 1 gets a larger broker epoch and does not take the controller role back"
final:
  t-0: {leader: 2, leader_epoch: 2, isr: [2], controller_epoch: 2, version: 2}
  t-1: {leader: 2, leader_epoch: 0, isr: [2, 3], controller_epoch: 1, version: 0}
  controller: 2
  controller_epoch: 2
