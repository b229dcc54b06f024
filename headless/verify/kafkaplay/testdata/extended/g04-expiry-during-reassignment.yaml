name: g04-expiry-during-reassignment
about: >-
  The session of the target expires while it is paused in a reassignment; it returns with a new epoch.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [2,3]'
  - 'produce t-0 5'
  - 'broker pause 4'
  - 'reassign t-0 [2,4]'
  - 'zk expire 4'
  - 'broker resume 4'
