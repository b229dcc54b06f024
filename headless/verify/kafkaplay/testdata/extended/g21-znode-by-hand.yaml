name: g21-znode-by-hand
about: >-
  A partition state znode is overwritten by hand before a broker restart, then deleted before a
  failover.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3]'
  - 'zk set /brokers/topics/t/partitions/0/state {"controller_epoch":1,"leader":3,"version":1,"leader_epoch":7,"isr":[3]}'
  - 'broker kill 3'
  - 'broker start 3'
  - 'zk delete /brokers/topics/t/partitions/0/state'
  - {do: 'zk delete /controller', winner: 2}
