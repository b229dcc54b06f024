name: never-led-hides-broker-failure
about: >-
  One BrokerChange finds a new broker and a dead one. It fails while resuming the reassignment of a
  partition that never had a leader, so it never handles the dead broker.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
start: [1, 3]
steps:
  - 'topic create t [1] [2]'
  - 'topic create u [3,1]'
  - 'reassign t-1 [1,2]'
  - 'topic delete t'
  - 'broker pause 1'
  - 'broker kill 3'
  - 'broker start 2'
  - 'broker resume 1'
