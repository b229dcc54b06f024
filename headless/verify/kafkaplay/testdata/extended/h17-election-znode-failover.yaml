name: h17-election-znode-failover
about: >-
  The election znode is created and the controller dies at once.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [1,2] [2,3] [3,1]'
  - 'broker kill 2'
  - 'broker start 2'
  - {do: 'zk create /admin/preferred_replica_election {"version":1,"partitions":[{"topic":"t","partition":1},{"topic":"x","partition":0}]}', settle: false}
  - {do: 'broker kill 1', winner: 3}
  - 'broker start 1'
  - 'elect preferred *'
