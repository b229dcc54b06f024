name: h18-topic-recreated
about: >-
  A topic is deleted and created again, with a replica dead that still has the old log.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [1,2] [3,1]'
  - 'produce t-0 2'
  - 'broker kill 2'
  - 'topic delete t'
  - 'topic create t [1,3]'
  - 'broker start 2'
  - 'topic create t [2,3] [2,1] [2,3]'
  - 'broker kill 2'
  - 'topic delete t'
  - 'broker start 2'
  - 'topic create t [2,1]'
