name: g20-broker-start-order
about: >-
  A broker starts right after /controller is deleted. It wins the next election and is then killed.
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
