name: never-led-blocks-deletion
about: >-
  A partition that never had a leader is reassigned and its topic is deleted. When its replica's broker
  starts, BrokerChange fails before it resumes the deletion.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
start: [1, 3]
steps:
  - 'topic create t [1] [2]'
  - 'reassign t-1 [3,1,2]'
  - 'topic delete t'
  - 'broker start 2'
