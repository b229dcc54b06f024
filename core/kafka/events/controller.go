package events

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
)

// This file declares the events of the controller's event queue, election, failover and resignation,
// and of its channels to the brokers.

// EventQueued reports that an event has been added to a controller's queue.
//
// Kafka: ControllerEventManager.put
type EventQueued struct {
	event
	ControllerEvent
}

// EventStarted reports that the controller thread has taken an event from the queue.
//
// Kafka: ControllerEventThread.doWork
type EventStarted struct {
	event
	ControllerEvent
}

// EventFinished reports that the controller has finished processing an event.
//
// Kafka: KafkaController.process
type EventFinished struct {
	event
	ControllerEvent
}

// EventPreempted reports that an event was removed from the queue without being processed.
//
// Kafka: ControllerEventManager.clearAndPut
type EventPreempted struct {
	event
	ControllerEvent
}

// ControllerMoved reports that an event was aborted because another broker has become the controller.
//
// Kafka: KafkaController.process
type ControllerMoved struct {
	event
	ControllerEvent
	Error string
}

// EventFailed reports that processing an event has failed, and will not be retried.
//
// Kafka: KafkaController.process
type EventFailed struct {
	event
	ControllerEvent
	Failure
}

// BatchIllegalState reports that the controller resigns because a request batch is in an illegal
// state.
//
// Kafka: KafkaController.handleIllegalState
type BatchIllegalState struct {
	event
	Failure
}

// ActiveControllerUpdated reports that a broker has set its activeControllerId.
//
// Kafka: KafkaController.activeControllerId
type ActiveControllerUpdated struct {
	event
	Controller kafka.BrokerID
}

// ControllerElectionSkipped reports that a broker has found that there already is a controller.
//
// Kafka: KafkaController.elect
type ControllerElectionSkipped struct {
	event
	Controller kafka.BrokerID
}

// ControllerElected reports that a broker has won the controller election.
//
// Kafka: KafkaController.elect
type ControllerElected struct {
	event
	Controller kafka.BrokerID
	Epoch      int32
}

// ControllerElectionLost reports that a broker has lost the controller election.
//
// Kafka: KafkaController.elect
type ControllerElectionLost struct {
	event
	Controller kafka.BrokerID // the winner
	Error      string
}

// ControllerElectionVoid reports that a broker has lost the controller election to one that has
// already resigned.
//
// Kafka: KafkaController.elect
type ControllerElectionVoid struct {
	event
	Error string
}

// FailoverFailed reports that an error has kept a broker from becoming the controller.
//
// Kafka: KafkaController.elect
type FailoverFailed struct {
	event
	Failure
}

// ControllerMoveSkipped reports that a broker cannot give up a controller role that it does not have.
//
// Kafka: KafkaController.triggerControllerMove
type ControllerMoveSkipped struct {
	event
	Controller kafka.BrokerID
}

// ControllerMoveFenced reports that a resigning controller may not delete /controller, because it has
// a successor.
//
// Kafka: KafkaController.triggerControllerMove
type ControllerMoveFenced struct {
	event
	Error string
}

// BrokersLoaded reports that a new controller has cached the live brokers.
//
// Kafka: KafkaController.initializeControllerContext
type BrokersLoaded struct {
	event
	Brokers []kafka.BrokerID
}

// TopicsLoaded reports that a new controller has cached the topics.
//
// Kafka: KafkaController.initializeControllerContext
type TopicsLoaded struct {
	event
	Topics []string
}

// AssignmentsLoaded reports that a new controller has cached the replica assignments.
//
// Kafka: KafkaController.initializeControllerContext
type AssignmentsLoaded struct{ event }

// LeadershipLoaded reports that the controller has read leaders and ISRs into its cache.
//
// Kafka: KafkaController.updateLeaderAndIsrCache
type LeadershipLoaded struct {
	event
	Partitions []kafka.TopicPartition
}

// ContextInitialized reports that a new controller has loaded its cache and opened its channels.
//
// Kafka: KafkaController.initializeControllerContext
type ContextInitialized struct {
	event
	Brokers []kafka.BrokerID
	Topics  int
}

// FailoverCompleted reports that a new controller has started both state machines.
//
// Kafka: KafkaController.onControllerFailover
type FailoverCompleted struct {
	event
	Epoch int32
}

// ResignationStarted reports that a broker has started to resign as the controller.
//
// Kafka: KafkaController.onControllerResignation
type ResignationStarted struct {
	event
	Epoch int32 // 0 if the broker was never the controller
}

// MetricsReset reports that a resigning controller has reset its gauges.
//
// Kafka: KafkaController.onControllerResignation
type MetricsReset struct{ event }

// ResignationCompleted reports that a broker has unregistered its controller's handlers and cleared
// its cache.
//
// Kafka: KafkaController.onControllerResignation
type ResignationCompleted struct{ event }

// BrokersChanged reports that the controller has compared the registered brokers with its cache.
//
// Kafka: KafkaController.processBrokerChange
type BrokersChanged struct {
	event
	New          []kafka.BrokerID
	Dead         []kafka.BrokerID
	Bounced      []kafka.BrokerID
	CachedEpochs map[string]string // broker epochs by broker ID
	StoredEpochs map[string]string // the same, as read from ZooKeeper
}

// LiveBrokersAdded reports that the controller has added brokers to its live set.
//
// Kafka: ControllerContext.addLiveBrokers
type LiveBrokersAdded struct {
	event
	Brokers []kafka.BrokerID
}

// LiveBrokersRemoved reports that the controller has removed brokers from its live set.
//
// Kafka: ControllerContext.removeLiveBrokers
type LiveBrokersRemoved struct {
	event
	Brokers []kafka.BrokerID
}

// BrokersShutDown reports that brokers that were shutting down have left.
//
// Kafka: KafkaController.onBrokerFailure
type BrokersShutDown struct {
	event
	Brokers []kafka.BrokerID
}

// BrokerRegistrationUpdated reports that the controller has cached a broker's changed registration.
//
// Kafka: KafkaController.processBrokerModification
type BrokerRegistrationUpdated struct {
	event
	Broker kafka.BrokerID
}

// ReplicasWentOffline reports that the controller has started to handle the loss of replicas.
//
// Kafka: KafkaController.onReplicasBecomeOffline
type ReplicasWentOffline struct {
	event
	Replicas   []kafka.PartitionReplica
	Leaderless []kafka.TopicPartition // the partitions that lose their leader
}

// LogDirFailureReceived reports that the controller has read the notifications of failed log
// directories.
//
// Kafka: KafkaController.processLogDirEventNotification
type LogDirFailureReceived struct {
	event
	Brokers []kafka.BrokerID
}

// OfflineDirsUpdated reports that the controller has learned which of a broker's replicas are in
// failed log directories.
//
// Kafka: KafkaController.processLeaderAndIsrResponseReceived
type OfflineDirsUpdated struct {
	event
	Broker kafka.BrokerID
}

// OfflineDirsCleared reports that the controller has forgotten the log directory failures of brokers.
//
// Kafka: KafkaController.onBrokerStartup
type OfflineDirsCleared struct {
	event
	Brokers []kafka.BrokerID
}

// ControlledShutdownStarted reports that the controller has started to move a broker's partitions
// away.
//
// Kafka: KafkaController.doControlledShutdown
type ControlledShutdownStarted struct {
	event
	Broker   kafka.BrokerID
	Led      []kafka.TopicPartition
	Followed []kafka.TopicPartition
}

// ControlledShutdownAnswered reports that the controller has responded to a ControlledShutdown
// request.
//
// Kafka: KafkaController.processControlledShutdown
type ControlledShutdownAnswered struct {
	event
	Broker    kafka.BrokerID
	Error     kafka.Error
	Reason    string
	Remaining []kafka.TopicPartition // the partitions that the broker still leads
}

// BatchUpdated reports that the controller has added partitions to a request batch.
//
// Kafka: AbstractControllerBrokerRequestBatch.addLeaderAndIsrRequestForBrokers
type BatchUpdated struct {
	event
	Owner state.Owner
}

// RequestQueued reports that a request has moved from a batch to a broker's channel.
//
// Kafka: AbstractControllerBrokerRequestBatch.sendRequestsToBrokers
type RequestQueued struct {
	event
	Broker kafka.BrokerID
	API    string `key:"api"`
	ID     string
	Owner  state.Owner
}

// RequestSkipped reports that a request is not sent because its recipient is not live.
//
// Kafka: AbstractControllerBrokerRequestBatch.sendRequestsToBrokers
type RequestSkipped struct {
	event
	Broker kafka.BrokerID
	API    string `key:"api"`
	Owner  state.Owner
}

// RequestHasNoChannel reports that a request is not sent because there is no channel to its recipient.
//
// Kafka: ControllerChannelManager.sendRequest
type RequestHasNoChannel struct {
	event
	Broker kafka.BrokerID
	API    string `key:"api"`
	Owner  state.Owner
}

// ChannelOpened reports that the controller has opened a channel to a broker.
//
// Kafka: ControllerChannelManager.addBroker
type ChannelOpened struct {
	event
	Broker kafka.BrokerID
}

// ChannelClosed reports that the controller has closed the channel to a broker.
//
// Kafka: ControllerChannelManager.removeBroker
type ChannelClosed struct {
	event
	Broker  kafka.BrokerID
	Dropped []string // the IDs of the queued requests
}

// RequestRetried reports that a request to a broker has failed and will be sent again.
//
// Kafka: RequestSendThread.doWork
type RequestRetried struct {
	event
	Broker    kafka.BrokerID
	ID        string
	API       string `key:"api"`
	BackoffMS int
}

// ErrorResponseReceived reports that the controller has processed a response with a top-level error.
//
// Kafka: KafkaController.processUpdateMetadataResponseReceived
type ErrorResponseReceived struct {
	event
	Broker kafka.BrokerID
	ID     string
	Error  kafka.Error
}

// ControllerEvent identifies an entry in a controller's event queue.
type ControllerEvent struct {
	Event string `key:"controllerEvent"` // its Kafka class, such as "BrokerChange"
	ID    string
}

// Reelect is the class of the controller event that follows the deletion of /controller.
const Reelect = "Reelect"

// ControllerChange is the class of the controller event that follows any other change to /controller.
const ControllerChange = "ControllerChange"

// Failure describes an error in the controller.
type Failure struct {
	Error string // the message, for people to read
	Cause Cause  `json:",omitempty"`
}

// Failed implements [Failed].
func (f Failure) Failed() Failure { return f }

// Failed is any event that has a [Failure].
type Failed interface {
	Event
	Failed() Failure
}

// Cause identifies one of the controller's errors that have consequences worth explaining. It is
// empty for all others.
type Cause string

// The causes of failures.
const (
	// No replica qualifies under the election's strategy.
	NoEligibleLeader Cause = "NoEligibleLeader"
	// A znode that the controller wants to create exists already.
	ZnodeExists Cause = "ZnodeExists"
	// The partition has never had a leader, so it has no leader epoch.
	NoLeaderAndIsr Cause = "NoLeaderAndIsr"
	// An assigned replica was never passed to the replica state machine.
	NoReplicaState Cause = "NoReplicaState"
	// A request batch still holds the requests of an aborted event.
	BatchNotEmpty Cause = "BatchNotEmpty"
)

// Values implements state.Enum.
func (Cause) Values() []string {
	return state.Names(NoEligibleLeader, ZnodeExists, NoLeaderAndIsr, NoReplicaState, BatchNotEmpty)
}
