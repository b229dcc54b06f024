name: l12-unclean-many
about: >-
  Unclean elections for all partitions and for named ones, one of an unknown topic.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create a [2,3] config unclean.leader.election.enable=true'
  - 'topic create b [2,3]'
  - 'topic create c [3,2,1]'
  - 'broker kill 3'
  - 'broker kill 2'
  - 'elect unclean *'
  - 'broker start 3'
  - 'elect unclean *'
  - 'config set topics/b unclean.leader.election.enable=true'
  - 'broker start 2'
  - 'elect unclean b-0 a-0 zz-0'
