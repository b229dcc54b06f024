name: g17-delete-two-with-dead
about: >-
  Two of three topics are deleted together; one deletion waits for a dead broker.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create a [1,2] [2,1]'
  - 'topic create b [2,3]'
  - 'topic create c [1,3]'
  - 'broker kill 3'
  - 'topic delete a b'
  - 'broker start 3'
  - 'topic delete c'
