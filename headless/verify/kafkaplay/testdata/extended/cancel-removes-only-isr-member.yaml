name: cancel-removes-only-isr-member
about: >-
  A reassignment is canceled while the only ISR member is a replica that it added. The ISR then names
  a broker that is not assigned.
brokers:
  - {id: 1}
  - {id: 2}
start: [2]
quiet_ms: 3000
steps:
  - 'topic create t [1]'
  - 'reassign t-0 [1,2]'
  - 'zk delete /controller'
  - 'reassign cancel t-0'
