name: h04-unclean-by-configs
about: >-
  While two topics are offline, unclean leader election is configured for one broker, for one topic
  and as the cluster default.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3]'
  - 'topic create u [2,3]'
  - 'broker kill 3'
  - 'produce t-0 2'
  - 'broker kill 2'
  - 'broker start 3'
  - 'config set brokers/1 unclean.leader.election.enable=true'
  - 'config set topics/t unclean.leader.election.enable=false'
  - 'config set brokers/<default> unclean.leader.election.enable=true'
  - 'config delete topics/t unclean.leader.election.enable'
  - 'config delete brokers/<default> unclean.leader.election.enable'
  - 'broker start 2'
