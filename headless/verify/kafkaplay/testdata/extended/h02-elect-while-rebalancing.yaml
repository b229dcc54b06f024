name: h02-elect-while-rebalancing
about: >-
  A manual leader election, a reassignment and broker restarts, with automatic rebalancing enabled.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
config:
  auto.leader.rebalance.enable: "true"
  leader.imbalance.check.interval.seconds: "9"
steps:
  - 'topic create t [2,1] [2,3] [3,2]'
  - 'broker kill 2'
  - 'broker start 2'
  - {do: 'elect preferred t-0', settle: false}
  - {do: 'reassign t-1 [3,1]', quiet_ms: 3000}
  - 'broker kill 3'
  - 'broker start 3'
  - 'wait 10s'
  - 'elect preferred *'
