name: l16-drawn-110
about: >-
  Randomly generated: the response to a partition state write is lost, and later a topic is deleted
  while two of its replicas are down.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [3,1,2] [2,1,3] [1,3,2]'
  - {do: 'zk lose-reply 1 /brokers/topics/t/partitions/0/state', settle: false}
  - 'broker kill 3'
  - 'broker start 3'
  - 'zk create /admin/preferred_replica_election {"version":1,"partitions":[{"topic":"t","partition":0}]}'
  - 'broker stop 2'
  - 'broker stop 3'
  - 'topic delete t'
  - 'broker start 2'
  - 'broker start 3'
  - 'broker pause 3'
  - 'broker resume 3'
