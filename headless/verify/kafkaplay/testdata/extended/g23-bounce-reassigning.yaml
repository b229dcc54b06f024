name: g23-bounce-reassigning
about: >-
  A replica dies while a reassignment waits for its paused target; later, the target is bounced.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [2,3]'
  - 'produce t-0 3'
  - 'broker pause 4'
  - 'reassign t-0 [3,4]'
  - 'broker kill 3'
  - 'broker resume 4'
  - 'broker start 3'
  - 'broker bounce 4'
