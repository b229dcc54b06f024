name: registration-loses-listener
about: >-
  A live broker loses the inter-broker listener and is then chosen as a leader.
brokers:
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create a [1,2]'
  - 'zk set /brokers/ids/2 {}'
  - 'zk set /brokers/ids/2 {"version":4,"jmx_port":-1,"timestamp":"1","endpoints":["SSL://127.0.0.1:9"]}'
  - 'topic create b [1]'
  - 'zk create /brokers/topics/c {"version":1,"partitions":{"0":[2,1]}}'
  - 'zk create /brokers/topics/d {"version":1,"partitions":{"0":[1]}}'
