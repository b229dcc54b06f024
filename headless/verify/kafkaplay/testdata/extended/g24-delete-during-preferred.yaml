name: g24-delete-during-preferred
about: >-
  A topic is deleted while the legacy preferred election znode names it; the znode is malformed afterwards.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3] [3,2]'
  - 'broker kill 2'
  - 'broker start 2'
  - {do: 'topic delete t', settle: false}
  - 'zk create /admin/preferred_replica_election {"version":1,"partitions":[{"topic":"t","partition":0}]}'
  - 'zk create /admin/preferred_replica_election {"version":1'
  - 'topic create t [3,2]'
