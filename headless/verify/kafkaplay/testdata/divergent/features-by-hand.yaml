name: features-by-hand
about: >-
  A manually created broker registration supports a feature that is not finalized. The controller
  treats the broker as compatible, both immediately and after a failover.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
start: [1, 2]
steps:
  - 'topic create t [1,2]'
  - 'zk create /brokers/ids/3 {"features":{"x":{"min_version":1,"max_version":2}},"listener_security_protocol_map":{"PLAINTEXT":"PLAINTEXT"},"endpoints":["PLAINTEXT://127.0.0.1:P3"],"jmx_port":-1,"port":9092,"host":"127.0.0.1","version":5,"timestamp":"1"}'
  - {do: 'zk delete /controller', winner: 2}
  - 'zk delete /brokers/ids/3'
