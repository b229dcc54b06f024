name: plan-quoted-then-delete
about: >-
  After a reassignment plan with a quoted broker ID, a preferred election and the topic's deletion
  are requested.
brokers:
  - {id: 1}
steps:
  - 'topic create a [1]'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"a","partition":0,"replicas":["1"]}]}'
  - 'zk create /admin/preferred_replica_election {"partitions":[{"topic":"a","partition":0}]}'
  - 'zk create /admin/delete_topics/a'
  - 'topic create b [1]'
