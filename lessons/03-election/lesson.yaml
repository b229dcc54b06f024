prerequisites: [00-intro]
minutes: 9
summary: winner
sections:
  - id: first
  - id: replacement
  - id: pause
  - id: special-cases
    optional: true
runs:
  - id: race
    # The holds make all three brokers enter the election at the same moment. The epoch znode is
    # created in advance, because the broker that created it would get a head start.
    setup: |
      cluster brokers=0,1,2
      hold 0
      hold 1
      hold 2
      broker start 0
      broker start 2
      broker start 1
      zk create /controller_epoch 0
    script: |
      release 0
      release 2
      release 1
      until event.name = ZkGetData and event.entity = /controller_epoch and event.args.client = '1'
      hold zk.0
      hold zk.2
      hold zk.1
      until idle
      clock 1ms               # the requests are in flight while the learner chooses
      release zk.0
      until controller[0].isActive
      release zk.2
      release zk.1
      until idle
      topic create orders [1,2]
      until idle
      broker crash 0
      producer start app orders-0 every=4s acks=all
      clock +1s
      clock +18s until event.name = ZkGetData and event.entity = /controller_epoch and event.args.client = '1'
      hold zk.2
      hold zk.1
      until idle
      release zk.2
      release zk.1
      until idle
      broker start 0
      until idle
    staging: [0, 1, 2, zk.0, zk.1, zk.2]
    steps:
      - id: no-controller
        from: event.name = ZkGetData and event.entity = /controller
        at: event.thread = 1.controller
        show:
          znodes: [/controller]
          messages: [read /controller]
          subjects: ['znode:/controller']
        claims:
          - not zk[/controller]
        defines: [controller-election]
        source: KafkaController.elect
      - id: race
        at: event.name = ClockAdvanced
        show:
          znodes: [/controller, /controller_epoch]
          messages: [write /controller request]
          subjects: ['znode:/controller']
        claims:
          - not zk[/controller]
        defines: [controller-epoch, multi]
        question:
          correct: [first]
          options:
            - id: first
              key: zk[/controller].data.brokerid = 0 and zk[/controller].version = 0
            - id: last
              key: zk[/controller].data.brokerid = 1
            - id: lowest
        action:
          target: request:broker:0
          line: release zk.0
          alternatives:
            - {run: broker-1-first, target: 'request:broker:1'}
            - {run: broker-2-first, target: 'request:broker:2'}
      - id: winner
        at: event.name = ZkGetData and event.entity = /controller and event.args.client != '0'
        show:
          controller: [epoch]
          messages: [write /controller response]
          subjects: ['znode:/controller', 'controller:0']
        claims:
          - controller[0].isActive and zk[/controller_epoch].data = 1
        happens:
          - event.name = ZkMulti and event.args.client = '1' and event.args.code = NODEEXISTS
          - event.name = ZkMulti and event.args.client = '2' and event.args.code = NODEEXISTS
        source: KafkaController.elect
        articles: [controller-election, controller-znode, first-epoch-is-one, election-increments-epoch]
      - id: standby
        from: event.name = ZkGetData and event.entity = /controller and count(watch[/controller].data) = 2
        at: controller[1].activeControllerId = 0 and controller[2].activeControllerId = 0
        show:
          details: [watches, owners, sessions]
          brokers: [controller]
          messages: [read /controller response]
          subjects: ['znode:/controller']
        claims:
          - count(watch[/controller].data) = 2
          - zk[/controller].ephemeralOwner = zk[/brokers/ids/0].ephemeralOwner
        source: KafkaController.maybeResign
        action:
          target: broker:0
          line: broker crash 0
      - id: gap
        section: replacement
        from: event.name = CrashBroker
        at: event.name = ClockAdvanced
        show:
          details: []
          brokers: []
          partitions: [orders-0]
          hide: [producer]          # whose progress would answer the question
          messages: []
          subjects: ['znode:/controller']
        claims:
          - not broker[0].up and zk[/controller].data.brokerid = 0 and broker[2].log[orders-0] = 1
          - not controller[1].isActive and not controller[2].isActive
          - zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,2]
        question:
          correct: [succeed]
          when: event.name = SessionExpired
          options:
            - id: succeed
              key: producer[app].acknowledged = 5 and broker[2].log[orders-0] = 5
            - id: fail
              key: producer[app].acknowledged = 0
            - id: unreplicated
              key: broker[2].log[orders-0] < broker[1].log[orders-0]
      - id: expiry
        at: event.name = Release and event.args.name = zk.1
        show:
          hide: []
          messages: [watch /controller, write /controller request]
          subjects: ['znode:/controller']
        claims:
          - not zk[/controller] and zk[/controller_epoch].data = 1
          - writes[orders-0].ok and producer[app].acknowledged = 5 and producer[app].pending = 0
        source: KafkaController.processReelect
        articles: [election-triggers]
        question:
          kind: value
          correct: ['2']
          value: zk[/controller_epoch].data
          options:
            - id: '2'
            - id: '3'
            - id: '1'
          practice:
            show: {partitions: [], brokers: []}
            vary:
              - names: [victim]
                of: ['0', '1', '2']
              - names: [history]
                of:
                  - until idle
                  - |
                    broker kill 0
                    until idle
                    broker start 0
            setup: |
              cluster brokers=0,1,2
              broker start 0
              broker start 1
              broker start 2
              {history}
            script: |
              broker crash {victim}
            then: |
              until idle
            kind: value
            value: zk[/controller_epoch].data
      - id: successor
        at: event.name = ZkGetData and event.entity = /controller
        show:
          messages: [write /controller response]
          subjects: ['znode:/controller_epoch', 'controller:2']
        claims:
          - controller[2].isActive and context[2].epoch = 2
        happens:
          - event.name = ZkMulti and event.args.client = '1' and event.args.code = NODEEXISTS
        question:
          correct: [stays]
          options:
            - id: stays
              key: controller[2].isActive and zk[/controller_epoch].data = 2
            - id: reclaims
              key: controller[0].isActive
            - id: election
              key: zk[/controller_epoch].data = 3
      - id: restart
        from: event.name = StartBroker
        at: controller[0].activeControllerId = 2
        show:
          messages: [read /controller @0]
          subjects: ['znode:/controller']
        claims:
          - controller[2].isActive and zk[/controller_epoch].data = 2
        source: KafkaController.processStartup
        articles: [brokers-read-first]
      - id: timeout
        section: pause
        slider:
          from: 4
          to: 22
          variants:
            - {id: pause, fault: broker pause 0, then: broker resume 0}
            - {id: crash, fault: broker crash 0, then: ''}
          setup: |
            cluster brokers=0,1,2 zookeeper.session.timeout.ms={value}000 auto.leader.rebalance.enable=false
            broker start 0
            broker start 1
            broker start 2
            topic create orders [0,1,2]
            until idle
            clock 5s
          script: |
            {fault}
            clock 9s
            {then}
            clock 14s
          show:
            rows: ['session:0', 'znode:/controller', 'broker:0', 'broker:1']
            axis: [-7s, 23s]
            partitions: [orders]
            messages: []
          moves: session:0
          contrast: {variant: crash, row: controller}
          ties: [9]
          regions:
            - {id: needless, when: 'event.name = ControllerElected and broker[0].up'}
            - {id: replaced, when: event.name = ControllerElected}
            - {id: kept, when: event.name = PauseBroker}
  - id: overlap
    setup: |
      cluster brokers=0,1,2
      broker start 0
      broker start 1
      broker start 2
      clock 5s
    # The hold stands for a request that the controller has yet to send when it pauses.
    script: |
      hold net.0>2
      topic create orders [2]
      until idle
      broker pause 0
      clock 30s
      broker resume 0
      release net.0>2
      until idle
    steps:
      - id: overlap
        at: event.name = ClockAdvanced
        show:
          rows: ['session:0', 'znode:/controller_epoch', 'broker:*']
          axis: [-4s, 31s]
          partitions: []
          brokers: [controller-epoch]
          messages: []
        claims:
          - controller[0].isActive and controller[1].isActive and context[0].epoch = 1 and context[1].epoch = 2
          - broker[2].controllerEpoch = 2
        question:
          correct: [rejects]
          options:
            - id: rejects
              key: event.args.error = STALE_CONTROLLER_EPOCH
            - id: obeys
              key: event.args.error != STALE_CONTROLLER_EPOCH
            - id: asks
        action:
          line: broker resume 0
      - id: rejected
        at: event.name = RequestCompleted and event.args.error = STALE_CONTROLLER_EPOCH
        show:
          rows: []
          messages: [LeaderAndIsr @2]
          subjects: ['field:2:controller-epoch']
        claims:
          - controller[0].isActive and controller[1].isActive
        source: ReplicaManager.becomeLeaderOrFollower
  - id: forced
    setup: |
      cluster brokers=0,1,2
      broker start 0
      broker start 2
      broker start 1
      topic create orders [1,2]
    script: |
      zk delete /controller
      until idle
    steps:
      - id: forced
        section: special-cases
        at: not controller[0].isActive and controller[1].activeControllerId = -1
        show:
          brokers: [controller]
          messages: [write /controller @operator request, watch /controller]
          subjects: ['znode:/controller']
        claims:
          - not zk[/controller] and broker[0].up
        command: zookeeper-shell.sh localhost:2181 delete /controller
        source: KafkaController.processReelect
  - id: lost-response
    setup: |
      cluster brokers=0,1,2
      hold 0
      broker start 0
    script: |
      zk lose-reply 0 /controller
      release 0
      until idle
    staging: [0]
    steps:
      - id: lost-response
        from: zk[/controller]
        at: event.name = ZkResponseLost
        show:
          partitions: []
          messages: [write /controller]
          subjects: ['znode:/controller']
        claims:
          - zk[/controller].data.brokerid = 0 and not controller[0].isActive
      - id: retry
        at: controller[0].isActive
        show:
          messages: [write /controller, read /controller, read /controller_epoch]
          subjects: ['controller:0']
        claims:
          - zk[/controller_epoch].data = 1
        happens:
          - event.name = ZkMulti and event.args.code = NODEEXISTS
        source: KafkaController.elect
  - id: broker-1-first
    script: |
      release zk.1
      until controller[1].isActive
      release zk.0
      release zk.2
      until idle
    steps:
      - id: broker-1-wins
        at: event.name = ZkGetData and event.entity = /controller and event.args.client != '1'
        show:
          controller: [epoch]
          messages: [write /controller response]
          subjects: ['znode:/controller', 'controller:1']
        claims:
          - controller[1].isActive and zk[/controller_epoch].data = 1
        happens:
          - event.name = ZkMulti and event.args.client = '0' and event.args.code = NODEEXISTS
          - event.name = ZkMulti and event.args.client = '2' and event.args.code = NODEEXISTS
        source: KafkaController.elect
  - id: broker-2-first
    script: |
      release zk.2
      until controller[2].isActive
      release zk.0
      release zk.1
      until idle
    steps:
      - id: broker-2-wins
        at: event.name = ZkGetData and event.entity = /controller and event.args.client != '2'
        show:
          controller: [epoch]
          messages: [write /controller response]
          subjects: ['znode:/controller', 'controller:2']
        claims:
          - controller[2].isActive and zk[/controller_epoch].data = 1
        happens:
          - event.name = ZkMulti and event.args.client = '0' and event.args.code = NODEEXISTS
          - event.name = ZkMulti and event.args.client = '1' and event.args.code = NODEEXISTS
        source: KafkaController.elect
