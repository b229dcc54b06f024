name: g26-isr-shrink-dead
about: >-
  A paused follower leaves the ISR and is killed, and then the leader is killed. The follower
  restarts first.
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
