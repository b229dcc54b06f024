name: k01-two-die-deleting-reassigning
about: >-
  Two brokers die while one topic waits for its deletion and another is being reassigned; both finish when they are back.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
  - {id: 5}
steps:
  - 'topic create t [2,3] [3,4]'
  - 'topic create u [2,3] [4,3]'
  - 'broker pause 5'
  - 'reassign u-0 [5,2] u-1 [5,4]'
  - 'broker kill 3'
  - 'topic delete t'
  - 'broker kill 4'
  - 'broker resume 5'
  - 'broker start 4'
  - 'broker start 3'
