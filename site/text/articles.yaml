# The articles that the course is based on. Each section lists the Kafka names it covers (`kafka`),
# and the build links it to the lesson steps about them. `stops` adds more links, as LESSON#STEP.
articles:
  - id: S0
    title: Kafka Controller模块（五）：Controller 集群成员管理与主题管理
    about: {en: "Kafka 2.x: how the controller notices brokers that come, go and restart.", zh: Kafka 2.x：控制器如何发现 Broker 的加入、离开与重启。}
    sections:
      - {heading: 成员数量管理, en: The number of members, kafka: [BrokerChangeHandler, KafkaZkClient.registerBroker]}
      - {heading: processBrokerChange, en: "Steps 1 to 9", kafka: [processBrokerChange, getAllBrokerAndEpochsInCluster, ControllerChannelManager.addBroker, ControllerChannelManager.removeBroker, removeLiveBrokers, addLiveBrokers]}
      - {heading: onBrokerFailure, en: A broker is gone, kafka: [onBrokerFailure, onReplicasBecomeOffline, partitionsWithOfflineLeader, unregisterBrokerModificationsHandler, OfflinePartitionsCount]}
      - {heading: onBrokerStartup, en: "A broker is there, steps 1 to 7", kafka: [onBrokerStartup, sendUpdateMetadataRequest, ReplicaStateMachine.handleStateChanges, triggerOnlinePartitionStateChange, maybeResumeReassignments, resumeDeletionForTopics, registerBrokerModificationsHandler]}
      - {heading: 成员信息管理, en: What a member says of itself, kafka: [BrokerModificationsHandler, processBrokerModification, onBrokerUpdate]}
  - id: S1
    title: Apache Kafka入门教程轻松学-第四章 Kafka核心组件和流程-设计-原理（一）控制器
    about: {en: "Kafka 0.8 to 0.10: the controller's parts and what each of them does.", zh: Kafka 0.8 至 0.10：控制器的组成部分与各自的职责。}
    sections:
      - {heading: 控制器选举, en: The election, kafka: [Startup, KafkaController.elect, registerControllerAndIncrementControllerEpoch, NODEEXISTS, ControllerMovedException, maybeResign, "Startup, Reelect, RegisterBrokerAndReelect"]}
      - {heading: controller_epoch, en: The epoch, kafka: [getControllerEpoch, createControllerEpochRaw, ControllerContext.epochZkVersion, wrapRequestWithControllerEpochCheck, STALE_CONTROLLER_EPOCH, KafkaApis.handleLeaderAndIsrRequest]}
      - {heading: 控制器初始化, en: The parts, kafka: [registerZNodeChangeHandlerAndCheckExistence, onControllerFailover]}
      - {heading: 故障转移, en: Failover and resignation, kafka: [onControllerFailover, onControllerResignation, initializeControllerContext, processControllerChange]}
      - {heading: 代理上线, en: A broker comes, kafka: [BrokerChangeHandler, onBrokerStartup, ControllerChannelManager.addBroker]}
      - {heading: 代理下线, en: A broker goes, kafka: [ControllerChannelManager.removeBroker, onBrokerFailure, offlinePartitionLeaderElection, removeReplicasFromIsr]}
      - {heading: 创建主题, en: A topic is created, kafka: [TopicChangeHandler, processTopicChange, AdminZkClient.createTopicWithAssignment, NewPartition, NewReplica]}
      - {heading: 删除主题, en: A topic is deleted, kafka: [processTopicDeletion, enqueueTopicsForDeletion, onTopicDeletion, completeDeleteTopic, ReplicaDeletionStarted]}
      - {heading: 分区自动平衡, en: Leaders are balanced, kafka: [checkAndTriggerAutoLeaderRebalance, onReplicaElection, preferredReplicaPartitionLeaderElection]}
      - {heading: 分区重分配, en: Replicas are moved, kafka: [maybeResumeReassignments, onPartitionReassignment, updateCurrentReassignment, reassignPartitionLeaderElection]}
  - id: S2
    title: "1, 每个broker启动的时候都会去注册一个临时节点 /controller …"
    about: {en: "Kafka 0.8.2, without a title: /controller as zkCli prints it, controlled shutdown, how a broker starts, its states.", zh: Kafka 0.8.2，无标题：zkCli 打印的 /controller、受控关闭、Broker 启动过程与状态。}
    sections:
      - {heading: get /controller, en: What the znode says, stops: ["01-znodes#stat"], kafka: [/controller, registerControllerAndIncrementControllerEpoch]}
      - {heading: ControlledShutdownRequest, en: Controlled shutdown, kafka: [doControlledShutdown, processControlledShutdown, controlledShutdownPartitionLeaderElection, KafkaServer.shutdown]}
      - {heading: 分析启动过程, en: Fourteen steps of a start, kafka: [KafkaServer.startup, KafkaZkClient.registerBroker, DynamicConfigManager.startup]}
      - {heading: Broker的状态, en: The states of a broker, kafka: [KafkaServer.startup, BrokerState]}
  - id: S3
    title: 概述：分区状态机
    about: {en: "Kafka 2.x, without a title: the four states of a partition and the four elections.", zh: Kafka 2.x，无标题：分区的四个状态与四种选举。}
    sections:
      - {heading: "NonExistentPartition => NewPartition", en: A partition is known, kafka: [NewPartition, putPartitionState]}
      - {heading: "NewPartition => OnlinePartition", en: The first leader, kafka: [initializeLeaderAndIsr, createTopicPartitionStatesRaw, putPartitionLeadershipInfo]}
      - {heading: "OnlinePartition/OfflinePartition => OnlinePartition", en: Another leader, kafka: [OfflinePartition, setLeaderAndIsr, sendRequestsToBrokers]}
      - {heading: Leader副本离线, en: The leader is gone, kafka: [offlinePartitionLeaderElection, enableTopicUncleanLeaderElection]}
      - {heading: 分区重分配, en: Moved replicas, kafka: [reassignPartitionLeaderElection]}
      - {heading: 优先副本, en: The preferred replica, kafka: [preferredReplicaPartitionLeaderElection]}
      - {heading: Controller关闭, en: A broker leaves politely, kafka: [controlledShutdownPartitionLeaderElection]}
  - id: S4
    title: Kafka|Kafka 源码学习（动态配置）
    about: {en: "Kafka 2.8: dynamic configuration over ZooKeeper, and how old notices are purged.", zh: Kafka 2.8：基于 ZooKeeper 的动态配置，以及过期通知的清除。}
    sections:
      - {heading: 背景信息, en: Why watches cost, stops: ["01-znodes#armed", "01-znodes#lost", "15-config#naive", "15-config#bells", "15-config#count"]}
      - {heading: Kafka 动态配置 Zookeeper 目录结构, en: The tree of configs, stops: ["15-config#tree"], kafka: [AdminZkClient.changeEntityConfig, AdminZkClient.fetchEntityConfig]}
      - {heading: Listener 实现, en: One watch, stops: ["15-config#three", "15-config#item"], kafka: [createConfigChangeNotification]}
      - {heading: a. 初始化, en: a. The start, kafka: [ZkNodeChangeNotificationListener.init, DynamicConfigManager.startup, AfterInitializingSession]}
      - {heading: b. 配置变更处理, en: b. A pass over the notices, kafka: [addChangeNotification, processNotifications, processNotification, lastExecutedChange]}
      - {heading: c. 清除过期通知, en: c. The purge, kafka: [purgeObsoleteNotifications, deletePath, Time.milliseconds]}
      - {heading: Handler 实现, en: What is done with a notice, kafka: [ConfigChangedNotificationHandler, TopicConfigHandler.processConfigChanges, UserConfigHandler, DynamicBrokerConfig.updateCurrentConfig, enableTopicUncleanLeaderElection]}
# The controller's components, by column. `ours` names the matching Go type as "DIRECTORY TYPE".
parts:
  - title: {en: What comes in, zh: 输入}
    boxes:
      - {kafka: KafkaZkClient, ours: core/kafka/zkclient Client}
      - {kafka: ControllerEventManager, ours: core/kafka/controller eventManager}
      - {kafka: ZkNodeChangeNotificationListener, ours: core/kafka/dynconfig listener}
  - title: {en: What is believed and decided, zh: 认知与决定}
    boxes:
      - {kafka: KafkaController, ours: core/kafka/controller Controller}
      - {kafka: ControllerContext, ours: core/kafka/controller controllerContext}
      - {kafka: ZkPartitionStateMachine, ours: core/kafka/controller partitionStateMachine}
      - {kafka: ZkReplicaStateMachine, ours: core/kafka/controller replicaStateMachine}
      - {kafka: Election, ours: core/kafka/controller electionStrategy}
      - {kafka: DynamicConfigManager, ours: core/kafka/dynconfig Manager}
  - title: {en: What goes out, zh: 输出}
    boxes:
      - {kafka: ControllerBrokerRequestBatch, ours: core/kafka/controller requestBatch}
      - {kafka: ControllerChannelManager, ours: core/kafka/controller channelManager}
      - {kafka: KafkaServer, ours: core/kafka/server Server}
# Names in the articles that Kafka 2.8 no longer has, with the replacement (`now`) and the release
# that introduced it (`since`).
old:
  - {name: BrokerChangeListener, since: "1.1.0", now: BrokerChangeHandler}
  - {name: TopicChangeListener, since: "1.1.0", now: TopicChangeHandler}
  - {name: DeleteTopicsListener, since: "1.1.0", now: TopicDeletionHandler, at: [processTopicDeletion]}
  - {name: PartitionModificationsListener, since: "1.1.0", now: PartitionModificationsHandler, at: [processPartitionModifications]}
  - {name: PartitionsReassignedListener, since: "1.1.0", now: PartitionReassignmentHandler, at: [maybeResumeReassignments]}
  - {name: IsrChangeNotificationListener, since: "1.1.0", now: IsrChangeNotificationHandler, at: [AlterIsr]}
  - {name: PreferredReplicaElectionListener, since: "1.1.0", now: PreferredReplicaElectionHandler, at: [onReplicaElection]}
  - {name: ZookeeperLeaderElector, since: "0.11.0", now: KafkaController.elect}
  - {name: SessionExpirationListener, since: "1.1.0", now: RegisterBrokerAndReelect, at: ["Startup, Reelect, RegisterBrokerAndReelect"]}
  - {name: OfflinePartitionLeaderSelector, since: "1.1.0", now: offlinePartitionLeaderElection}
  - {name: ReassignedPartitionLeaderSelector, since: "1.1.0", now: reassignPartitionLeaderElection}
  - {name: PreferredReplicaPartitionLeaderSelector, since: "1.1.0", now: preferredReplicaPartitionLeaderElection}
  - {name: ControlledShutdownLeaderSelector, since: "1.1.0", now: controlledShutdownPartitionLeaderElection}
  - {name: ReentrantLock, since: "0.11.0", now: ControllerEventManager, at: [processBrokerChange, hold]}
  - {name: KafkaHealthcheck, since: "1.1.0", now: KafkaZkClient.registerBroker}
  - {name: TopicConfigManager, since: "0.9.0", now: DynamicConfigManager, at: [DynamicConfigManager.startup]}
  - {name: RunningAsController, since: "0.10.1", now: BrokerState, at: [KafkaServer.startup]}
  - {name: RecoveringFromUncleanShutdown, since: "2.8.0", now: BrokerState, at: [KafkaServer.startup]}
  - {name: addLiveBrokersAndEpochs, since: "2.6.0", now: addLiveBrokers}
# Znodes for the name index. Each links to the steps that change a path matching `match`.
znodes:
  - {path: /controller, match: "^/controller$"}
  - {path: /controller_epoch, match: "^/controller_epoch$"}
  - {path: "/brokers/ids", match: "^/brokers/ids$"}
  - {path: "/brokers/ids/{id}", match: "^/brokers/ids/\\d+$"}
  - {path: "/brokers/topics", match: "^/brokers/topics$"}
  - {path: "/brokers/topics/{topic}", match: "^/brokers/topics/[^/]+$"}
  - {path: "/brokers/topics/{topic}/partitions/{n}/state", match: "^/brokers/topics/[^/]+/partitions/\\d+/state$"}
  - {path: "/admin/delete_topics/{topic}", match: "^/admin/delete_topics(/[^/]+)?$"}
  - {path: /admin/reassign_partitions, match: "^/admin/reassign_partitions$"}
  - {path: /admin/preferred_replica_election, match: "^/admin/preferred_replica_election$"}
  - {path: "/isr_change_notification/isr_change_{n}", match: "^/isr_change_notification"}
  - {path: "/log_dir_event_notification/log_dir_event_{n}", match: "^/log_dir_event_notification"}
  - {path: "/config/{type}/{name}", match: "^/config/(topics|clients|users|brokers|ips)(/.+)?$"}
  - {path: "/config/changes/config_change_{n}", match: "^/config/changes(/.+)?$"}
