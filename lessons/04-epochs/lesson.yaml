prerequisites: [03-election]
minutes: 10
summary: fenced
contrast: rejected
sections:
  - id: decision
  - id: requests
  - id: writes
  - id: unfenced
    optional: true
runs:
  - id: request
    setup: &cluster |
      cluster brokers=0,1,2 auto.leader.rebalance.enable=false
      broker start 0
      broker start 1
      broker start 2
      topic create orders [1,0]
      reassign orders-0 [0,1]       # broker 1 still leads, but broker 0 is preferred
    script: |
      elect preferred orders-0
      until zk[/brokers/topics/orders/partitions/0/state].data.leader = 0
      hold net.0>2
      until idle
      broker pause 0
      hold 2                        # lets broker 1 win
      clock +20s
      release 2
      until idle
      hold 0                        # keeps it from resigning first
      broker resume 0
      release net.0>2
      clock +2s
    staging: [0, 2]
    steps:
      - id: cluster
        show:
          znodes: [/controller]
          partitions: [orders]
          writes: [orders-0]
          controller: [epoch]
          hide: [leader-epoch]
        claims:
          - writes[orders-0].broker = 1 and context[0].epoch = 1
      - id: leader-and-isr
        at: broker[0].replica[orders-0].role = leader and broker[1].replica[orders-0].role = follower
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          writes: []
          messages: [ElectLeaders request, write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state', 'replica:0:orders-0']
        happens:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 0 and broker[1].replica[orders-0].role = leader
        defines: [leader-and-isr]
        source: ReplicaManager.becomeLeaderOrFollower
        command: >-
          kafka-leader-election.sh --bootstrap-server localhost:9092
          --election-type preferred --topic orders --partition 0
      - id: update-metadata
        at: broker[0].metadata.partition[orders-0].leader = 0 and broker[1].metadata.partition[orders-0].leader = 0
        show:
          brokers: [metadata]
          messages: [UpdateMetadata]
          subjects: ['field:2:metadata']
        claims:
          - broker[2].metadata.partition[orders-0].leader = 1
        defines: [update-metadata]
        action:
          target: broker:0
          line: broker pause 0
      - id: zombie
        section: requests
        from: event.name = PauseBroker
        at: event.name = ControllerElected
        show:
          znodes: [/controller, /controller_epoch]
          brokers: []
          messages: [write /controller @1 request]
          subjects: ['controller:0', 'controller:1']
        claims:
          - controller[0].isActive and context[1].epoch = 2
        command: kill -STOP "$BROKER_PID"
        defines: [zombie-controller]
      - id: successor
        at: broker[1].metadata.partition[orders-0].leader = 1
        show:
          znodes: [/controller_epoch]
          brokers: [controller-epoch]
          messages: [UpdateMetadata @2, LeaderAndIsr @1]
          subjects: ['controller:1']
        claims:
          - writes[orders-0].broker = 1 and broker[2].controllerEpoch = 2
        question:
          correct: [applied]
          options: [{id: applied}, {id: replaced}, {id: expired}]
          practice:
            vary:
              - names: [unreached]
                of: ['0', '2']
            setup: |
              cluster brokers=0,1,2 auto.leader.rebalance.enable=false
              broker start 0
              broker start 1
              broker start 2
              hold net.0>2
              topic create logs [1]
              hold 0
              hold 2
            script: |
              hold net.1>{unreached}
              zk delete /controller
              until idle
            then: |
              release net.0>2
              until idle
            show: {znodes: [/controller_epoch], partitions: []}
            when: event.name = RequestCompleted and event.thread = '0>2'
            options:
              - id: rejects
                key: event.args.error = STALE_CONTROLLER_EPOCH
              - id: accepts
                key: event.args.error = NONE
        action:
          target: broker:0
          line: broker resume 0
      - id: rejected
        from: event.name = ResumeBroker
        at: event.name = RequestCompleted and event.args.error = STALE_CONTROLLER_EPOCH
        show:
          brokers: [controller-epoch, metadata]
          messages: [UpdateMetadata @0]
          subjects: ['field:2:controller-epoch', 'field:2:metadata']
        claims:
          - broker[2].metadata.partition[orders-0].leader = 1
        command: kill -CONT "$BROKER_PID"
        source: ReplicaManager.maybeUpdateMetadataCache
        defines: [fencing]
        articles: [controller-epoch, brokers-check-epoch]
  - id: write
    setup: *cluster
    script: |
      elect preferred orders-0
      until event.name = ZkGetData and event.entity = /brokers/topics/orders/partitions/0/state
      hold 0
      hold 2                        # lets broker 1 win
      zk delete /controller
      until idle
      release 2
      until idle
      release 0
      until idle
    staging: [2]
    steps:
      - id: stalled
        section: writes
        at: event.name = Hold
        show:
          znodes: [/controller_epoch, /brokers/topics/orders/partitions/0/state]
          details: [versions]
          partitions: []
          brokers: []
          messages: [ElectLeaders request, read /brokers/topics/orders/partitions/0/state request]
          subjects: ['znode:/controller_epoch']
        claims:
          - context[0].epochZkVersion = 1
        command: >-
          kafka-leader-election.sh --bootstrap-server localhost:9092
          --election-type preferred --topic orders --partition 0
      - id: replaced
        at: event.name = ControllerElected
        show:
          znodes: [/controller, /controller_epoch, /brokers/topics/orders/partitions/0/state]
          messages: [write /controller request]
          subjects: ['controller:0']
        claims:
          - zk[/controller_epoch].version = 2 and zk[/brokers/ids/0]
        command: zookeeper-shell.sh localhost:2181 delete /controller
        question:
          correct: [epoch]
          options:
            - id: epoch
              key: context[0].epochZkVersion != zk[/controller_epoch].version
            - id: state
              key: zk[/brokers/topics/orders/partitions/0/state].data.controller_epoch = 2
            - id: exists
              key: not zk[/controller]
        action:
          target: broker:0
          line: release 0
      - id: fenced
        from: event.name = Release and event.args.name = '0.controller'
        at: event.name = ControllerMoved
        show:
          znodes: [/controller_epoch, /brokers/topics/orders/partitions/0/state]
          messages: [write /brokers/topics/orders/partitions/0/state]
          subjects: ['znode:/controller_epoch']
        happens:
          - event.args.code = BADVERSION
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 1
        source: KafkaZkClient.wrapRequestWithControllerEpochCheck
      - id: resigned
        from: event.name = ZkGetData and event.entity = /controller
        at: event.name = ResignationCompleted
        show:
          znodes: [/controller, /brokers/topics/orders/partitions/0/state]
          details: []
          partitions: [orders]
          writes: [orders-0]
          messages: [read /controller @0]
          subjects: ['broker:0']
        claims:
          - not controller[0].isActive and writes[orders-0].ok
        source: KafkaController.maybeResign
  - id: unfenced
    setup: *cluster
    script: |
      guard.controller-epoch off
      elect preferred orders-0
      until event.name = ZkGetData and event.entity = /brokers/topics/orders/partitions/0/state
      hold 0
      hold 2                        # lets broker 1 win
      zk delete /controller
      until idle
      release 2
      until idle
      release 0
      until idle
    staging: [2]
    steps:
      - id: diverged
        section: unfenced
        from: event.name = Release and event.args.name = '0.controller'
        at: event.name = RequestCompleted and event.args.error = STALE_CONTROLLER_EPOCH and event.args.from = 1
        show:
          znodes: [/brokers/topics/orders/partitions/0/state]
          writes: []
          brokers: [leader]
          messages: [write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr @1]
          subjects: ['znode:/brokers/topics/orders/partitions/0/state', 'replica:1:orders-0']
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 0
          - broker[1].replica[orders-0].role = leader
