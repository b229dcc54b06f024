name: h13-all-expire
about: >-
  All sessions end, one right after the other.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [1,2,3] [2,3,1]'
  - {do: 'zk expire 3', settle: false}
  - {do: 'zk expire 2', settle: false}
  - {do: 'zk expire 1', quiet_ms: 4000}
  - 'elect preferred *'
