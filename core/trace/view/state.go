package view

// This file declares the structure of the cluster state that a trace records: znodes, sessions,
// brokers, controllers and requests.

// State is the schema of the state document. The JSON names are the path segments that trace diffs
// and script expressions use.
//
// Broker IDs in map keys are decimal strings, and partitions are named like "orders-0". Zxids,
// session IDs and wall-clock times are tagged strings such as "zxid:0x2a", "session:0x100" and
// "time:1700000000000". A map to bool is a set unless noted otherwise. A document has no empty
// subtrees, so every inner node is optional.
type State struct {
	// Znodes is the ZooKeeper tree, by absolute path.
	Znodes map[string]Znode `json:"zk,omitempty"`
	// LastZxid is the zxid of the latest ZooKeeper transaction.
	LastZxid string `json:"zxid,omitempty"`
	// Sessions holds the ZooKeeper sessions, by session ID.
	Sessions map[string]Session `json:"session,omitempty"`
	// Watches holds the server's watches, by znode path, kind ("data" or "child") and session ID.
	Watches map[string]map[string]map[string]bool `json:"watch,omitempty"`
	// Handlers holds the registered watch handlers, by client and "KIND:PATH". Unlike a watch, a
	// handler stays registered after it fires.
	Handlers map[string]map[string]bool `json:"handler,omitempty"`
	// Clients holds the standalone ZooKeeper clients that a script opened, by name.
	Clients map[string]Client `json:"client,omitempty"`

	// Brokers holds each broker's local state, by broker ID.
	Brokers map[string]Broker `json:"broker,omitempty"`
	// Controllers holds each broker's KafkaController, active or not, by broker ID.
	Controllers map[string]Controller `json:"ctl,omitempty"`
	// Contexts holds the controller caches, by broker ID.
	Contexts map[string]ControllerContext `json:"ctx,omitempty"`
	// EventQueues holds the queued controller events, by broker ID and event ID ("e1", "e2", ...).
	EventQueues map[string]map[string]QueuedEvent `json:"queue,omitempty"`
	// Metrics holds the controller's gauges, by broker ID and name.
	Metrics map[string]map[string]int64 `json:"metric,omitempty"`
	// Batches holds the unsent request batches, by broker ID and owner: "psm" (the partition state
	// machine), "rsm" (the replica state machine) or "controller".
	Batches map[string]map[string]RequestBatch `json:"batch,omitempty"`
	// Channels holds the open channels, by the broker IDs of the controller and the destination.
	Channels map[string]map[string]bool `json:"channel,omitempty"`
	// Requests holds the outstanding requests, by channel ("FROM>TO") and request ID.
	Requests map[string]map[string]Request `json:"lane,omitempty"`

	// Configs holds the applied dynamic configs, by broker ID, entity type and entity name.
	Configs map[string]map[string]map[string]Properties `json:"config,omitempty"`
	// Listeners holds the notification listeners, by broker ID and the znode they watch.
	Listeners map[string]map[string]NotificationListener `json:"notices,omitempty"`
	// ConfigLayers explains each dynamically set broker config, by broker ID and config key.
	ConfigLayers map[string]map[string]ConfigLayers `json:"layers,omitempty"`

	// Timers holds the virtual time in ms at which each timer fires, by process and timer name.
	Timers map[string]map[string]int64 `json:"timer,omitempty"`
	// ClockSkews holds the nonzero clock offsets in ms, by broker ID.
	ClockSkews map[string]int64 `json:"clock,omitempty"`
	// Holds is the set of processes, threads and connections that the script has suspended.
	Holds map[string]bool `json:"hold,omitempty"`
	// Guards maps each safety check that the script has disabled to false.
	Guards map[string]bool `json:"guard,omitempty"`
	// Fixes is the set of fixes for Kafka 2.8.2 bugs that the script has enabled.
	Fixes map[string]bool `json:"fix,omitempty"`

	// Live is set in the trace of a real-time cluster, which has only the znodes that it has seen.
	Live bool `json:"live,omitempty"`
	// Remote is the set of brokers that a real-time cluster has seen in other processes.
	Remote map[string]bool `json:"remote,omitempty"`
}

// Znode is the data and Stat of a ZooKeeper node.
type Znode struct {
	Data     string `json:"data,omitempty"` // absent for null data
	Version  int64  `json:"version,omitempty"`
	Cversion int64  `json:"cversion,omitempty"`
	Aversion int64  `json:"aversion,omitempty"`
	Czxid    string `json:"czxid,omitempty"`
	Mzxid    string `json:"mzxid,omitempty"`
	Pzxid    string `json:"pzxid,omitempty"`
	Ctime    string `json:"ctime,omitempty"`
	Mtime    string `json:"mtime,omitempty"`
	Owner    string `json:"owner,omitempty"` // session ID; absent unless ephemeral
}

// Session is a ZooKeeper session as the server sees it.
type Session struct {
	// Client is a broker ID, "admin" or the name of a standalone client.
	Client    string `json:"client,omitempty"`
	State     string `json:"state,omitempty" enum:"connected,cut,expired,closed"`
	TimeoutMS int64  `json:"timeout,omitempty"`
	// Number orders the sessions by when they were opened.
	Number int64 `json:"number,omitempty"`
	// ExpiresMS is the virtual time of expiry. It is absent while heartbeats arrive.
	ExpiresMS int64 `json:"expires,omitempty"`
	// Server is the follower that the client is connected to. It is absent for the leader.
	Server int64 `json:"server,omitempty"`
}

// Client is a standalone ZooKeeper client.
type Client struct {
	Up bool `json:"up,omitempty"`
	// Notifications counts the watch events received, by znode path.
	Notifications map[string]int64 `json:"heard,omitempty"`
	// LastReads holds the latest read results, which may be stale, by znode path.
	LastReads map[string]ReadResult `json:"sees,omitempty"`
}

// ReadResult is a znode as a client last read it.
type ReadResult struct {
	Exists   bool     `json:"exists,omitempty"`
	Data     string   `json:"data,omitempty"`
	Children []string `json:"children,omitempty"` // sorted
}

// Broker is the local state of a broker.
type Broker struct {
	// State is the numeric value of Kafka's BrokerState.
	State int64 `json:"state,omitempty"`
	// Up reports whether the process is running.
	Up bool `json:"up,omitempty"`
	// Epoch is the broker epoch, the czxid of the broker's registration.
	Epoch string `json:"epoch,omitempty"`
	// ControllerEpoch is the highest controller epoch that the broker has seen.
	ControllerEpoch int64 `json:"controllerEpoch,omitempty"`
	// MinISR is min.insync.replicas in server.properties. It is absent if not set there.
	MinISR string `json:"minIsr,omitempty"`
	// ExitReason is set if the process terminated on its own.
	ExitReason string `json:"exit,omitempty"`
	// Replicas holds the hosted replicas, by partition.
	Replicas map[string]HostedReplica `json:"replica,omitempty"`
	// Logs holds the end offset of each log on disk, by partition. Logs survive a restart.
	Logs     map[string]int64 `json:"log,omitempty"`
	Metadata MetadataCache    `json:"meta,omitempty"`
}

// HostedReplica is a broker's state for one partition. An offline replica has only a role.
type HostedReplica struct {
	Role          string  `json:"role,omitempty" enum:"leader,follower,idle,offline"`
	Leader        int64   `json:"leader,omitempty"`
	LeaderEpoch   int64   `json:"leaderEpoch,omitempty"`
	ISR           []int64 `json:"isr,omitempty"` // on the leader only
	ZkVersion     int64   `json:"zkVersion,omitempty"`
	LogEndOffset  int64   `json:"leo,omitempty"`
	HighWatermark int64   `json:"hw,omitempty"`
}

// MetadataCache is the cluster metadata that a broker received in UpdateMetadata requests.
type MetadataCache struct {
	Controller int64 `json:"controller,omitempty"`
	// Brokers holds the endpoints of the live brokers, by broker ID.
	Brokers    map[string][]string          `json:"brokers,omitempty"`
	Partitions map[string]PartitionMetadata `json:"partition,omitempty"`
}

// PartitionMetadata is one partition in a MetadataCache.
type PartitionMetadata struct {
	Leader          int64   `json:"leader"`
	LeaderEpoch     int64   `json:"leaderEpoch"`
	ISR             []int64 `json:"isr"`
	ZkVersion       int64   `json:"zkVersion"`
	ControllerEpoch int64   `json:"controllerEpoch"`
	Replicas        []int64 `json:"replicas"`
	OfflineReplicas []int64 `json:"offline"`
}

// Controller is the status of a broker's KafkaController.
type Controller struct {
	// ActiveControllerID is the active controller as far as this broker knows, or -1.
	ActiveControllerID int64 `json:"active,omitempty"`
	// IsActive reports whether this broker considers itself the active controller.
	IsActive bool `json:"isActive,omitempty"`
	// State is the numeric value of Kafka's ControllerState.
	State int64 `json:"state,omitempty"`
	// CurrentEvent is the ID of the event being processed.
	CurrentEvent string `json:"event,omitempty"`
}

// ControllerContext is the controller cache. The fields mirror Kafka's class of the same name.
type ControllerContext struct {
	Epoch          int64 `json:"epoch,omitempty"`
	EpochZkVersion int64 `json:"epochZkVersion,omitempty"`

	LiveBrokers           map[string]BrokerInfo `json:"liveBrokers,omitempty"`
	LiveBrokerEpochs      map[string]string     `json:"liveBrokerEpochs,omitempty"`
	ShuttingDownBrokerIDs map[string]bool       `json:"shuttingDownBrokerIds,omitempty"`

	AllTopics                   map[string]bool   `json:"allTopics,omitempty"`
	TopicIDs                    map[string]string `json:"topicIds,omitempty"`
	TopicsToBeDeleted           map[string]bool   `json:"topicsToBeDeleted,omitempty"`
	TopicsWithDeletionStarted   map[string]bool   `json:"topicsWithDeletionStarted,omitempty"`
	TopicsIneligibleForDeletion map[string]bool   `json:"topicsIneligibleForDeletion,omitempty"`

	PartitionAssignments      map[string]Assignment `json:"partitionAssignments,omitempty"`
	PartitionLeadershipInfo   map[string]Leadership `json:"partitionLeadershipInfo,omitempty"`
	PartitionStates           map[string]string     `json:"partitionStates,omitempty"`
	PartitionsBeingReassigned map[string]bool       `json:"partitionsBeingReassigned,omitempty"`

	// ReplicaStates is keyed by partition and broker ID, as in "orders-0·1".
	ReplicaStates map[string]string `json:"replicaStates,omitempty"`
	// ReplicasOnOfflineDirs holds sets of partitions, by broker ID.
	ReplicasOnOfflineDirs map[string]map[string]bool `json:"replicasOnOfflineDirs,omitempty"`

	OfflinePartitionCount          int64 `json:"offlinePartitionCount,omitempty"`
	PreferredReplicaImbalanceCount int64 `json:"preferredReplicaImbalanceCount,omitempty"`
}

// BrokerInfo is the controller's copy of a broker registration.
type BrokerInfo struct {
	Endpoints []string `json:"endpoints"`
	Rack      string   `json:"rack"`
}

// Assignment mirrors Kafka's ReplicaAssignment.
type Assignment struct {
	Replicas []int64 `json:"replicas"`
	Adding   []int64 `json:"adding"`
	Removing []int64 `json:"removing"`
}

// Leadership mirrors Kafka's LeaderIsrAndControllerEpoch.
type Leadership struct {
	Leader          int64   `json:"leader"`
	LeaderEpoch     int64   `json:"leaderEpoch"`
	ISR             []int64 `json:"isr"`
	ZkVersion       int64   `json:"zkVersion"`
	ControllerEpoch int64   `json:"controllerEpoch"`
}

// QueuedEvent is a controller event. The key "name" holds its Kafka class, such as "BrokerChange";
// the other keys are its arguments.
type QueuedEvent map[string]any

// RequestBatch lists the partitions in a ControllerBrokerRequestBatch, by request kind and
// destination broker ID.
type RequestBatch map[string]map[string][]string

// Request is a Kafka request that has not completed.
type Request struct {
	// Kind is the API name, such as "LeaderAndIsr".
	Kind string `json:"kind,omitempty"`
	// State locates the request: queued in a channel, in flight, or waiting at the recipient.
	State           string `json:"state,omitempty" enum:"queued,flight,waiting"`
	ControllerEpoch int64  `json:"controllerEpoch,omitempty"` // control requests only
	BrokerEpoch     string `json:"brokerEpoch,omitempty"`     // control requests only
	// Body holds the remaining fields, which depend on Kind.
	Body map[string]any `json:"body,omitempty"`
}

// Properties maps config keys to values.
type Properties map[string]string

// NotificationListener mirrors Kafka's ZkNodeChangeNotificationListener.
type NotificationListener struct {
	// LastExecutedChange is the sequence number of the last notification processed, or -1.
	LastExecutedChange int64 `json:"last,omitempty"`
	// Queued reports whether a pass over the notifications is waiting to run.
	Queued bool `json:"asked,omitempty"`
	// Now is the broker's clock as the current pass read it. It is absent between passes.
	Now string `json:"now,omitempty"`
	// Listed is the total number of notifications that all passes have listed.
	Listed int64 `json:"listed,omitempty"`
}

// ConfigLayers explains where the effective value of a broker config comes from.
type ConfigLayers struct {
	Value string `json:"value,omitempty"`
	// Source is the ConfigSource of Value, such as "DYNAMIC_BROKER_CONFIG".
	Source string `json:"source,omitempty"`
	// Layers lists every definition as "SOURCE:KEY=VALUE", highest precedence first.
	Layers []string `json:"layers"`
}
