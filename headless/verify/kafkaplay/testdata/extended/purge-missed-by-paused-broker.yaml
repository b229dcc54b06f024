name: purge-missed-by-paused-broker
about: >-
  Broker 3 misses two notifications, purged here by hand. It reads a config only when it creates a log.
brokers:
  - {id: 1}
  - {id: 3}
steps:
  - 'topic create hosted [3] config retention.ms=3000'
  - 'topic create elsewhere [1] config retention.ms=3000'
  - 'broker pause 3'
  - 'config set topics/hosted retention.ms=7000'
  - 'config set topics/elsewhere retention.ms=7000'
  - 'zk delete /config/changes/config_change_0000000000'
  - 'zk delete /config/changes/config_change_0000000001'
  - 'broker resume 3'
  - 'topic add-partitions elsewhere [3]'
