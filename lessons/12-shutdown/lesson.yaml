prerequisites: [06-event-queue, 11-leader-election]
minutes: 10
summary: cost
contrast: kill
sections:
  - id: crash
  - id: handover
  - id: retries
  - id: special-cases
    optional: true
runs:
  - id: kill
    # Restarting broker 2 puts it last in the ISR, so only the order of the assignment explains why it wins.
    # The next record is due just after the leader changes in the run "stop".
    setup: &cluster |
      cluster brokers=0,1,2
      broker start 0
      broker start 1
      broker start 2
      topic create orders [1,2,0] [2,0,1]
      broker stop 2
      broker start 2
      until idle
      clock +10s
      producer start app orders-0 every=4s acks=all
      clock +11988ms
    script: |
      broker crash 1
      clock +22s
    steps:
      - id: maintenance
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          partitions: [orders]
          hide: [leader-epoch]
          subjects: ['broker:1']
        claims:
          - writes[orders-0].broker = 1 and writes[orders-1].broker = 2
          - producer[app].acknowledged = 3
        action:
          target: broker:1
          line: broker crash 1
      - id: kill
        at: end
        show:
          rows: ['broker:1', 'broker:2', 'producer:app']
          axis: [-4s, 22s]
          partitions: [orders-0]
          messages: []
        claims:
          - writes[orders-0].downSeconds = 18 and writes[orders-0].broker = 2 and producer[app].lost = 0
        happens:
          - producer[app].acknowledged = 3 and producer[app].pending = 5
        command: kill -9 "$BROKER_PID"
        action:
          line: broker stop 1
  - id: compared
    setup: *cluster
    script: |
      broker stop 1
      clock +22s
    steps:
      - id: cost
        at: end
        show:
          messages: []
        claims:
          - writes[orders-0].broker = 2 and producer[app].lost = 0 and producer[app].failed = 0
        happens:
          - event.name = RecordsAcknowledged and event.args.waitedMs >= 100 and event.args.waitedMs < 150
  - id: stop
    setup: *cluster
    # The holds separate the phases.
    script: |
      broker stop 1
      until event.name = PartitionStateChanged
      hold zk.0
      hold net.producer-app>1.produce
      clock +20ms
      release zk.0
      until event.name = ZkMulti
      release net.producer-app>1.produce
      clock +500ms
    staging: [zk.0, net.producer-app>1.produce]
    steps:
      - id: request
        section: handover
        at: event.name = ControlledShutdownStarted
        show:
          hide: [leader-epoch, producer]
          rows: []
          controller: [event-queue, cache, shutting-down]
          messages: [ControlledShutdown request]
          subjects: ['broker:1']
        claims:
          - writes[orders-0].ok and writes[orders-0].broker = 1
        command: kafka-server-stop.sh
        source: KafkaServer.controlledShutdown
        defines: [controlled-shutdown]
        articles: [shutdown-request, any-broker-shuts-down]
      - id: elect
        at: event.name = BecameLeader
        show:
          controller: [partition-states]
          messages: [write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 2
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [0,2]
          - broker[1].replica[orders-0].role = follower
        happens:
          - event.name = PartitionStateChanged and writes[orders-0].ok and writes[orders-0].broker = 1
        source: KafkaController.doControlledShutdown
        articles: [shutdown-handling]
        question:
          correct: [shrink]
          options:
            - id: shrink
              key: zk[/brokers/topics/orders/partitions/1/state].data.isr = [0,2]
            - id: nothing
              key: 1 in zk[/brokers/topics/orders/partitions/1/state].data.isr
            - id: replace
              key: not 1 in zk[/brokers/topics/orders].data.partitions[1]
      - id: follower
        at: event.name = ReplicaStateChanged
        show:
          partitions: [orders-1]
          znodes: [/brokers/topics/orders/partitions/1/state]
          controller: [replica-states]
          messages: [write /brokers/topics/orders/partitions/1/state request, StopReplica request]
          subjects: ['znode:/brokers/topics/orders/partitions/1/state', 'replica:1:orders-1']
        claims:
          - zk[/brokers/topics/orders/partitions/1/state].data.leader = 2
          - zk[/brokers/topics/orders/partitions/1/state].data.isr = [0,2]
        defines: [stop-replica]
      - id: exit
        at: end
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          partitions: [orders]
          controller: []
          hide: [leader-epoch]
          messages: [ControlledShutdown response]
          subjects: ['broker:1', 'producer:app']
        claims:
          - not broker[1].up and not zk[/brokers/ids/1]
          - producer[app].acknowledged = 4 and producer[app].lost = 0 and producer[app].failed = 0
          - exists(broker[1].log[orders-1]) and writes[orders-1].ok and not writes[orders-1].delayed
        happens:
          - event.name = ControlledShutdownAnswered and count(event.args.remaining) = 0
          - event.name = ProduceRetried and event.args.error = NOT_LEADER_OR_FOLLOWER and event.args.broker = 1
          - event.name = RecordsAcknowledged and event.args.waitedMs >= 100 and event.args.waitedMs < 150
        defines: [not-leader-or-follower]
  - id: lagging
    setup: |
      cluster brokers=0,1,2
      broker start 0
      broker start 1
      broker start 2
      topic create orders [1,2]
      producer start app orders-0 every=12s acks=all
      clock +13s
      lag 2 orders-0
      clock +44s
    script: |
      broker stop 1
      clock +29s
    steps:
      - id: stuck
        section: retries
        at: event.name = ControlledShutdownAttempted
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          messages: [ControlledShutdown]
          subjects: ['replica:1:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1] and writes[orders-0].ok
          - broker[2].log[orders-0] = 2 and broker[1].replica[orders-0].hw = 5
        question:
          correct: [exits]
          options:
            - id: exits
              key: not broker[1].up and not writes[orders-0].ok
            - id: waits
              key: broker[1].up
            - id: promotes
              key: zk[/brokers/topics/orders/partitions/0/state].data.leader = 2
      - id: give-up
        at: end
        show:
          hide: [leader-epoch, elapsed-time]
          messages: [ControlledShutdown]
          subjects: ['producer:app']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = -1 and producer[app].pending = 1
        happens:
          - event.name = ControlledShutdownAttempted and event.args.attempt = 3
        articles: [shutdown-retries]
  - id: rolling
    setup: |
      cluster brokers=0,1,2
      broker start 0
      broker start 1
      broker start 2
      broker stop 1
      broker start 1
      broker stop 2
      broker start 2
    script: |
      broker stop 0
      until idle
    steps:
      - id: controller-last
        section: special-cases
        at: end
        show:
          znodes: [/controller]
          partitions: []
          controller: [epoch]
          messages: [write /controller]
          subjects: ['controller:1']
        claims:
          - controller[1].isActive and zk[/controller_epoch].data = 2
        command: zookeeper-shell.sh localhost:2181 get /controller
  - id: single
    setup: |
      cluster brokers=0,1,2
      broker start 0
      broker start 1
      broker start 2
      topic create orders [1]
    script: |
      broker stop 1
      until idle
    steps:
      - id: single
        at: end
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          partitions: [orders]
          controller: []
          writes: [orders-0]
          messages: [ControlledShutdown]
          subjects: ['writes:orders-0']
        claims:
          - not writes[orders-0].ok
        happens:
          - event.name = ControlledShutdownAnswered and count(event.args.remaining) = 0
