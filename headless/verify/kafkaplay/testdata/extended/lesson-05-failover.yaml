name: lesson-05-failover
about: >-
  The controller dies while it leads a partition. Its successor then resigns because /controller
  is deleted.
brokers:
  - {id: 9}
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create orders [9,2,1]'
  - {do: 'broker kill 9', winner: 1}
  - {do: 'zk delete /controller', winner: 2}
