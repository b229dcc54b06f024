parts:
  - id: forecast
    kind: predict
    vary:
      - &brokers {names: [a, b, c, d], of: [0, 1, 2, 3]}
      - names: [orders, clicks]
        of: ['{a},{b}', '{b},{c}', '{d},{a}', '{c},{a},{d}', '{b}', '{a}']
    setup: |
      cluster brokers=0,1,2,3
      broker start {a}
      broker start {b}
      broker start {c}
      broker start {d}
      topic create orders [{orders}]
      topic create clicks [{clicks}]
      topic create audit [{b},{c},{d}]
      broker kill {c}
      broker kill {d}
    then: |
      topic delete orders clicks audit
      until idle
      broker start {c}
      until idle
    show:
      partitions: ['*']
      znodes: [/brokers/topics/*]
      controller: ['*']
    questions:
      - id: taken
        multi:
          - id: orders
            end: exists(zk[/brokers/topics/orders])
          - id: clicks
            end: exists(zk[/brokers/topics/clicks])
          - id: audit
            end: exists(zk[/brokers/topics/audit])
      - id: logs
        multi:
          - id: broker-0
            end: exists(broker[0].log[audit-0])
          - id: broker-1
            end: exists(broker[1].log[audit-0])
          - id: broker-2
            end: exists(broker[2].log[audit-0])
          - id: broker-3
            end: exists(broker[3].log[audit-0])

  - id: stuck
    kind: goal
    replaces: [26c776bc8ab0dbfb]
    vary: [*brokers]
    setup: |
      cluster brokers=0,1,2,3 auto.leader.rebalance.enable=false
      broker start {a}
      broker start {b}
      broker start {c}
      broker start {d}
      topic create orders [{a},{b}] [{b},{c}]
      topic create clicks [{a},{d}]
      produce orders-1 3
      broker kill {c}
      broker kill {d}
      topic delete orders
    show:
      znodes: [/brokers/topics/*, /admin/delete_topics/orders]
      partitions: ['*']
      controller: ['*', deletions]
    goals:
      - id: deleted
        ever:
          - not exists(broker[{c}].log[orders-1])
          - before.zk[/brokers/topics/orders] and not zk[/brokers/topics/orders]
      - id: recreated
        end: >-
          writes[orders-0].ok and broker[{c}].log[orders-1] != 3 and
          count(zk[/brokers/topics/orders/partitions/0/state].data.isr) = 3
      - id: maintenance
        never: broker[{d}].up
      # The deletion has been an outage of the old orders, and deleting it again may be another.
      - id: available
        never: >-
          writes[clicks-0].outages > 0 or not zk[/admin/delete_topics/orders] and (
          writes[orders-0].outages > 1 and writes[orders-0].outages > before.writes[orders-0].outages or
          writes[orders-1].outages > 1 and writes[orders-1].outages > before.writes[orders-1].outages)
        misses:
          - id: clicks
            when: writes[clicks-0].outages > 0
          - id: orders
            when: writes[orders-0].outages > 1 or writes[orders-1].outages > 1
    par: 2
    solution: |
      broker start {c}
      kafka-topics --bootstrap-server localhost:9092 --create --topic orders --partitions 1 --replication-factor 3
    mistakes:
      - | # starts every broker
        broker start {d}
        broker start {c}
        topic create orders 1x3
      - | # restarts the controller, which has the only live replica of clicks
        broker stop {a}
        broker start {a}
        broker start {c}
        topic create orders 1x3
      - | # takes the new topic's other partition offline
        broker start {c}
        topic create orders 2x3
        reassign orders-1 [{b}]
        broker stop {b}
        broker start {b}
      - | # stops writes to the new topic, after deleting the old one twice
        zk delete /admin/delete_topics/orders
        zk delete /controller
        topic delete orders
        broker start {c}
        topic create orders 1x3 config min.insync.replicas=3
        broker stop {b}
        broker start {b}
      - | # makes the controller forget the topic, which leaves a log behind
        zk delete /admin/delete_topics/orders
        zk delete /brokers/topics/orders/partitions/0/state
        zk delete /brokers/topics/orders/partitions/1/state
        zk delete /brokers/topics/orders/partitions/0
        zk delete /brokers/topics/orders/partitions/1
        zk delete /brokers/topics/orders/partitions
        zk delete /brokers/topics/orders
        zk delete /controller
        broker start {c}
        topic create orders 1x3
      - | # deletes the topic that is in use
        broker start {c}
        reassign clicks-0 [{b},{c}]
        topic delete clicks
        topic create orders 1x3
