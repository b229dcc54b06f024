name: h21-lag-shrinks
about: >-
  A paused follower falls behind and leaves the ISR; it returns after the leader died.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
config:
  replica.lag.time.max.ms: "4000"
steps:
  - 'topic create t [2,3] [1,3]'
  - 'produce t-0 3'
  - 'broker pause 3'
  - 'produce t-0 3'
  - {do: 'wait 9s', }
  - 'broker resume 3'
  - 'broker pause 3'
  - {do: 'wait 9s', }
  - 'broker kill 2'
  - 'broker resume 3'
