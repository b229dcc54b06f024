name: h07-topics-at-once
about: >-
  Several topics are created at once while a broker dies.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - {do: 'topic create a [1,2] [2,3]', settle: false}
  - {do: 'topic create b [2,3,4]', settle: false}
  - {do: 'topic create c 4x2', settle: false}
  - 'broker kill 2'
  - {do: 'topic delete a b', settle: false}
  - 'broker start 2'
  - {do: 'topic create a [4,3]', settle: false}
  - 'topic add-partitions c [1,2] [2,3]'
