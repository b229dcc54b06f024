name: plan-quoted-then-broker-failure
about: >-
  Quoted broker IDs from a reassignment plan stay in the controller cache and break later events.
brokers:
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create a [1,2]'
  - 'topic create b [2,1]'
  - 'zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"a","partition":0,"replicas":["2","1"]}]}'
  - 'topic create c [1]'
  - 'broker kill 2'
  - 'broker start 2'
  - 'reassign a-0 [1,2]'
  - 'reassign a-0 [1,2]'
