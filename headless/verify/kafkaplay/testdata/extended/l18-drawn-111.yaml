name: l18-drawn-111
about: >-
  Randomly generated: in a five-broker cluster without topics, configs change and broker 1 is
  reelected twice after /controller is deleted.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
  - {id: 4}
  - {id: 5}
steps:
  - 'topic create t [2,4] [5,2] [2,4,3]'
  - 'zk expire 5'
  - 'elect unclean t-0'
  - 'config set clients/<default> request_percentage=50'
  - {do: 'zk delete /controller', winner: 1}
  - 'config set brokers/2 background.threads=10'
  - 'broker bounce 5'
  - 'config set brokers/1 log.cleaner.threads=2'
  - {do: 'zk delete /controller', winner: 1}
  - 'elect unclean t-2'
