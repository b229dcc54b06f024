name: g22-alterisr-bad
about: >-
  Invalid AlterIsr requests: from a non-leader (which Kafka accepts), to a non-controller, with a
  wrong epoch or version, and for an unknown partition.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [2,3,1]'
  - 'alterisr 1 3 t-0 0 0 [3,2]'
  - 'alterisr 1 2 t-0 7 0 [2]'
  - 'alterisr 1 2 t-0 0 9 [2]'
  - 'alterisr 1 2 x-0 0 0 [2]'
  - 'alterisr 3 2 t-0 0 0 [2]'
  - 'alterisr 1 2 t-0 0 0 [2,3,1] E2.0'
