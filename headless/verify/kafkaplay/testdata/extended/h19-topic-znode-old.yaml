name: h19-topic-znode-old
about: >-
  Topic znodes in older formats, one without partitions, are written by hand. After a failover,
  requests reassign, delete and expand those topics.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'zk create /brokers/topics/x {"version":1,"partitions":{"0":[1,2],"1":[2,3]}}'
  - 'zk create /brokers/topics/y {"version":2,"partitions":{"0":[3,1]},"adding_replicas":{},"removing_replicas":{}}'
  - 'zk create /brokers/topics/z {"version":1,"partitions":{}}'
  - {do: 'zk delete /controller', winner: 2}
  - 'reassign x-0 [3,2]'
  - 'topic delete x'
  - 'topic delete z'
  - 'topic add-partitions y [2,3]'
