name: k13-deletion-two-dead-failover
about: >-
  Deletion with all replicas of one topic and some of another on dead brokers, across two failovers.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [3,4]'
  - 'topic create u [2,3] [4,2]'
  - 'broker kill 3'
  - 'broker kill 4'
  - 'topic delete t'
  - 'topic delete u'
  - {do: "zk expire 1", winner: 2}
  - 'broker start 4'
  - {do: "zk delete /controller", winner: 4}
  - 'broker start 3'
