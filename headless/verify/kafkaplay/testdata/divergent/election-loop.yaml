name: election-loop
about: >-
  As in election-storm, every new controller fails on a preferred leader election for a partition that never had a
  leader. Nobody deletes the request, so the cluster is still looping when the recorder stops waiting.
brokers:
  - {id: 1}
  - {id: 2}
steps:
  - 'zk create /brokers/topics/x {"version":1,"partitions":{"0":[9]}}'
  - 'topic create t [2,1]'
  - 'zk create /admin/preferred_replica_election {"version":1,"partitions":[{"topic":"x","partition":0}]}'
  - {do: 'zk delete /controller', winner: 2}
