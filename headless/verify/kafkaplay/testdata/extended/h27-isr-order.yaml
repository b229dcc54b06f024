name: h27-isr-order
about: >-
  At protocol 2.6, a follower of seven partitions dies and returns, which shows how ISR change
  notifications are batched and ordered.
brokers:
  - {id: 1}
  - {id: 2}
config:
  inter.broker.protocol.version: "2.6"
  replica.lag.time.max.ms: "4000"
steps:
  - 'topic create orders [1,2] [1,2] [1,2] [1,2] [1,2] [1,2] [1,2]'
  - {do: 'broker kill 2', }
  - {do: 'wait 6s', quiet_ms: 6000}
  - {do: 'broker start 2', quiet_ms: 8000}
