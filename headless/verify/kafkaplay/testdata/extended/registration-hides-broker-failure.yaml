name: registration-hides-broker-failure
about: >-
  While a registration without endpoints exists, the controller misses a broker failure.
brokers:
  - {id: 1}
  - {id: 2}
steps:
  - 'topic create a [2,1]'
  - 'zk create /brokers/ids/5 {"version":4,"jmx_port":-1,"timestamp":"1","endpoints":[]}'
  - 'broker kill 2'
  - 'zk delete /brokers/ids/5'
