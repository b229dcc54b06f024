prerequisites: []
minutes: 5
sections:
  - id: cluster
  - id: without
  - id: with
runs:
  - id: without-controller
    # Kafka always elects a controller, so this run suspends its thread and hides it.
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
    script: |
      topic create orders [1,2,0] [2,0,1]
      until idle
      produce orders-0
      until idle
      produce orders-0 2
      until idle
      hold 0.controller
      broker crash 1
      clock +62s
    steps:
      - id: brokers
        from: event.name = Produce
        at: event.name = RecordsAcknowledged
        show:
          hide: [zookeeper, controller]
          messages: [Produce request]
          subjects: ['broker:1']
        claims:
          - writes[orders-0].ok and writes[orders-0].broker = 1
        defines: [broker, producer]
      - id: replicas
        show:
          partitions: [orders]
          writes: [orders-0, orders-1]
          subjects: ['replica:1:orders-0', 'replica:2:orders-1']
        claims:
          - broker[1].replica[orders-0].role = leader
          - broker[2].replica[orders-1].role = leader
        command: >-
          kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders
          --replica-assignment 1:2:0,2:0:1
        defines: [topic, partition, replica, replication-factor, leader, follower]
      - id: replication
        from: event.name = Produce
        at: broker[0].log[orders-0] = 3 and broker[2].log[orders-0] = 3
        show:
          partitions: [orders-0]
          writes: [orders-0]
          brokers: [offsets, isr]
          messages: [Produce request, Fetch response]
          subjects: ['replica:1:orders-0']
        claims:
          - broker[1].replica[orders-0].isr = [1,2,0]
        defines: [isr]
      - id: crash
        section: without
        from: event.name = CrashBroker
        at: not broker[1].up
        show:
          messages: []
          subjects: ['writes:orders-0']
        claims:
          - writes[orders-0].reason = leader-down
        question:
          correct: [retry]
          options:
            - id: retry
              key: broker[0].replica[orders-0].role = follower and broker[2].replica[orders-0].role = follower
            - id: promote
              key: writes[orders-0].ok
            - id: both
              key: broker[0].log[orders-0] > 3 and broker[2].log[orders-0] > 3
      - id: stuck
        at: writes[orders-0].downSeconds >= 60
        show:
          messages: [Fetch request]
          subjects: ['writes:orders-0']
        claims:
          - not writes[orders-0].ok
        defines: [offset]
  - id: with-controller
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [1,2,0] [2,0,1]
      until idle
      produce orders-0 3
      until idle
    script: |
      broker crash 1
      until idle
    steps:
      - id: zookeeper
        section: with
        show:
          hide: [controller]
          znodes: [/brokers/ids]
          details: [sessions]
          brokers: []
          subjects: ['znode:/brokers/ids']
        claims:
          - zk[/brokers/ids/0] and zk[/brokers/ids/1] and zk[/brokers/ids/2]
        defines: [zookeeper]
      - id: controller
        show:
          hide: [leader-epoch]
          znodes: [/brokers/ids, /brokers/topics/orders/partitions/0/state]
          details: [watches]
          subjects: ['controller:0', 'znode:/brokers/topics/orders/partitions/0/state']
        claims:
          - controller[0].isActive and count(watch[/brokers/ids].child) = 1
        source: KafkaController
        defines: [controller]
        articles: [controller-role]
      - id: detect
        at: event.name = EventStarted and event.entity = BrokerChange
        show:
          details: []
          messages: [watch /brokers/ids]
          subjects: ['znode:/brokers/ids']
        claims:
          - not zk[/brokers/ids/1] and writes[orders-0].downSeconds = 18
        question:
          correct: [isr]
          options:
            - id: isr
              key: zk[/brokers/topics/orders/partitions/0/state].data.leader in before.zk[/brokers/topics/orders/partitions/0/state].data.isr
            - id: itself
              key: zk[/brokers/topics/orders/partitions/0/state].data.leader = 0
            - id: any
      - id: decide
        at: zk[/brokers/topics/orders/partitions/0/state].data.leader = 2
        show:
          messages: [write /brokers/topics/orders/partitions/0/state request]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [2,0]
          - broker[2].replica[orders-0].role = follower and not writes[orders-0].ok
        source: KafkaController.onBrokerFailure
      - id: recover
        at: writes[orders-0].ok
        show:
          messages: [LeaderAndIsr]
          subjects: ['replica:2:orders-0', 'writes:orders-0']
        claims:
          - writes[orders-0].broker = 2 and writes[orders-0].downSeconds = 18
          - broker[2].log[orders-0] = 3
        source: ReplicaManager.becomeLeaderOrFollower
