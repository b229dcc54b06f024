name: l23-configs-for-dead
about: >-
  Topic configs change while a broker is down; broker configs and quotas change after it returns.
brokers:
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create t [1,2]'
  - 'topic create u [2,1]'
  - 'broker stop 2'
  - 'config set topics/t retention.ms=1'
  - 'config set topics/u retention.ms=1'
  - 'config set topics/t retention.ms=2'
  - 'config set brokers/2 log.cleaner.threads=2'
  - 'broker start 2'
  - 'config delete brokers/2 log.cleaner.threads'
  - 'config set brokers/<default> log.cleaner.threads=2'
  - 'config set users/<default> producer_byte_rate=5'
  - 'config set clients/c producer_byte_rate=5'
  - 'zk expire 1'
  - 'config delete clients/c producer_byte_rate'
