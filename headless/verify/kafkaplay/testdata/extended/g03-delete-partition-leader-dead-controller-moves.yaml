name: g03-delete-partition-leader-dead-controller-moves
about: >-
  A topic whose replica is down is deleted, the controller changes twice, then the replica returns.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3] [3,2]'
  - 'broker kill 3'
  - 'topic delete t'
  - {do: 'zk delete /controller', winner: 2}
  - {do: 'zk delete /controller', winner: 1}
  - 'broker start 3'
  - 'topic create t [2,3]'
