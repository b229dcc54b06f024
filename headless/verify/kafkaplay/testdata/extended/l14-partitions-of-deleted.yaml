name: l14-partitions-of-deleted
about: >-
  Creating a topic with unequal replica counts is rejected, so it cannot be expanded. Deletion
  znodes are then written for it and for an existing topic.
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
