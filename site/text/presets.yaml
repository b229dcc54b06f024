# Starting clusters for the sandbox. `setup` runs before tracing starts, and `repeat` appends one
# command to it many times. Each command in `script` is traced and appears in the history.
- id: three
  setup: &three |
    cluster brokers=0,1,2
    broker start 0
    until idle
    broker start 1
    until idle
    broker start 2
    until idle
  script: ''
- id: orders
  setup: *three
  script: |
    topic create orders [1,2,0] [2,0,1]
- id: admin
  setup: *three
  script: |
    topic create orders [1,2,0] [2,0,1]
    config set topics/orders retention.ms=60000
    config set brokers/1 log.cleaner.threads=2
    config set users/alice producer_byte_rate=1024
- id: bounce
  setup: &orders |
    cluster brokers=0,1,2 controlled.shutdown.enable=false
    broker start 0
    until idle
    broker start 1
    until idle
    broker start 2
    until idle
    topic create orders [1,2,0] [2,0,1]
    until idle
  script: |
    hold 0
    broker kill 2
    broker start 2
- id: zombie
  setup: *orders
  script: |
    hold 0
    broker kill 2
    zk delete /controller
- id: race
  setup: |
    cluster brokers=0,1,2
    hold 0
    hold 1
    hold 2
    broker start 0
    until idle
    broker start 1
    until idle
    broker start 2
    until idle
  script: ''
- id: ensemble
  setup: |
    cluster brokers=0,1,2 servers=3
    broker start 0
    until idle
    broker start 1
    until idle
    broker start 2
    until idle
    topic create orders [1,2,0] [2,0,1]
    until idle
  script: |
    zk lag 1
- id: notices
  setup: *orders
  repeat: {line: config set topics/orders retention.ms=60000, times: 1000}
  script: |
    config set topics/orders retention.ms=90000
