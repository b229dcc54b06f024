# Names in the source articles that Kafka 2.8 no longer has, each with its replacement and the
# release that dropped the name. The page of Kafka's names lists them.
- name: BrokerChangeListener
  replacement: BrokerChangeHandler
  since: "1.1.0"
- name: TopicChangeListener
  replacement: TopicChangeHandler
  since: "1.1.0"
- name: DeleteTopicsListener
  replacement: TopicDeletionHandler
  since: "0.11.0"
- name: PartitionModificationsListener
  replacement: PartitionModificationsHandler
  since: "1.1.0"
- name: PartitionsReassignedListener
  replacement: PartitionReassignmentHandler
  since: "0.11.0"
- name: IsrChangeNotificationListener
  replacement: IsrChangeNotificationHandler
  since: "1.1.0"
- name: PreferredReplicaElectionListener
  replacement: PreferredReplicaElectionHandler
  since: "1.1.0"
- name: ZookeeperLeaderElector
  replacement: KafkaController.elect
  since: "0.11.0"
- name: SessionExpirationListener
  replacement: RegisterBrokerAndReelect
  since: "1.1.0"
- name: OfflinePartitionLeaderSelector
  replacement: offlinePartitionLeaderElection
  since: "1.1.0"
- name: ReassignedPartitionLeaderSelector
  replacement: reassignPartitionLeaderElection
  since: "1.1.0"
- name: PreferredReplicaPartitionLeaderSelector
  replacement: preferredReplicaPartitionLeaderElection
  since: "1.1.0"
- name: ControlledShutdownLeaderSelector
  replacement: controlledShutdownPartitionLeaderElection
  since: "1.1.0"
- name: ReentrantLock
  replacement: ControllerEventManager
  since: "0.11.0"
- name: KafkaHealthcheck
  replacement: KafkaZkClient.registerBroker
  since: "1.1.0"
- name: TopicConfigManager
  replacement: DynamicConfigManager
  since: "0.9.0"
- name: RunningAsController
  replacement: BrokerState.RUNNING
  since: "0.10.1"
- name: RecoveringFromUncleanShutdown
  replacement: BrokerState.RECOVERY
  since: "2.8.0"
- name: addLiveBrokersAndEpochs
  replacement: addLiveBrokers
  since: "2.6.0"
- name: KafkaController.shutdownBroker
  replacement: KafkaController.controlledShutdown
  since: "1.1.0"
- name: RunningAsBroker
  replacement: BrokerState.RUNNING
  since: "2.8.0"
