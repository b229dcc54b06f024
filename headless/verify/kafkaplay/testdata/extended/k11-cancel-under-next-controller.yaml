name: k11-cancel-under-next-controller
about: >-
  A reassignment to a paused broker is canceled after a failover and the death of an original
  replica. A reassignment to a dead broker is rejected.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
  - {id: 5}
steps:
  - 'topic create t [2,3] [3,2]'
  - 'broker kill 4'
  - 'broker pause 5'
  - 'reassign t-0 [4,2] t-1 [5,3]'
  - 'reassign t-1 [5,2]'
  - {do: "zk expire 1", winner: 2}
  - 'broker kill 3'
  - 'reassign cancel t-0 t-1'
  - 'broker resume 5'
  - 'broker start 3'
  - 'reassign cancel t-0'
  - 'broker start 4'
