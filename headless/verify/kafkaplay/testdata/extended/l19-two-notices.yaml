name: l19-two-notices
about: >-
  Two ISR notifications name the same partition while the controller is paused.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3] [3,1]'
  - 'broker pause 1'
  - 'zk create-seq /isr_change_notification/isr_change_ {"version":1,"partitions":[{"topic":"t","partition":1},{"topic":"t","partition":0}]}'
  - 'zk create-seq /isr_change_notification/isr_change_ {"version":1,"partitions":[{"topic":"t","partition":1}]}'
  - 'broker resume 1'
