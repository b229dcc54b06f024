package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkclient"
)

// This file defines the Kafka controller, its startup and shutdown, and the loop that passes each
// queued event to its handler.

// Controller is the controller component of one broker. Every broker has one, but only the active
// controller manages the cluster; the others watch /controller, ready to take over. It mirrors
// KafkaController.
type Controller struct {
	config Config
	env    env.Env
	zk     *zkclient.Client
	trace  *tracer

	ctx                   *controllerContext
	eventManager          *eventManager
	channelManager        *channelManager
	batch                 *requestBatch // for requests sent outside the state machines
	partitionStateMachine *partitionStateMachine
	replicaStateMachine   *replicaStateMachine
	deletionManager       *topicDeletionManager

	// activeControllerID is the last value read from /controller. It can be stale.
	activeControllerID kafka.BrokerID

	startedUp      bool // Startup has been called
	running        bool // the event thread is alive
	stopping       bool // the event thread must exit after the current event
	state          State
	currentEventID string // empty between events

	gauges          gauges
	gaugesPublished bool // the gauges are in the state document

	schedulerRunning bool
	cancelRebalance  func() // nil unless a leader imbalance check is scheduled

	brokerHandlers set[kafka.BrokerID] // brokers whose znode has a change handler
	topicHandlers  set[string]         // topics whose znode has a change handler
}

// Config holds the broker settings and callbacks that the controller depends on.
type Config struct {
	BrokerID kafka.BrokerID
	// Protocol is inter.broker.protocol.version. It selects request fields and znode formats.
	Protocol kafka.APIVersion
	// Listener is the inter-broker listener name. If empty, each broker's first endpoint is used.
	Listener string

	AutoLeaderRebalance                 bool  // auto.leader.rebalance.enable
	LeaderImbalancePercentage           int   // leader.imbalance.per.broker.percentage
	LeaderImbalanceCheckIntervalSeconds int64 // leader.imbalance.check.interval.seconds
	UncleanLeaderElection               bool  // unclean.leader.election.enable
	DeleteTopic                         bool  // delete.topic.enable

	// Order selects the iteration order of collections; see scala_order.go.
	Order kafka.Order

	// PruneDeletedPartitions drops the NonExistentPartition states that a deleted topic leaves in
	// the context. Kafka 2.8.2 keeps them until the controller resigns, and so does the simulation;
	// in a long-running process they are a memory leak.
	PruneDeletedPartitions bool

	// RegisterBroker registers the broker again after its session expired and returns the new
	// broker epoch.
	RegisterBroker func() (int64, error)
	// FeatureVersion returns the version of /feature in the broker's feature cache, or -1 if the
	// cache is empty. It is nil if the broker has no feature cache.
	FeatureVersion func() int32
}

// New returns a controller that is inert until [Controller.Startup] is called.
func New(config Config, e env.Env, zk *zkclient.Client, net request.Transport) *Controller {
	trace := newTracer(e, config.BrokerID.String())
	c := &Controller{
		config:             config,
		env:                e,
		zk:                 zk.OwnedBy(state.OwnedByController),
		trace:              trace,
		ctx:                newContext(trace, config.Order),
		eventManager:       &eventManager{trace: trace},
		channelManager:     newChannelManager(e, trace, net, config.Listener),
		activeControllerID: kafka.NoBroker,
		brokerHandlers:     set[kafka.BrokerID]{},
		topicHandlers:      set[string]{},
	}
	c.batch = newRequestBatch(state.OwnedByController, c)
	c.partitionStateMachine = newPartitionStateMachine(c)
	c.replicaStateMachine = newReplicaStateMachine(c)
	c.deletionManager = newTopicDeletionManager(c)
	return c
}

// Startup subscribes to ZooKeeper session changes and starts the event thread, whose first event
// runs the controller election. It mirrors KafkaController.startup.
func (c *Controller) Startup() {
	c.zk.RegisterStateChangeHandler(zkclient.StateChangeHandler{
		Name:                      "controller-state-change-handler",
		BeforeInitializingSession: c.beforeInitializingSession,
		AfterInitializingSession:  func() { c.putEvent(registerBrokerAndReelectEvent) },
	})
	c.startedUp, c.running = true, true
	c.trace.setActiveController(c)
	c.trace.setControllerState(c)
	c.eventManager.put(startupEvent)
	c.env.Go("controller", c.run)
}

// beforeInitializingSession runs when the ZooKeeper session has expired, before the client opens a
// new one. It replaces all queued events with Expire and blocks until the event thread takes it.
// The wait ensures that a handler that started under the old session has finished, so it cannot
// continue on the new session as though this broker were still the controller.
func (c *Controller) beforeInitializingSession() {
	expire := c.eventManager.clearAndPut(expireEvent, c.preempt)
	c.env.Wait("expire", func() bool { return expire.started })
}

// Shutdown stops the event thread, waits for it to exit, and resigns. It must be called from
// another thread. /controller remains until the broker closes its session. It mirrors
// KafkaController.shutdown.
func (c *Controller) Shutdown() {
	if c.running {
		c.stopping = true
		c.eventManager.clearAndPut(shutdownEventThreadEvent, c.preempt)
		c.env.Wait("controller", func() bool { return !c.running })
	}
	c.onControllerResignation()
}

// IsActive reports whether this broker considers itself the active controller. That is true from
// the moment it wins the election, before the cache is loaded, and stays true on a deposed
// controller until it notices. It mirrors KafkaController.isActive.
func (c *Controller) IsActive() bool { return c.activeControllerID == c.config.BrokerID }

// ActiveControllerID returns the broker ID last read from /controller, or [kafka.NoBroker].
func (c *Controller) ActiveControllerID() kafka.BrokerID { return c.activeControllerID }

// Epoch returns the controller epoch with which this broker was elected, or 0 if it is not active.
func (c *Controller) Epoch() int32 { return c.ctx.epoch }

// putEvent enqueues ev. It does not block, so callbacks and other threads may call it.
func (c *Controller) putEvent(ev event) { c.eventManager.put(ev) }

// run is the body of the event thread. It mirrors ControllerEventThread.doWork.
func (c *Controller) run() {
	for !c.stopping {
		c.env.Wait("queue", func() bool { return c.eventManager.len() > 0 })
		item := c.eventManager.take()
		if item.event == event(shutdownEventThreadEvent) {
			c.trace.eventTaken(item)
			break
		}
		c.process(item)
	}
	c.running = false
}

// process handles one event. It mirrors KafkaController.process.
//
// A failed event is neither retried nor rolled back: Kafka logs the exception and continues with
// the next event. The only error that it acts on is a fenced write, which suggests that another
// broker has become the controller.
func (c *Controller) process(item *queuedEvent) {
	c.state, c.currentEventID = item.event.state(), item.id
	c.trace.setControllerState(c)
	c.trace.eventTaken(item)
	err := c.dispatchEvent(item.event)
	switch {
	case err == nil:
	case isControllerMoved(err):
		c.trace.controllerMoved(item, err)
		if err := c.maybeResign(); err != nil {
			c.trace.eventFailed(item, err)
		}
	default:
		c.trace.eventFailed(item, err)
	}
	c.updateMetrics()
	c.state, c.currentEventID = StateIdle, ""
	c.trace.setControllerState(c)
	c.trace.eventDone(item)
}

// dispatchEvent calls the handler for ev.
func (c *Controller) dispatchEvent(ev event) error {
	switch ev := ev.(type) {
	case simpleEvent:
		return c.dispatchSimpleEvent(ev)
	case brokerModifications:
		return c.processBrokerModification(ev.broker)
	case partitionReassignmentIsrChange:
		return c.processPartitionReassignmentIsrChange(ev.tp)
	case partitionModifications:
		return c.processPartitionModifications(ev.topic)
	case controlResponse:
		return c.processControlResponse(ev)
	case alterIsrReceived:
		return c.processAlterIsr(ev)
	case replicaLeaderElection:
		return c.processReplicaLeaderElection(ev)
	case controlledShutdown:
		return c.processControlledShutdown(ev)
	case apiPartitionReassignment:
		return c.processAPIPartitionReassignment(ev)
	case listPartitionReassignments:
		return c.processListPartitionReassignments(ev)
	case updateFeatures:
		return c.processUpdateFeatures(ev)
	case topicUncleanLeaderElectionEnable:
		return c.processTopicUncleanLeaderElectionEnable(ev.topic)
	}
	return illegalState("no handler for event " + ev.name())
}

func (c *Controller) dispatchSimpleEvent(ev simpleEvent) error {
	switch ev {
	case startupEvent:
		return c.processStartup()
	case controllerChangeEvent:
		return c.processControllerChange()
	case reelectEvent:
		return c.processReelect()
	case registerBrokerAndReelectEvent:
		return c.processRegisterBrokerAndReelect()
	case expireEvent:
		return c.processExpire()
	case brokerChangeEvent:
		return c.processBrokerChange()
	case topicChangeEvent:
		return c.processTopicChange()
	case autoLeaderRebalanceEvent:
		return c.processAutoPreferredReplicaLeaderElection()
	case topicDeletionEvent:
		return c.processTopicDeletion()
	case zkPartitionReassignmentEvent:
		return c.processZkPartitionReassignment()
	case isrChangeNotificationEvent:
		return c.processIsrChangeNotification()
	case logDirEventNotificationEvent:
		return c.processLogDirEventNotification()
	case uncleanLeaderElectionEnableEvent:
		return c.processUncleanLeaderElectionEnable()
	}
	return illegalState("no handler for event " + ev.eventName)
}

// preempt sends an error response for an event that was discarded from the queue. As in Kafka
// 2.8.2, AlterIsr and UpdateFeatures requests get no response. It mirrors KafkaController.preempt.
func (c *Controller) preempt(ev event) {
	switch ev := ev.(type) {
	case replicaLeaderElection:
		ev.respondWithError(kafka.NOT_CONTROLLER)
	case controlledShutdown:
		ev.reply(request.ControlledShutdownResponse{Error: kafka.STALE_CONTROLLER_EPOCH})
	case apiPartitionReassignment:
		ev.reply(nil, kafka.NOT_CONTROLLER)
	case listPartitionReassignments:
		ev.reply(nil, kafka.NOT_CONTROLLER)
	}
}

// sendUpdateMetadataRequest sends the state of the given partitions to brokers. The request always
// lists the live brokers, so it is useful even with no partitions. It mirrors
// KafkaController.sendUpdateMetadataRequest.
func (c *Controller) sendUpdateMetadataRequest(
	brokers []kafka.BrokerID, partitions []kafka.TopicPartition,
) error {
	if err := c.batch.newBatch(); err != nil {
		return c.handleIllegalState(err)
	}
	c.batch.addUpdateMetadata(brokers, partitions)
	if err := c.batch.sendRequestsToBrokers(c.ctx.epoch); err != nil {
		return c.handleIllegalState(err)
	}
	return nil
}
