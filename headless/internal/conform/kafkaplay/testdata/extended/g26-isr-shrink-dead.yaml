name: g26-isr-shrink-dead
about: >-
  A follower is paused and dies while it is out of the ISR, the leader follows; the follower returns alone.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
config:
  replica.lag.time.max.ms: "3000"
steps:
  - 'topic create t [2,3]'
  - 'produce t-0 4'
  - 'broker pause 3'
  - 'produce t-0 2'
  - 'wait 8s'
  - 'broker kill 3'
  - 'broker kill 2'
  - 'broker start 3'
  - 'broker start 2'
