prerequisites: [00-intro]
minutes: 8
summary: missed
sections:
  - id: notifications
  - id: purge
  - id: skew
runs:
  - id: main
    # The controller plays no part in this lesson. Broker 0 takes the requests and is the first to purge,
    # so the setup moves the controller to broker 1.
    setup: |
      cluster brokers=0,1,2 auto.leader.rebalance.enable=false
      broker start 0
      broker start 1
      broker start 2
      hold 0
      hold 2
      zk delete /controller
      release 0
      release 2
      topic create orders [1,2,0]
      topic create clicks [2,0,1]
      config set topics/clicks retention.ms=3600000
      until idle
      clock +4m
      config set topics/clicks retention.ms=7200000
      until idle
      clock +8m
    script: |
      config set topics/orders retention.ms=86400000 broker=0
      until idle
      clock +8m
      config set topics/clicks retention.ms=10800000 broker=0
      until idle
      clock +5m

      skew 2 +20m
      hold 1.config
      config set topics/orders retention.ms=604800000 broker=0
      until idle
      release 1.config
      until idle

      skew 2 0s
      clock +5m
      config set topics/orders retention.ms=604800000 broker=0
      until idle
    staging: [0, 2]
    steps:
      - id: problem
        section: notifications
        at: zk[/config/changes/config_change_0000000002]
        show:
          znodes: [/config/topics/orders, /config/changes]
          brokers: ['config:topics/orders:retention.ms']
          hide: [controller]
          messages: [write /config/topics/orders request, write /config/changes/* request]
          subjects: ['znode:/config/changes']
        claims:
          - event.args.client = '0' and controller[1].isActive
          - not config[1].topics.orders[retention.ms]
          - zk[/config/changes/config_change_0000000002].data.entity_path = 'topics/orders'
          - exists(broker[0].log[orders-0]) and exists(broker[1].log[orders-0]) and exists(broker[2].log[orders-0])
        command: >-
          kafka-configs.sh --bootstrap-server localhost:9092 --alter
          --entity-type topics --entity-name orders --add-config retention.ms=86400000
        source: AdminZkClient.changeEntityConfig
      - id: applied
        at: notificationListener[0][/config/changes].lastExecutedChange = 2 and notificationListener[1][/config/changes].lastExecutedChange = 2 and notificationListener[2][/config/changes].lastExecutedChange = 2
        show:
          messages:
            - watch /config/changes @1
            - read /config/changes/config_change_0000000002 @1 response
            - read /config/topics/orders @1 response
          subjects: ['broker:1']
        claims:
          - config[0].topics.orders[retention.ms] = 86400000
          - config[1].topics.orders[retention.ms] = 86400000
          - config[2].topics.orders[retention.ms] = 86400000
        source: ZkNodeChangeNotificationListener.processNotifications
      - id: expiry
        section: purge
        show:
          rows: [notifications, 'broker:*']
          axis: [-22m, 7m]
          znodes: []
          brokers: []
        claims:
          - zk[/config/changes/config_change_0000000000] and zk[/config/changes/config_change_0000000001]
        defines: [purge]
        question:
          correct: [stays]
          options:
            - id: stays
              key: exists(zk[/config/changes/config_change_0000000000])
            - id: broker
              key: not zk[/config/changes/config_change_0000000000]
            - id: zookeeper
              key: not zk[/config/changes/config_change_0000000000]
        action:
          line: clock +8m
          alternatives:
            - run: too-early
      - id: no-timer
        at: event.name = ClockAdvanced
        show:
          messages: []
        claims:
          - zk[/config/changes/config_change_0000000000] and zk[/config/changes/config_change_0000000001]
        question:
          correct: [expired]
          options:
            - id: expired
              key: not zk[/config/changes/config_change_0000000001] and zk[/config/changes/config_change_0000000002]
            - id: earlier
              key: not zk[/config/changes/config_change_0000000002] and zk[/config/changes/config_change_0000000003]
            - id: all
              key: not zk[/config/changes/config_change_0000000003]
          practice:
            show: {axis: [-34m, 4m]}
            vary:
              - names: [x, y, z]
                of: ['2', '4', '7', '12', '16']
            setup: |
              cluster brokers=0,1,2 auto.leader.rebalance.enable=false
              broker start 0
              broker start 1
              broker start 2
              topic create orders [1,2,0]
              config set topics/orders retention.ms=3600000
              until idle
              clock +{x}m
              config set topics/orders retention.ms=7200000
              until idle
              clock +{y}m
            script: |
              config set topics/orders retention.ms=10800000
              until idle
            then: |
              clock +{z}m
              config set topics/orders retention.ms=86400000
              until idle
            kind: choice
            options:
              - id: '0'
                key: exists(zk[/config/changes/config_change_0000000000])
              - id: '1'
                key: not zk[/config/changes/config_change_0000000000] and zk[/config/changes/config_change_0000000001]
              - id: '2'
                key: not zk[/config/changes/config_change_0000000001] and zk[/config/changes/config_change_0000000002]
              - id: '3'
                key: not zk[/config/changes/config_change_0000000002] and zk[/config/changes/config_change_0000000003]
        action:
          line: config set topics/clicks retention.ms=10800000 broker=0
      - id: purged
        at: event.name = ScanCompleted and event.thread = '2.config'
        show:
          messages: [watch /config/changes, 'write /config/changes/config_change_000000000[01] request']
        claims:
          - not zk[/config/changes/config_change_0000000000]
          - zk[/config/changes/config_change_0000000002] and zk[/config/changes/config_change_0000000003]
        command: >-
          kafka-configs.sh --bootstrap-server localhost:9092 --alter
          --entity-type topics --entity-name clicks --add-config retention.ms=10800000
        source: ZkNodeChangeNotificationListener.purgeObsoleteNotifications
        articles: [notification-purge, purge-is-by-age]
      - id: how-wrong
        section: skew
        defines: [clock-skew]
        slider:
          from: 1
          to: 20
          # The story so far, so that the cards are the same.
          setup: |
            cluster brokers=0,1,2 auto.leader.rebalance.enable=false
            broker start 0
            broker start 1
            broker start 2
            hold 0
            hold 2
            zk delete /controller
            release 0
            release 2
            topic create orders [1,2,0]
            topic create clicks [2,0,1]
            config set topics/clicks retention.ms=3600000
            until idle
            clock +4m
            config set topics/clicks retention.ms=7200000
            until idle
            clock +8m
            config set topics/orders retention.ms=86400000 broker=0
            until idle
            clock +8m
            config set topics/clicks retention.ms=10800000 broker=0
            until idle
            clock +5m
          script: |
            skew 2 +{value}m
            hold 1.config
            config set topics/orders retention.ms=604800000 broker=0
            clock 2s
            release 1.config
            until idle
          show:
            rows: [notifications, 'broker:*']
            axis: [-16m, 22m]
            brokers: ['config:topics/orders:retention.ms']
            details: [stale]
            messages: [write /config/changes/* @2 request]
          moves: clock:2
          ties: [15]
          regions:
            - {id: missed, when: 'event.name = ZkDelete and event.entity = /config/changes/config_change_0000000004'}
            - {id: harmless, when: 'notificationListener[1][/config/changes].lastExecutedChange = 4'}
      - id: missed
        from: event.name = SkewClock
        at: event.name = NotificationsListed and event.thread = '1.config'
        show:
          axis: [-16m, 22m]
          brokers: ['config:topics/orders:retention.ms']
          details: [stale]
          messages: [write /config/changes/* @2 request, read /config/changes @1 response]
        happens:
          - event.name = ZkDelete and event.entity = /config/changes/config_change_0000000004 and event.args.client = '2'
        claims:
          - event.args.listed = 0 and broker[1].replica[orders-0].role = leader
          - config[0].topics.orders[retention.ms] = 604800000 and config[1].topics.orders[retention.ms] = 86400000
        question:
          correct: [again]
          options:
            - id: clock
            - id: other
            - id: again
              key: config[1].topics.orders[retention.ms] = 604800000
      - id: repaired
        at: end
        show:
          messages: [write /config/changes/* @0 request, watch /config/changes]
        claims:
          - config[1].topics.orders[retention.ms] = 604800000
          - exists(zk[/config/changes/config_change_0000000005])
        happens:
          - event.name = ClockAdvanced and config[1].topics.orders[retention.ms] = 86400000
        command: >-
          kafka-configs.sh --bootstrap-server localhost:9092 --alter
          --entity-type topics --entity-name orders --add-config retention.ms=604800000
  - id: too-early
    script: |
      clock +2m
      config set topics/clicks retention.ms=10800000 broker=0
      until idle
    steps:
      - id: nothing-expired
        at: end
        show:
          messages: [watch /config/changes]
        claims:
          - count(zk[/config/changes]) = 4
          - notificationListener[1][/config/changes].lastExecutedChange = 3
        source: ZkNodeChangeNotificationListener.purgeObsoleteNotifications
