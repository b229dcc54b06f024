name: lesson-06-event-queue
about: >-
  Two topics are created and a leader dies while the controller is stalled. The whole process is
  paused, so the topics are written directly to ZooKeeper.
brokers:
  - {id: 9}
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create orders [2,1,9]'
  - 'broker pause 9'
  - 'zk create /brokers/topics/logs {"version":3,"partitions":{"0":[1]},"topic_id":"AAAAAAAAAAAAAAAAAAAABA","adding_replicas":{},"removing_replicas":{}}'
  - 'zk create /brokers/topics/clicks {"version":3,"partitions":{"0":[1]},"topic_id":"AAAAAAAAAAAAAAAAAAAACA","adding_replicas":{},"removing_replicas":{}}'
  - 'broker kill 2'
  - 'broker resume 9'
