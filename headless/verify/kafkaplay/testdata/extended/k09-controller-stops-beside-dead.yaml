name: k09-controller-stops-beside-dead
about: >-
  The controller shuts down cleanly while it leads partitions whose other replica is dead.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create a [1,2] [1,3] [2,1]'
  - 'topic create b [1,2,3] [3,1]'
  - 'broker kill 2'
  - {do: "broker stop 1", winner: 3}
  - 'broker start 2'
  - 'broker start 1'
  - 'elect preferred *'
