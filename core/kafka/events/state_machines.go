package events

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
)

// This file declares the events of the controller's partition and replica state machines and its
// leader elections. The entity is the partition, as in "orders-0", or the replica, as in "orders-0@1".
// An event about several partitions has their broker, the owner of their request batch, or none.

// PartitionStatesInitialized reports that a new controller has derived the state of every partition.
//
// Kafka: PartitionStateMachine.startup
type PartitionStatesInitialized struct{ event }

// PartitionStatesDefaulted reports that partitions without a state have become NonExistentPartition.
//
// Kafka: ZkPartitionStateMachine.doHandleStateChanges
type PartitionStatesDefaulted struct{ event }

// PartitionStateChanged reports that a partition has made a transition.
//
// Kafka: ZkPartitionStateMachine.doHandleStateChanges
type PartitionStateChanged struct {
	event
	From kafka.PartitionState
	To   kafka.PartitionState
}

// PartitionStateChangeInvalid reports that a partition's transition is illegal.
//
// Kafka: ZkPartitionStateMachine.logInvalidTransition
type PartitionStateChangeInvalid struct {
	event
	From kafka.PartitionState
	To   kafka.PartitionState
}

// PartitionStateChangeFailed reports that a legal transition of a partition could not be completed.
//
// Kafka: ZkPartitionStateMachine.logFailedStateChange
type PartitionStateChangeFailed struct {
	event
	From kafka.PartitionState
	To   kafka.PartitionState
	Failure
	Strategy Strategy `json:",omitempty"` // set if the cause is NoEligibleLeader
	// UncleanEnabled is set if the election failed although unclean.leader.election.enable is true.
	UncleanEnabled bool `json:",omitempty"`
}

// PartitionStateChangesFenced reports that transitions were aborted because another broker has become
// the controller.
//
// Kafka: ZkPartitionStateMachine.handleStateChanges
type PartitionStateChangesFenced struct {
	event
	Target kafka.PartitionState
	Error  string
}

// PartitionStateChangesAborted reports that transitions were aborted by an error.
//
// Kafka: ZkPartitionStateMachine.handleStateChanges
type PartitionStateChangesAborted struct {
	event
	Target     kafka.PartitionState
	Partitions []kafka.TopicPartition
	Failure
}

// FirstLeaderChosen reports that the controller has chosen a new partition's leader and ISR.
//
// Kafka: ZkPartitionStateMachine.initializeLeaderAndIsrForPartitions
type FirstLeaderChosen struct {
	event
	Leader      kafka.BrokerID
	LeaderEpoch int32
	ISR         []kafka.BrokerID
}

// NoLiveReplica reports that a new partition gets no leader because none of its brokers is live.
//
// Kafka: ZkPartitionStateMachine.initializeLeaderAndIsrForPartitions
type NoLiveReplica struct {
	event
	From     kafka.PartitionState
	To       kafka.PartitionState
	Replicas []kafka.BrokerID
}

// LeaderChosen reports that the controller has chosen a partition's leader from its ISR. ZooKeeper and
// the cache still have the old leader until [LeadersStored].
//
// Kafka: Election
type LeaderChosen struct {
	event
	Election
}

// UncleanLeaderChosen reports that the controller has chosen a leader from outside a partition's ISR.
//
// Kafka: PartitionLeaderElectionAlgorithms.offlinePartitionLeaderElection
type UncleanLeaderChosen struct {
	event
	Election
}

// LeaderElectionRetried reports that an election is repeated because the state znode changed after it
// was read.
//
// Kafka: ZkPartitionStateMachine.doElectLeaderForPartitions
type LeaderElectionRetried struct {
	event
	From kafka.PartitionState
	To   kafka.PartitionState
}

// LeadersStored reports that the controller has written and cached the leaders that it chose.
//
// Kafka: ControllerContext.putPartitionLeadershipInfo
type LeadersStored struct {
	event
	Owner state.Owner
}

// ReplicaElectionStarted reports that the controller has started a preferred or unclean election.
//
// Kafka: KafkaController.onReplicaElection
type ReplicaElectionStarted struct {
	event
	Election   string `key:"election"` // PREFERRED or UNCLEAN
	Trigger    Trigger
	Partitions []kafka.TopicPartition
}

// PendingElectionsLoaded reports that a new controller has read the preferred leader elections
// requested in ZooKeeper.
//
// Kafka: KafkaController.fetchPendingPreferredReplicaElections
type PendingElectionsLoaded struct {
	event
	Listed  []kafka.TopicPartition
	Pending []kafka.TopicPartition
}

// PreferredElectionSucceeded reports that a partition is led by its preferred replica.
//
// Kafka: KafkaController.removePartitionsFromPreferredReplicaElection
type PreferredElectionSucceeded struct {
	event
	Leader kafka.BrokerID
}

// PreferredElectionFailed reports that a partition is still not led by its preferred replica.
//
// Kafka: KafkaController.removePartitionsFromPreferredReplicaElection
type PreferredElectionFailed struct {
	event
	Leader kafka.BrokerID
}

// LeaderImbalanceChecked reports that the controller has counted the partitions that a broker should
// lead and does not.
//
// Kafka: KafkaController.checkAndTriggerAutoLeaderRebalance
type LeaderImbalanceChecked struct {
	event
	Broker           kafka.BrokerID
	NotLed           int
	Preferred        int // the partitions that prefer the broker as their leader
	ThresholdPercent int
	Exceeded         bool
}

// IsrProposalChecked reports that the controller has checked one partition of an AlterIsr request.
//
// Kafka: KafkaController.processAlterIsr
type IsrProposalChecked struct {
	event
	Broker      kafka.BrokerID
	ISR         []kafka.BrokerID
	LeaderEpoch int32
	ZkVersion   int32
	Decision    string `key:"isrDecision"` // "write", "unchanged" or an error code
}

// AlterIsrFailed reports that the controller could not process an AlterIsr request.
//
// Kafka: KafkaController.processAlterIsr
type AlterIsrFailed struct {
	event
	Broker kafka.BrokerID
	Error  string
}

// AlterIsrAnswered reports that the controller has responded to an AlterIsr request.
//
// Kafka: KafkaController.processAlterIsr
type AlterIsrAnswered struct {
	event
	Broker     kafka.BrokerID
	Error      kafka.Error
	Partitions map[string]kafka.Error
}

// IsrChangesReceived reports that the controller has read ISR change notifications.
//
// Kafka: KafkaController.processIsrChangeNotification
type IsrChangesReceived struct {
	event
	Partitions []kafka.TopicPartition
}

// ReplicaStatesInitialized reports that a new controller has derived the state of every replica.
//
// Kafka: ReplicaStateMachine.startup
type ReplicaStatesInitialized struct{ event }

// ReplicaStatesDefaulted reports that replicas without a state have become NonExistentReplica.
//
// Kafka: ZkReplicaStateMachine.doHandleStateChanges
type ReplicaStatesDefaulted struct{ event }

// ReplicaStateChanged reports that a replica has made a transition.
//
// Kafka: ZkReplicaStateMachine.doHandleStateChanges
type ReplicaStateChanged struct {
	event
	From kafka.ReplicaState
	To   kafka.ReplicaState
}

// ReplicaStateChangeInvalid reports that a replica's transition is illegal.
//
// Kafka: ZkReplicaStateMachine.logInvalidTransition
type ReplicaStateChangeInvalid struct {
	event
	From kafka.ReplicaState
	To   kafka.ReplicaState
}

// NewReplicaIsLeader reports that a replica cannot become a NewReplica because it leads its partition.
//
// Kafka: ZkReplicaStateMachine.doHandleStateChanges
type NewReplicaIsLeader struct {
	event
	From kafka.ReplicaState
	To   kafka.ReplicaState
}

// ReplicaNotAssigned reports that a replica that comes online is missing from its partition's
// assignment.
//
// Kafka: ZkReplicaStateMachine.doHandleStateChanges
type ReplicaNotAssigned struct {
	event
	From kafka.ReplicaState
	To   kafka.ReplicaState
}

// ReplicaStateChangeFailed reports that a legal transition of a replica could not be completed.
//
// Kafka: ZkReplicaStateMachine.logFailedStateChange
type ReplicaStateChangeFailed struct {
	event
	From  kafka.ReplicaState
	To    kafka.ReplicaState
	Error string
}

// ReplicaStateChangesFenced reports that transitions were aborted because another broker has become
// the controller.
//
// Kafka: ZkReplicaStateMachine.handleStateChanges
type ReplicaStateChangesFenced struct {
	event
	Target kafka.ReplicaState
	Error  string
}

// ReplicaStateChangesAborted reports that transitions were aborted by an error.
//
// Kafka: ZkReplicaStateMachine.handleStateChanges
type ReplicaStateChangesAborted struct {
	event
	Target kafka.ReplicaState
	Failure
}

// IsrRemovalChosen reports that the controller has computed a partition's state without an offline
// replica.
//
// Kafka: ZkReplicaStateMachine.doRemoveReplicasFromIsr
type IsrRemovalChosen struct {
	event
	Broker      kafka.BrokerID
	ISRBefore   []kafka.BrokerID
	ISR         []kafka.BrokerID
	Leader      kafka.BrokerID
	LeaderEpoch int32
}

// IsrRemovalUnneeded reports that the controller has cached ISRs that already exclude a broker.
//
// Kafka: ZkReplicaStateMachine.doRemoveReplicasFromIsr
type IsrRemovalUnneeded struct {
	event
	Broker kafka.BrokerID
}

// IsrRemovalsStored reports that the controller has written and cached the ISRs without a broker.
//
// Kafka: ZkReplicaStateMachine.doRemoveReplicasFromIsr
type IsrRemovalsStored struct {
	event
	Broker kafka.BrokerID
}

// Transition returns the names of the states between which an event moves a partition or replica.
// They are empty for other events.
func Transition(e Event) (from, to string) {
	switch e := e.(type) {
	case PartitionStateChanged:
		return e.From.String(), e.To.String()
	case ReplicaStateChanged:
		return e.From.String(), e.To.String()
	}
	return "", ""
}

// Election holds the inputs and the result of a partition's leader election.
type Election struct {
	Strategy     Strategy
	Replicas     []kafka.BrokerID
	ISRBefore    []kafka.BrokerID
	LeaderBefore kafka.BrokerID
	Leader       kafka.BrokerID
	LeaderEpoch  int32
	ISR          []kafka.BrokerID
	Recipients   []kafka.BrokerID // the brokers that get a LeaderAndIsr request
	PermittedBy  string           `key:"permission"` // of an unclean election: "request", "topic" or "broker"
}

// Strategy names one of Kafka's PartitionLeaderElectionStrategy classes.
type Strategy string

// The strategies of leader elections.
const (
	OfflineStrategy            Strategy = "OfflinePartitionLeaderElectionStrategy"
	ReassignStrategy           Strategy = "ReassignPartitionLeaderElectionStrategy"
	PreferredStrategy          Strategy = "PreferredReplicaPartitionLeaderElectionStrategy"
	ControlledShutdownStrategy Strategy = "ControlledShutdownPartitionLeaderElectionStrategy"
	// CustomStrategy is not Kafka's. It stands for a rule in env.Rules that replaces OfflineStrategy.
	CustomStrategy Strategy = "custom"
)

// Values implements state.Enum.
func (Strategy) Values() []string {
	return state.Names(OfflineStrategy, ReassignStrategy, PreferredStrategy, ControlledShutdownStrategy, CustomStrategy)
}

// Trigger mirrors Kafka's ElectionTrigger.
type Trigger string

// The triggers of preferred and unclean elections.
const (
	AutoTriggered        Trigger = "AutoTriggered"
	ZkTriggered          Trigger = "ZkTriggered"
	AdminClientTriggered Trigger = "AdminClientTriggered"
)

// Values implements state.Enum.
func (Trigger) Values() []string {
	return state.Names(AutoTriggered, ZkTriggered, AdminClientTriggered)
}
