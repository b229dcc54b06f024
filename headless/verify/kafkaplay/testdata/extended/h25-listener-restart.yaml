name: h25-listener-restart
about: >-
  A broker restarts with a second listener, and then again with a rack.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3] [3,2]'
  - 'broker config 3 listeners=PLAINTEXT://127.0.0.1:L3,EXTRA://127.0.0.1:X3 advertised.listeners=PLAINTEXT://127.0.0.1:P3,EXTRA://127.0.0.1:X3 listener.security.protocol.map=PLAINTEXT:PLAINTEXT,EXTRA:PLAINTEXT inter.broker.listener.name=PLAINTEXT'
  - 'broker stop 3'
  - 'broker start 3'
  - 'broker config 3 broker.rack=r9'
  - 'broker kill 3'
  - 'broker start 3'
