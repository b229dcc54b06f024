name: k03-unclean-topic-config-failover
about: >-
  Unclean leader election is enabled for an offline topic during a controller failover.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [2,3]'
  - 'topic create u [3,2]'
  - 'produce t-0 3'
  - 'broker kill 3'
  - 'broker kill 2'
  - 'broker start 3'
  - 'config set topics/t unclean.leader.election.enable=true'
  - 'config delete topics/t unclean.leader.election.enable'
  - {do: "config set topics/u unclean.leader.election.enable=true", settle: false}
  - {do: "broker kill 1", winner: 4}
  - 'broker start 2'
  - 'broker start 1'
