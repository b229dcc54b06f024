prerequisites: [08-states, 09-broker-joins]
minutes: 12
summary: offline
sections:
  - id: failure
  - id: planned
  - id: unclean
runs:
  - id: clean
    # Broker 2 leaves the ISR and rejoins. Broker 0 is then the next in the ISR, the lowest ID and the controller,
    # so only the order of the assignment explains why it never wins.
    setup: |
      cluster brokers=0,1,2,3
      broker start 0
      broker start 1
      broker start 2
      broker start 3
      topic create orders [1,2,0]
      broker kill 2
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
      clock +100ms
      release net.1>2.fetch
      until idle
      clock +5m
      broker stop 1
      until event.name = ControlledShutdownStarted
      hold 1.shutdown
      clock +20ms
      release 1.shutdown
      until idle
      reassign orders-0 [3,0]
      until idle
    staging: [net.1>2.fetch, 1.shutdown]
    steps:
      - id: candidates
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          partitions: [orders-0]
          hide: [leader-epoch]
          controller: [cache, brokers, assignments]
          subjects: ['replica:1:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,0,2]
        defines: [leader-election]
        articles: [election-strategies]
        question:
          correct: [assignment]
          options:
            - id: assignment
              key: zk[/brokers/topics/orders/partitions/0/state].data.leader = 2
            - id: isr
              key: zk[/brokers/topics/orders/partitions/0/state].data.leader = 0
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
              broker start 1
              broker start 2
              broker start 3
              topic create orders [{a},{b},{c},0]
              broker kill {slow}
              hold net.{slow}>{a}.fetch/2
              broker start {slow}
              clock +1s
            script: |
              broker crash {a}
            then: |
              until idle
            kind: value
            value: zk[/brokers/topics/orders/partitions/0/state].data.leader
        action:
          target: broker:1
          line: broker crash 1
      - id: offline
        at: broker[0].replica[orders-0].leader = 2 and writes[orders-0].ok
        show:
          controller: [partition-states]
          messages: [LeaderAndIsr, write /brokers/topics/orders/partitions/0/state request]
          subjects: ['replica:2:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [0,2]
        source: Election.leaderForOffline
        articles: [offline-election]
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
        section: planned
        from: event.name = SendAdminRequest
        at: event.name = AdminResponseReceived
        show:
          messages: [ElectLeaders]
          subjects: ['replica:1:orders-0']
        claims:
          - broker[1].up and zk[/brokers/topics/orders/partitions/0/state].data.isr = [0,2]
        command: |-
          kafka-leader-election.sh --bootstrap-server localhost:9092 \
            --election-type preferred --topic orders --partition 0
        happens:
          - event.name = PartitionStateChangeFailed
        source: Election.leaderForPreferredReplica
        articles: [preferred-election, preferred-is-first-assigned]
      - id: rebalance
        from: broker[2].replica[orders-0].isr = [0,2,1]
        at: broker[1].replica[orders-0].role = leader and broker[2].replica[orders-0].role = follower
        show:
          messages: [LeaderAndIsr, write /brokers/topics/orders/partitions/0/state request]
          subjects: ['replica:1:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [0,2,1]
        happens:
          - event.name = LeaderImbalanceChecked and event.args.notLed = 1 and event.args.preferred = 1
        source: KafkaController.checkAndTriggerAutoLeaderRebalance
        articles: [leader-rebalancing, rebalancing-conditions]
      - id: shutdown
        from: event.name = StopBroker
        at: broker[2].replica[orders-0].role = leader and broker[1].replica[orders-0].role = follower
        show:
          messages: [write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr]
          subjects: ['replica:2:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [0,2]
        command: kafka-server-stop.sh
        source: Election.leaderForControlledShutdown
        articles: [shutdown-election]
      - id: reassign
        from: event.name = TargetAssignmentCached
        at: broker[3].replica[orders-0].role = leader
        show:
          messages: [write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr]
          subjects: ['replica:3:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 3
        source: Election.leaderForReassign
        articles: [reassignment-election]
        command: |-
          kafka-reassign-partitions.sh --bootstrap-server localhost:9092 \
            --reassignment-json-file plan.json --execute
  - id: unclean
    setup: |
      cluster brokers=0,1,2
      broker start 0
      broker start 1
      broker start 2
      topic create orders [1,2]
      producer start app orders-0 every=10s acks=all
      clock +21s
      broker kill 2
      clock +1s
      hold net.2>1.fetch/2
      broker start 2
      clock +1s
    script: |
      clock +28s
      broker crash 1
      clock +20s
      elect unclean orders-0
      clock +1s
      broker start 1
      clock +1s
    steps:
      - id: alone
        section: unclean
        at: event.name = ClockAdvanced
        show:
          controller: []
          messages: []
          subjects: ['replica:1:orders-0', 'replica:2:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1] and broker[2].log[orders-0] = 3
          - broker[1].replica[orders-0].hw = 6 and producer[app].acknowledged = 6
      - id: no-candidate
        at: event.name = ClockAdvanced
        show:
          messages: [write /brokers/topics/orders/partitions/0/state request]
          subjects: ['producer:app']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1]
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = -1
          - producer[app].pending = 2 and producer[app].lost = 0
        articles: [isr-is-never-empty, elections-can-fail]
        question:
          correct: [deleted]
          when: event.name = LogTruncated
          options:
            - id: deleted
              key: broker[1].log[orders-0] = 3
            - id: copied
              key: broker[2].log[orders-0] > 5
            - id: leads
              key: zk[/brokers/topics/orders/partitions/0/state].data.leader = 1
        action:
          target: broker:2
          line: elect unclean orders-0
          alternatives:
            - {run: wait, target: 'broker:1'}
      - id: force
        at: producer[app].acknowledged = 8
        show:
          messages:
            - ElectLeaders request
            - write /brokers/topics/orders/partitions/0/state request
            - LeaderAndIsr request
          subjects: ['replica:2:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [2] and broker[2].log[orders-0] = 5
        defines: [unclean-election]
        articles: [unclean-election]
        command: |-
          kafka-leader-election.sh --bootstrap-server localhost:9092 \
            --election-type unclean --topic orders --partition 0
      - id: truncate
        from: event.name = BecameFollower and broker[1].up
        at: event.name = LogTruncated
        show:
          messages: [Fetch @1 response]
          subjects: ['replica:1:orders-0']
        claims:
          - producer[app].lost = 3 and producer[app].failed = 0
          - before.broker[1].log[orders-0] = 6 and broker[1].log[orders-0] = 3
          - broker[2].log[orders-0] = 5 and producer[app].acknowledged = 8
  - id: wait
    script: |
      broker start 1
      release net.2>1.fetch/2
      clock +3s
    steps:
      - id: wait
        at: end
        show:
          messages: [write /brokers/topics/orders/partitions/0/state request]
          subjects: ['replica:1:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 1
          - broker[2].log[orders-0] = 8 and producer[app].acknowledged = 8 and producer[app].lost = 0
        happens:
          - broker[1].log[orders-0] = 6 and broker[2].log[orders-0] = 3 and producer[app].pending = 2
