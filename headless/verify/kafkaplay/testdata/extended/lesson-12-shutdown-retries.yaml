name: lesson-12-shutdown-retries
about: >-
  The only member of the ISR asks to shut down three times and then exits. Its follower is dead
  instead of lagging.
brokers:
  - {id: 9}
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create orders [1,2]'
  - 'broker kill 2'
  - 'produce orders-0 3'
  - 'broker stop 1'
