name: l03-topic-by-hand
about: >-
  A topic znode is overwritten by hand without its topic ID, first with more partitions and then
  with fewer. The topic is deleted after a failover.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3]'
  - 'zk set /brokers/topics/t {"version":1,"partitions":{"0":[2,3],"1":[3,1],"2":[1,2,3]}}'
  - 'topic add-partitions t [3,2]'
  - 'zk set /brokers/topics/t {"version":2,"partitions":{"0":[3,2]},"adding_replicas":{},"removing_replicas":{}}'
  - {do: 'zk delete /controller', winner: 3}
  - 'topic delete t'
