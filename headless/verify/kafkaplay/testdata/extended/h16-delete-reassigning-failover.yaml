name: h16-delete-reassigning-failover
about: >-
  A topic is deleted while it is reassigned to a paused broker, and the controller dies.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [1,2] [2,3]'
  - 'broker pause 4'
  - 'reassign t-0 [2,4]'
  - {do: 'topic delete t', settle: false}
  - {do: 'broker kill 1', winner: 2}
  - 'broker resume 4'
  - 'broker start 1'
