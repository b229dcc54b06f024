name: k08-deleted-recreated-controller-expires
about: >-
  A topic is deleted while the controller loses its session, and created again under the next one.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [1,2] [2,3] [3,1]'
  - 'topic create u [2,3]'
  - 'broker pause 3'
  - 'topic delete t'
  - {do: "zk expire 1", winner: 2}
  - 'broker resume 3'
  - 'topic create t [3,2]'
  - 'topic delete t u'
  - {do: "zk expire 2", winner: 1}
