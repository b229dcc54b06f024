name: lesson-12-shutdown
about: >-
  A broker that leads one partition and follows another shuts down.
brokers:
  - {id: 9}
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create orders [1,2,9] [2,9,1]'
  - 'broker stop 1'
