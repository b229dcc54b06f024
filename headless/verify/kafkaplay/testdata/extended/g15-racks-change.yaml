name: g15-racks-change
about: >-
  A broker restarts in a different rack; then a partition is added and another broker is bounced.
brokers:
  - {id: 1, rack: a}
  - {id: 2, rack: b}
  - {id: 3, rack: c}
steps:
  - 'topic create t [1,2,3]'
  - 'broker stop 3'
  - 'broker config 3 broker.rack=a'
  - 'broker start 3'
  - 'topic add-partitions t [2,3,1]'
  - 'broker bounce 2'
