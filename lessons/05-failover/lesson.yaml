prerequisites: [04-epochs]
minutes: 8
summary: recovered
contrast: partitions
sections:
  - id: loading
  - id: repairing
  - id: unfinished
  - id: resigning
    optional: true
runs:
  - id: main
    # Restarting broker 2 puts it last in the ISR, so only the order of the assignment explains why it wins.
    setup: |
      cluster brokers=0,1,2
      broker start 0
      broker start 1
      broker start 2
      topic create orders [0,2,1]
      broker stop 2
      broker start 2
      hold 2                        # lets broker 1 win
    # Holding zk.1 lets each round of requests arrive before the controller's next decision.
    script: |
      broker crash 0
      clock +20s until event.name = ControllerElected
      release 2
      until event.name = ReplicaStatesInitialized
      hold zk.1
      clock +20ms
      release zk.1
      until event.name = PartitionStatesInitialized
      hold zk.1
      clock +20ms
      release zk.1
      until idle
    staging: [2, zk.1]
    steps:
      - id: crash
        show:
          znodes: [/controller]
          partitions: [orders]
          writes: [orders-0]
          hide: [leader-epoch]
          subjects: ['broker:0', 'writes:orders-0']
        claims:
          - controller[0].isActive and writes[orders-0].broker = 0
        command: kill -9 "$BROKER_PID"
        defines: [failover]
        action:
          target: broker:0
          line: broker crash 0
      - id: elected
        at: event.name = ControllerElected
        show:
          controller: [brokers, leaders]
          messages: [write /controller @1 request]
          subjects: ['controller:1']
        claims:
          - context[1].epoch = 2 and writes[orders-0].reason = leader-down
          - count(context[1].liveBrokers) = 0
        defines: [controller-cache]
        question:
          correct: [zookeeper]
          options: [{id: zookeeper}, {id: own}, {id: peers}]
      - id: brokers
        at: event.name = BrokersLoaded
        show:
          znodes: [/brokers/ids]
          details: [watches]
          messages: [read /brokers/ids @1]
          subjects: ['cache:1:brokers']
        claims:
          - event.args.brokers = [1,2]
        source: KafkaController.onControllerFailover
        articles: [failover-listeners]
      - id: partitions
        at: event.name = LeadershipLoaded
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          details: []
          messages: [read /brokers/topics/orders/partitions/0/state]
          subjects: ['cache:1:brokers', 'cache:1:leaders:orders-0']
        claims:
          - context[1].partitionLeadershipInfo[orders-0].leader = 0
        source: KafkaController.initializeControllerContext
      - id: channels
        section: repairing
        at: count(broker[1].metadata.brokers) = 2 and count(broker[2].metadata.brokers) = 2
        show:
          znodes: [/brokers/ids]
          controller: []
          brokers: [metadata]
          messages: [UpdateMetadata request]
        happens:
          - event.name = ControlRequestSent and event.args.api = UpdateMetadata and event.args.controllerEpoch = 2
        claims:
          - count(channel[1]) = 2
        source: ControllerChannelManager.startup
        defines: [channel]
        articles: [metadata-is-sent-first]
      - id: replicas
        from: event.name = Release
        at: event.name = Release and context[1].partitionStates[orders-0] = OfflinePartition
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          brokers: []
          messages: [write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr request]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = -1
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,2]
          - context[1].partitionStates[orders-0] = OfflinePartition
        source: ReplicaStateMachine.startup
      - id: recovered
        at: writes[orders-0].ok and broker[1].replica[orders-0].leader = 2
        show:
          messages: [write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr request]
          subjects: ['replica:2:orders-0']
        claims:
          - writes[orders-0].broker = 2 and writes[orders-0].downSeconds = 18
        source: PartitionStateMachine.triggerOnlinePartitionStateChange
        articles: [failover, controller-components]
  - id: interrupted
    setup: |
      cluster brokers=0,1,2 auto.leader.rebalance.enable=false
      broker start 0
      broker start 1
      broker start 2
      hold 2
    script: |
      topic create orders [2,1]
      until zk[/brokers/topics/orders/partitions/0/state]
      broker crash 0
      clock +20s
    staging: [2]
    steps:
      - id: recorded
        section: unfinished
        at: event.name = SessionDisconnected
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          messages: [write /brokers/topics/orders/partitions/0/state request]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state', 'broker:2']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 2 and not writes[orders-0].ok
          - not broker[2].replica[orders-0]
        command: >-
          kafka-topics.sh --bootstrap-server localhost:9092
          --create --topic orders --replica-assignment 2:1
        question:
          correct: [resend]
          options: [{id: resend}, {id: watch}, {id: elect}]
      - id: completed
        from: event.name = ControllerElected
        at: writes[orders-0].ok and broker[1].replica[orders-0].role = follower
        show:
          messages: [read /brokers/topics/orders/partitions/0/state response, LeaderAndIsr]
          subjects: ['replica:2:orders-0', 'writes:orders-0']
        claims:
          - writes[orders-0].ok and zk[/brokers/topics/orders/partitions/0/state].version = 0
  - id: forced
    setup: |
      cluster brokers=0,1,2 auto.leader.rebalance.enable=false
      broker start 0
      broker start 1
      broker start 2
      topic create orders [2,1]
      hold 2                        # lets broker 1 win
      broker kill 0
      release 2
    script: |
      zk delete /controller
      until event.name = ResignationCompleted
      hold 1                        # lets broker 2 win
      until idle
    staging: [1, 2]
    steps:
      - id: resign
        section: resigning
        from: event.name = ZkDelete and event.entity = /controller
        at: event.name = ResignationCompleted
        show:
          znodes: [/controller]
          controller: [cache, brokers, leaders, deposed]
          writes: []
          messages: [write /controller @operator request, watch /controller @1]
        claims:
          - count(channel[1]) = 0 and count(context[1].liveBrokers) = 0
        command: zookeeper-shell.sh localhost:2181 delete /controller
        source: KafkaController.onControllerResignation
        defines: [resignation]
        articles: [resignation]
        question:
          correct: [keep]
          options:
            - id: keep
              key: writes[orders-0].broker = 2 and zk[/brokers/topics/orders/partitions/0/state].data.controller_epoch = 1
            - id: elect
              key: zk[/brokers/topics/orders/partitions/0/state].data.controller_epoch = 3
            - id: pause
          practice:
            show: {controller: []}
            vary:
              - names: [a, b]
                of: ['0', '1', '2']
            setup: |
              cluster brokers=0,1,2 auto.leader.rebalance.enable=false
              broker start 0
              broker start 1
              broker start 2
              topic create orders [{a},{b}]
            script: |
              broker crash 0
            then: |
              clock +20s
            kind: value
            value: writes[orders-0].broker
      - id: unchanged
        at: end
        show:
          writes: [orders-0]
          controller: [leaders]
          messages: [write /controller @2 request, LeaderAndIsr request]
          subjects: ['controller:2', 'writes:orders-0']
        claims:
          - context[2].epoch = 3 and writes[orders-0].ok
          - writes[orders-0].downSeconds = 0
