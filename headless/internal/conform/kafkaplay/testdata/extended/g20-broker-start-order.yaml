name: g20-broker-start-order
about: >-
  Brokers come up while there is no controller: the operator deletes /controller again and again.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [1,2,3]'
  - 'broker kill 3'
  - {do: 'zk delete /controller', settle: false, winner: 2}
  - {do: 'broker start 3', winner: 2}
  - {do: 'zk delete /controller', winner: 3}
  - 'broker kill 3'
  - 'topic create u [1,2]'
