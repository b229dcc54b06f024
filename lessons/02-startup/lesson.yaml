prerequisites: [01-znodes]
minutes: 8
summary: register
sections:
  - id: starting
  - id: restarting
  - id: stopping
    optional: true
runs:
  - id: main
    setup: |
      cluster brokers=0,1,2 auto.leader.rebalance.enable=false
      broker start 0
      broker start 1
      broker start 2
      topic create orders [2]
      broker kill 2
    script: |
      broker start 2
      until event.name = EventQueued and event.entity = Startup
      hold 2.startup                # separates what would otherwise overlap
      hold 2.controller
      until idle
      release 2.controller
      clock +5s
      release 2.startup
      until idle
      broker crash 2
      clock +5s
      broker start 2
      clock +15s
      broker start 2
      until idle
      broker stop 2
      until idle
    staging: [2.startup, 2.controller]
    steps:
      - id: down
        show:
          znodes: [/brokers/ids]
          partitions: [orders]
          writes: [orders-0]
        claims:
          - not broker[2].up and not writes[orders-0].ok
        action:
          target: broker:2
          line: broker start 2
      - id: connect
        at: event.name = ZkGetData and event.entity = /cluster/id
        show:
          panels: [broker-states]
          messages: [read /cluster/id request]
          subjects: ['broker:2']
        claims:
          - broker[2].state = 1
        command: kafka-server-start.sh config/server.properties
        source: KafkaServer.startup
        defines: [broker-state]
      - id: recovery
        at: broker[2].state = 2
        show:
          messages: []
          subjects: ['broker:2']
        source: LogManager.loadLogs
        question:
          correct: [down]
          when: event.name = ZkGetData
          options:
            - id: down
              key: not 2 in context[0].liveBrokerEpochs
            - id: alive
              key: 2 in context[0].liveBrokerEpochs
            - id: recovering
      - id: register
        at: event.name = BrokerRegistered
        show:
          znodes: [/brokers/ids, /brokers/ids/2]
          messages: [write /brokers/ids/2, watch /brokers/ids]
          subjects: ['znode:/brokers/ids/2']
        claims:
          - broker[2].epoch = zk[/brokers/ids/2].czxid
        source: KafkaZkClient.registerBroker
        defines: [broker-registration, broker-epoch]
      - id: noticed
        at: event.name = ControllerElectionSkipped
        show:
          znodes: [/brokers/ids]
          controller: [brokers]
          messages: [read /brokers/ids @0, UpdateMetadata @2]
          subjects: ['cache:0:brokers']
        claims:
          - broker[2].state = 2 and 2 in context[0].liveBrokerEpochs
        question:
          correct: [wait]
          options:
            - id: wait
              key: broker[2].state = 3 and count(broker[2].metadata.brokers) = 3
            - id: lost
              key: count(broker[2].metadata.brokers) = 0
            - id: dead
              key: not 2 in context[0].liveBrokerEpochs
      - id: running
        from: broker[2].state = 3
        at: event.name = RequestCompleted and event.args.api = UpdateMetadata
        show:
          controller: []
          messages: [UpdateMetadata @2 response]
          subjects: ['replica:2:orders-0']
        claims:
          - not writes[orders-0].ok
        source: KafkaServer.startup
        articles: [startup-sequence, registration-is-earlier, no-controller-state]
      - id: leader
        from: event.name = LeaderUnavailable
        at: writes[orders-0].ok
        show:
          panels: []
          messages: [LeaderAndIsr @2]
          subjects: ['replica:2:orders-0', 'writes:orders-0']
        claims:
          - writes[orders-0].broker = 2
        action:
          target: broker:2
          line: broker crash 2
      - id: crash
        section: restarting
        from: event.name = CrashBroker
        at: event.name = ClockAdvanced
        show:
          znodes: [/brokers/ids/2]
          messages: []
          subjects: ['znode:/brokers/ids/2']
        command: kill -9 "$BROKER_PID"
        question:
          correct: [fails]
          options:
            - id: fails
              key: not broker[2].up
            - id: replaces
              key: broker[2].up
            - id: adopts
              key: broker[2].up
          practice:
            vary:
              - names: [seconds]
                of: ['3', '8', '12', '25', '40', '60']
            setup: |
              cluster brokers=0,1,2 auto.leader.rebalance.enable=false
              broker start 0
              broker start 1
              broker start 2
            script: |
              broker crash 2
              clock +{seconds}s
            then: |
              broker start 2
              clock +1s
            show: {partitions: [], writes: []}
            options:
              - id: runs
                key: broker[2].up
              - id: exits
                key: not broker[2].up
        action:
          target: broker:2
          line: broker start 2
      - id: too-soon
        at: event.name = ProcessExited
        show:
          messages: [write /brokers/ids/2]
          subjects: ['broker:2']
        happens:
          - event.entity = /brokers/ids/2 and event.args.code = NODEEXISTS
        command: kafka-server-start.sh config/server.properties
      - id: stopped
        section: stopping
        from: event.name = StopBroker
        at: event.name = ProcessExited
        show:
          partitions: []
          writes: []
          panels: [broker-states]
          messages: [ControlledShutdown]
          subjects: ['znode:/brokers/ids/2']
        happens:
          - broker[2].state = 6
          - broker[2].state = 7
        claims:
          - not zk[/brokers/ids/2]
        command: kafka-server-stop.sh
        source: KafkaServer.shutdown
        articles: [broker-states]
