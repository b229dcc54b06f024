name: g29-rebalance-with-dead
about: >-
  With automatic rebalancing enabled, a preferred leader restarts twice. Its session expires right
  after the second restart.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
config:
  auto.leader.rebalance.enable: "true"
  leader.imbalance.check.interval.seconds: "8"
steps:
  - 'topic create t [2,3] [2,1]'
  - 'broker kill 2'
  - {do: 'broker start 2', quiet_ms: 11000}
  - 'broker kill 2'
  - {do: 'broker start 2', settle: false}
  - {do: 'zk expire 2', quiet_ms: 11000}
