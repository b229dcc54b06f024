prerequisites: [00-intro]
minutes: 10
summary: resent
contrast: truncate
sections:
  - id: committed
  - id: acks-1
  - id: acks-all
  - id: last-replica
    optional: true
  - id: design
    optional: true
runs:
  - id: slow
    setup: &cluster |
      cluster brokers=0,1,2
      broker start 0
      broker start 1
      broker start 2
      topic create orders [1,2,0]
      until idle
      clock +10s
    script: |
      producer start app orders-0 every=10s
      clock +15s
      lag 2 orders-0
      clock +35s
    steps:
      - id: acknowledged
        at: event.name = ClockAdvanced
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          partitions: [orders-0]
          details: [write-path]
          messages: []
          subjects: ['producer:app']
        claims:
          - producer[app].acks = "1" and producer[app].acknowledged = 2
          - broker[0].log[orders-0] = 2 and broker[1].log[orders-0] = 2 and broker[2].log[orders-0] = 2
        source: Partition.appendRecordsToLeader
        defines: [acks]
        action:
          target: broker:2
          line: lag 2 orders-0
      - id: watermark
        at: producer[app].acknowledged = 4
        show:
          details: [high-watermark]
          messages: []
          subjects: ['replica:1:orders-0', 'replica:2:orders-0']
        claims:
          - broker[1].log[orders-0] = 4 and broker[0].log[orders-0] = 4 and broker[2].log[orders-0] = 2
          - broker[1].replica[orders-0].hw = 2 and broker[1].replica[orders-0].isr = [1,2,0]
        source: Partition.maybeIncrementLeaderHW
        question:
          correct: [time]
          options:
            - id: time
              key: broker[1].replica[orders-0].isr = [1,0] and broker[2].up
            - id: count
            - id: session
              key: not zk[/brokers/ids/2]
      - id: in-sync
        at: broker[0].replica[orders-0].hw = 5
        show:
          messages: [AlterIsr, write /brokers/topics/orders/partitions/0/state request]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state', 'replica:2:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,0] and zk[/brokers/ids/2]
          - broker[1].replica[orders-0].hw = 5 and broker[2].log[orders-0] = 2
        happens:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,0] and broker[1].replica[orders-0].hw = 2
        source: Partition.maybeShrinkIsr
  - id: isolated
    setup: *cluster
    script: |
      producer start app orders-0 every=5s
      clock +16s
      broker isolate 1
      clock +21s
      broker reconnect 1
      clock +1s
    steps:
      - id: connected
        section: acks-1
        from: event.name = ClockAdvanced
        show:
          brokers: [leader]
          details: []
          subjects: ['broker:1']
        claims:
          - producer[app].acknowledged = 4 and broker[1].replica[orders-0].hw = 4
        action:
          target: broker:1
          line: broker isolate 1
      - id: isolated
        at: producer[app].acknowledged = 7
        show:
          messages: []
          subjects: ['replica:1:orders-0']
        claims:
          - broker[1].log[orders-0] = 7 and broker[1].replica[orders-0].hw = 4
          - broker[0].log[orders-0] = 4 and broker[2].log[orders-0] = 4 and zk[/brokers/ids/1]
        question:
          correct: [old]
          options:
            - id: old
              key: broker[1].log[orders-0] = 8 and producer[app].acknowledged = 8
            - id: new
              key: broker[2].log[orders-0] > 4
            - id: rejected
              key: producer[app].acknowledged = 7
      - id: two-leaders
        at: producer[app].lost = 4
        show:
          messages: [watch /brokers/ids, write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr @2 request]
          subjects: ['replica:1:orders-0', 'replica:2:orders-0']
        claims:
          - broker[1].replica[orders-0].role = leader and broker[1].replica[orders-0].leaderEpoch = 0
          - broker[2].replica[orders-0].role = leader and broker[2].replica[orders-0].leaderEpoch = 1
          - producer[app].leader = 1 and producer[app].acknowledged = 8 and producer[app].failed = 0
          - broker[1].log[orders-0] = 8 and broker[2].log[orders-0] = 4
        source: KafkaController.onBrokerFailure
        action:
          target: broker:1
          line: broker reconnect 1
      - id: truncate
        from: event.name = SessionExpiryReceived
        at: event.name = LogTruncated
        show:
          brokers: []
          messages: [LeaderAndIsr @1, Fetch @1]
          subjects: ['replica:1:orders-0']
        claims:
          - before.broker[1].log[orders-0] = 8 and broker[1].log[orders-0] = 4
          - broker[1].replica[orders-0].hw = 4
          - producer[app].lost = 4 and producer[app].failed = 0
        source: ReplicaFetcherThread.truncate
        defines: [truncation]
  - id: all
    setup: *cluster
    script: |
      producer start app orders-0 every=10s acks=all
      clock +17s
      broker isolate 1
      clock +35s
    steps:
      - id: waiting
        section: acks-all
        from: event.name = IsolateBroker
        at: producer[app].pending = 3
        show:
          messages: [watch /brokers/ids, write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr @2]
          subjects: ['producer:app', 'replica:1:orders-0']
        claims:
          - producer[app].acknowledged = 2 and producer[app].leader = 1
          - broker[1].log[orders-0] = 3 and broker[1].replica[orders-0].hw = 2
          - broker[2].replica[orders-0].role = leader
        question:
          correct: [cannot]
          options:
            - id: cannot
              key: broker[1].replica[orders-0].isr = [1,2,0] and broker[1].replica[orders-0].hw = 2
            - id: shrinks
              key: broker[1].replica[orders-0].hw > 2
            - id: resigns
              key: broker[1].replica[orders-0].role != leader
      - id: resent
        at: producer[app].acknowledged = 6 and broker[0].replica[orders-0].hw = 6
        show:
          messages: [AlterIsr request]
          subjects: ['producer:app', 'replica:2:orders-0']
        claims:
          - producer[app].leader = 2 and broker[2].log[orders-0] = 6
          - producer[app].lost = 0 and producer[app].failed = 0 and producer[app].duplicated = 0
        happens:
          - event.name = IsrShrinkProposed and event.args.proposed = [1]
          - event.name = ProduceRetried and event.args.timeout = "request.timeout.ms"
        source: Partition.checkEnoughReplicasReachOffset
        defines: [idempotent-producer]
      - id: how-long
        slider:
          from: 3
          to: 28
          variants:
            - {id: one, acks: '1'}
            - {id: all, acks: all}
          setup: *cluster
          script: |
            producer start app orders-0 acks={acks}
            clock +7500ms
            broker isolate 1
            clock +{value}s
            clock +100ms # so that at 18 s, the reconnection doesn't race with the failover
            broker reconnect 1
            clock +5s
          show:
            rows: ['session:1', 'broker:1', 'broker:2', 'producer:app']
            axis: [-8s, 33s]
            messages: []
          moves: broker:1:notes
          contrast: {variant: all, row: 'producer:app'}
          ties: [18]
          regions:
            - {id: losing, when: event.name = RecordsLost}
            - {id: waiting, when: event.name = SessionExpired}
            - {id: survives, when: event.name = IsolateBroker}
  - id: power
    setup: |
      cluster brokers=0,1,2
      broker start 0
      broker start 1
      broker start 2
      topic create orders [1,2] config min.insync.replicas=2
      until idle
      clock +10s
    script: |
      producer start app orders-0 every=10s acks=all
      clock +39s
      broker stop 2
      clock +2550ms
      broker power-loss 1 2
      clock +18200ms
      broker start 1
      clock +300ms
      broker start 2
      clock +500ms
    steps:
      - id: min-isr
        section: last-replica
        from: event.name = StopBroker
        at: event.name = ClockAdvanced
        show:
          messages: [ControlledShutdown request, write /brokers/topics/orders/partitions/0/state request]
          subjects: ['producer:app']
        claims:
          - producer[app].acknowledged = 4 and producer[app].pending = 1
          - broker[1].log[orders-0] = 4 and broker[2].log[orders-0] = 4
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1]
        happens:
          - event.name = ProduceRetried and event.args.error = NOT_ENOUGH_REPLICAS
        source: Partition.appendRecordsToLeader
        defines: [min-isr, not-enough-replicas]
        action:
          target: broker:1
          line: broker power-loss 1 2
      - id: power-loss
        at: zk[/brokers/topics/orders/partitions/0/state].data.leader = -1
        show:
          messages: [watch /brokers/ids, write /brokers/topics/orders/partitions/0/state request]
          subjects: ['replica:1:orders-0', 'replica:2:orders-0']
        claims:
          - broker[1].log[orders-0] = 2 and broker[2].log[orders-0] = 4 and producer[app].lost = 0
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1]
        question:
          correct: [elects]
          options:
            - id: elects
              key: broker[1].replica[orders-0].role = leader
            - id: waits
              key: zk[/brokers/topics/orders/partitions/0/state].data.leader = -1
            - id: repairs
              key: broker[1].log[orders-0] = 4
      - id: elected
        from: event.name = StartBroker
        at: broker[1].replica[orders-0].role = leader and producer[app].lost > 0
        show:
          messages:
            - write /brokers/ids/1 request
            - watch /brokers/ids
            - write /brokers/topics/orders/partitions/0/state request
            - LeaderAndIsr @1
          subjects: ['replica:1:orders-0']
        claims:
          - broker[1].log[orders-0] = 2 and broker[2].log[orders-0] = 4 and not broker[2].up
        happens:
          - event.name = LeaderChosen and event.args.leader = 1
        source: PartitionLeaderElectionAlgorithms.offlinePartitionLeaderElection
        action:
          target: broker:2
          line: broker start 2
      - id: last-copy
        at: event.name = LogTruncated
        show:
          messages: [LeaderAndIsr @2, Fetch @2]
          subjects: ['replica:2:orders-0']
        claims:
          - before.broker[2].log[orders-0] = 4 and broker[2].log[orders-0] = 2 and broker[1].log[orders-0] = 2
          - producer[app].lost = 2 and producer[app].failed = 0
        source: ReplicaFetcherThread.truncate
      - id: majority
        section: design
        at: end
        show:
          messages: [AlterIsr, write /brokers/topics/orders/partitions/0/state request]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,2] and producer[app].pending = 0
