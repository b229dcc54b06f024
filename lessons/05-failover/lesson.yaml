prerequisites: [04-epochs]
minutes: 12
sections:
  - id: loading
  - id: repairing
  - id: resigning
  - id: unfinished
    optional: true
runs:
  - id: main
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [0,2,1]
      until idle
      hold 2                        # lets broker 1 win
    script: |
      broker crash 0
      clock +20s until event.name = ControllerElected
      release 2
      until idle
      zk delete /controller
      until event.name = ResignationCompleted
      hold 1                        # lets broker 2 win
      until idle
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
      - id: empty
        at: event.name = ControllerElected
        show:
          controller: [brokers, leaders]
          messages: [write /controller @1 request]
          subjects: ['controller:1']
        claims:
          - context[1].epoch = 2 and count(context[1].liveBrokers) = 0
          - writes[orders-0].reason = leader-down
        defines: [controller-cache]
        question:
          correct: [zookeeper]
          options: [{id: zookeeper}, {id: own}, {id: peers}]
      - id: brokers
        at: event.name = BrokersLoaded
        show:
          writes: []
          znodes: [/brokers/ids]
          details: [watches]
          messages: [read /brokers/ids @1]
          subjects: ['cache:1:brokers', 'znode:/brokers/ids']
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
          subjects: ['cache:1:leaders:orders-0']
        claims:
          - context[1].partitionLeadershipInfo[orders-0].leader = 0
        source: KafkaController.initializeControllerContext
      - id: channels
        at: event.name = ContextInitialized
        show:
          messages: []
          subjects: ['part:request-queues']
          controller: [request-queues]
        claims:
          - count(channel[1]) = 2
        source: ControllerChannelManager.startup
        defines: [channel]
      - id: announce
        section: repairing
        at: count(broker[1].metadata.brokers) = 2 and count(broker[2].metadata.brokers) = 2
        show:
          controller: []
          partitions: []
          brokers: [metadata]
          messages: [UpdateMetadata]
          subjects: ['field:2:metadata']
        claims:
          - broker[2].controllerEpoch = 2
        articles: [metadata-is-sent-first]
      - id: resend
        at: event.name = ControlRequestSent and event.args.api = LeaderAndIsr and event.args.to = 2
        show:
          partitions: [orders]
          brokers: []
          panels: ['compare:leader:orders-0']
          messages: [LeaderAndIsr]
          subjects: ['panel:compare']
        claims:
          - context[1].partitionLeadershipInfo[orders-0].leader = 0
      - id: replicas
        at: event.name = IsrRemovalsStored
        show:
          controller: [brokers]
          messages: [write /brokers/topics/orders/partitions/0/state request]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = -1
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [2,1]
        source: ReplicaStateMachine.startup
      - id: elect
        at: context[1].partitionLeadershipInfo[orders-0].leader = 2
        show:
          messages: [write /brokers/topics/orders/partitions/0/state request]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state']
        claims:
          - not writes[orders-0].ok
        source: PartitionStateMachine.startup
        question:
          correct: [resend]
          options: [{id: resend}, {id: watch}, {id: never}]
      - id: recovered
        at: writes[orders-0].ok and broker[1].replica[orders-0].leader = 2
        show:
          controller: []
          writes: [orders-0]
          messages: [LeaderAndIsr]
          subjects: ['replica:2:orders-0', 'writes:orders-0']
        claims:
          - writes[orders-0].broker = 2 and writes[orders-0].downSeconds = 18
        articles: [failover, controller-components]
        action:
          target: broker:1
          line: zk delete /controller
      - id: resign
        section: resigning
        from: event.name = ZkDelete and event.entity = /controller
        at: event.name = ResignationCompleted
        show:
          znodes: [/controller]
          panels: []
          messages: [write /controller @operator request, watch /controller]
          subjects: ['broker:1']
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
              key: writes[orders-0].broker = 2 and zk[/brokers/topics/orders/partitions/0/state].data.controller_epoch = 2
            - id: elect
              key: zk[/brokers/topics/orders/partitions/0/state].data.controller_epoch = 3
            - id: pause
          practice:
            vary:
              - names: [a, b]
                of: ['0', '1', '2']
            setup: |
              cluster brokers=0,1,2 auto.leader.rebalance.enable=false
              broker start 0
              until idle
              broker start 1
              broker start 2
              until idle
              topic create orders [{a},{b}]
              until idle
            script: |
              broker crash 0
            then: |
              clock +20s
            kind: value
            value: writes[orders-0].broker
      - id: unchanged
        at: end
        show:
          controller: [leaders]
          messages: [write /controller @2 request, LeaderAndIsr request]
          subjects: ['controller:2', 'writes:orders-0']
        claims:
          - context[2].epoch = 3 and writes[orders-0].ok
          - writes[orders-0].downSeconds = 18   # no new outage
  - id: interrupted
    setup: |
      cluster brokers=0,1,2 auto.leader.rebalance.enable=false
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      hold 2
    script: |
      topic create orders [2,1]
      until zk[/brokers/topics/orders/partitions/0/state]
      broker crash 0
      clock +20s
    steps:
      - id: recorded
        section: unfinished
        at: zk[/brokers/topics/orders/partitions/0/state]
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          controller: []
          panels: ['compare:leader:orders-0']
          messages: [write /brokers/topics/orders/partitions/0/state request]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state', 'broker:2']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 2 and not writes[orders-0].ok
        command: >-
          kafka-topics.sh --bootstrap-server localhost:9092
          --create --topic orders --replica-assignment 2:1
      - id: interrupted
        at: event.name = SessionDisconnected
        show:
          messages: []
          subjects: ['broker:2']
        claims:
          - not broker[2].replica[orders-0]
      - id: completed
        from: event.name = ControllerElected
        at: writes[orders-0].ok and broker[1].replica[orders-0].role = follower
        show:
          messages: [read /brokers/topics/orders/partitions/0/state response, LeaderAndIsr]
          subjects: ['replica:2:orders-0', 'writes:orders-0']
        claims:
          - writes[orders-0].ok and zk[/brokers/topics/orders/partitions/0/state].version = 0
