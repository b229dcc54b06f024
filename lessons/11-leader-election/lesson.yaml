prerequisites: [08-broker-dies, 09-broker-joins]
minutes: 15
sections:
  - id: failure
  - id: planned
  - id: unclean
  - id: special-cases
    optional: true
runs:
  - id: clean
    # Broker 2 leaves the ISR and rejoins, so that the ISR and the assignment differ in order.
    setup: |
      cluster brokers=0,1,2,3
      broker start 0
      until idle
      broker start 1
      broker start 2
      broker start 3
      until idle
      topic create orders [1,2,3]
      until idle
      broker kill 2
      until idle
      broker start 2
      until idle
      clock +10s
    script: |
      broker crash 1
      until idle
      broker start 1
      hold net.1>2.fetch
      clock +1s
      elect preferred orders-0
      clock +1s
      release net.1>2.fetch
      until idle
      clock +5m
      broker stop 1
      until event.name = ControlledShutdownStarted
      hold 1.shutdown
      clock +20ms
      release 1.shutdown
      until idle
      reassign orders-0 [0,3]
      until idle
    steps:
      - id: candidates
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          partitions: [orders-0]
          writes: [orders-0]
          hide: [leader-epoch]
          panels: [election]
          subjects: ['replica:1:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,3,2]
        defines: [leader-election]
        articles: [election-strategies]
      - id: crash
        at: event.name = PartitionStateChanged
        show:
          messages: []
          subjects: ['writes:orders-0']
        claims:
          - not writes[orders-0].ok
        question:
          correct: [assignment]
          options:
            - id: assignment
              key: zk[/brokers/topics/orders/partitions/0/state].data.leader = 2
            - id: isr
              key: zk[/brokers/topics/orders/partitions/0/state].data.leader = 3
            - id: longest
          practice:
            vary:
              - names: [a, b, c]
                of: ['1', '2', '3']
              - names: [slow]
                of: ['1', '2', '3']
            setup: |
              cluster brokers=0,1,2,3
              broker start 0
              until idle
              broker start 1
              broker start 2
              broker start 3
              until idle
              topic create orders [{a},{b},{c},0]
              until idle
              broker kill {slow}
              until idle
              broker start {slow}
              hold net.{slow}>{a}.fetch/2
              clock +1s
            script: |
              broker crash {a}
            then: |
              until idle
            kind: value
            value: zk[/brokers/topics/orders/partitions/0/state].data.leader
      - id: offline
        at: broker[3].replica[orders-0].leader = 2 and writes[orders-0].ok
        show:
          messages: [LeaderAndIsr, write /brokers/topics/orders/partitions/0/state request]
          subjects: ['replica:2:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [3,2]
        source: Election.leaderForOffline
        articles: [offline-election]
      - id: request
        section: planned
        from: event.name = SendAdminRequest
        at: event.name = ReplicaElectionStarted
        show:
          writes: []
          messages: [ElectLeaders request]
          subjects: ['replica:1:orders-0']
        claims:
          - broker[1].up and zk[/brokers/topics/orders/partitions/0/state].data.isr = [3,2]
        command: |-
          kafka-leader-election.sh --bootstrap-server localhost:9092 \
            --election-type preferred --topic orders --partition 0
        question:
          correct: [stays]
          options:
            - id: stays
              key: zk[/brokers/topics/orders/partitions/0/state].data.leader = 2
            - id: moves
              key: zk[/brokers/topics/orders/partitions/0/state].data.leader = 1
            - id: offline
              key: not writes[orders-0].ok
      - id: preferred
        at: event.name = AdminResponseReceived
        show:
          messages: [ElectLeaders response]
          subjects: ['replica:2:orders-0']
        happens:
          - event.name = PartitionStateChangeFailed
        source: Election.leaderForPreferredReplica
        articles: [preferred-election, preferred-is-first-assigned]
      - id: caught-up
        from: event.name = IsrExpansionProposed
        at: event.name = IsrUpdated
        show:
          controller: ['metric:PreferredReplicaImbalanceCount']
          messages: [AlterIsr request, write /brokers/topics/orders/partitions/0/state request]
          subjects: ['replica:1:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [3,2,1] and zk[/brokers/topics/orders/partitions/0/state].data.leader = 2
      - id: rebalance
        at: broker[1].replica[orders-0].role = leader and broker[2].replica[orders-0].role = follower
        show:
          messages: [LeaderAndIsr, write /brokers/topics/orders/partitions/0/state request]
          subjects: ['replica:1:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [3,2,1]
        happens:
          - event.name = LeaderImbalanceChecked and event.args.notLed = 1 and event.args.preferred = 1
        source: KafkaController.checkAndTriggerAutoLeaderRebalance
        articles: [leader-rebalancing, rebalancing-conditions]
      - id: shutdown
        from: event.name = StopBroker
        at: broker[2].replica[orders-0].role = leader and broker[1].replica[orders-0].role = follower
        show:
          controller: []
          messages:
            - ControlledShutdown request
            - LeaderAndIsr
            - write /brokers/topics/orders/partitions/0/state request
          subjects: ['replica:2:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [3,2]
        command: kafka-server-stop.sh
        source: Election.leaderForControlledShutdown
        articles: [shutdown-election]
      - id: reassign
        from: event.name = TargetAssignmentCached
        at: broker[2].replica[orders-0].role != leader
        show:
          znodes: [/brokers/topics/orders]
          messages: [LeaderAndIsr, StopReplica]
          subjects: ['replica:0:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 0
        source: Election.leaderForReassign
        articles: [reassignment-election]
        command: |-
          kafka-reassign-partitions.sh --bootstrap-server localhost:9092 \
            --reassignment-json-file plan.json --execute
  - id: unclean
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [1,2]
      until idle
      produce orders-0 5
      until idle
      broker kill 2
      until idle
      hold net.2>1.fetch/2
      broker start 2
      clock +1s
    script: |
      produce orders-0 3
      clock +1s
      broker crash 1
      until idle
      elect unclean orders-0
      until idle
      broker start 1
      until idle
    steps:
      - id: alone
        section: unclean
        at: broker[1].log[orders-0] = 8
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          writes: [orders-0]
          brokers: [offsets]
          panels: []
          messages: [Produce request]
          subjects: ['replica:1:orders-0', 'replica:2:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1] and broker[2].log[orders-0] = 5
      - id: no-candidate
        from: event.name = CrashBroker
        at: event.name = LeaderUnavailable
        show:
          panels: [election]
          messages: [LeaderAndIsr, write /brokers/topics/orders/partitions/0/state request]
          subjects: ['writes:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1] and zk[/brokers/topics/orders/partitions/0/state].data.leader = -1
        articles: [isr-is-never-empty, elections-can-fail]
      - id: force
        from: event.name = SendAdminRequest
        at: event.name = AdminResponseReceived
        show:
          messages:
            - ElectLeaders request
            - LeaderAndIsr
            - write /brokers/topics/orders/partitions/0/state request
          subjects: ['replica:2:orders-0']
        claims:
          - writes[orders-0].ok and zk[/brokers/topics/orders/partitions/0/state].data.isr = [2]
        defines: [unclean-election]
        articles: [unclean-election]
        command: |-
          kafka-leader-election.sh --bootstrap-server localhost:9092 \
            --election-type unclean --topic orders --partition 0
        question:
          correct: [deleted]
          options:
            - id: deleted
              key: broker[1].log[orders-0] = 5
            - id: copied
              key: broker[2].log[orders-0] = 8
            - id: leads
              key: zk[/brokers/topics/orders/partitions/0/state].data.leader = 1
      - id: truncate
        from: event.name = BecameFollower and broker[1].up
        at: event.name = LogTruncated
        show:
          panels: []
          messages: [Fetch response]
          subjects: ['replica:1:orders-0']
        claims:
          - before.broker[1].log[orders-0] = 8 and broker[1].log[orders-0] = 5
  - id: wait
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [1,2]
      until idle
      produce orders-0 5
      until idle
      lag 2 orders-0
      produce orders-0 3
      clock +50s
    script: |
      broker crash 1
      clock +2m
      broker start 1
      until idle
      catch-up 2 orders-0
      until idle
    steps:
      - id: wait
        section: special-cases
        from: event.name = StartBroker
        at: broker[2].log[orders-0] = 8
        show:
          panels: [election]
          messages: [write /brokers/topics/orders/partitions/0/state request, Fetch response]
          subjects: ['replica:2:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 1 and writes[orders-0].downSeconds = 120
