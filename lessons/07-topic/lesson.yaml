prerequisites: [04-epochs, 06-event-queue]
minutes: 9
summary: first-leader
sections:
  - id: assignment
  - id: leader
  - id: brokers
  - id: broker-down
  - id: special-cases
    optional: true
runs:
  - id: create
    setup: |
      cluster brokers=0,1,2
      broker start 0
      broker start 1
      broker start 2
    script: |
      topic create orders [1,2,0]
      until idle
      produce orders-0 3 acks=all
      until idle
      broker kill 2
      until idle
      topic create payments [2,1,0]
      until idle
      topic create audit [2]
      until idle
      hold net.2>1.fetch/2          # keeps ISR changes out of the step in which broker 2 returns
      broker start 2
      clock +1s
      release net.2>1.fetch/2
      until idle
      topic add-partitions orders [2,0,1]
      until idle
    staging: [net.2>1.fetch/2]
    steps:
      - id: request
        show:
          znodes: [/brokers/topics/orders]
          subjects: ['broker:0']
        claims:
          - not zk[/brokers/topics/orders]
        command: |-
          kafka-topics.sh --bootstrap-server localhost:9092 \
            --create --topic orders --replica-assignment 1:2:0
        action:
          line: topic create orders [1,2,0]
      - id: assignment
        at: zk[/brokers/topics/orders]
        show:
          partitions: [orders-0]
          controller: [assignments]
          messages: [CreateTopics request, write /brokers/topics/orders request]
          subjects: ['znode:/brokers/topics/orders']
        claims:
          - zk[/brokers/topics/orders].data.partitions[0] = [1,2,0] and not context[0].partitionAssignments[orders-0]
        source: AdminZkClient.createTopicWithAssignment
        defines: [assignment]
      - id: discover
        at: event.name = AssignmentsCached
        show:
          controller: [cache, topics]
          messages: [watch /brokers/topics, read /brokers/topics]
        claims:
          - context[0].partitionAssignments[orders-0].replicas = [1,2,0]
        source: KafkaController.processTopicChange
        articles: [topic-creation]
      - id: new-partition
        section: leader
        at: event.name = ReplicaStateChanged and event.entity = 'orders-0@2'
        show:
          controller: [partition-states, replica-states]
          messages: []
        claims:
          - event.args.to = NewReplica and not broker[1].replica[orders-0]
          - context[0].partitionStates[orders-0] = NewPartition and not zk[/brokers/topics/orders/partitions/0/state]
        source: KafkaController.onNewPartitionCreation
        articles: [new-partition]
        question:
          correct: [all]
          options:
            - id: all
              key: zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,2,0]
            - id: leader
              key: zk[/brokers/topics/orders/partitions/0/state].data.isr = [1]
            - id: empty
              key: count(zk[/brokers/topics/orders/partitions/0/state].data.isr) = 0
      - id: first-leader
        at: event.name = PartitionStateChanged
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          controller: [partition-states]
          messages: [write /brokers/topics/orders/partitions/0/state request]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 1 and zk[/brokers/topics/orders/partitions/0/state].data.leader_epoch = 0
          - event.args.to = OnlinePartition
        source: ZkPartitionStateMachine.initializeLeaderAndIsrForPartitions
        defines: [leader-epoch]
        articles: [first-leader]
      - id: online
        at: event.name = EventFinished
        show:
          controller: [replica-states]
          messages: [LeaderAndIsr request]
        happens:
          - event.name = ReplicaStateChanged and event.args.to = OnlineReplica
        claims:
          - not writes[orders-0].ok and not broker[1].replica[orders-0]
        question:
          correct: [not-yet]
          options:
            - id: not-yet
            - id: online
            - id: stored
      - id: roles
        section: brokers
        at: broker[1].replica[orders-0].role = leader and broker[2].replica[orders-0].role = follower
        show:
          controller: []
          messages: [LeaderAndIsr]
          subjects: ['replica:1:orders-0']
        claims:
          - broker[0].replica[orders-0].role = follower
        source: ReplicaManager.becomeLeaderOrFollower
      - id: metadata
        at: event.name = AdminResponseReceived
        show:
          brokers: [metadata]
          messages: [UpdateMetadata, CreateTopics response]
          subjects: ['field:0:metadata', 'field:1:metadata', 'field:2:metadata']
          writes: [orders-0]
        claims:
          - writes[orders-0].ok
      - id: broker-down
        section: broker-down
        from: event.name = SendAdminRequest and not broker[2].up
        at: event.name = AssignmentsCached
        show:
          znodes: [/brokers/topics/payments]
          partitions: [payments-0]
          brokers: []
          writes: []
          messages: [CreateTopics request, write /brokers/topics/payments request]
          subjects: ['znode:/brokers/topics/payments']
        command: |-
          kafka-topics.sh --bootstrap-server localhost:9092 \
            --create --topic payments --replica-assignment 2:1:0
        question:
          correct: [next]
          options:
            - id: next
              key: writes[payments-0].broker = 1
            - id: lowest
              key: writes[payments-0].broker = 0
            - id: nobody
              key: not writes[payments-0].ok
          practice:
            vary:
              - names: [a, b, c]
                of: ['0', '1', '2']
              - names: [down]
                of: ['1', '2']
            setup: |
              cluster brokers=0,1,2
              broker start 0
              broker start 1
              broker start 2
              broker kill {down}
            script: |
              topic create payments [{a},{b},{c}]
              until event.name = AssignmentsCached
            then: |
              until idle
            show: {znodes: [/brokers/topics/payments, /brokers/topics/payments/partitions/0/state]}
            kind: value
            value: zk[/brokers/topics/payments/partitions/0/state].data.leader
      - id: live-replicas
        at: event.name = AdminResponseReceived
        show:
          znodes: [/brokers/topics/payments, /brokers/topics/payments/partitions/0/state]
          writes: [payments-0]
          messages: [write /brokers/topics/payments/partitions/0/state request, LeaderAndIsr request]
          subjects: ['replica:1:payments-0']
        claims:
          - zk[/brokers/topics/payments/partitions/0/state].data.isr = [1,0]
      - id: no-replica
        section: special-cases
        from: event.name = SendAdminRequest
        at: event.name = NoLiveReplica
        show:
          znodes: [/brokers/topics/audit, /brokers/topics/audit/partitions/0/state]
          partitions: [audit-0]
          writes: []
          controller: [partition-states]
          messages: [watch /brokers/topics]
          subjects: ['znode:/brokers/topics/audit/partitions/0/state']
        claims:
          - not zk[/brokers/topics/audit/partitions/0/state]
        command: |-
          kafka-topics.sh --bootstrap-server localhost:9092 \
            --create --topic audit --replica-assignment 2
      - id: replica-returns
        from: event.name = StartBroker
        at: writes[audit-0].ok
        show:
          messages: [write /brokers/topics/audit/partitions/0/state request, LeaderAndIsr]
          subjects: ['replica:2:audit-0']
        happens:
          - event.name = ReplicaStateChanged and event.args.from = OnlineReplica and event.args.to = OnlineReplica
        claims:
          - zk[/brokers/topics/audit/partitions/0/state].data.leader_epoch = 0
      - id: add-partition
        from: event.name = SendAdminRequest
        at: end
        show:
          znodes: [/brokers/topics/orders]
          partitions: [orders]
          brokers: [offsets]
          messages: [write /brokers/topics/orders request, watch /brokers/topics/orders, LeaderAndIsr]
          subjects: ['replica:2:orders-1']
          controller: []
        claims:
          - writes[orders-1].broker = 2 and broker[2].log[orders-1] = 0
        source: KafkaController.processPartitionModifications
        command: |-
          kafka-topics.sh --bootstrap-server localhost:9092 \
            --alter --topic orders --partitions 2 --replica-assignment 1:2:0,2:0:1
