sections:
  - id: broken
  - id: fixed
runs:
  - id: broken
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [1,2]
      until idle
      guard.broker-epoch off
    script: &script |
      hold 0.controller
      broker kill 1
      until idle
      broker start 1
      until idle
      release 0.controller
      until idle
    steps:
      - id: fails
        at: event.name = EventQueued and event.entity = BrokerChange
        show:
          znodes: [/brokers/ids/1]
          partitions: [orders]
          writes: [orders-0]
          controller: [event-queue]
          messages: [watch /brokers/ids]
        claims:
          - 1 in context[0].liveBrokers
      - id: returns
        at: event.args.state = RUNNING
        show:
          messages: [write /brokers/ids/1 request]
        claims:
          - zk[/brokers/ids/1]
      - id: missed
        at: end
        show:
          controller: [cache, brokers]
          messages: [read /brokers/ids]
        claims:
          - writes[orders-0].ok = false
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 1
  - id: fixed
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [1,2]
      until idle
      guard.broker-epoch on
    script: *script
    steps:
      - id: again
        section: fixed
        from: event.args.state = RUNNING
        show:
          controller: [cache, broker-epochs]
      - id: outcome
        at: end
        show:
          messages: [LeaderAndIsr @2 request]
        claims:
          - not (writes[orders-0].ok = false)
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 2
          - broker[1].replica[orders-0].role = follower
