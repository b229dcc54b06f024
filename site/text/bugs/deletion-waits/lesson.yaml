prerequisites: [13-deletion]
sections:
  - id: broken
  - id: fixed
runs:
  - id: broken
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [1]
      until idle
      fix.deletion-waits off
    script: &script |
      hold net.0>2
      reassign orders-0 [2]
      until event.name = AdminResponseReceived
      clock +1s
      topic delete orders
      clock +1s
      release net.0>2
      until idle
    steps:
      - id: setup
        show:
          znodes: [/brokers/topics/orders, /admin/delete_topics/orders]
          partitions: [orders]
        claims:
          - broker[1].replica[orders-0].role = leader
      - id: moving
        at: event.name = AdminResponseReceived
        show:
          controller: [cache, reassignments, deletions]
          messages: []
        claims:
          - orders-0 in context[0].partitionsBeingReassigned
      - id: deleted
        at: event.name = ReplicaDeleted
        show:
          messages: [StopReplica @1]
        claims:
          - orders in context[0].topicsWithDeletionStarted
      - id: leaked
        at: end
        show:
          messages: [StopReplica @2]
          subjects: ['cache:0:reassignments']
        claims:
          - orders-0 in context[0].partitionsBeingReassigned
          - not zk[/brokers/topics/orders]
  - id: fixed
    setup: |
      cluster brokers=0,1,2
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [1]
      until idle
      fix.deletion-waits on
    script: *script
    steps:
      - id: held
        section: fixed
        from: event.name = DeletionQueued
        claims:
          - orders in context[0].topicsIneligibleForDeletion
          - not orders in context[0].topicsWithDeletionStarted
      - id: outcome
        at: end
        show:
          messages: [StopReplica @2]
        claims:
          - not (orders-0 in context[0].partitionsBeingReassigned)
          - not zk[/brokers/topics/orders]
        happens:
          - event.name = ReassignmentCompleted
