name: config-reads-at-restart
about: A tour of most commands, in which a broker restarts while config notifications exist.
brokers: [{id: 1}, {id: 2, rack: r}, {id: 3, log_dirs: 2}]
quiet_ms: 2000
steps:
  - 'topic create t [1,2] [2,3] config retention.ms=100000'
  - 'produce t-0 5'
  - 'zk lose-reply 1 /brokers/topics/t/partitions/2/state'
  - 'topic add-partitions t [3,1]'
  - 'wait 2s'
  - 'config set topics/t retention.ms=200000'
  - 'config set brokers/2 background.threads=4'
  - 'config delete topics/t retention.ms'
  - 'config set users/a producer_byte_rate=1000'
  - 'alterisr 1 2 t-1 0 7 [2]'
  - 'broker pause 3'
  - 'reassign t-0 [1,3]'
  - 'reassign cancel t-0'
  - 'broker resume 3'
  - {do: 'zk create /x {"a": 1}', settle: false}
  - 'zk set /x y'
  - 'zk create-seq /x/s'
  - 'zk delete /x'
  - 'broker bounce 2'
  - 'elect preferred t-1'
  - {do: 'zk expire 1', winner: 3}
  - 'topic delete t'
  - 'request shutdown 2 E2.1'
  - 'broker stop 2'
  - 'broker kill 3'
