name: g27-controller-stops-reassigning
about: >-
  The controller stops cleanly while a reassignment waits and a deletion is queued.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [1,2]'
  - 'topic create d [1,4]'
  - 'broker pause 4'
  - 'reassign t-0 [2,4]'
  - {do: 'topic delete d', settle: false}
  - {do: 'broker stop 1', winner: 3}
  - 'broker resume 4'
  - 'broker start 1'
