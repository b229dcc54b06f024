vary:
  - names: [controller, a, b, c]
    of: [0, 1, 2, 3]
parts:
  - id: create
    kind: controller
    vary:
      - names: [assignment]
        of: ['{c},{a},{b}', '{c},{b},{controller}', '{a},{c},{b}', '{c},{a}']
    setup: |
      cluster brokers=0,1,2,3
      broker start {controller}
      broker start {a}
      broker start {b}
      broker start {c}
      broker kill {c}
      hold {controller}
      topic create orders [{assignment}]
      clock 1s
    then: |
      release {controller}
      until idle
    show: &topic
      znodes: [/brokers/ids, /brokers/topics/orders, /brokers/topics/orders/partitions/0/state]
      partitions: [orders]
    moves:
      - partition orders-0
      - leader orders-0
      - isr orders-0
      - request LeaderAndIsr
      - request UpdateMetadata

  - id: second
    kind: goal
    setup: |
      cluster brokers={controller},{a},{b} auto.leader.rebalance.enable=false
      broker start {controller}
      broker start {a}
      broker start {b}
    show: *topic
    commands: [broker start, broker stop, broker kill, topic create, kafka-topics]
    goals:
      - id: leader
        ever:
          - >-
            zk[/brokers/topics/orders].data.partitions[0] = [{a},{b}]
            and zk[/brokers/topics/orders/partitions/0/state].data.leader = {b}
            and zk[/brokers/topics/orders/partitions/0/state].data.leader_epoch = 0
      - id: follower
        end: broker[{a}].replica[orders-0].role = follower and broker[{a}].up
      - id: online
        never: writes[orders-0].outages > 0
    par: 3
    solution: |
      broker stop {a}
      kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment {a}:{b}
      broker start {a}
    mistakes:
      - topic create orders [{b},{a}]
      - |
        topic create orders [{a},{b}]
        broker stop {a}
        broker start {a}
      - | # stops the only in-sync replica
        broker stop {a}
        topic create orders [{a},{b}]
        broker stop {b}
        broker start {a}
        broker start {b}
      - | # replaces the topic that met the first goal
        broker stop {a}
        topic create orders [{a},{b}]
        broker start {a}
        kafka-topics --bootstrap-server localhost:9092 --delete --topic orders
        topic create orders [{b},{a}]
