name: h15-create-on-dead
about: >-
  A topic is created while all replicas of one partition are down. It is deleted after a failover.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'broker kill 4'
  - 'broker kill 3'
  - 'topic create t [3,4] [4,1]'
  - {do: 'zk delete /controller', winner: 2}
  - 'broker start 4'
  - 'topic delete t'
  - 'broker start 3'
