prerequisites: [06-event-queue, 11-leader-election]
minutes: 12
sections:
  - id: crash
  - id: handover
  - id: retries
  - id: special-cases
    optional: true
runs:
  - id: kill
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [1,2,0] [2,0,1]
      until idle
      clock +10s
    script: |
      broker crash 1
      until idle
    steps:
      - id: maintenance
        show:
          znodes: [/brokers/ids/1]
          partitions: [orders]
          writes: [orders-0]
          hide: [leader-epoch]
          subjects: ['broker:1']
        claims:
          - writes[orders-0].broker = 1 and writes[orders-1].broker = 2
      - id: kill
        at: writes[orders-0].ok and writes[orders-0].broker = 2
        show:
          messages: [watch /brokers/ids, LeaderAndIsr]
          subjects: ['writes:orders-0']
        claims:
          - writes[orders-0].downSeconds = 18
        command: kill -9 "$BROKER_PID"
  - id: stop
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [1,2,0] [2,0,1]
      until idle
      clock +10s
    # The hold separates the phases.
    script: |
      broker stop 1
      until event.name = PartitionStateChanged
      hold zk.0
      clock +20ms
      release zk.0
      until idle
    steps:
      - id: request
        section: handover
        at: event.name = ControlledShutdownStarted
        show:
          controller: [shutting-down]
          messages: [ControlledShutdown request]
          subjects: ['cache:0:shutting-down']
        claims:
          - writes[orders-0].ok and writes[orders-0].broker = 1
        command: kafka-server-stop.sh
        source: KafkaServer.controlledShutdown
        defines: [controlled-shutdown]
        articles: [shutdown-request, any-broker-shuts-down]
      - id: elect
        at: event.name = ZkMulti
        show:
          znodes: [/brokers/topics/orders/partitions/0/state, /brokers/topics/orders/partitions/1/state]
          messages: [write /brokers/topics/orders/partitions/0/state request]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 2 and zk[/brokers/topics/orders/partitions/0/state].data.isr = [2,0]
          - broker[1].replica[orders-0].role = leader
        source: KafkaController.doControlledShutdown
        articles: [shutdown-handling]
      - id: switch
        at: broker[2].replica[orders-0].role = leader and writes[orders-0].ok
        show:
          messages: [LeaderAndIsr]
          subjects: ['writes:orders-0', 'replica:2:orders-0']
        claims:
          - writes[orders-0].ok and writes[orders-0].broker = 2 and writes[orders-0].downMs < 10
        question:
          correct: [shrink]
          options:
            - id: shrink
              key: zk[/brokers/topics/orders/partitions/1/state].data.isr = [2,0]
            - id: nothing
              key: 1 in zk[/brokers/topics/orders/partitions/1/state].data.isr
            - id: replace
              key: not 1 in zk[/brokers/topics/orders].data.partitions[1]
      - id: follower
        at: event.name = ZkMulti
        show:
          messages: [write /brokers/topics/orders/partitions/1/state request, StopReplica request]
          subjects: ['znode:/brokers/topics/orders/partitions/1/state', 'replica:1:orders-1']
        claims:
          - zk[/brokers/topics/orders/partitions/1/state].data.leader = 2
        defines: [stop-replica]
      - id: response
        at: event.name = BrokerStateChanged
        show:
          znodes: [/brokers/ids/1]
          brokers: [state]
          messages: [ControlledShutdown response]
          subjects: ['field:1:state']
        claims:
          - broker[1].up and zk[/brokers/ids/1]
      - id: exit
        at: event.name = BrokersShutDown
        show:
          brokers: []
          messages: [watch /brokers/ids]
          subjects: ['znode:/brokers/ids/1', 'writes:orders-0']
        claims:
          - not broker[1].up and not zk[/brokers/ids/1]
          - writes[orders-0].ok and writes[orders-0].downMs < 10
  - id: lagging
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [1,2]
      until idle
      lag 2 orders-0
      produce orders-0 3
      clock +50s
    script: |
      broker stop 1
      until idle
    steps:
      - id: stuck
        section: retries
        at: event.name = ControlledShutdownAttempted
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          writes: []
          controller: []
          panels: [election]
          messages: [ControlledShutdown]
          subjects: ['replica:1:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1] and writes[orders-0].ok
      - id: retry
        at: event.name = ControlledShutdownAttempted and event.args.attempt = 2
        show:
          writes: [orders-0]
          brokers: [offsets]
          panels: []
          messages: [ControlledShutdown]
          subjects: ['replica:2:orders-0']
        claims:
          - broker[2].log[orders-0] = 0 and writes[orders-0].ok
        articles: [shutdown-retries]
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
          messages: [ControlledShutdown, LeaderAndIsr]
          subjects: ['writes:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = -1
        happens:
          - event.name = ControlledShutdownAttempted and event.args.attempt = 3
        command: |-
          kafka-topics.sh --bootstrap-server localhost:9092 \
            --describe --under-replicated-partitions
  - id: single
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [1]
      until idle
    script: |
      broker stop 1
      until idle
    steps:
      - id: single
        section: special-cases
        at: end
        show:
          brokers: []
          messages: [ControlledShutdown]
          subjects: ['writes:orders-0']
        claims:
          - not writes[orders-0].ok
        happens:
          - event.name = ControlledShutdownAnswered and count(event.args.remaining) = 0
  - id: busy
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [1,2,0]
      until idle
      clock +10s
    script: |
      hold 0
      broker stop 1
      clock +35100ms
    steps:
      - id: busy
        at: end
        show:
          znodes: []
          writes: []
          panels: [queue]
          messages: [ControlledShutdown request]
          subjects: ['controller:0']
        claims:
          - writes[orders-0].ok and writes[orders-0].broker = 1
        happens:
          - event.name = EventQueued and event.timeMs > 45000
