name: l22-partition-numbers
about: >-
  A topic znode is written by hand whose partitions are 0, 1, 5, 16 and 32.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'zk create /brokers/topics/g {"version":1,"partitions":{"1":[2,3],"16":[3,2],"0":[1,2],"32":[2,1],"5":[3,1]}}'
  - 'broker kill 2'
  - 'broker start 2'
  - 'elect preferred *'
  - {do: 'zk delete /controller', winner: 3}
  - 'topic delete g'
