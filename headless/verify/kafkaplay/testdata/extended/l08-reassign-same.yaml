name: l08-reassign-same
about: >-
  Reassignment edge cases: reordered, unchanged, fewer, more and no replicas, unknown partitions,
  and a missing state znode.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [1,2,3] [2,3,4]'
  - 'reassign t-0 [3,2,1]'
  - 'reassign t-0 [3,2,1] t-1 [2,3,4]'
  - 'elect preferred *'
  - 'reassign t-0 [4]'
  - 'reassign t-1 [1,2,3,4]'
  - 'reassign t-0 [] '
  - 'reassign t-7 [1] nope-0 [1]'
  - 'zk delete /brokers/topics/t/partitions/1/state'
  - 'reassign t-1 [2,1]'
