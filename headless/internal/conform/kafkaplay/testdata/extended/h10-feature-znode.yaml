name: h10-feature-znode
about: >-
  The feature znode is written by hand: other features, a bad body, deleted; brokers start beside it.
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
