name: g28-auto-create-ids
about: >-
  A topic znode is written by hand without a topic ID, and the controller assigns one. After a
  failover, the topic is expanded, deleted and recreated.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'zk create /brokers/topics/t {"version":1,"partitions":{"0":[2,3],"1":[3,1]}}'
  - {do: 'zk delete /controller', winner: 2}
  - 'topic add-partitions t [1,2]'
  - 'zk create /admin/delete_topics/t'
  - 'topic create t [3,1]'
