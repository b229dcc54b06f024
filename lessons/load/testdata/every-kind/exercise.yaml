vary:
  - names: [a, b, c]
    of: [1, 2, 3]
parts:
  - id: bounce
    kind: goal
    setup: &cluster |
      cluster brokers=0,1,2,3 auto.leader.rebalance.enable=false
      broker start 0
      until idle
      broker start 1
      broker start 2
      broker start 3
      until idle
      topic create orders [{a},{b},{c}]
      until idle
    commands: [hold 0, release 0, broker kill, broker start]
    par: 4
    goals:
      - id: bounced
        ever:
          - event.name = BrokersChanged and {a} in event.args.bounced
    solution: |
      hold 0
      broker kill {a}
      broker start {a}
      release 0

  - id: restore
    kind: goal
    setup: *cluster
    script: |
      broker stop {a}
      until idle
    par: 2
    goals:
      - id: preferred
        points: 2
        end: writes[orders-0].broker = {a}
      - id: available
        never: writes[orders-0].reason = no-leader
    solution: |
      broker start {a}
      kafka-topics --bootstrap-server localhost:9092 --describe
      kafka-leader-election --bootstrap-server localhost:9092 --election-type preferred --all-topic-partitions
    mistakes:
      - broker start {a}

  - id: forecast
    kind: predict
    vary:
      - rows:
          - {victim: '{a}', other: '{b}'}
          - {victim: '{b}', other: '{a}'}
    setup: *cluster
    then: |
      broker kill {victim}
      until idle
    show: &evidence
      znodes: [/brokers/topics/orders/partitions/*/state]
      partitions: [orders]
      controller: [assignments]
    questions:
      - id: isr
        set: zk[/brokers/topics/orders/partitions/0/state].data.isr
      - id: sequence
        order:
          - id: request
            when: event.name = RequestQueued
          - id: znode
            when: not zk[/brokers/ids/{victim}]
          - id: election
            when: event.name = ControllerElected

  - id: review
    kind: predict
    setup: *cluster
    script: broker crash {a}
    then: until idle
    questions:
      - id: survivors
        multi:
          - id: one
            end: broker[1].up
          - id: two
            end: broker[2].up

  - id: failover
    kind: controller
    setup: *cluster
    then: |
      broker kill {a}
      until idle
    show: *evidence
    moves:
      - partition orders-0
      - leader orders-0
      - isr orders-0
      - leader-epoch orders-0
      - replica orders-0 {a}
      - request LeaderAndIsr orders-0
      - request StopReplica

  - id: page
    kind: incident
    setup: *cluster
    script: |
      broker stop {a}
      until idle
    par: 1
    questions:
      - id: cause
        answer: '{case}'
        choice: [{id: deletion}, {id: imbalance}]
    cases:
      - id: deletion
        script: |
          topic delete orders
          until idle
        goals:
          - id: fixed
            end: not zk[/brokers/topics/orders]
        solution: broker start {a}
      - id: imbalance
        script: |
          broker start {a}
          until idle
        goals:
          - id: fixed
            end: writes[orders-0].broker = {a}
        solution: elect preferred orders-0
