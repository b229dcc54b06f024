name: stale-ineligible-topic
about: >-
  A deletion completes while a broker that has already deleted its replica is down. The topic stays
  ineligible for deletion, so a new topic of that name cannot be deleted.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
start: [1, 2]
steps:
  - 'topic create t [2,3]'
  - 'topic delete t'
  - 'broker kill 2'
  - 'broker start 3'
  - 'topic create t [1]'
  - 'topic delete t'
