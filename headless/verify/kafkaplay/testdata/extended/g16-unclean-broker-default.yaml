name: g16-unclean-broker-default
about: >-
  Unclean leader election is enabled as the cluster default while two topics are offline. One of
  them overrides it with false.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3]'
  - 'topic create u [3,2] config unclean.leader.election.enable=false'
  - 'produce t-0 4'
  - 'broker kill 3'
  - 'broker kill 2'
  - 'broker start 3'
  - 'config set brokers/<default> unclean.leader.election.enable=true'
  - 'broker start 2'
