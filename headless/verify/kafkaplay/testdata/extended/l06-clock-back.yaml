name: l06-clock-back
about: >-
  Topic configs and a quota change while broker 2's clock is 20 minutes behind. No change
  notification is purged.
brokers:
  - {id: 1}
  - {id: 2, clock: "-20m"}
steps:
  - 'topic create t [1,2]'
  - 'config set topics/t retention.ms=1'
  - 'config set topics/t retention.ms=2'
  - 'config set brokers/<default> background.threads=7'
  - 'zk create-seq /config/changes/config_change_ {"version":2,"entity_path":"topics/t"}'
  - 'config set topics/t retention.ms=5'
  - 'broker kill 2'
  - 'config set users/a producer_byte_rate=9'
  - 'broker start 2'
