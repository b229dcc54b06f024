name: registration-undecodable
about: >-
  Registrations with unknown security protocols, a bad feature range and a bad name.
brokers:
  - {id: 1}
steps:
  - 'zk create /brokers/ids/5 {"version":4,"jmx_port":-1,"timestamp":"1","endpoints":["PLAINTEXT://127.0.0.1:9","BACK://127.0.0.1:10"]}'
  - 'zk delete /brokers/ids/5'
  - 'zk create /brokers/ids/5 {"version":4,"jmx_port":-1,"timestamp":"1","endpoints":["PLAINTEXT://127.0.0.1:9"],"listener_security_protocol_map":{"PLAINTEXT":"PLAINTEXT","X":"TLS"}}'
  - 'zk delete /brokers/ids/5'
  - 'zk create /brokers/ids/5 {"version":5,"jmx_port":-1,"timestamp":"1","endpoints":["PLAINTEXT://127.0.0.1:9"],"features":{"f":{"min_version":2,"max_version":1}}}'
  - 'zk delete /brokers/ids/5'
  - 'zk create /brokers/ids/five {"version":4,"jmx_port":-1,"timestamp":"1","endpoints":["PLAINTEXT://127.0.0.1:9"]}'
  - 'zk delete /brokers/ids/five'
  - 'topic create a [1]'
