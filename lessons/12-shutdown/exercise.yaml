parts:
  - id: check
    kind: predict
    vary:
      - &brokers {names: [a, b, c], of: [0, 1, 2]}
      - names: [single, behind, healthy]
        of: [orders, clicks, audit]
    setup: |
      cluster brokers=0,1,2 replica.lag.time.max.ms=2000
      broker start {c}
      broker start {a}
      broker start {b}
      topic create {single} [{a}]
      topic create {behind} [{a},{b}]
      topic create {healthy} [{a},{c}]
      lag {b} {behind}-0
      produce {behind}-0 3
      clock +5s
    then: |
      broker stop {a}
      until idle
    show:
      znodes: [/brokers/topics/*/partitions/0/state]
      partitions: ['*']
    questions:
      - id: offline
        multi:
          - id: orders
            end: zk[/brokers/topics/orders/partitions/0/state].data.leader = -1
          - id: clicks
            end: zk[/brokers/topics/clicks/partitions/0/state].data.leader = -1
          - id: audit
            end: zk[/brokers/topics/audit/partitions/0/state].data.leader = -1

  # The two stalled followers leave one safe order: c, b, a.
  - id: roll
    kind: goal
    vary: [*brokers]
    setup: |
      cluster brokers=0,1,2 auto.leader.rebalance.enable=false
      broker start {a}
      broker start {b}
      broker start {c}
      topic create orders [{a},{b}] [{b},{c}]
      lag {b} orders-0
      lag {c} orders-1
      produce orders-0 3
      produce orders-1 3
      clock +50s
    show:
      znodes: [/brokers/topics/orders/partitions/*/state]
      partitions: [orders]
      controller: [assignments]
    commands: [broker stop, broker start, elect preferred, kafka-leader-election]
    goals:
      # Only a broker that has restarted has a registration that is newer than the topic.
      - id: restarted
        end: >-
          zk[/brokers/ids/0].czxid > zk[/brokers/topics/orders].czxid and
          zk[/brokers/ids/1].czxid > zk[/brokers/topics/orders].czxid and
          zk[/brokers/ids/2].czxid > zk[/brokers/topics/orders].czxid
      - id: online
        points: 3
        never: >-
          writes[orders-0].reason in [no-leader, leader-down] or
          writes[orders-1].reason in [no-leader, leader-down]
      - id: preferred
        still: writes[orders-0].broker = {a} and writes[orders-1].broker = {b}
    par: 7
    solution: |
      broker stop {c}
      broker start {c}
      broker stop {b}
      broker start {b}
      broker stop {a}
      broker start {a}
      kafka-leader-election --bootstrap-server localhost:9092 --election-type preferred --all-topic-partitions
    mistakes:
      - | # stops the only in-sync replica
        broker stop {a}
        broker start {a}
        broker stop {c}
        broker start {c}
        broker stop {b}
        broker start {b}
        elect preferred *
      - | # stops everything, so that no controller is left to record that there is no leader
        broker stop {c}
        broker start {c}
        broker stop {b}
        broker start {b}
        broker stop {c}
        broker stop {a}
        broker stop {b}
        clock +10m
        broker start {b}
        broker start {a}
        broker start {c}
        elect preferred *
      - | # forgets to move the leaders back
        broker stop {c}
        broker start {c}
        broker stop {b}
        broker start {b}
        broker stop {a}
        broker start {a}
