name: log-messages
about: >
  A preferred election fails, and the controller cannot connect to a registered broker.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [3,2]'
  - 'broker kill 3'
  - 'elect preferred t-0'
  - do: 'zk create /brokers/ids/4 {"version":2,"jmx_port":-1,"timestamp":"1","endpoints":["PLAINTEXT://unknown.invalid:1"]}'
    settle: false
  - {do: 'wait 1s', settle: false}
  - 'zk delete /brokers/ids/4'
