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
      fix.log-config off
    script: &script |
      broker pause 1
      topic create orders [1]
      until idle
      broker resume 1
      until idle
    steps:
      - id: paused
        at: event.name = AdminResponseReceived
        show:
          znodes: [/brokers/ids/1]
          partitions: [orders]
          writes: [orders-0]
          controller: [leaders]
          messages: []
        claims:
          - zk[/brokers/topics/orders/partitions/0/state].data.leader = 1
      - id: expired
        at: event.name = IsrRemovalsStored
        show:
          messages: [watch /brokers/ids]
        claims:
          - not zk[/brokers/ids/1]
      - id: offline
        at: end
        show:
          messages: [LeaderAndIsr response]
        claims:
          - writes[orders-0].ok = false
          - zk[/brokers/ids/1]
        happens:
          - event.name = PartitionMarkedOffline
          - event.name = OfflineDirsUpdated
  - id: fixed
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      fix.log-config on
    script: *script
    steps:
      - id: again
        section: fixed
        from: event.name = IsrRemovalsStored
      - id: outcome
        at: end
        show:
          messages: [read /config/topics/orders request]
        claims:
          - not (writes[orders-0].ok = false)
