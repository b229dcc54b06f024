vary:
  - names: [controller, a, b, c]
    of: [0, 1, 2, 3]
parts:
  - id: classify
    kind: predict
    vary:
      - names: [second, third]
        of: ['{b}', '{c}']
      # Each row has a dead or a new broker, so that the three lists are never all the same.
      - rows:
          - {seen: 'broker kill {b}', down: 'broker kill {c}', up: 'broker start {b}'}
          - {seen: 'broker kill {b}', down: '', up: 'broker start {b}'}
          - {seen: 'broker kill {b}', down: 'broker kill {c}', up: "broker start {b}\nbroker start {c}"}
          - {seen: '', down: 'broker kill {b}', up: ''}
    setup: |
      cluster brokers=0,1,2,3 auto.leader.rebalance.enable=false
      broker start {controller}
      broker start {a}
      broker start {b}
      broker start {c}
      topic create orders [{a},{second},{third},{controller}]
      {seen}
      hold {controller}
      broker kill {a}
      {down}
      broker start {a}
      {up}
    then: |
      release {controller}
      until idle
    show:
      znodes: [/brokers/ids/0, /brokers/ids/1, /brokers/ids/2, /brokers/ids/3]
      partitions: [orders]
      controller: ['*', cache, broker-epochs, leaders]
      hide: [leader-epoch]
    questions:
      - id: bounced
        multi:
          - id: broker-0
            when: event.name = BrokersChanged and 0 in event.args.bounced
          - id: broker-1
            when: event.name = BrokersChanged and 1 in event.args.bounced
          - id: broker-2
            when: event.name = BrokersChanged and 2 in event.args.bounced
          - id: broker-3
            when: event.name = BrokersChanged and 3 in event.args.bounced
      - id: failed
        multi:
          - id: broker-0
            when: event.name = LiveBrokersRemoved and 0 in event.args.brokers
          - id: broker-1
            when: event.name = LiveBrokersRemoved and 1 in event.args.brokers
          - id: broker-2
            when: event.name = LiveBrokersRemoved and 2 in event.args.brokers
          - id: broker-3
            when: event.name = LiveBrokersRemoved and 3 in event.args.brokers
      - id: started
        multi:
          - id: broker-0
            when: event.name = BrokersChanged and (0 in event.args.new or 0 in event.args.bounced)
          - id: broker-1
            when: event.name = BrokersChanged and (1 in event.args.new or 1 in event.args.bounced)
          - id: broker-2
            when: event.name = BrokersChanged and (2 in event.args.new or 2 in event.args.bounced)
          - id: broker-3
            when: event.name = BrokersChanged and (3 in event.args.new or 3 in event.args.bounced)
      - id: leader
        value: zk[/brokers/topics/orders/partitions/0/state].data.leader

  - id: unnoticed
    kind: goal
    setup: |
      cluster brokers={controller},{a},{b} controlled.shutdown.enable=false auto.leader.rebalance.enable=false
      broker start {controller}
      broker start {a}
      broker start {b}
      topic create orders [{b},{a}]
      guard.broker-epoch off
    show:
      znodes: [/brokers/ids]
      partitions: [orders]
      writes: [orders-0]
      controller: [brokers]
      hide: [leader-epoch]
    commands: [hold, release, broker start, broker stop, broker kill, zk delete, zk expire, elect, reassign]
    goals:
      # The cache and ZooKeeper both list the leader, but with different epochs.
      - id: missed
        points: 2
        ever:
          - >-
            event.name = BrokersChanged and writes[orders-0].reason = not-leader
            and writes[orders-0].broker in event.args.cachedEpochs
            and writes[orders-0].broker in event.args.storedEpochs and (
            writes[orders-0].broker = {a} and event.args.cachedEpochs[{a}] != event.args.storedEpochs[{a}] or
            writes[orders-0].broker = {b} and event.args.cachedEpochs[{b}] != event.args.storedEpochs[{b}])
        misses:
          - id: held
            end: hold[{controller}.controller] and zk[/controller].data.brokerid = {controller}
          - id: follower
            when: >-
              event.name = BrokersChanged and event.args.new = [] and event.args.dead = [] and (
              writes[orders-0].broker != {a} and event.args.cachedEpochs[{a}] != event.args.storedEpochs[{a}] or
              writes[orders-0].broker != {b} and event.args.cachedEpochs[{b}] != event.args.storedEpochs[{b}])
          - id: noticed
            when: event.name = BrokersChanged and writes[orders-0].broker in event.args.dead
      - id: repaired
        still: >-
          writes[orders-0].ok and not writes[orders-0].delayed
          and broker[{controller}].up and broker[{a}].up and broker[{b}].up
          and zk[/brokers/ids/{controller}] and zk[/brokers/ids/{a}] and zk[/brokers/ids/{b}]
        misses:
          - id: unregistered
            end: >-
              broker[{controller}].up and not zk[/brokers/ids/{controller}]
              or broker[{a}].up and not zk[/brokers/ids/{a}] or broker[{b}].up and not zk[/brokers/ids/{b}]
    par: 5
    solution: |
      hold {controller}
      broker stop {b}
      broker start {b}
      release {controller}
      zk delete /controller
    mistakes:
      - |
        broker kill {b}
        broker start {b}
      - |
        hold {controller}
        broker kill {a}
        broker start {a}
        release {controller}
        zk delete /controller
      - |
        hold {controller}
        broker kill {b}
        broker start {b}
        release {controller}
        clock 1m
      - | # the controller believes that the preferred replica already leads
        hold {controller}
        broker kill {b}
        broker start {b}
        release {controller}
        elect preferred orders-0
      - | # restores writes by giving up a replica
        hold {controller}
        broker kill {b}
        broker start {b}
        release {controller}
        reassign orders-0 [{a}]
      - | # restores writes by leaving the broker unregistered
        hold {controller}
        broker stop {b}
        broker start {b}
        release {controller}
        zk delete /brokers/ids/{b}
      - | # throws away the partition's state
        hold {controller}
        broker stop {b}
        broker start {b}
        release {controller}
        zk delete /brokers/topics/orders/partitions/0/state
        zk delete /controller
