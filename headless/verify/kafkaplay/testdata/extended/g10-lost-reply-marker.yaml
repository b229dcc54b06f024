name: g10-lost-reply-marker
about: >-
  ZooKeeper's response to the creation of /admin/delete_topics/t is lost.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3]'
  - {do: 'zk lose-reply 1 /admin/delete_topics/t', settle: false}
  - {do: 'topic delete t', quiet_ms: 3500}
  - 'topic create t [3,2]'
