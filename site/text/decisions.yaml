# The decisions that the Code view can show, from the most important to the least. A step opens on
# the first one that occurs in it, unless its lesson names a Kafka method.
#
#   event    the trace event that reports the decision (see headless/docs/events-and-state.md)
#   when     the values that its arguments must have. An event belongs to the first entry that it matches.
#   routine  set if it recurs whenever records flow. It is listed last.
#   code     the functions to show, in this order
#     in     a function in core/kafka, as PACKAGE.FUNCTION or PACKAGE.TYPE.METHOD
#     mark   the statements or case clauses that decide, each given by its first characters
#
# The build fails if an event, a function or a statement does not exist.

# Custom rules, whose answers override the Kafka decisions that follow them

- event: CustomBrokerChange
  code: [{in: controller.Controller.compareBrokers, mark: ['if classify']}]
- event: CustomEpochCheck
  code: [{in: broker.Broker.handleWithRule, mark: ['if accept(']}]
- event: CustomPurgeCheck
  code: [{in: dynconfig.listener.isObsolete, mark: ['if shouldPurge']}]
- event: LeaderChosen
  when: {strategy: custom}
  code: &customLeader
    - {in: controller.partitionStateMachine.chooseLeader, mark: ['if choose']}
    - {in: election.Appoint}
- event: UncleanLeaderChosen
  when: {strategy: custom}
  code: *customLeader
- event: PartitionStateChangeFailed
  when: {strategy: custom}
  code: *customLeader

# Fencing

- event: ControllerMoved
  code:
    - &epochCheck {in: zkclient.unwrapFenced, mark: ['case zk.BadVersion']}
    - {in: controller.Controller.process, mark: ['case isControllerMoved']}
    - &fencedWrite {in: zkclient.Client.RetryFenced, mark: ['check :=', 'fenced[i] =']}
- event: PartitionStateChangesFenced
  code:
    - {in: controller.partitionStateMachine.handleStateChanges, mark: ['if isControllerMoved']}
    - *epochCheck
- event: ReplicaStateChangesFenced
  code:
    - {in: controller.replicaStateMachine.handleStateChanges, mark: ['if isControllerMoved']}
    - *epochCheck
- event: ControllerMoveFenced
  code:
    - {in: controller.Controller.triggerControllerMove, mark: ['epochZkVersion :=', 'err := c.zk.DeleteController']}
    - *fencedWrite
- event: StaleControllerEpoch
  code: [{in: broker.Broker.fenceStaleController, mark: ['if epoch <']}]
- event: StaleBrokerEpoch
  code: [{in: broker.Broker.isBrokerEpochStale, mark: ['if requested ==', 'return true']}]
- event: ControlledShutdownAnswered
  when: {error: STALE_BROKER_EPOCH}
  code: [{in: controller.Controller.doControlledShutdown, mark: ['if req.BrokerEpoch < cached']}]
- event: AlterIsrAnswered
  when: {error: STALE_BROKER_EPOCH}
  code: [{in: controller.Controller.processAlterIsr, mark: ['if !live']}]
- event: AlterIsrAnswered
  when: {error: NOT_CONTROLLER}
  code: [{in: controller.Controller.processAlterIsr, mark: ['if !c.IsActive']}]

# The controller election

- event: ControllerElected
  code:
    - {in: controller.Controller.elect, mark: ['err = c.becomeController', 'case err == nil']}
    - {in: zkclient.Client.RegisterControllerAndIncrementControllerEpoch, mark: ['r, err := c.retry', 'case zk.OK']}
- event: ControllerElectionLost
  code: &lostElection
    - {in: controller.Controller.elect, mark: ['case isControllerMoved']}
    - {in: zkclient.Client.RegisterControllerAndIncrementControllerEpoch, mark: ['case zk.NodeExists']}
- event: ControllerElectionVoid
  code: *lostElection
- event: FailoverFailed
  code: [{in: controller.Controller.elect, mark: ['default:']}]
- event: BatchIllegalState
  code: [{in: controller.Controller.handleIllegalState, mark: ['c.batch.clear', 'moveErr :=']}]

# Partition leader elections

- event: UncleanLeaderChosen
  code:
    - {in: election.OfflinePartitionLeader, mark: ['for _, b := range assignment']}
    - {in: election.Offline, mark: ['if unclean']}
    - {in: controller.partitionStateMachine.collectUncleanLeaderElectionState}
- event: LeaderChosen
  when: {strategy: OfflinePartitionLeaderElectionStrategy}
  code:
    - {in: election.OfflinePartitionLeader, mark: ['if leader, found =']}
    - &firstInSync {in: election.firstInSync, mark: ['if eligible']}
    - {in: election.Offline, mark: ['isr := filter']}
- event: LeaderChosen
  when: {strategy: ControlledShutdownPartitionLeaderElectionStrategy}
  code:
    - &shutdownRule {in: election.ControlledShutdownLeader, mark: ['return firstInSync']}
    - *firstInSync
    - {in: election.ControlledShutdown, mark: ['isr := filter']}
- event: LeaderChosen
  when: {strategy: PreferredReplicaPartitionLeaderElectionStrategy}
  code:
    - &preferredRule {in: election.PreferredReplicaLeader, mark: ['return firstInSync']}
    - *firstInSync
    - {in: election.Preferred}
- event: LeaderChosen
  when: {strategy: ReassignPartitionLeaderElectionStrategy}
  code:
    - &reassignRule {in: election.ReassignPartitionLeader, mark: ['return firstInSync']}
    - *firstInSync
    - {in: election.Reassign}
- event: PartitionStateChangeFailed
  when: {strategy: OfflinePartitionLeaderElectionStrategy}
  code:
    - {in: election.OfflinePartitionLeader, mark: ['if leader, found =']}
    - &noneInSync {in: election.firstInSync, mark: ['return kafka.NoLeader']}
    - {in: controller.partitionStateMachine.collectUncleanLeaderElectionState}
- event: PartitionStateChangeFailed
  when: {strategy: ControlledShutdownPartitionLeaderElectionStrategy}
  code: [*shutdownRule, *noneInSync]
- event: PartitionStateChangeFailed
  when: {strategy: PreferredReplicaPartitionLeaderElectionStrategy}
  code: [*preferredRule, *noneInSync]
- event: PartitionStateChangeFailed
  when: {strategy: ReassignPartitionLeaderElectionStrategy}
  code: [*reassignRule, *noneInSync]
- event: LeaderElectionRetried
  code:
    - {in: controller.partitionStateMachine.electLeaderForPartitions, mark: ['partitions = retry']}
    - {in: controller.partitionStateMachine.storeElectedLeaders, mark: ['written, err :=', 'return written']}
- event: FirstLeaderChosen
  code: [{in: controller.partitionStateMachine.initializeLeaderAndIsrForPartitions, mark: ['live :=', 'states[tp] =']}]
- event: NoLiveReplica
  code: [{in: controller.partitionStateMachine.initializeLeaderAndIsrForPartitions, mark: ['live :=', 'if len(live)']}]

# Changes in the cluster

- event: BrokersChanged
  code:
    - {in: controller.Controller.compareBrokers, mark: ['switch {', 'if _, ok := current']}
    - {in: controller.Controller.processBrokerChange, mark: ['change :=']}
- event: ControlledShutdownStarted
  code: [{in: controller.Controller.doControlledShutdown, mark: ['switch {']}]
- event: BrokerRegistrationUpdated
  code: [{in: controller.Controller.processBrokerModification, mark: ['unchanged :=', 'if !exists']}]
- event: TopicsChanged
  code:
    - in: controller.Controller.processTopicChange
      mark: ['added :=', 'deleted :=', 'return c.onNewPartitionCreation']
    - {in: controller.Controller.onNewPartitionCreation}
- event: LogDirFailureReceived
  code:
    - {in: controller.Controller.processLogDirEventNotification, mark: ['err = c.onBrokerLogDirFailure']}
    - {in: controller.Controller.onBrokerLogDirFailure, mark: ['return c.replicaStateMachine']}
- event: ReplicasWentOffline
  code:
    - in: controller.Controller.onReplicasBecomeOffline
      mark:
        - leaderless :=
        - _, err := c.partitionStateMachine
        - err := c.partitionStateMachine
        - err := c.replicaStateMachine

# Reassignment

- event: ReassignmentFailed
  code:
    - {in: controller.Controller.maybeTriggerPartitionReassignment, mark: ['err := c.onPartitionReassignment']}
    - {in: controller.Controller.onPartitionReassignment}
- event: ReassignmentChecked
  code:
    - {in: controller.Controller.onPartitionReassignment, mark: ['complete, err :=', 'if complete']}
    - {in: controller.Controller.isReassignmentComplete, mark: ['return found']}
- event: ReassignmentAccepted
  code: [{in: controller.Controller.updateCurrentReassignment, mark: ['if !current.Equal']}]
- event: TargetAssignmentCached
  code: [{in: controller.Controller.completeReassignment, mark: ['completed :=', 'err := c.ctx.putAssignment']}]
- event: ReassignmentCompleted
  code:
    - in: controller.Controller.completeReassignment
      mark: ['err := c.updateReplicaAssignment', 'err := c.removePartitionFrom']
- event: LeaderEpochIncremented
  code: [{in: controller.Controller.updateLeaderEpoch, mark: ['next.LeaderEpoch++', 'written, err :=']}]

# Topic deletion

- event: DeletionCompleted
  code:
    - {in: controller.topicDeletionManager.resumeDeletions, mark: ['case ctx.areAllReplicasInState']}
    - {in: controller.topicDeletionManager.completeDeleteTopic, mark: ['err := m.zk.Delete']}
- event: DeletionRequested
  code: [{in: controller.Controller.processTopicDeletion, mark: ['unknown :=', 'known :=', 'if !c.config.DeleteTopic']}]
- event: DeletionStarted
  code:
    - {in: controller.topicDeletionManager.resumeDeletions, mark: ['if m.isTopicQueuedUpForDeletion']}
    - {in: controller.topicDeletionManager.onTopicDeletion}
- event: DeletionPaused
  when: {reason: OfflineReplicas}
  code: [{in: controller.topicDeletionManager.onPartitionDeletion, mark: ['case !ctx.isReplicaOnline', 'm.markTopic']}]
- event: DeletionPaused
  code: [{in: controller.topicDeletionManager.markTopicIneligibleForDeletion, mark: ['queued :=', 'for _, t']}]
- event: DeletionResumed
  code:
    - {in: controller.topicDeletionManager.resumeDeletionForTopics, mark: ['for _, t', 'return m.resumeDeletions']}
    - {in: controller.topicDeletionManager.resumeDeletions}

# The ISR

- event: IsrRemovalChosen
  code:
    - {in: controller.withoutReplica, mark: ['if l.Leader == b', 'if len(l.ISR)', 'l.LeaderEpoch++']}
    - {in: controller.replicaStateMachine.doRemoveReplicasFromIsr, mark: ['shrunk :=']}
- event: IsrShrinkProposed
  code: [{in: broker.Broker.maybeShrinkISR, mark: ['lags :=', 'if p.proposal == nil']}]
- event: IsrShrinkFailed
  code: [{in: broker.Broker.isrCheckFailure, mark: ['return p.proposal == nil']}]
- event: IsrExpansionProposed
  code: [{in: broker.Broker.maybeExpandISR, mark: ['if p.proposal', 'b.propose']}]
- event: IsrProposalChecked
  when: {decision: write}
  code: [{in: controller.Controller.alterIsrs, mark: ['default:']}]
- event: IsrProposalChecked
  when: {decision: unchanged}
  code: [{in: controller.Controller.alterIsrs, mark: ['case proposed.Leader']}]
- event: IsrProposalChecked
  when: {decision: FENCED_LEADER_EPOCH}
  code: [{in: controller.Controller.alterIsrs, mark: ['case p.LeaderEpoch']}]
- event: IsrProposalChecked
  code: [{in: controller.Controller.alterIsrs, mark: ['case !known']}]
- event: IsrProposalRejected
  code: [{in: broker.Broker.handleISRResult, mark: ['case x.Error ==']}]
- event: IsrResponseIgnored
  code: [{in: broker.Broker.handleISRResult, mark: ['case x.LeaderEpoch']}]
- event: IsrUpdated
  code: [{in: broker.Broker.handleISRResult, mark: ['p.isr, p.zkVersion']}]

# Failover

- event: PartitionStatesInitialized
  code: [{in: controller.partitionStateMachine.startup, mark: ['switch {']}]
- event: ReplicaStatesInitialized
  code: [{in: controller.replicaStateMachine.startup, mark: ['if ctx.isReplicaOnline']}]
- event: ContextInitialized
  code:
    - in: controller.Controller.initializeControllerContext
      mark: ['ctx.setLiveBrokers', 'ctx.setAllTopics', 'err := c.loadTopics', 'err := c.updateLeaderAndIsrCache']
- event: FailoverCompleted
  code:
    - in: controller.Controller.onControllerFailover
      mark: ['err := c.sendUpdateMetadata', 'err := c.replicaStateMachine', 'err := c.partitionStateMachine']

# The state machines

- event: PartitionStateChangeInvalid
  code:
    - {in: controller.partitionStateMachine.doHandleStateChanges, mark: ['if ctx.partitionState(tp).CanBecome']}
- event: ReplicaStateChangeInvalid
  code: [{in: controller.replicaStateMachine.doHandleStateChanges, mark: ['if ctx.replicaState(r).CanBecome']}]
- event: NewReplicaIsLeader
  code: [{in: controller.replicaStateMachine.toNew, mark: ['if ok && info.Leader']}]
- event: PartitionStateChanged
  when: {from: NewPartition, to: OnlinePartition}
  code: [{in: controller.partitionStateMachine.doHandleStateChanges, mark: ['if len(uninitialized)']}]
- event: PartitionStateChanged
  when: {to: OnlinePartition}
  code:
    - in: controller.partitionStateMachine.doHandleStateChanges
      mark: ['results, err :=', 'for _, tp := range toElect']
- event: PartitionStateChanged
  code: [{in: controller.partitionStateMachine.doHandleStateChanges, mark: ['if target != kafka.OnlinePartition']}]
- event: ReplicaStateChanged
  when: {to: OfflineReplica}
  code:
    - {in: controller.replicaStateMachine.doHandleStateChanges, mark: ['case kafka.OfflineReplica']}
    - in: controller.replicaStateMachine.toOffline
      mark: ['m.batch.addStopReplica', 'updated, err :=', 'm.transition']
- event: ReplicaStateChanged
  when: {to: OnlineReplica}
  code:
    - {in: controller.replicaStateMachine.doHandleStateChanges, mark: ['case kafka.OnlineReplica']}
    - {in: controller.replicaStateMachine.toOnline, mark: ['m.transition']}
- event: ReplicaStateChanged
  when: {to: NewReplica}
  code:
    - {in: controller.replicaStateMachine.doHandleStateChanges, mark: ['case kafka.NewReplica']}
    - {in: controller.replicaStateMachine.toNew, mark: ['m.transition']}
- event: ReplicaStateChanged
  when: {to: ReplicaDeletionStarted}
  code:
    - {in: controller.replicaStateMachine.doHandleStateChanges, mark: ['case kafka.ReplicaDeletionStarted']}
    - {in: controller.replicaStateMachine.toDeletionStarted, mark: ['m.batch.addStopReplica', 'm.transition']}
- event: ReplicaStateChanged
  when: {to: NonExistentReplica}
  code:
    - {in: controller.replicaStateMachine.doHandleStateChanges, mark: ['case kafka.NonExistentReplica']}
    - {in: controller.replicaStateMachine.toNonExistent, mark: ['err := ctx.putAssignment', 'ctx.removeReplicaState']}
- event: ReplicaStateChanged
  code: [{in: controller.replicaStateMachine.doHandleStateChanges, mark: ['default:']}]

# Brokers, and what the controller also does when little has changed

- event: LogTruncated
  code:
    - {in: broker.Broker.applyFetchResult, mark: ['end :=', 'l.Truncate']}
    - {in: broker.diverges, mark: ['return']}
- event: LeaderAndIsrRejected
  when: {error: STALE_CONTROLLER_EPOCH}
  code: [{in: broker.Broker.validatePartitionState, mark: ['case x.LeaderEpoch']}]
- event: LeaderAndIsrRejected
  code: [{in: broker.Broker.validatePartitionState, mark: ['switch {']}]
- event: StopReplicaRejected
  code: [{in: broker.validateStopReplica, mark: ['case p.role', 'return kafka.FENCED_LEADER_EPOCH']}]
- event: LeaderUnavailable
  code: [{in: broker.Broker.makeFollower, mark: ['if !alive']}]
- event: BecameLeader
  code:
    - {in: broker.Broker.becomeLeaderOrFollower, mark: ['case x.Leader == b.config.ID', 'codes[i] = b.makeLeader']}
    - {in: broker.Broker.makeLeader, mark: ['p.role, p.leader']}
- event: BecameFollower
  code:
    - {in: broker.Broker.becomeLeaderOrFollower, mark: ['default:', 'codes[i] = b.makeFollower']}
    - {in: broker.Broker.makeFollower, mark: ['p.role, p.leader']}
- event: ReplicaDeleted
  when: {stray: true}
  code:
    - {in: broker.Broker.fixStraysOfDeletedTopics, mark: ['if isDeleted']}
    - {in: broker.Broker.fixStrayOfEarlierTopic, mark: ['if hasOtherID']}
- event: ReplicaDeleted
  code:
    - {in: broker.Broker.stopReplica, mark: ['if x.Delete']}
    - {in: broker.Broker.deleteReplica}
- event: ReplicaStopped
  code: [{in: broker.Broker.stopReplica, mark: ['if p != nil']}]
- event: ControlledShutdownAttempted
  code: [{in: server.Server.controlledShutdown, mark: ['result, outcome :=', 'if !result.IsRetried']}]
- event: ResignationStarted
  code:
    - {in: controller.Controller.onControllerResignation, mark: ['c.channelManager.shutdown', 'c.ctx.resetContext']}
    - {in: controller.Controller.maybeResign}
    - {in: controller.Controller.processExpire}
- event: ZkClientReinitialized
  code:
    - {in: zkclient.Client.StateChanged, mark: ['if s == zk.Expired']}
    - {in: zkclient.Client.reinitialize, mark: ['h.BeforeInitializingSession', 'c.open', 'h.AfterInitializingSession']}
- event: TopicModified
  code: [{in: controller.Controller.processPartitionModifications, mark: ['if len(c.ctx.assignment', 'switch {']}]
- event: ReplicaElectionStarted
  code: [{in: controller.Controller.onReplicaElection, mark: ['s :=', 'if kind == uncleanElection']}]
- event: LeaderImbalanceChecked
  code:
    - {in: controller.Controller.checkAndTriggerAutoLeaderRebalance, mark: ['misplaced :=', 'due :=', 'if !due']}
- event: BrokerRegistered
  code:
    - {in: zkclient.Client.RegisterBroker, mark: ['stat, err :=', 'return stat.Czxid']}
    - {in: zkclient.Client.checkedEphemeralCreate, mark: ['r, err :=']}
- event: ControllerElectionSkipped
  code: [{in: controller.Controller.elect, mark: ['if id != kafka.NoBroker']}]
- event: ControllerEpochRaised
  code: [{in: broker.Broker.recordControllerEpoch, mark: ['if epoch :=']}]
- event: RequestSkipped
  code: [{in: controller.requestBatch.sendRequest, mark: ['if !live']}]
- event: EventPreempted
  code: [{in: controller.eventManager.clearAndPut, mark: ['for q.len']}]

# Dynamic configs

- event: NotificationPurged
  code:
    - {in: dynconfig.listener.purge, mark: ['if !found', '_, err := l.zk.DeleteRecursive']}
    - {in: dynconfig.listener.isObsolete, mark: ['return ageMS']}
- event: NotificationSkipped
  code: [{in: dynconfig.listener.processNotification, mark: ['case !found']}]
- event: NotificationFailed
  code: [{in: dynconfig.listener.processNotification, mark: ['if err := l.process', 'l.last = number']}]
- event: InvalidConfigsIgnored
  code: [{in: server.Server.brokerConfigChanged, mark: ['usable, dropped :=']}]
- event: BrokerConfigUpdated
  code:
    - {in: dynconfig.EffectiveBrokerConfig, mark: ['for _, level']}
    - {in: server.Server.brokerConfigChanged}
- event: TopicConfigSkipped
  code: [{in: dynconfig.Manager.Apply, mark: ['if entityType == zkdata.ConfigTypeTopics']}]
- event: ConfigApplied
  code: [{in: dynconfig.Manager.Apply, mark: ['applies, err :=', 'change :=', 'if h :=']}]
- event: NotificationsListed
  code: [{in: dynconfig.listener.processNotifications, mark: ['if number > l.last', 'purged, err :=']}]
- event: LogConfigReloaded
  code: [{in: broker.Broker.finishInitializing, mark: ['if changed && created']}]

# Writes

- event: ProduceRetried
  when: {error: NOT_ENOUGH_REPLICAS}
  code: [&minISR {in: broker.Broker.HandleProduce, mark: ['if err == kafka.NONE && r.Acks']}]
- event: RecordsFailed
  when: {error: NotEnoughReplicasException}
  code: [*minISR]
- event: RecordsFailed
  when: {timeout: delivery.timeout.ms}
  code: &expiry [{in: producer.Producer.expireBatches, mark: ['if ms, timeout']}]
- event: RecordsFailed
  when: {timeout: max.block.ms}
  code: *expiry
- event: RecordsFailed
  code: [{in: producer.Producer.completeOrRetry, mark: ['if code == kafka.NONE']}]
- event: ProduceRetried
  code: [{in: producer.Producer.completeOrRetry, mark: ['switch code', 'b.retryAtMS =']}]
- event: ProducerMetadataUpdated
  code: [{in: producer.Producer.updateMetadata, mark: ['switch m.known']}]
- event: RecordsAcknowledged
  routine: true
  when: {acks: all}
  code: [{in: broker.Broker.completeDelayedProduces, mark: ['case p.log.HighWatermark', 'default:']}]
- event: RecordsAcknowledged
  routine: true
  when: {acks: '1'}
  code: [{in: broker.Broker.HandleProduce, mark: ['if r.Acks != kafka.AcksAll']}]
- event: RecordsAcknowledged
  routine: true
  code: [{in: producer.Producer.sendBatch, mark: ['if p.config.Acks == kafka.AcksNone']}]
- event: HighWatermarkAdvanced
  routine: true
  code: [{in: broker.Broker.advanceHighWatermark, mark: ['for r, f :=', 'p.log.HighWatermark = hw']}]
- event: RecordsAppended
  routine: true
  code:
    - {in: broker.Broker.HandleProduce, mark: ['p, err :=', 'b.appendAsLeader']}
    - {in: broker.Broker.partitionForProduce, mark: ['return p, kafka.NONE']}
