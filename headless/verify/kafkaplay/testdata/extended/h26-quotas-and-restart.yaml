name: h26-quotas-and-restart
about: >-
  Quotas and configs of every kind change while a broker is down; it catches up at its start.
brokers:
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create t [1,2]'
  - 'broker stop 2'
  - 'config set users/u producer_byte_rate=1000'
  - 'config set users/u/clients/c consumer_byte_rate=500'
  - 'config set clients/<default> request_percentage=50'
  - 'config set ips/10.0.0.1 connection_creation_rate=10'
  - 'config set topics/t retention.ms=5000'
  - 'config set brokers/<default> log.cleaner.threads=2'
  - 'broker start 2'
  - 'config delete users/u producer_byte_rate'
  - 'config delete users/u/clients/c consumer_byte_rate'
  - 'config delete topics/t retention.ms'
  - 'config set topics/nope retention.ms=1'
