vary:
  - names: [controller, a, b, c]
    of: [0, 1, 2, 3]
parts:
  - id: requests
    kind: predict
    vary:
      - names: [elections]
        of: [2, 3, 4, 5, 6, 7, 8]
      - names: [unreached, other]
        of: ['{b}', '{c}', '{controller}']
    setup: |
      cluster brokers=0,1,2,3 auto.leader.rebalance.enable=false
      zk create /controller_epoch {elections}
      broker start {controller}
      broker start {a}
      broker start {b}
      broker start {c}
      hold net.{controller}>{a}
      hold net.{controller}>{b}
      hold net.{controller}>{c}
      topic create logs [{controller}]
      hold {controller}
      hold {b}
      hold {c}
      hold net.{a}>{unreached}
      hold net.{a}>{other}
      zk delete /controller
      release {b}
      release {c}
    then: |
      release net.{controller}>{a}
      release net.{controller}>{b}
      until idle
      release net.{a}>{other}
      until idle
      release net.{controller}>{c}
      until idle
    show:
      znodes: [/controller, /controller_epoch]
      controller: [epoch]
      brokers: [controller-epoch]
    questions:
      - id: rejected
        points: 2
        multi:
          - id: broker-0
            when: event.args.error = STALE_CONTROLLER_EPOCH and event.args.from = 0
          - id: broker-1
            when: event.args.error = STALE_CONTROLLER_EPOCH and event.args.from = 1
          - id: broker-2
            when: event.args.error = STALE_CONTROLLER_EPOCH and event.args.from = 2
          - id: broker-3
            when: event.args.error = STALE_CONTROLLER_EPOCH and event.args.from = 3
      - id: epoch
        value: broker[{c}].controllerEpoch

  - id: fence
    kind: goal
    setup: |
      cluster brokers={controller},{a},{b} auto.leader.rebalance.enable=false
      broker start {controller}
      broker start {a}
      broker start {b}
      topic create orders [{a},{b}]
      reassign orders-0 [{b},{a}]
    script: |
      elect preferred orders-0
      until event.name = ZkGetData and event.entity = /brokers/topics/orders/partitions/0/state
      hold {controller}
    show:
      znodes: [/controller, /controller_epoch, /brokers/topics/orders/partitions/0/state]
      details: [versions]
      partitions: [orders]
      controller: [epoch]
      hide: [leader-epoch]
    commands: [release, broker start, broker stop, broker kill, zk delete, zk expire, elect, kafka-leader-election]
    goals:
      - id: zombie
        ever:
          - controller[{controller}].isActive and (controller[{a}].isActive or controller[{b}].isActive)
      - id: fenced
        ever:
          - event.name = ControllerMoved
        misses:
          - id: expired
            when: event.name = PartitionStateChangeFailed and SESSIONEXPIRED in event.args.error
          - id: held
            end: hold[{controller}.controller] and broker[{controller}].up
      # A failover counts too, once the old leader is back. It can pass through leader -1.
      - id: moved
        ever:
          - &moved >-
            before.zk[/brokers/topics/orders/partitions/0/state].data.leader != {b}
            and zk[/brokers/topics/orders/partitions/0/state].data.leader = {b}
            and zk[/brokers/topics/orders/partitions/0/state].data.controller_epoch > 1
          - count(zk[/brokers/topics/orders/partitions/0/state].data.isr) = 2
        misses:
          - id: shrunk
            when: *moved
          - id: rejected
            when: event.name = ControllerMoved
      - id: available
        never: writes[orders-0].outages > 0
    par: 3
    solution: |
      zk delete /controller
      release {controller}
      elect preferred orders-0
    mistakes:
      - |
        release {controller}
        zk delete /controller
      - |
        broker kill {controller}
        elect preferred orders-0
      - |
        zk delete /controller
        release {controller}
      - | # the write fails on the expired session, and never reaches the epoch check
        zk expire {controller}
        release {controller}
        elect preferred orders-0
      - | # leaves the old leader down
        zk delete /controller
        release {controller}
        broker stop {a}
      - | # moves the leader by taking both replicas down
        zk delete /controller
        release {controller}
        broker kill {a}
        broker kill {b}
        broker start {b}
        broker start {a}
