name: l13-controllers-in-turn
about: >-
  Controllers die, stop and expire in turn; a topic is deleted and created again meanwhile.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [1,2] [2,1] [3,1]'
  - {do: 'broker kill 1', winner: 3}
  - 'broker start 1'
  - {do: 'broker stop 3', winner: 2}
  - 'broker start 3'
  - {do: 'zk expire 2', winner: 1}
  - 'topic delete t'
  - {do: 'broker kill 1', winner: 2}
  - 'topic create t [1,2]'
  - 'broker start 1'
