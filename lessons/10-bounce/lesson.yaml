prerequisites: [00-intro]
minutes: 9
summary: in-sync
sections:
  - id: restart
  - id: recovery
  - id: without-epochs
  - id: timing
  - id: stale-requests
    optional: true
runs:
  - id: main
    setup: |
      cluster brokers=0,1,2 controlled.shutdown.enable=false auto.leader.rebalance.enable=false
      broker start 0
      broker start 1
      broker start 2
      topic create orders [1,2,0] [2,0,1]
    # The first hold simulates a slow event. The second keeps the two halves of the recovery apart.
    script: |
      producer start app orders-1 every=2s acks=all
      clock 3900ms
      hold 0
      clock 2s
      broker stop 2
      clock 5s
      broker start 2
      clock 3s
      release 0
      until event.name = PartitionStateChanged and event.args.to = OnlinePartition
      hold zk.0
      clock 6ms
      release zk.0
      clock 7500ms
    staging: [zk.0]
    steps:
      - id: healthy
        from: event.name = ClockAdvanced
        show:
          znodes: [/brokers/ids, /brokers/ids/2]
          controller: [broker-epochs]
          partitions: [orders-1]
          hide: [leader-epoch]
          subjects: ['znode:/brokers/ids/2', 'cache:0:broker-epochs']
        defines: [bounce]
        claims:
          - producer[app].leader = 2
          - context[0].liveBrokerEpochs[2] = zk[/brokers/ids/2].czxid and broker[2].epoch = zk[/brokers/ids/2].czxid
      - id: busy
        at: event.name = ClockAdvanced
        show:
          rows: &rows
            - znode:/brokers/ids/2
            - znode:/brokers/ids
            - watch:/brokers/ids
            - cached-broker:2
            - broker:2
            - producer:app
          axis: [-4s, 18s]
          znodes: []
          controller: []
          messages: []
          subjects: ['watch:/brokers/ids']
        source: ControllerEventThread.doWork
        claims:
          - exists(watch[/brokers/ids])
        action:
          target: broker:2
          line: broker stop 2
      - id: stopped
        at: event.name = ClockAdvanced
        show:
          messages: [watch /brokers/ids]
        command: bin/kafka-server-stop.sh
        source: BrokerChangeHandler.handleChildChange
        claims:
          - not zk[/brokers/ids/2] and not writes[orders-1].ok
          - 2 in context[0].liveBrokerEpochs
        happens:
          - event.name = EventQueued and event.entity = BrokerChange
        question:
          correct: [nothing]
          when: zk[/brokers/ids/2]
          options:
            - id: nothing
              key: not exists(watch[/brokers/ids])
            - id: second
              key: exists(watch[/brokers/ids])
            - id: later
        action:
          line: broker start 2
          alternatives:
            - run: noticed
      - id: registered
        at: event.name = ClockAdvanced and broker[2].state = 3
        show:
          messages: [watch /brokers/ids]
        command: bin/kafka-server-start.sh -daemon config/server.properties
        source: KafkaZkClient.registerBroker
        happens:
          - event.name = ChangeMissed and event.entity = /brokers/ids
        claims:
          - not exists(broker[2].replica) and writes[orders-1].reason = not-leader
          - producer[app].acknowledged = 3 and producer[app].pending = 4
          - zk[/brokers/topics/orders/partitions/1/state].data.leader = 2
      - id: same-list
        section: recovery
        at: event.name = ZkGetData and event.entity = /brokers/ids/0
        show:
          messages: &read [watch /brokers/ids, read /brokers/ids @0 response]
        claims:
          - count(context[0].liveBrokerEpochs) = 3 and exists(watch[/brokers/ids])
      - id: bounced
        at: event.name = BrokersChanged
        show:
          rows: []
          znodes: [/brokers/ids/2]
          controller: [cache, broker-epochs]
          messages: [read /brokers/ids/2]
        source: KafkaController.processBrokerChange
        articles: [bounced-brokers]
        claims:
          - event.args.bounced = [2] and event.args.new = [] and event.args.dead = []
          - context[0].liveBrokerEpochs[2] < broker[2].epoch
        question:
          correct: [elect]
          options:
            - id: resend
              key: broker[2].replica[orders-1].role = leader
            - id: cache
              key: not writes[orders-1].ok
            - id: elect
              key: zk[/brokers/topics/orders/partitions/1/state].data.leader != 2
          practice:
            vary:
              - names: [b]
                of: ['1', '2']
              - names: [history]
                of:
                  - |
                    hold 0
                    broker stop {b}
                    until idle
                    broker start {b}
                  - |
                    hold 0
                    broker stop {b}
                  - |
                    broker stop {b}
                    until idle
                    hold 0
                    broker start {b}
            setup: |
              cluster brokers=0,1,2 controlled.shutdown.enable=false
              broker start 0
              broker start 1
              broker start 2
            script: |
              {history}
              until idle
            then: |
              release 0
              until idle
            when: event.name = BrokersChanged
            show: {znodes: [/brokers/ids/*], partitions: [], controller: [broker-epochs], details: []}
            options:
              - id: bounced
                key: '{b} in event.args.bounced'
              - id: dead
                key: '{b} in event.args.dead'
              - id: new
                key: '{b} in event.args.new'
      - id: failure
        at: event.name = BecameFollower
        show:
          znodes: [/brokers/topics/orders/partitions/1/state]
          controller: [partition-states]
          messages: [write /brokers/topics/orders/partitions/1/state request, LeaderAndIsr]
          subjects: ['part:partition-states']
        source: KafkaController.onBrokerFailure
        claims:
          - not 2 in context[0].liveBrokerEpochs
          - zk[/brokers/topics/orders/partitions/1/state].data.isr = [0,1]
          - writes[orders-1].ok and writes[orders-1].broker = 0
      - id: startup
        at: broker[2].replica[orders-1].role = follower
        show:
          controller: [partition-states, replica-states]
          messages: [LeaderAndIsr @2]
        happens:
          - event.name = ReplicaStateChanged and event.entity = 'orders-1@2' and event.args.to = OfflineReplica
        source: KafkaController.onBrokerStartup
        claims:
          - context[0].liveBrokerEpochs[2] = zk[/brokers/ids/2].czxid
          - broker[2].replica[orders-0].role = follower
      - id: in-sync
        at: end
        show:
          rows: *rows
          znodes: []
          controller: []
          messages: [watch /brokers/ids, read /brokers/ids @0 response, LeaderAndIsr @2]
        claims:
          - zk[/brokers/topics/orders/partitions/1/state].data.isr = [0,1,2]
          - 2 in zk[/brokers/topics/orders/partitions/0/state].data.isr
          - writes[orders-1].broker = 0 and writes[orders-1].downSeconds = 8
          - producer[app].leader = 0 and producer[app].pending = 0 and producer[app].lost = 0
        question:
          correct: [never]
          options:
            - id: never
              key: not writes[orders-1].ok and writes[orders-1].downSeconds > 60
            - id: session
              key: not zk[/brokers/ids/2]
            - id: followers
              key: writes[orders-1].broker != 2
  - id: unguarded
    setup: |
      cluster brokers=0,1,2 controlled.shutdown.enable=false auto.leader.rebalance.enable=false
      broker start 0
      broker start 1
      broker start 2
      topic create orders [1,2,0] [2,0,1]
      guard.broker-epoch off
    script: |
      producer start app orders-1 every=2s acks=all
      clock 3900ms
      hold 0
      clock 2s
      broker stop 2
      clock 5s
      broker start 2
      clock 3s
      release 0
      until idle
      clock 60s
    steps:
      - id: missed
        section: without-epochs
        at: end
        show:
          messages: *read
        happens:
          - event.name = BrokersChanged and event.args.bounced = [] and event.args.dead = []
          - event.violations contains 'leader-role-applied orders-1'
        claims:
          - zk[/brokers/topics/orders/partitions/1/state].data.leader = 2
          - zk[/brokers/topics/orders/partitions/1/state].data.isr = [2,0,1]
          - context[0].partitionStates[orders-1] = OnlinePartition
          - not exists(broker[2].replica) and writes[orders-1].reason = not-leader
          - producer[app].acknowledged = 3
      - id: how-long
        section: timing
        slider:
          from: 1
          to: 34
          # Unlike a hold, a delay can end before or after the start.
          variants:
            - id: stop
              fault: |
                broker stop 2
                until count(queue[0]) > 0
                delay 0.controller 10s
            - id: crash
              fault: |
                topic create logs [1]
                until count(queue[0]) > 0
                delay 0.controller 28s
                broker crash 2
          setup: |
            cluster brokers=0,1,2 controlled.shutdown.enable=false auto.leader.rebalance.enable=false
            broker start 0
            broker start 1
            broker start 2
            topic create orders [1,2,0] [2,0,1]
            until idle
            clock 5s
          script: |
            {fault}
            clock {value}s
            clock 100ms # so that at a tie, the start doesn't race with the timer
            broker start 2
            clock 43s
          show:
            rows: ['znode:/brokers/ids/2', 'cached-broker:2', 'broker:2']
            axis: [-12s, 44s]
            messages: [watch /brokers/ids, read /brokers/ids @0 response, LeaderAndIsr @2]
          moves: znode:/brokers/ids/2
          ties: [10, 18, 28]
          regions:
            - {id: refused, when: 'event.name = StartBroker and zk[/brokers/ids/2]'}
            - {id: bounce, when: event.name = BrokersChanged and 2 in event.args.bounced}
            - {id: twice, when: event.name = BrokersChanged and 2 in event.args.new}
  - id: stale
    setup: |
      cluster brokers=0,1,2 controlled.shutdown.enable=false
      broker start 0
      broker start 1
      broker start 2
    script: |
      hold net.0>2
      topic create payments [2,1]
      until idle
      hold 0
      broker stop 2
      until broker[2].up = false
      broker start 2
      until broker[2].state = 3
      release net.0>2
      until idle
    steps:
      - id: delayed
        section: stale-requests
        at: event.name = BecameFollower
        show:
          rows: []
          znodes: [/brokers/ids/2]
          partitions: [payments]
          details: []
          controller: [broker-epochs]
          brokers: [epoch]
          messages: [LeaderAndIsr]
          subjects: ['znode:/brokers/ids/2']
        source: RequestSendThread.doWork
        happens:
          - event.name = ControlRequestSent and event.args.to = 2 and event.args.brokerEpoch = broker[2].epoch
      - id: replaced
        from: event.name = StopBroker
        at: broker[2].state = 3 and before.broker[2].state != 3
        show:
          details: [stale]
          messages: [write /brokers/ids/2 request, LeaderAndIsr @2]
          subjects: ['znode:/brokers/ids/2']
        claims:
          - context[0].liveBrokerEpochs[2] < broker[2].epoch
      - id: rejected
        at: event.name = RequestCompleted and event.args.error = STALE_BROKER_EPOCH
        show:
          messages: [LeaderAndIsr @2]
          subjects: ['cache:0:broker-epochs', 'field:2:epoch']
        source: KafkaApis.isBrokerEpochStale
        claims:
          - event.args.api = LeaderAndIsr and not exists(broker[2].replica)
  - id: noticed
    script: |
      release 0
      clock 5s
      broker start 2
      clock 5500ms
    steps:
      - id: seen-dead
        at: event.name = ClockAdvanced
        show:
          messages: *read
        source: KafkaController.processBrokerChange
        happens:
          - event.name = BrokersChanged and event.args.dead = [2] and event.args.bounced = []
        claims:
          - writes[orders-1].broker = 0 and writes[orders-1].downSeconds = 5
          - exists(watch[/brokers/ids])
      - id: seen-new
        at: end
        show:
          messages: [watch /brokers/ids, read /brokers/ids @0 response, LeaderAndIsr @2]
        source: KafkaController.onBrokerStartup
        happens:
          - event.name = BrokersChanged and event.args.new = [2] and event.args.bounced = []
