name: stray-replica
about: >-
  A broker without a session misses the removal of its replica. The topic is deleted and created again on that
  broker, which ignores LeaderAndIsr because the old replica has the same leader epoch.
brokers:
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create t [1,2]'
  - 'broker pause 2'
  - 'zk expire 2'
  - 'reassign t-0 [1]'
  - 'broker resume 2'
  - 'topic delete t'
  - 'topic create t [2]'
