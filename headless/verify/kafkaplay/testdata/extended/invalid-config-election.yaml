name: invalid-config-election
about: A leader dies, and the election needs the stored config of one topic, which has an invalid value.
brokers: [{id: 1}, {id: 2}]
quiet_ms: 3000
steps:
  - 'topic create healthy [2,1]'
  - 'topic create t [2]'
  - 'zk set /config/topics/t {"version":1,"config":{"retention.ms":"7d"}}'
  - 'broker kill 2'
