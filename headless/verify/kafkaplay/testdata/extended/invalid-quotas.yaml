name: invalid-quotas
about: Hand-written configs that a restarting broker accepts, and then quotas that are not numbers, which it does not.
brokers: [{id: 1}, {id: 2}]
quiet_ms: 3000
steps:
  - 'topic create t [1]'
  - 'zk set /config/topics/t {"version":1,"config":{"no.such.name":"x","min.compaction.lag.ms":"9","max.compaction.lag.ms":"1"}}'
  - 'zk create /config/ips/1.2.3.4 {"version":1,"config":{"connection_creation_rate":"-1"}}'
  - 'zk create /config/clients/c {"version":1,"config":{"no_such_rate":"x","request_percentage":"1.5"}}'
  - 'broker stop 2'
  - 'broker start 2'
  - 'broker stop 2'
  - 'zk set /config/clients/c {"version":1,"config":{"producer_byte_rate":"1MB"}}'
  - 'broker start 2'
  - 'zk set /config/clients/c {"version":1,"config":{"producer_byte_rate":"\u00201024"}}'
  - 'broker start 2'
  - 'zk delete /config/clients/c'
  - 'zk create /config/brokers/2 {"version":1,"config":{"leader.replication.throttled.rate":"1MB"}}'
  - 'broker start 2'
