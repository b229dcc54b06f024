name: l01-lost-reply-delete
about: >-
  ZooKeeper's responses are lost, first to the deletion of a topic znode and then to the creation of
  /admin/delete_topics/t.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3] [3,1]'
  - {do: 'zk lose-reply 1 /brokers/topics/t', settle: false}
  - {do: 'topic delete t', quiet_ms: 4000}
  - 'topic create t [3,2]'
  - {do: 'zk lose-reply 1 /admin/delete_topics/t', settle: false}
  - {do: 'topic delete t', quiet_ms: 4000}
  - 'topic create v [1,3]'
