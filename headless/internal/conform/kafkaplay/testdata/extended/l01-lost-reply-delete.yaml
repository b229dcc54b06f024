name: l01-lost-reply-delete
about: >-
  The replies to the deletion of a topic znode, and to the creation of a deletion marker, are lost.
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
