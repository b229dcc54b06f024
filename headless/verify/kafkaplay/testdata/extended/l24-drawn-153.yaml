name: l24-drawn-153
about: >-
  Randomly generated: two failovers, and rejected reassignments of a topic whose creation failed.
brokers:
  - {id: 1, rack: r1}
  - {id: 2, rack: r0}
  - {id: 3, rack: r1}
steps:
  - 'topic create t [3,2,1] [3] [2,1,3] [2]'
  - 'reassign t-2 [1,2] t-3 [2,3,1]'
  - 'topic create u [1,2,3] [1,3,2]'
  - 'broker kill 3'
  - 'config set topics/t unclean.leader.election.enable=true'
  - {do: 'zk expire 1', winner: 2}
  - 'config set brokers/<default> unclean.leader.election.enable=true'
  - {do: 'broker stop 2', winner: 1}
  - 'elect preferred *'
  - 'reassign t-0 [1] t-2 [1,2] t-3 [3,1,2]'
  - 'broker start 2'
