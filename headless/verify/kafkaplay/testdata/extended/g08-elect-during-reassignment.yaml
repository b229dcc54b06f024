name: g08-elect-during-reassignment
about: >-
  Preferred election of a partition whose reassignment waits, and of one whose leader is not the first replica.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [2,3] [3,2]'
  - 'broker kill 2'
  - 'broker start 2'
  - 'broker pause 4'
  - 'reassign t-0 [4,3]'
  - 'elect preferred t-0 t-1'
  - 'elect preferred *'
  - 'broker resume 4'
  - 'elect preferred *'
