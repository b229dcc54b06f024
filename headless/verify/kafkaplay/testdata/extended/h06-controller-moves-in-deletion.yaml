name: h06-controller-moves-in-deletion
about: >-
  /controller is deleted while a topic deletion waits for a paused broker, which then resumes.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [2,4] [3,4]'
  - 'topic create u [2,3]'
  - 'broker pause 4'
  - 'topic delete t'
  - {do: 'zk delete /controller', winner: 2}
  - 'topic delete u'
  - 'broker resume 4'
  - 'topic create t [1,4]'
