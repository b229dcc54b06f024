name: h10-feature-znode
about: >-
  Brokers start after /feature is edited by hand: unknown features, malformed data, and deletion.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'zk set /feature {"features":{"x":{"min_version_level":1,"max_version_level":3}},"version":1,"status":1}'
  - 'broker stop 3'
  - 'broker start 3'
  - 'zk set /feature {"features":{},"version":1,"status":1}'
  - 'broker start 3'
  - 'zk set /feature garbage'
  - 'zk delete /feature'
  - {do: 'zk delete /controller', winner: 2}
  - 'broker start 2'
  - 'broker start 1'
