name: registration-features
about: >-
  A broker's registration is edited by hand. The controller propagates a change of supported
  features, but not a change of letter case.
brokers:
  - {id: 1}
  - {id: 2}
steps:
  - 'zk set /brokers/ids/2 {"version":5,"jmx_port":-1,"timestamp":"1","endpoints":["PLAINTEXT://127.0.0.1:P2"],"features":{"f":{"min_version":1,"max_version":2}}}'
  - 'zk set /brokers/ids/2 {"version":5,"jmx_port":-1,"timestamp":"1","endpoints":["plaintext://127.0.0.1:P2"],"features":{"f":{"min_version":1,"max_version":2}},"listener_security_protocol_map":{"PLAINTEXT":"plaintext"}}'
  - 'zk set /brokers/ids/2 {"version":5,"jmx_port":-1,"timestamp":"1","endpoints":["PLAINTEXT://127.0.0.1:P2"],"features":null}'
