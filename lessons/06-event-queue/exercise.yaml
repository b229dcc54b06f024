vary:
  - names: [controller, a, b, c]
    of: [0, 1, 2, 3]
parts:
  - id: backlog
    kind: predict
    vary:
      - names: [first, second, third, fourth]
        of:
          - topic create logs 1x1
          - topic create clicks 1x1
          - topic create audit 1x1
          - broker kill {a}
          - broker stop {b}
          - broker stop {c}
    setup: |
      cluster brokers=0,1,2,3 auto.leader.rebalance.enable=false
      broker start {controller}
      broker start {a}
      broker start {b}
      broker start {c}
      hold {controller}
    then: |
      {first}
      clock 1s
      {second}
      clock 1s
      {third}
      clock 1s
      {fourth}
      clock 1s
    show:
      znodes: [/brokers/ids, /brokers/topics]
      details: [watches]
      controller: ['*', event-queue]
    questions:
      - id: length
        value: count(queue[{controller}])
      - id: order
        points: 2
        order:
          - id: topics
            when: event.name = EventQueued and event.entity = TopicChange
          - id: brokers
            when: event.name = EventQueued and event.entity = BrokerChange
          - id: shutdown
            when: event.name = EventQueued and event.entity = ControlledShutdown

  - id: stale
    kind: goal
    setup: |
      cluster brokers={controller},{a},{b} auto.leader.rebalance.enable=false
      broker start {controller}
      broker start {a}
      broker start {b}
    show:
      znodes: [/brokers/ids, /brokers/topics/orders/partitions/*/state]
      partitions: [orders]
      hide: [leader-epoch]
      controller: ['*', brokers]
    commands: ['hold {controller}', 'release {controller}', broker kill, topic create, kafka-topics]
    goals:
      - id: chosen
        ever:
          - &dead-leader >-
            not before.zk[/brokers/topics/orders/partitions/0/state]
            and zk[/brokers/topics/orders/partitions/0/state].data.leader = {a}
            and not broker[{a}].up
      - id: corrected
        ever:
          - *dead-leader
          - broker[{b}].replica[orders-0].role = leader
      - id: online
        never: writes[orders-0].outages > 0
    par: 4
    solution: |
      hold {controller}
      topic create orders [{a},{b}]
      broker kill {a}
      release {controller}
    mistakes:
      - |
        topic create orders [{a},{b}]
        broker kill {a}
      - |
        hold {controller}
        broker kill {a}
        topic create orders [{a},{b}]
        release {controller}
      - | # also kills the replica that took over
        hold {controller}
        topic create orders [{a},{b}]
        broker kill {a}
        release {controller}
        broker kill {b}
