prerequisites: [00-intro]
minutes: 10
sections:
  - id: detection
  - id: leaders
  - id: followers
  - id: no-candidate
    optional: true
runs:
  - id: main
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      until idle
      broker start 2
      until idle
      topic create orders [1,2,0] [2,0,1]
      until idle
    # The hold lets the election's requests arrive before the controller turns to the followers.
    script: |
      broker crash 2
      clock 10s
      until event.name = SessionExpired
      until event.name = PartitionStateChanged and event.args.to = OnlinePartition
      hold zk.0
      clock 6ms
      release zk.0
      until idle
    steps:
      - id: healthy
        show:
          znodes: [/brokers/ids/*]
          partitions: [orders]
          writes: [orders-1]
          details: [addresses]
          subjects: ['replica:2:orders-1']
        claims:
          - writes[orders-1].ok and writes[orders-1].broker = 2
          - broker[2].replica[orders-0].role = follower
      - id: crash
        at: event.name = SessionDisconnected
        show:
          controller: [brokers]
          details: [addresses, sessions]
          messages: []
          subjects: ['znode:/brokers/ids/2']
        command: kill -9 "$BROKER_2_PID"
        claims:
          - zk[/brokers/ids/2] and writes[orders-1].reason = leader-down
        question:
          correct: [session]
          when: event.name = BrokersChanged
          options:
            - id: session
              key: not zk[/brokers/ids/2] and writes[orders-1].downSeconds = 18
            - id: followers
              key: writes[orders-1].downSeconds < 2
            - id: connection
              key: writes[orders-1].downSeconds = 0
      - id: waiting
        at: event.name = ClockAdvanced
        show:
          messages: [Fetch @1]
          subjects: ['cache:0:brokers']
        claims:
          - 2 in context[0].liveBrokerEpochs and writes[orders-1].downSeconds = 10
        happens:
          - event.name = ConnectionRefused and event.args.api = Fetch
      - id: expired
        at: event.name = EventStarted and event.entity = BrokerChange
        show:
          controller: [event, brokers]
          messages: [watch /brokers/ids]
          subjects: ['znode:/brokers/ids/2']
        source: BrokerChangeHandler.handleChildChange
        claims:
          - not zk[/brokers/ids/2] and writes[orders-1].downSeconds = 18
      - id: dead
        at: event.name = LiveBrokersRemoved
        show:
          details: [addresses]
          messages: [read /brokers/ids]
          subjects: ['cache:0:brokers']
        source: KafkaController.processBrokerChange
        articles: [dead-brokers, broker-leaves]
        happens:
          - event.name = BrokersChanged and event.args.dead = [2]
          - event.name = ChannelClosed and event.args.broker = 2
      - id: offline
        section: leaders
        at: event.name = PartitionStateChanged
        show:
          znodes: [/brokers/topics/orders/partitions/1/state]
          controller: []
          panels: [partition-states]
          messages: []
          subjects: ['replica:2:orders-1']
        source: KafkaController.onBrokerFailure
        defines: [offline-partition]
        articles: [on-broker-failure, partition-states]
        claims:
          - context[0].partitionStates[orders-1] = OfflinePartition
          - context[0].partitionStates[orders-0] = OnlinePartition
      - id: candidates
        at: event.name = ZkGetData
        show:
          partitions: [orders-1]
          panels: [election]
          messages: [read /brokers/topics/orders/partitions/1/state request]
          subjects: ['znode:/brokers/topics/orders/partitions/1/state']
        claims:
          - zk[/brokers/topics/orders/partitions/1/state].data.isr = [2,0,1]
        question:
          correct: [either]
          options:
            - id: either
              key: zk[/brokers/topics/orders/partitions/1/state].data.isr = [0,1]
            - id: longest
            - id: neither
              key: zk[/brokers/topics/orders/partitions/1/state].data.leader = -1
      - id: elected
        at: event.name = ZkMulti
        show:
          messages: [write /brokers/topics/orders/partitions/1/state request]
          subjects: ['znode:/brokers/topics/orders/partitions/1/state']
        source: PartitionLeaderElectionAlgorithms.offlinePartitionLeaderElection
        claims:
          - zk[/brokers/topics/orders/partitions/1/state].data.leader = 0
          - zk[/brokers/topics/orders/partitions/1/state].data.leader_epoch = 1
          - not writes[orders-1].ok
      - id: online
        at: event.name = BecameFollower
        show:
          panels: [partition-states]
          messages: [LeaderAndIsr]
          subjects: ['replica:0:orders-1']
        source: ZkPartitionStateMachine.doElectLeaderForPartitions
        articles: [partition-back-online]
        claims:
          - context[0].partitionStates[orders-1] = OnlinePartition
          - writes[orders-1].ok and writes[orders-1].broker = 0
      - id: metadata
        at: event.name = MetadataUpdated and event.entity = 'broker 1'
        show:
          brokers: [metadata]
          panels: []
          messages: [UpdateMetadata]
          subjects: ['field:0:metadata', 'field:1:metadata']
        source: ReplicaManager.maybeUpdateMetadataCache
        claims:
          - event.args.brokers = [0,1]
      - id: stalled
        section: followers
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          partitions: [orders]
          writes: [orders-0]
          brokers: []
          subjects: ['znode:/brokers/topics/orders/partitions/0/state', 'replica:2:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,2,0]
        question:
          correct: [shrink]
          options:
            - id: shrink
              key: zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,0]
            - id: elect
              key: zk[/brokers/topics/orders/partitions/0/state].data.leader != 1
            - id: unassign
              key: not 2 in zk[/brokers/topics/orders].data.partitions[0]
          practice:
            vary:
              - names: [a, b, c]
                of: ['1', '2', '3']
              - names: [dead]
                of: ['{a}', '{b}']
            setup: |
              cluster brokers=0,1,2,3
              broker start 0
              until idle
              broker start 1
              until idle
              broker start 2
              until idle
              broker start 3
              until idle
              topic create orders [{a},{b},{c}]
              until idle
            script: |
              broker kill {dead}
            then: |
              until idle
            kind: value
            value: zk[/brokers/topics/orders/partitions/0/state].data.leader
      - id: shrink
        at: event.name = ReplicaStateChanged and event.entity = 'orders-1@2'
        show:
          partitions: [orders-0]
          writes: []
          panels: [replica-states]
          messages: [write /brokers/topics/orders/partitions/0/state request]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state']
        source: ZkReplicaStateMachine.removeReplicasFromIsr
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader_epoch = 1
          - zk[/brokers/topics/orders/partitions/1/state].data.leader_epoch = 1
        happens:
          - event.entity = 'orders-0@2' and event.args.to = OfflineReplica
      - id: recovered
        at: end
        show:
          znodes: [/brokers/topics/orders/partitions/*/state]
          partitions: [orders]
          writes: [orders]
          panels: []
          messages: [LeaderAndIsr request]
          subjects: ['replica:1:orders-0']
        defines: [under-replicated-partition]
        claims:
          - broker[1].replica[orders-0].isr = [1,0]
          - writes[orders-0].ok and writes[orders-1].ok
          - writes[orders-1].downSeconds = 18
  - id: lagging
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      until idle
      broker start 2
      until idle
      topic create orders [1,2,0] [2,0,1]
      until idle
      lag 0 orders-1
      lag 1 orders-1
      produce orders-1 5
      clock 50s
      until idle
    script: |
      broker crash 2
      until event.name = SessionExpired
      until idle
    steps:
      - id: election-fails
        section: no-candidate
        at: event.name = PartitionStateChangeFailed
        show:
          znodes: [/brokers/topics/orders/partitions/1/state]
          partitions: [orders-1]
          writes: [orders-1]
          panels: [election]
          messages: [read /brokers/topics/orders/partitions/1/state response]
          subjects: ['znode:/brokers/topics/orders/partitions/1/state']
        claims:
          - zk[/brokers/topics/orders/partitions/1/state].data.isr = [2]
      - id: stays-offline
        at: end
        show:
          panels: [partition-states]
          messages: [write /brokers/topics/orders/partitions/1/state request]
          subjects: ['znode:/brokers/topics/orders/partitions/1/state']
        source: ZkReplicaStateMachine.doRemoveReplicasFromIsr
        claims:
          - zk[/brokers/topics/orders/partitions/1/state].data.leader = -1
          - zk[/brokers/topics/orders/partitions/1/state].data.isr = [2]
          - context[0].partitionStates[orders-1] = OfflinePartition
