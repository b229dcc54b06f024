name: h15-create-on-dead
about: >-
  A topic whose replicas are all down is created, seen by a new controller, and deleted.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'broker kill 4'
  - 'broker kill 3'
  - 'topic create t [3,4] [4,1]'
  - {do: 'zk delete /controller', winner: 2}
  - 'broker start 4'
  - 'topic delete t'
  - 'broker start 3'
