vary:
  # Kafka rejects a change that more than doubles or halves a thread pool.
  - names: [file, shared, own, first, second]
    of: [9, 10, 11, 12, 13, 14, 15, 16]
parts:
  - id: forecast
    kind: predict
    vary:
      - &brokers {names: [a, b, c], of: [0, 1, 2]}
    setup: |
      cluster brokers=0,1,2 num.io.threads={file}
      broker start {a}
      broker start {b}
      broker start {c}
      config set brokers/<default> num.io.threads={shared}
      config set brokers/{a} num.io.threads={own}
      broker kill {c}
      hold {b}.config
    then: |
      config set brokers/<default> num.io.threads={first}
      until idle
      config set brokers/<default> num.io.threads={second}
      until idle
      broker start {c}
      until idle
      release {b}.config
      until brokerConfig[{b}][num.io.threads].value != {shared}
    show: &evidence
      znodes: [/config/brokers/*]
      brokers: ['config:num.io.threads']
    questions:
      - id: running
        value: brokerConfig[{a}][num.io.threads].value
      - id: started
        value: brokerConfig[{c}][num.io.threads].value
      - id: slow
        value: brokerConfig[{b}][num.io.threads].value

  - id: overrides
    kind: goal
    vary: [*brokers]
    setup: |
      cluster brokers=0,1,2 auto.leader.rebalance.enable=false num.io.threads={file}
      broker start 0
      broker start 1
      broker start 2
      config set brokers/<default> num.io.threads={shared}
      config set brokers/{a} num.io.threads={own}
    show: *evidence
    commands: [kafka-configs, config, zk set, broker stop, broker start]
    goals:
      # A key has layers only while a dynamic value applies to it.
      - id: file
        points: 2
        end: >-
          broker[{a}].up and not brokerConfig[{a}][num.io.threads] and
          broker[{b}].up and not brokerConfig[{b}][num.io.threads]
      - id: kept
        never: brokerConfig[{c}][num.io.threads].value != {shared}
      - id: running
        never: not (broker[0].up and broker[1].up and broker[2].up)
    par: 3
    solution: |
      kafka-configs --bootstrap-server localhost:9092 --alter --entity-type brokers \
        --entity-name {c} --add-config num.io.threads={shared}
      kafka-configs --bootstrap-server localhost:9092 --alter --entity-type brokers \
        --entity-default --delete-config num.io.threads
      kafka-configs --bootstrap-server localhost:9092 --alter --entity-type brokers \
        --entity-name {a} --delete-config num.io.threads
    mistakes:
      - | # adds overrides that happen to match the file
        config set brokers/{a} num.io.threads={file}
        config set brokers/{b} num.io.threads={file}
      - | # removes the default while a broker still depends on it
        config delete brokers/<default> num.io.threads
        config delete brokers/{a} num.io.threads
        config set brokers/{c} num.io.threads={shared}
      - | # edits the znodes without a notification
        config set brokers/{c} num.io.threads={shared}
        zk set /config/brokers/<default> {"version":1,"config":{}}
        zk set /config/brokers/{a} {"version":1,"config":{}}
