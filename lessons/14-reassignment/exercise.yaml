parts:
  - id: drain
    kind: repair
    vary:
      - &brokers {names: [a, b, c, d], of: [0, 1, 2, 3]}
    setup: |
      cluster brokers=0,1,2,3 auto.leader.rebalance.enable=false
      broker start {b}
      until idle
      broker start {a}
      broker start {c}
      broker start {d}
      until idle
      topic create orders [{a},{b}] [{c},{a}]
      until idle
      produce orders-0 5
      produce orders-1 3
      until idle
    show:
      znodes: [/brokers/topics/orders]
      partitions: [orders]
      brokers: [offsets]
    commands: [kafka-reassign-partitions]
    goals:
      - id: moved
        points: 2
        end: >-
          zk[/brokers/topics/orders].data.partitions[0] = [{d},{b}] and
          zk[/brokers/topics/orders].data.partitions[1] = [{c},{d}]
      - id: throttled
        ever:
          - >-
            event.name = ReassignmentAccepted and {d} in event.args.adding and
            zk[/config/brokers/{d}].data.config[follower.replication.throttled.rate]
      - id: cleared
        still: not zk[/config/brokers/{d}].data.config[follower.replication.throttled.rate]
      - id: copies
        never: >-
          count(zk[/brokers/topics/orders/partitions/0/state].data.isr) < 2 or
          count(zk[/brokers/topics/orders/partitions/1/state].data.isr) < 2
    par: 2
    solution: |
      cat > plan.json <<EOF
      {"version": 1, "partitions": [
        {"topic": "orders", "partition": 0, "replicas": [{d}, {b}]},
        {"topic": "orders", "partition": 1, "replicas": [{c}, {d}]}]}
      EOF
      kafka-reassign-partitions --bootstrap-server localhost:9092 \
        --reassignment-json-file plan.json --execute --throttle 1000000
      kafka-reassign-partitions --bootstrap-server localhost:9092 \
        --reassignment-json-file plan.json --verify
    mistakes:
      - | # leaves the throttle in place
        cat > plan.json <<EOF
        {"version": 1, "partitions": [
          {"topic": "orders", "partition": 0, "replicas": [{d}, {b}]},
          {"topic": "orders", "partition": 1, "replicas": [{c}, {d}]}]}
        EOF
        kafka-reassign-partitions --bootstrap-server localhost:9092 \
          --reassignment-json-file plan.json --execute --throttle 1000000
      - | # throttles only after the copy
        cat > plan.json <<EOF
        {"version": 1, "partitions": [
          {"topic": "orders", "partition": 0, "replicas": [{d}, {b}]},
          {"topic": "orders", "partition": 1, "replicas": [{c}, {d}]}]}
        EOF
        kafka-reassign-partitions --bootstrap-server localhost:9092 \
          --reassignment-json-file plan.json --execute
        kafka-reassign-partitions --bootstrap-server localhost:9092 \
          --reassignment-json-file plan.json --execute --throttle 1000000
        kafka-reassign-partitions --bootstrap-server localhost:9092 \
          --reassignment-json-file plan.json --verify

  - id: stalled
    kind: predict
    vary:
      - *brokers
      - names: [target]
        of: ['{c},{d}', '{d},{c}', '{d},{b}', '{d},{a}', '{c},{d},{b}']
    setup: |
      cluster brokers=0,1,2,3
      broker start {b}
      until idle
      broker start {a}
      broker start {c}
      broker start {d}
      until idle
      topic create orders [{a},{b}]
      until idle
      produce orders-0 5
      until idle
      hold net.{d}>{a}.fetch
    then: |
      reassign orders-0 [{target}]
      clock +3s
    show:
      znodes: [/brokers/topics/orders, /brokers/topics/orders/partitions/0/state]
      partitions: [orders]
    questions:
      - id: assignment
        set: zk[/brokers/topics/orders].data.partitions[0]
      - id: removing
        set: zk[/brokers/topics/orders].data.removing_replicas[0]
      - id: isr
        set: zk[/brokers/topics/orders/partitions/0/state].data.isr
      - id: leader
        value: zk[/brokers/topics/orders/partitions/0/state].data.leader
