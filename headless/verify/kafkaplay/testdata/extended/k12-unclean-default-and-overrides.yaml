name: k12-unclean-default-and-overrides
about: >-
  Topics override the cluster default for unclean leader election in both directions, before and
  after a failover.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3]'
  - 'topic create u [2,3] config unclean.leader.election.enable=false'
  - 'topic create v [2,3] config unclean.leader.election.enable=true'
  - 'broker kill 3'
  - 'broker kill 2'
  - 'broker start 3'
  - 'config set brokers/<default> unclean.leader.election.enable=true'
  - {do: "zk expire 1", winner: 3}
  - 'config delete topics/u unclean.leader.election.enable'
  - {do: "zk delete /controller", winner: 1}
  - 'broker start 2'
