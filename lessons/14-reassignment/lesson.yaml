prerequisites: [09-broker-joins, 11-leader-election, 12-shutdown]
minutes: 9
summary: overview
sections:
  - id: grow
  - id: shrink
  - id: states
    optional: true
  - id: recovery
    optional: true
  - id: special-cases
    optional: true
runs:
  - id: move
    setup: |
      cluster brokers=0,1,2,3
      broker start 0
      broker start 1
      broker start 2
      broker start 3
      topic create orders [1,2]
      until idle
      clock +10s
      producer start app orders-0 every=1s acks=all
      clock +2500ms
      hold net.3>1.fetch
    # Holding broker 3's fetches simulates a long copy. The other holds separate the phases.
    script: |
      reassign orders-0 [3,2]
      clock +3s
      release net.3>1.fetch
      until event.name = PartitionStateChanged
      hold zk.0
      clock +20ms
      release zk.0
      until event.name = ReplicaStateChanged and event.args.to = NonExistentReplica
      hold zk.0
      clock +20ms
      release zk.0
      clock +800ms
      clock +1100ms
    staging: [net.3>1.fetch, zk.0]
    steps:
      - id: empty-broker
        show:
          znodes: [/brokers/topics/orders, /brokers/topics/orders/partitions/0/state]
          partitions: [orders-0]
          hide: [leader-epoch]
          subjects: ['broker:3']
        claims:
          - broker[1].log[orders-0] = 3 and not broker[3].replica[orders-0]
        defines: [reassignment]
        action:
          target: broker:3
          line: reassign orders-0 [3,2]
      - id: request
        at: event.name = EventStarted
        show:
          messages: [AlterPartitionReassignments request]
          subjects: ['znode:/brokers/topics/orders']
        articles: [reassignment-api]
        command: |-
          kafka-reassign-partitions.sh --bootstrap-server localhost:9092 \
            --reassignment-json-file plan.json --execute
        question:
          correct: [union]
          options:
            - id: union
              key: zk[/brokers/topics/orders].data.partitions[0] = [3,2,1]
            - id: target
              key: zk[/brokers/topics/orders].data.partitions[0] = [3,2]
            - id: common
              key: zk[/brokers/topics/orders].data.partitions[0] = [2]
          practice:
            vary:
              - names: [a, b]
                of: ['0', '1', '2', '3']
            setup: |
              cluster brokers=0,1,2,3
              broker start 0
              broker start 1
              broker start 2
              broker start 3
              topic create orders [1,2]
            script: |
              reassign orders-0 [{a},{b}]
            then: |
              until idle
            when: event.name = ReassignmentStarted
            kind: value
            value: count(zk[/brokers/topics/orders].data.partitions[0])
      - id: union
        at: broker[3].replica[orders-0].role = follower
        show:
          messages: [write /brokers/topics/orders request, LeaderAndIsr @3]
          subjects: ['znode:/brokers/topics/orders']
        claims:
          - zk[/brokers/topics/orders].data.adding_replicas[0] = [3]
          - zk[/brokers/topics/orders].data.removing_replicas[0] = [1]
          - context[0].replicaStates[orders-0@3] = NewReplica
          - zk[/brokers/topics/orders/partitions/0/state].data.leader_epoch = 1
        source: KafkaController.onPartitionReassignment
        articles: [reassignment]
      - id: follower
        at: event.name = ClockAdvanced
        show:
          messages: [Fetch @3 request]
          subjects: ['replica:3:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,2]
          - broker[1].replica[orders-0].hw = 6 and producer[app].acknowledged = 6 and broker[3].log[orders-0] = 0
          - broker[1].log[orders-0] = 6 and broker[2].log[orders-0] = 6
        question:
          correct: [isr]
          options:
            - id: isr
              key: 3 in zk[/brokers/topics/orders/partitions/0/state].data.isr
            - id: poll
            - id: verify
      - id: in-sync
        from: event.name = RequestDelivered and event.thread = "3>1"
        at: event.name = ZkMulti
        show:
          messages: [Fetch @3 response, AlterIsr request, write /brokers/topics/orders/partitions/0/state request]
          subjects: ['replica:3:orders-0', 'znode:/brokers/topics/orders/partitions/0/state']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,2,3] and broker[3].log[orders-0] = 6
        source: KafkaController.maybeCompleteReassignment
      - id: leader
        section: shrink
        from: event.name = ReassignmentChecked
        at: event.name = Release
        show:
          messages: [write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr]
          subjects: ['replica:3:orders-0']
        claims:
          - writes[orders-0].ok and writes[orders-0].broker = 3
          - broker[1].replica[orders-0].role = leader
          - broker[3].replica[orders-0].unassigned = [1] and not writes[orders-0].delayed
        source: KafkaController.moveReassignedPartitionLeaderIfRequired
      - id: remove
        at: event.name = Release
        show:
          messages: [write /brokers/topics/orders/partitions/0/state request, StopReplica]
          subjects: ['broker:1', 'znode:/brokers/topics/orders/partitions/0/state']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [2,3] and not broker[1].replica[orders-0]
        happens:
          - event.name = ReplicaDeleted
        source: KafkaController.stopRemovedReplicasOfReassignedPartition
      - id: finish
        at: event.name = ClockAdvanced and event.args.ms = 800
        show:
          znodes: [/brokers/topics/orders]
          messages: [write /brokers/topics/orders request]
          subjects: ['znode:/brokers/topics/orders', 'producer:app']
        claims:
          - zk[/brokers/topics/orders].data.partitions[0] = [3,2]
          - producer[app].leader = 3 and producer[app].acknowledged = 7
          - producer[app].lost = 0 and producer[app].failed = 0
        happens:
          - event.name = ProduceRetried and event.args.broker = 1
        command: |-
          kafka-reassign-partitions.sh --bootstrap-server localhost:9092 \
            --reassignment-json-file plan.json --verify
      - id: overview
        at: end
        show:
          rows: ['znode:/brokers/topics/orders', 'broker:1', 'broker:2', 'broker:3', 'producer:app']
          axis: [-2s, 5s]
          messages: []
        claims:
          - producer[app].pending = 0 and producer[app].lost = 0
  - id: states
    setup: |
      cluster brokers=0,1,2,3
      broker start 0
      broker start 1
      broker start 2
      broker start 3
      topic create orders [1,2]
    script: |
      reassign orders-0 [3,2]
      until idle
    steps:
      - id: transitions
        section: states
        at: event.name = ReplicaStateChanged and event.args.to = NonExistentReplica
        show:
          rows: []
          controller: [partition-states, replica-states]
          messages: []
        claims:
          - context[0].replicaStates[orders-0@3] = OnlineReplica
        source: KafkaController.onPartitionReassignment
  - id: failover
    setup: |
      cluster brokers=0,1,2,3
      broker start 0
      broker start 1
      broker start 2
      broker start 3
      topic create orders [1,2]
      producer start app orders-0 every=5s acks=all
      clock +12s
      hold net.3>1.fetch
      reassign orders-0 [3,2]
      clock +1s
    script: |
      broker crash 0
      clock +20s
      release net.3>1.fetch
      clock +1s
    staging: [net.3>1.fetch]
    steps:
      - id: crash
        section: recovery
        at: event.name = SessionDisconnected
        show:
          controller: []
          messages: []
          subjects: ['broker:0', 'znode:/brokers/topics/orders']
        question:
          correct: [continues]
          options:
            - id: continues
              key: zk[/brokers/topics/orders].data.partitions[0] = [3,2]
            - id: reverts
              key: zk[/brokers/topics/orders].data.partitions[0] = [1,2]
            - id: stalls
              key: zk[/brokers/topics/orders].data.partitions[0] = [3,2,1]
          when: end
      - id: resume
        from: event.name = HandlerRegistered and controller[1].isActive
        at: event.name = LeaderEpochIncremented
        show:
          messages: [read /brokers/topics/orders response]
          subjects: ['znode:/brokers/topics/orders']
        claims:
          - zk[/controller_epoch].data = 2 and producer[app].acknowledged = 7 and producer[app].pending = 0
        source: KafkaController.initializePartitionReassignments
  - id: cancel
    setup: |
      cluster brokers=0,1,2,3
      broker start 0
      broker start 1
      broker start 2
      broker start 3
      topic create orders [1,2]
      produce orders-0 5
      hold net.3>1.fetch
      reassign orders-0 [3,2]
      clock +1s
      hold net.3>1.fetch/2
    script: |
      broker crash 3
      clock +10m
      broker start 3
      clock +1s
      reassign cancel orders-0
      clock +50ms
    staging: [net.3>1.fetch]
    steps:
      - id: stalled
        section: special-cases
        at: event.name = ClockAdvanced
        show:
          writes: [orders-0]
          brokers: [offsets]
          messages: []
          subjects: ['broker:3', 'znode:/brokers/topics/orders']
        claims:
          - zk[/brokers/topics/orders].data.partitions[0] = [3,2,1] and writes[orders-0].ok
          - not writes[orders-0].delayed
        command: kafka-reassign-partitions.sh --bootstrap-server localhost:9092 --list
      - id: restart
        at: broker[3].replica[orders-0].role = follower
        show:
          messages: [LeaderAndIsr @3]
          subjects: ['replica:3:orders-0']
        happens:
          - event.name = LeaderEpochIncremented
        source: KafkaController.onBrokerStartup
        articles: [resume-reassignment]
      - id: cancel
        from: event.name = SendAdminRequest
        at: event.name = ReassignmentAccepted
        show:
          brokers: []
          messages: [AlterPartitionReassignments request, write /brokers/topics/orders request]
          subjects: ['znode:/brokers/topics/orders']
        claims:
          - zk[/brokers/topics/orders].data.partitions[0] = [2,1] and broker[3].replica[orders-0]
          - broker[1].log[orders-0] = 5 and broker[2].log[orders-0] = 5
        command: |-
          kafka-reassign-partitions.sh --bootstrap-server localhost:9092 \
            --reassignment-json-file plan.json --cancel
      - id: stray
        # The second request, which would delete the log. The first is rejected too.
        from: event.name = ControlRequestSent and event.args.api = StopReplica and zk[/brokers/topics/orders/partitions/0/state].data.leader_epoch = 3
        at: end
        show:
          messages: [StopReplica]
          subjects: ['replica:3:orders-0']
        claims:
          - broker[3].replica[orders-0]
        happens:
          - event.name = StopReplicaRejected
        source: ReplicaManager.stopReplicas
