package state

import "controllerscope/core/kafka"

// This file declares the state document. The JSON names are the path segments that traces and script
// expressions use. Run "make generate" after changing it.
//
// The unexported structs and the map types are subtrees, whose leaves change one by one. A value
// of an exported type is a single leaf. The key tag of a map says what its keys are, level by level.
// A map to bool is a set unless noted otherwise. A document has no empty subtrees, so anything in one
// may be absent.

// document is the observable state of a cluster.
//
// Broker IDs in map keys are decimal strings, and partitions are named like "orders-0". Zxids,
// session IDs and wall-clock times are tagged strings such as "zxid:0x2a", "session:0x100" and
// "time:1700000000000".
type document struct {
	// Znodes is the ZooKeeper tree, by absolute path.
	Znodes map[string]znode `json:"zk,omitempty" key:"znode"`
	// LastZxid is the zxid of the latest ZooKeeper transaction.
	LastZxid string `json:"zxid,omitempty"`
	// Sessions holds the ZooKeeper sessions as the server sees them.
	Sessions map[string]session `json:"session,omitempty" key:"session"`
	// Watches holds the server's watches. Their kind is "data" or "child".
	Watches map[string]map[string]map[string]bool `json:"watch,omitempty" key:"znode,watchKind,session"`
	// Handlers holds each process's watch handlers, named like "data:/controller". Unlike a watch, a
	// handler stays registered after it fires.
	Handlers map[string]map[string]bool `json:"handler,omitempty" key:"process,handler"`
	// Clients holds the standalone ZooKeeper clients that a script opened.
	Clients map[string]client `json:"client,omitempty" key:"client"`

	// Producers holds the producers by name. The command "produce" counts as one named "produce".
	Producers map[string]producer `json:"producer,omitempty" key:"producer"`

	// Brokers holds each broker's local state.
	Brokers map[string]broker `json:"broker,omitempty" key:"broker"`
	// Controllers holds each broker's KafkaController, active or not.
	Controllers map[string]controller `json:"controller,omitempty" key:"broker"`
	// Contexts holds each controller's cache, its ControllerContext.
	Contexts map[string]controllerContext `json:"context,omitempty" key:"broker"`
	// QueuedEvents holds each controller's event queue. Event IDs are "e1", "e2" and so on.
	QueuedEvents map[string]map[string]ControllerEvent `json:"queue,omitempty" key:"broker,eventID"`
	// Metrics holds each controller's gauges.
	Metrics map[string]map[string]int64 `json:"metric,omitempty" key:"broker,metric"`
	// Batches holds each controller's unsent request batches.
	Batches map[string]map[string]batch `json:"batch,omitempty" key:"broker,batchOwner"`
	// Channels holds each controller's open channels, by the broker at the other end.
	Channels map[string]map[string]bool `json:"channel,omitempty" key:"broker,broker"`
	// Requests holds the Kafka requests that have not completed. A channel is named like "0>2".
	Requests map[string]map[string]request `json:"request,omitempty" key:"channel,requestID"`

	// Configs holds the dynamic configs that each broker has applied.
	Configs map[string]map[string]map[string]Properties `json:"config,omitempty" key:"broker,entityType,entity,config"`
	// BrokerConfigs holds the effective value of each broker config that is set dynamically.
	BrokerConfigs map[string]map[string]ConfigValue `json:"brokerConfig,omitempty" key:"broker,config"`
	// NotificationListeners holds each broker's ZkNodeChangeNotificationListeners, by watched znode.
	NotificationListeners map[string]map[string]listener `json:"notificationListener,omitempty" key:"broker,znode"`

	// Timers holds the virtual time in ms at which each timer fires. A timer's name ends in "#NUMBER".
	Timers map[string]map[string]int64 `json:"timer,omitempty" key:"process,timer"`
	// ClockSkews holds the nonzero clock offsets in ms.
	ClockSkews map[string]int64 `json:"clockSkew,omitempty" key:"broker"`
	// Holds is the set of processes, threads and connections that the script has suspended.
	Holds map[string]bool `json:"hold,omitempty" key:"target"`
	// Waits holds what each hold or delay keeps waiting now, by the target of its command. It leaves out a
	// hold on a connection that is not in use, or on an action that is not pending.
	Waits map[string]Route `json:"wait,omitempty" key:"target"`
	// IsolatedBrokers is the set of brokers that can reach only clients.
	IsolatedBrokers map[string]bool `json:"isolatedBroker,omitempty" key:"broker"`
	// CutLinks holds the set of brokers that "net cut" has separated from each broker.
	CutLinks map[string]map[string]bool `json:"unreachable,omitempty" key:"broker,broker"`
	// LaggingServers is the set of ZooKeeper followers that have fallen behind.
	LaggingServers map[string]bool `json:"laggingServer,omitempty" key:"server"`
	// QuorumLost is set while ZooKeeper has no quorum.
	QuorumLost bool `json:"quorumLost,omitempty"`
	// Guards maps each safety check that the script has disabled to false.
	Guards map[string]bool `json:"guard,omitempty" key:"guard"`
	// Fixes is the set of fixes for Kafka 2.8.2 bugs that the script has enabled.
	Fixes map[string]bool `json:"fix,omitempty" key:"fix"`

	// Live is set in the trace of a real-time cluster, which has only the znodes that it has seen.
	Live bool `json:"live,omitempty"`
	// Unverified is set while a real-time cluster cannot check its znodes against ZooKeeper.
	Unverified bool `json:"unverified,omitempty"`
	// UncheckedSinceMS is set while other processes may have changed ZooKeeper in ways that a real-time
	// cluster has yet to read. Its znodes and its brokers may then belong to different moments.
	UncheckedSinceMS int64 `json:"uncheckedSinceMs,omitempty"`
	// TopicsUnread is set while the controller is in another process, and there are too many partitions
	// for a real-time cluster to read them itself.
	TopicsUnread bool `json:"topicsUnread,omitempty"`
	// RemoteBrokers is the set of brokers that a real-time cluster has seen in other processes.
	RemoteBrokers map[string]bool `json:"remoteBroker,omitempty" key:"broker"`
	// ZkServers holds the servers of a real ensemble, by number if the cluster started them, and otherwise
	// by address.
	ZkServers map[string]zkServer `json:"zkServer,omitempty" key:"zkServer"`
	// SessionServers holds the server of a real ensemble that last listed each broker's session.
	SessionServers map[string]string `json:"sessionServer,omitempty" key:"broker"`
}

// znode is the data and Stat of a ZooKeeper node.
type znode struct {
	// Data is absent for null data.
	Data     string `json:"data,omitempty"`
	Version  int32  `json:"version,omitempty"`
	Cversion int32  `json:"cversion,omitempty"`
	Aversion int32  `json:"aversion,omitempty"`
	Czxid    string `json:"czxid,omitempty"`
	Mzxid    string `json:"mzxid,omitempty"`
	Pzxid    string `json:"pzxid,omitempty"`
	Ctime    string `json:"ctime,omitempty"`
	Mtime    string `json:"mtime,omitempty"`
	// EphemeralOwner is a session ID. It is absent for a persistent znode.
	EphemeralOwner string `json:"ephemeralOwner,omitempty"`
}

// session is a ZooKeeper session as the server sees it.
type session struct {
	// Client is a broker ID, "admin" or the name of a standalone client.
	Client    string       `json:"client,omitempty"`
	State     SessionState `json:"state,omitempty"`
	TimeoutMS int32        `json:"timeoutMs,omitempty"`
	// Number orders the sessions by when they were opened.
	Number int `json:"number,omitempty"`
	// ExpiresAtMS is the virtual time of expiry. It is absent while heartbeats arrive.
	ExpiresAtMS int64 `json:"expiresAtMs,omitempty"`
	// Server is the follower that the client is connected to. It is absent for the leader.
	Server int `json:"server,omitempty"`
}

// zkServer is a real ZooKeeper server, as its four-letter commands describe it.
type zkServer struct {
	Role ServerRole `json:"role,omitempty"`
	// ListsSessions reports whether the server responds to "cons".
	ListsSessions bool `json:"listsSessions,omitempty"`
}

// client is a standalone ZooKeeper client.
type client struct {
	Up bool `json:"up,omitempty"`
	// Notifications counts the watch events received.
	Notifications map[string]int64 `json:"notifications,omitempty" key:"znode"`
	// LastReads holds the latest read results, which may be stale.
	LastReads map[string]readResult `json:"lastRead,omitempty" key:"znode"`
}

// readResult is a znode as a client last read it.
type readResult struct {
	Found bool   `json:"exists,omitempty"`
	Data  string `json:"data,omitempty"`
	// Children is sorted.
	Children []string `json:"children,omitempty"`
}

// producer is a producer and the fate of its records.
type producer struct {
	// Acknowledged counts the records that the application was told were written.
	Acknowledged int64 `json:"acknowledged,omitempty"`
	// Unconfirmed counts those of the acknowledged records that were only sent, with acks=0.
	Unconfirmed int64 `json:"unconfirmed,omitempty"`
	// Failed counts the records for which it got an exception. A log may hold them all the same.
	Failed int64 `json:"failed,omitempty"`
	// Pending counts the records that have no result yet.
	Pending int64 `json:"pending,omitempty"`
	// Lost counts the acknowledged records that the elected leader lacks or that no disk holds.
	Lost int64 `json:"lost,omitempty"`
	// Deleted counts those of the lost records whose topic was deleted on purpose.
	Deleted int64 `json:"deleted,omitempty"`
	// Duplicated counts the records that the elected leader's log holds more than once.
	Duplicated int64 `json:"duplicated,omitempty"`

	// Running reports whether the application is still sending new records.
	Running bool `json:"running,omitempty"`
	// Partition is the one that it writes to.
	Partition kafka.TopicPartition `json:"partition,omitempty"`
	// Acks is its acks config.
	Acks kafka.Acks `json:"acks,omitempty"`
	// Leader is the leader in its cached metadata, or -1.
	Leader kafka.BrokerID `json:"leader,omitempty"`
	// WaitingSinceMS is the virtual time at which the oldest pending record was queued.
	WaitingSinceMS int64 `json:"waitingSinceMs,omitempty"`
	// Awaited is the route of a request that keeps it from turning to another leader: records that it has sent
	// to a broker that is no longer the Leader, or else a Metadata request whose response is overdue.
	Awaited Route `json:"awaited,omitempty"`
}

// broker is the local state of a broker.
type broker struct {
	// State is the numeric value of Kafka's BrokerState.
	State int64 `json:"state,omitempty"`
	// Up reports whether the process is running.
	Up bool `json:"up,omitempty"`
	// Epoch is the broker epoch, the czxid of the broker's registration.
	Epoch string `json:"epoch,omitempty"`
	// ControllerEpoch is the highest controller epoch that the broker has seen.
	ControllerEpoch int32 `json:"controllerEpoch,omitempty"`
	// MinISR is the value of min.insync.replicas in server.properties. It is absent if not set there.
	MinISR string `json:"minIsr,omitempty"`
	// ExitReason is set if the process terminated on its own.
	ExitReason string `json:"exitReason,omitempty"`
	// Crashed is set from when a fault such as "broker kill" has ended the process until the next one starts.
	Crashed bool `json:"crashed,omitempty"`
	// Replicas holds the hosted replicas. An offline one has only a role.
	Replicas map[string]replica `json:"replica,omitempty" key:"partition"`
	// Lagging is the set of partitions that the command "lag" keeps the broker from fetching.
	Lagging map[string]bool `json:"lagging,omitempty" key:"partition"`
	// Logs holds the end offset of each log on disk. Logs survive a restart.
	Logs map[string]int64 `json:"log,omitempty" key:"partition"`
	// Tails identifies the last 8 records of each log that has any, oldest first.
	Tails map[string][]RecordRange `json:"tail,omitempty" key:"partition"`
	// Metadata is the cluster metadata that the broker received in UpdateMetadata requests.
	Metadata metadataCache `json:"metadata,omitempty"`
}

// replica is a broker's state for one partition.
type replica struct {
	Role        Role           `json:"role,omitempty"`
	Leader      kafka.BrokerID `json:"leader,omitempty"`
	LeaderEpoch int32          `json:"leaderEpoch,omitempty"`
	// ISR is known only to the leader.
	ISR []kafka.BrokerID `json:"isr,omitempty"`
	// Unassigned holds the members of the ISR that are not replicas. The leader does not wait for them.
	Unassigned []kafka.BrokerID `json:"unassigned,omitempty"`
	ZkVersion  int32            `json:"zkVersion,omitempty"`
	// ReplicationFactor is set on the leader. It excludes the replicas that a reassignment is adding.
	ReplicationFactor int64 `json:"replicationFactor,omitempty"`
	// LogEndOffset is the offset of the next record to be appended.
	LogEndOffset int64 `json:"leo,omitempty"`
	// HighWatermark is the offset below which records are committed.
	HighWatermark int64 `json:"hw,omitempty"`
}

// metadataCache mirrors Kafka's MetadataCache.
type metadataCache struct {
	Controller kafka.BrokerID `json:"controller,omitempty"`
	// Brokers holds the endpoints of the live brokers.
	Brokers    Endpoints                    `json:"brokers,omitempty" key:"broker"`
	Partitions map[string]PartitionMetadata `json:"partition,omitempty" key:"partition"`
}

// controller is the status of a broker's KafkaController.
type controller struct {
	// ActiveControllerID is the active controller as far as this broker knows, or -1.
	ActiveControllerID kafka.BrokerID `json:"activeControllerId,omitempty"`
	// IsActive reports whether this broker considers itself the active controller.
	IsActive bool `json:"isActive,omitempty"`
	// State is the numeric value of Kafka's ControllerState.
	State int64 `json:"state,omitempty"`
	// CurrentEvent is the ID of the event being processed.
	CurrentEvent string `json:"currentEvent,omitempty"`
}

// controllerContext is the controller cache. The fields mirror Kafka's ControllerContext.
type controllerContext struct {
	Epoch          int32 `json:"epoch,omitempty"`
	EpochZkVersion int32 `json:"epochZkVersion,omitempty"`

	LiveBrokers           map[string]BrokerInfo `json:"liveBrokers,omitempty" key:"broker"`
	LiveBrokerEpochs      map[string]string     `json:"liveBrokerEpochs,omitempty" key:"broker"`
	ShuttingDownBrokerIDs map[string]bool       `json:"shuttingDownBrokerIds,omitempty" key:"broker"`

	AllTopics                   map[string]bool   `json:"allTopics,omitempty" key:"topic"`
	TopicIDs                    map[string]string `json:"topicIds,omitempty" key:"topic"`
	TopicsToBeDeleted           map[string]bool   `json:"topicsToBeDeleted,omitempty" key:"topic"`
	TopicsWithDeletionStarted   map[string]bool   `json:"topicsWithDeletionStarted,omitempty" key:"topic"`
	TopicsIneligibleForDeletion map[string]bool   `json:"topicsIneligibleForDeletion,omitempty" key:"topic"`

	Assignments               map[string]Assignment `json:"partitionAssignments,omitempty" key:"partition"`
	Leaderships               map[string]Leadership `json:"partitionLeadershipInfo,omitempty" key:"partition"`
	PartitionsBeingReassigned map[string]bool       `json:"partitionsBeingReassigned,omitempty" key:"partition"`

	PartitionStates map[string]kafka.PartitionState `json:"partitionStates,omitempty" key:"partition"`
	// ReplicaStates is keyed by partition and broker ID, as in "orders-0@1".
	ReplicaStates map[string]kafka.ReplicaState `json:"replicaStates,omitempty" key:"replica"`
	// ReplicasOnOfflineDirs holds each broker's set of partitions in failed log directories.
	ReplicasOnOfflineDirs map[string]map[string]bool `json:"replicasOnOfflineDirs,omitempty" key:"broker,partition"`

	OfflinePartitionCount          int `json:"offlinePartitionCount,omitempty"`
	PreferredReplicaImbalanceCount int `json:"preferredReplicaImbalanceCount,omitempty"`
}

// batch mirrors Kafka's ControllerBrokerRequestBatch.
type batch struct {
	// Requests lists the partitions that each request will have, by recipient.
	Requests map[string]map[string][]kafka.TopicPartition `json:"request,omitempty" key:"controlAPI,broker"`
}

// request is a Kafka request that has not completed.
type request struct {
	// API is a name such as "LeaderAndIsr".
	API   string       `json:"api,omitempty" key:"api"`
	State RequestState `json:"state,omitempty"`
	// ControllerEpoch is present in the controller's requests.
	ControllerEpoch int32 `json:"controllerEpoch,omitempty"`
	// BrokerEpoch is present in the controller's requests.
	BrokerEpoch string `json:"brokerEpoch,omitempty"`
	// Body holds the remaining fields, which depend on the API.
	Body Record `json:"body,omitempty" ts:"Record<string, Value>"`
}

// listener mirrors Kafka's ZkNodeChangeNotificationListener.
type listener struct {
	// LastExecutedChange is the sequence number of the last notification processed, or -1.
	LastExecutedChange int64 `json:"lastExecutedChange,omitempty"`
	// ScanQueued reports whether a scan of the notifications is waiting to run.
	ScanQueued bool `json:"scanQueued,omitempty"`
	// ScanStartTime is the broker's clock as the current scan read it. It is absent between scans.
	ScanStartTime string `json:"scanStartTime,omitempty"`
	// TotalListed is the number of notifications that all scans together have listed.
	TotalListed int64 `json:"totalListed,omitempty"`
}

// Endpoints holds the addresses of brokers, such as "PLAINTEXT://broker0:9092", by broker ID.
type Endpoints map[string][]string

// PartitionMetadata is one partition in a broker's metadata cache.
type PartitionMetadata struct {
	Leader          kafka.BrokerID   `json:"leader"`
	LeaderEpoch     int32            `json:"leaderEpoch"`
	ISR             []kafka.BrokerID `json:"isr"`
	ZkVersion       int32            `json:"zkVersion"`
	ControllerEpoch int32            `json:"controllerEpoch"`
	Replicas        []kafka.BrokerID `json:"replicas"`
	OfflineReplicas []kafka.BrokerID `json:"offline"`
}

// BrokerInfo is the controller's copy of a broker registration.
type BrokerInfo struct {
	Endpoints []string `json:"endpoints"`
	Rack      string   `json:"rack"`
}

// Assignment mirrors Kafka's ReplicaAssignment.
type Assignment struct {
	Replicas []kafka.BrokerID `json:"replicas"`
	Adding   []kafka.BrokerID `json:"adding"`
	Removing []kafka.BrokerID `json:"removing"`
}

// Leadership mirrors Kafka's LeaderIsrAndControllerEpoch.
type Leadership struct {
	Leader          kafka.BrokerID   `json:"leader"`
	LeaderEpoch     int32            `json:"leaderEpoch"`
	ISR             []kafka.BrokerID `json:"isr"`
	ZkVersion       int32            `json:"zkVersion"`
	ControllerEpoch int32            `json:"controllerEpoch"`
}

// RecordRange is a run of records that a producer has numbered consecutively.
type RecordRange struct {
	// Producer is empty for records that were appended without a request.
	Producer string `json:"producer"`
	First    int64  `json:"first"`
	Records  int64  `json:"records"`
}

// ControllerEvent is an entry in a controller's event queue.
type ControllerEvent struct {
	// Name is its Kafka class, such as "BrokerChange".
	Name string `json:"name" key:"controllerEvent"`
	// Args depends on the class.
	Args Record `json:"args,omitempty" ts:"Record<string, Value>"`
}

// Route says who waits for what when a thread, a connection or one message is held up.
type Route struct {
	Kind RouteKind `json:"kind"`
	// Process is the one that waits: the owner of a thread, a timer or a session, or the sender of requests.
	Process string `json:"process" key:"process"`
	// Peer is the broker that the requests are for.
	Peer string `json:"peer,omitempty" key:"broker"`
	// Purpose is the name of a thread or a timer, or the use of a connection, such as "control" or "fetch".
	Purpose string `json:"purpose,omitempty"`
	// IsReply reports whether it is the way back to the process that is blocked.
	IsReply bool `json:"isReply,omitempty"`
	// IsSingle reports whether only one message or wakeup is held up.
	IsSingle bool `json:"isSingle,omitempty"`
}

// RouteKind says what a process waits for.
type RouteKind string

// The kinds of routes.
const (
	ToThread    RouteKind = "thread"
	ToTimer     RouteKind = "timer"
	ToExpiry    RouteKind = "expiry" // of its ZooKeeper session
	ToZooKeeper RouteKind = "zookeeper"
	ToBroker    RouteKind = "broker"
)

// Values implements [Enum].
func (RouteKind) Values() []string { return Names(ToThread, ToTimer, ToExpiry, ToZooKeeper, ToBroker) }

// Properties maps config names to values.
type Properties map[string]string

// ConfigValue is the effective value of a broker config, and where it comes from.
type ConfigValue struct {
	Value string `json:"value,omitempty"`
	// Source is the ConfigSource of the value, such as "DYNAMIC_BROKER_CONFIG".
	Source string `json:"source,omitempty" key:"configSource"`
	// Synonyms lists every definition as "SOURCE:KEY=VALUE", highest precedence first.
	Synonyms []string `json:"synonyms"`
}

// SessionState is the server's view of a ZooKeeper session.
type SessionState string

// The states of a session.
const (
	SessionConnected    SessionState = "connected"
	SessionDisconnected SessionState = "disconnected" // but not yet expired
	SessionExpired      SessionState = "expired"
	SessionClosed       SessionState = "closed"
)

// Values implements [Enum].
func (SessionState) Values() []string {
	return Names(SessionConnected, SessionDisconnected, SessionExpired, SessionClosed)
}

// ServerRole is what a real ZooKeeper server is doing.
type ServerRole string

// The roles of a ZooKeeper server. The first four are the modes that "srvr" reports.
const (
	ServerLeader     ServerRole = "leader"
	ServerFollower   ServerRole = "follower"
	ServerObserver   ServerRole = "observer"
	ServerStandalone ServerRole = "standalone"
	ServerNotServing ServerRole = "notServing" // it is not part of a quorum
	ServerStarting   ServerRole = "starting"   // known only of a server that the cluster started
	ServerStopped    ServerRole = "stopped"    // likewise
	ServerUnknown    ServerRole = "unknown"    // it is unreachable, or "srvr" is disabled
)

// Values implements [Enum].
func (ServerRole) Values() []string {
	return Names(ServerLeader, ServerFollower, ServerObserver, ServerStandalone, ServerNotServing,
		ServerStarting, ServerStopped, ServerUnknown)
}

// Role is the role of a replica.
type Role string

// The roles of a replica.
const (
	RoleLeader   Role = "leader"
	RoleFollower Role = "follower"
	RoleIdle     Role = "idle"    // until a LeaderAndIsr request names a live leader
	RoleOffline  Role = "offline" // its log could not be created, or its directory has failed
)

// Values implements [Enum].
func (Role) Values() []string { return Names(RoleLeader, RoleFollower, RoleIdle, RoleOffline) }

// RequestState says where a request is.
type RequestState string

// The states of a request.
const (
	RequestQueued    RequestState = "queued" // in a controller's channel
	RequestInFlight  RequestState = "inFlight"
	RequestDelivered RequestState = "delivered" // the sender has no response yet
)

// Values implements [Enum].
func (RequestState) Values() []string { return Names(RequestQueued, RequestInFlight, RequestDelivered) }

// Owner is the part of a controller that a request batch or a ZooKeeper call belongs to.
type Owner string

// The owners.
const (
	OwnedByController            Owner = "KafkaController"
	OwnedByPartitionStateMachine Owner = "PartitionStateMachine"
	OwnedByReplicaStateMachine   Owner = "ReplicaStateMachine"
)

// Values implements [Enum].
func (Owner) Values() []string {
	return Names(OwnedByController, OwnedByPartitionStateMachine, OwnedByReplicaStateMachine)
}
