name: l14-partitions-of-deleted
about: >-
  Two brokers; partitions are added to a topic that is being deleted.
brokers:
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create t [2,1] [1]'
  - 'topic add-partitions t [2,1]'
  - 'topic create u [2] [1] [1] [1]'
  - 'zk expire 2'
  - 'zk create /admin/delete_topics/t'
  - 'elect preferred u-1'
  - 'zk create /admin/delete_topics/u'
