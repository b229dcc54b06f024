package events

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/zk"
)

// This file declares the events that record script commands. They have no causes, and their thread
// is "admin".

// StartBroker records the command "broker start".
//
// Kafka: KafkaServer.startup
type StartBroker struct {
	command
	Broker kafka.BrokerID
}

// StopBroker records the command "broker stop".
//
// Kafka: KafkaServer.shutdown
type StopBroker struct {
	command
	Broker kafka.BrokerID
}

// EndsProcess implements ProcessEnder.
func (e StopBroker) EndsProcess() kafka.BrokerID { return e.Broker }

// KillBroker records the command "broker kill".
type KillBroker struct {
	command
	Broker kafka.BrokerID
}

// EndsProcess implements ProcessEnder.
func (e KillBroker) EndsProcess() kafka.BrokerID { return e.Broker }

// CrashBroker records the command "broker crash".
type CrashBroker struct {
	command
	Broker kafka.BrokerID
}

// EndsProcess implements ProcessEnder.
func (e CrashBroker) EndsProcess() kafka.BrokerID { return e.Broker }

// PauseBroker records the command "broker pause".
type PauseBroker struct {
	command
	Broker kafka.BrokerID
}

// ResumeBroker records the command "broker resume".
type ResumeBroker struct {
	command
	Broker kafka.BrokerID
}

// ConfigureBroker records the command "broker config".
type ConfigureBroker struct {
	command
	Broker kafka.BrokerID
}

// ExpireSession records the command "zk expire".
type ExpireSession struct {
	command
	Broker kafka.BrokerID
}

// CutSession records the command "zk cut".
type CutSession struct {
	command
	Broker kafka.BrokerID
}

// HealSession records the command "zk heal".
type HealSession struct {
	command
	Broker kafka.BrokerID
}

// LoseZkResponse records the command "zk lose-reply".
type LoseZkResponse struct {
	command
	Broker kafka.BrokerID
	Path   string
}

// LagZkServer records the command "zk lag".
type LagZkServer struct {
	command
	Server int
}

// CatchUpZkServer records the command "zk catch-up".
type CatchUpZkServer struct {
	command
	Server int
}

// MoveZkClient records the command "zk move".
type MoveZkClient struct {
	command
	Server int
	Client string
	From   int // the previous server
}

// LoseQuorum records the command "zk lose-quorum".
type LoseQuorum struct{ command }

// RegainQuorum records the command "zk regain-quorum".
type RegainQuorum struct{ command }

// SendZkRequest records a command that sends a request to ZooKeeper, such as "zk set".
type SendZkRequest struct {
	command
	Op   zk.Kind
	Path string
}

// UseClient records a command for a standalone client, such as "client get".
type UseClient struct {
	command
	Client      string
	Action      ClientAction
	Path        string `json:",omitempty"`
	Description string // the rest of the command, such as "get /config"
}

// SendAdminRequest records a command that sends a request to a broker, such as "topic create".
//
// Kafka: KafkaAdminClient
type SendAdminRequest struct {
	command
	API      string `key:"api"`
	Resource string // a topic, partition or config entity, or "*"
	Cancels  bool   `json:",omitempty"` // it only cancels reassignments
}

// RunTool records the start of one of Kafka's command-line tools.
//
// Kafka: ReassignPartitionsCommand.main
type RunTool struct {
	command
	Tool      string
	Arguments string // with secrets hidden
}

// StartProducer records the command "producer start".
type StartProducer struct {
	command
	Producer string
	Acks     kafka.Acks
	EveryMS  int64
}

// StopProducer records the command "producer stop".
type StopProducer struct {
	command
	Producer string
}

// Produce records the command "produce".
type Produce struct {
	command
	Write
	Broker kafka.BrokerID // -1 if the partition has no leader
}

// IsolateBroker records the command "broker isolate".
type IsolateBroker struct {
	command
	Broker kafka.BrokerID
}

// ReconnectBroker records the command "broker reconnect".
type ReconnectBroker struct {
	command
	Broker kafka.BrokerID
}

// CutLink records the command "net cut".
type CutLink struct {
	command
	Broker kafka.BrokerID
	Peer   kafka.BrokerID
}

// HealLink records the command "net heal".
type HealLink struct {
	command
	Broker kafka.BrokerID
	Peer   kafka.BrokerID
}

// LosePower records the command "broker power-loss".
type LosePower struct {
	command
	Broker  kafka.BrokerID
	Records int64
}

// EndsProcess implements ProcessEnder.
func (e LosePower) EndsProcess() kafka.BrokerID { return e.Broker }

// WipeDisk records the command "broker wipe".
type WipeDisk struct {
	command
	Broker kafka.BrokerID
}

// AppendRecords records records being handed to a partition's leader without a Produce request.
//
// Kafka: ReplicaManager.appendRecords
type AppendRecords struct {
	command
	Partition kafka.TopicPartition
	Records   int64
}

// LagReplica records the command "lag".
type LagReplica struct {
	command
	Broker    kafka.BrokerID
	Partition kafka.TopicPartition
	// AfterRestart is set if it applies to the broker's next process.
	AfterRestart bool
}

// CatchUpReplica records the command "catch-up".
type CatchUpReplica struct {
	command
	Broker    kafka.BrokerID
	Partition kafka.TopicPartition
}

// CatchUpBroker records the command "catch-up" without a partition.
type CatchUpBroker struct {
	command
	Broker kafka.BrokerID
}

// ProposeIsr records an ISR change that is replayed from a recording of real Kafka.
//
// Kafka: DefaultAlterIsrManager.submit
type ProposeIsr struct {
	command
	Broker kafka.BrokerID
}

// PropagateIsrChanges records an ISR change notification that is replayed from a recording of real
// Kafka.
//
// Kafka: ZkIsrManager.maybePropagateIsrChanges
type PropagateIsrChanges struct {
	command
	Broker kafka.BrokerID
}

// BlockLog records the command "logdir block".
type BlockLog struct {
	command
	Broker kafka.BrokerID
	Dir    int
	Name   string
}

// UnblockLog records the command "logdir unblock".
type UnblockLog struct {
	command
	Broker kafka.BrokerID
	Dir    int
	Name   string
}

// FailLogDir records the command "logdir fail".
type FailLogDir struct {
	command
	Broker kafka.BrokerID
	Dir    int
}

// Hold records the command "hold".
//
// Kafka: ControllerIntegrationTest.testControllerDetectsBouncedBrokers
type Hold struct {
	command
	Name  string // a thread, connection or pending action
	Route state.Route
}

// Release records the command "release".
//
// Kafka: ControllerIntegrationTest.testControllerDetectsBouncedBrokers
type Release struct {
	command
	Name  string
	Route state.Route
}

// StagingChanged records the command "stage", or the release of its target. It is not a [Command], because it is
// no part of what happens to the cluster.
type StagingChanged struct {
	event
	Name string
	Held bool
}

// DropMessage records the command "drop".
type DropMessage struct {
	command
	Description string
	Route       state.Route
}

// DelayAction records the command "delay".
type DelayAction struct {
	command
	Description string
	Route       state.Route
	MS          int64
}

// DuplicateRequest records the command "duplicate".
type DuplicateRequest struct {
	command
	Description string
	Route       state.Route
}

// SetGuard records the command "guard.NAME".
type SetGuard struct {
	command
	Name string
	On   bool
}

// SetFix records the command "fix.NAME".
type SetFix struct {
	command
	Name string
	On   bool
}

// AdvanceClock records the command "clock".
type AdvanceClock struct {
	command
	MS int64
}

// Play records the command "play". Consecutive "play" commands share one event.
type Play struct{ command }

// SkewClock records the command "skew".
type SkewClock struct {
	command
	Broker kafka.BrokerID
	MS     int64
}

// SetLatency records the command "latency".
type SetLatency struct {
	command
	Broker    kafka.BrokerID
	ZkMS      int64
	NetworkMS int64
}

// ClientAction is what a script makes a standalone client do.
type ClientAction string

// The actions of a standalone client.
const (
	ClientOpen             ClientAction = "open"
	ClientRegister         ClientAction = "register"
	ClientCreateEphemeral  ClientAction = "create-ephemeral"
	ClientCreateSequential ClientAction = "create-seq"
	ClientRequest          ClientAction = "request" // any other read or write
	ClientPause            ClientAction = "pause"
	ClientResume           ClientAction = "resume"
	ClientClose            ClientAction = "close"
)

// Values implements state.Enum.
func (ClientAction) Values() []string {
	return state.Names(ClientOpen, ClientRegister, ClientCreateEphemeral, ClientCreateSequential, ClientRequest,
		ClientPause, ClientResume, ClientClose)
}

// Duration returns the length of time, in milliseconds, by which an event advances, delays or skews
// a clock. It is 0 for other events.
func Duration(e Event) int64 {
	switch e := e.(type) {
	case AdvanceClock:
		return e.MS
	case ClockAdvanced:
		return e.MS
	case DelayAction:
		return e.MS
	case StartProducer:
		return e.EveryMS
	case CustomPurgeCheck:
		return e.AgeMS
	case RecordsAcknowledged:
		return e.WaitedMS
	case RecordsFailed:
		return e.WaitedMS
	case SkewClock:
		return max(e.MS, -e.MS)
	}
	return 0
}
