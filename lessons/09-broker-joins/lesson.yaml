prerequisites: [08-states]
minutes: 9
summary: in-sync
sections:
  - id: joining
  - id: catching-up
  - id: address
    optional: true
runs:
  - id: main
    # Broker 1 is second in the assignment so that the leader and the controller are different brokers.
    setup: |
      cluster brokers=0,1,2
      broker start 0
      broker start 1
      broker start 2
      topic create orders [2,1,0]
      produce orders-0 3
      clock 10s
    # The hold lets broker 2 finish starting before the controller reacts.
    script: |
      broker kill 2
      until idle
      produce orders-0 5
      until idle
      clock 1s
      broker start 2
      until event.name = BrokerRegistered
      hold zk.0
      until broker[2].state = 3
      release zk.0
      until idle
      clock 5m until broker[2].replica[orders-0].role = leader
      until idle
    staging: [zk.0]
    steps:
      - id: degraded
        from: event.name = ClockAdvanced
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          partitions: [orders]
          writes: [orders-0]
          brokers: [offsets]
          details: [addresses]
          subjects: ['replica:2:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,0]
          - writes[orders-0].ok and writes[orders-0].broker = 1
        action:
          target: broker:2
          line: broker start 2
      - id: registered
        at: event.name = BrokerRegistered
        show:
          znodes: [/brokers/ids, /brokers/ids/2]
          writes: []
          messages: [write /brokers/ids/2 request, watch /brokers/ids]
          subjects: ['znode:/brokers/ids/2']
        command: bin/kafka-server-start.sh -daemon config/server.properties
        source: KafkaZkClient.registerBroker
        articles: [broker-registration]
        claims:
          - zk[/brokers/ids/2] and not exists(broker[2].replica)
      - id: new
        at: event.name = BrokersChanged
        show:
          znodes: [/brokers/ids]
          brokers: []
          controller: [event-queue, cache]
          messages: [read /brokers/ids]
        source: KafkaController.processBrokerChange
        articles: [new-brokers, broker-joins]
        claims:
          - event.args.new = [2]
        question:
          correct: [outside]
          when: event.name = BecameFollower
          options:
            - id: outside
              key: broker[2].replica[orders-0].role = follower and not 2 in broker[1].replica[orders-0].isr
            - id: inside
              key: 2 in broker[1].replica[orders-0].isr
            - id: leader
              key: broker[2].replica[orders-0].role = leader
      - id: replica-online
        at: event.name = ReplicaStateChanged
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          controller: [replica-states]
          messages: []
          subjects: ['replica:2:orders-0']
        source: KafkaController.onBrokerStartup
        articles: [on-broker-startup]
        claims:
          - event.args.to = OnlineReplica
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,0]
        happens:
          - event.name = ChannelOpened and event.args.broker = 2
      - id: metadata
        at: event.name = MetadataUpdated and event.entity = 'broker 2'
        show:
          znodes: [/brokers/ids]
          brokers: [metadata]
          controller: [request-queues]
          messages: [UpdateMetadata request]
          subjects: ['field:2:metadata']
        source: KafkaController.sendUpdateMetadataRequest
        articles: [two-metadata-updates]
        happens:
          - event.name = MetadataUpdated and event.entity = 'broker 1' and event.args.partitions = 0
          - event.name = MetadataUpdated and event.entity = 'broker 2' and event.args.partitions = 1
      - id: follower
        at: event.name = BecameFollower
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          brokers: [offsets]
          details: [addresses, high-watermark]
          controller: []
          messages: [LeaderAndIsr]
          subjects: ['replica:2:orders-0']
        source: ReplicaManager.makeFollowers
        defines: [high-watermark]
        articles: [leadership-does-not-return]
        claims:
          - event.args.leader = 1
      - id: fetch
        section: catching-up
        at: event.name = FetchApplied
        show:
          messages: [Fetch @2]
          subjects: ['replica:2:orders-0']
        source: ReplicaFetcherThread.processPartitionData
        claims:
          - event.args.logEndOffset = 8 and event.args.highWatermark = 8
        question:
          correct: [leader]
          when: event.name = IsrProposalChecked
          options:
            - id: leader
              key: event.args.broker = 1
            - id: controller
              key: event.args.broker = 0
            - id: follower
              key: event.args.broker = 2
      - id: proposed
        at: event.name = RequestDelivered and event.args.api = AlterIsr
        show:
          messages: [Fetch @2 request, AlterIsr]
          subjects: ['replica:1:orders-0']
        source: Partition.maybeExpandIsr
        defines: [alter-isr]
        happens:
          - event.name = IsrExpansionProposed and event.args.proposed = [1,0,2]
      - id: in-sync
        at: event.name = IsrUpdated
        show:
          details: [addresses]
          messages: [write /brokers/topics/orders/partitions/0/state request, AlterIsr response]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state']
        source: KafkaController.processAlterIsr
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,0,2]
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 1
          - zk[/brokers/topics/orders/partitions/0/state].data.leader_epoch = 1
      - id: preferred
        at: end
        show:
          messages: [write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr request]
          subjects: ['replica:2:orders-0']
        source: KafkaController.checkAndTriggerAutoLeaderRebalance
        defines: [preferred-replica]
        claims:
          - writes[orders-0].ok and writes[orders-0].broker = 2
  - id: listener
    setup: |
      cluster brokers=0,1,2
      broker start 0
      broker start 1
      broker start 2
    script: |
      broker set-listener 2 new-host:9092
      until idle
    steps:
      - id: modified
        section: address
        at: event.name = EventStarted and event.entity = BrokerModifications
        show:
          znodes: [/brokers/ids/2]
          partitions: []
          messages: [write /brokers/ids/2 request, watch /brokers/ids/2]
          subjects: ['znode:/brokers/ids/2']
        command: >-
          bin/kafka-configs.sh --bootstrap-server localhost:9092 --alter --entity-type brokers
          --entity-name 2 --add-config advertised.listeners=PLAINTEXT://new-host:9092
        source: BrokerModificationsHandler.handleDataChange
        articles: [broker-modification]
        claims:
          - context[0].liveBrokerEpochs[2] = zk[/brokers/ids/2].czxid
      - id: announced
        at: end
        show:
          messages: [read /brokers/ids/2 response, UpdateMetadata request]
          subjects: ['znode:/brokers/ids/2']
        source: KafkaController.processBrokerModification
        articles: [features-are-compared]
        happens:
          - event.name = MetadataUpdated and event.entity = 'broker 1' and event.args.partitions = 0
