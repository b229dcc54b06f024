name: g18-expire-two
about: >-
  Sessions of two brokers expire one right after the other, one of them the controller.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
steps:
  - 'topic create t [1,2,3] [2,3,1] [3,4,2]'
  - {do: 'zk expire 1', settle: false, winner: 3}
  - {do: 'zk expire 2', winner: 3, quiet_ms: 3000}
  - 'elect preferred *'
