name: l02-lost-reply-config
about: >-
  The response to a config write is lost; then a config change tries to grow a thread pool too much.
brokers:
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create t [1,2]'
  - {do: 'zk lose-reply 1 /config/topics/t', settle: false}
  - {do: 'config set topics/t retention.ms=5', quiet_ms: 4000}
  - 'config set topics/t retention.ms=6'
  - 'config set brokers/2 background.threads=7'
