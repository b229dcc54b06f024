package view

// This file declares the display data, such as table rows and summaries, that is computed from a
// cluster's state for the site to draw.

// View is the schema of the "view" subtree of the state document: the values that a Projector
// derives so that the site can draw a trace without reimplementing Kafka's logic.
type View struct {
	// Rows is the znode table, by path. A znode has a row while it exists, has a watch or a watch
	// handler, or is in a controller's cache.
	Rows map[string]Row `json:"row,omitempty"`
	// Watches summarizes the watches, by znode path and kind ("data" or "child").
	Watches map[string]map[string]WatchSummary `json:"bell,omitempty"`
	// CurrentSessions holds the ID of each client's live session, or else its latest one.
	CurrentSessions map[string]string `json:"ring,omitempty"`

	// Controllers holds the status of each broker that considers itself the controller. It is
	// stale if /controller does not name it or /controller_epoch differs from its epoch.
	Controllers map[string]string `json:"controller,omitempty" enum:"active,stale"`
	// PrimaryController is the ID of the broker whose cache is displayed first: the active
	// controller, or else the stale one with the highest epoch.
	PrimaryController string `json:"lead,omitempty"`
	// CacheEntries compares each controller's cache with ZooKeeper, by broker ID and znode path.
	CacheEntries map[string]map[string]CacheEntry `json:"belief,omitempty"`
	// Mismatches counts the cache entries that differ from ZooKeeper, by broker ID.
	Mismatches map[string]int64 `json:"mismatch,omitempty"`
	// StateCounts summarizes each controller's state machines, by broker ID.
	StateCounts map[string]StateCounts `json:"chart,omitempty"`
	// Metrics holds the controller's gauges, by JMX MBean name and broker ID.
	Metrics map[string]map[string]int64 `json:"metric,omitempty"`

	// BrokerStates holds labels such as "RUNNING (3)", by broker ID.
	BrokerStates map[string]string `json:"broker,omitempty"`
	// Replicas summarizes the replicas, by broker ID and partition.
	Replicas map[string]map[string]ReplicaSummary `json:"chip,omitempty"`
	// Partitions summarizes the leadership of each partition.
	Partitions map[string]PartitionSummary `json:"partition,omitempty"`

	// Requests holds the outstanding requests between controllers and brokers, by channel
	// ("FROM>TO") and request ID.
	Requests map[string]map[string]RequestSummary `json:"lane,omitempty"`
	// Batches holds the code of each request being batched, by channel and "OWNER.KIND".
	Batches map[string]map[string]string `json:"tray,omitempty"`

	// Notifications holds the config change notifications, by znode path and broker ID.
	Notifications map[string]map[string]NotificationStatus `json:"notice,omitempty"`
	// StaleConfigs marks the configs that a broker has yet to apply, by znode path and broker ID.
	StaleConfigs map[string]map[string]string `json:"behind,omitempty" enum:"≠"`
	// ConfigWatches is present while any broker listens for config changes.
	ConfigWatches ConfigWatchCounts `json:"watching,omitempty"`
}

// Row is one znode in the znode table.
type Row struct {
	Layout RowLayout `json:"at,omitempty"`
	// Value summarizes the data, as in "brokerid 0". It is absent if the znode does not exist.
	Value string `json:"value,omitempty"`
	// Brief is a shorter form of Value, as in "0". It is absent if there is none.
	Brief string `json:"brief,omitempty"`
}

// RowLayout positions a row in the znode table.
type RowLayout struct {
	Label     string `json:"label"`
	Depth     int64  `json:"depth"` // indentation level
	SortKey   string `json:"order"` // compared as text
	Collapsed bool   `json:"fold"`  // shown only on request
}

// WatchSummary describes the watches of one kind on one znode.
type WatchSummary struct {
	// Count is the number of sessions that have the watch set.
	Count int64 `json:"armed"`
	// Missing lists the clients that have a handler and a live session but no watch. They will not
	// be notified of the next change.
	Missing []string `json:"blind"`
}

// CacheEntry is a controller's cached counterpart of a znode.
type CacheEntry struct {
	// Label names the cached item: a field of Kafka's controller, a broker or a partition.
	Label string `json:"field"`
	// Value summarizes the cached value.
	Value string `json:"value"`
	// Brief is a shorter form of Value. It is absent if there is none.
	Brief string `json:"brief,omitempty"`
	// Mark shows whether the cache matches ZooKeeper. It is empty on a group heading.
	Mark string `json:"mark" enum:"=,≠,"`
	// Source is the path of the cached value in the state document.
	Source []string `json:"from,omitempty"`
}

// StateCounts counts the partitions and replicas in each state, by state name.
type StateCounts struct {
	Partitions map[string]int64 `json:"partition,omitempty"`
	Replicas   map[string]int64 `json:"replica,omitempty"`
}

// ReplicaSummary describes a replica according to ZooKeeper, the primary controller and its broker.
type ReplicaSummary struct {
	// State is the controller's ReplicaState, or empty if it has none.
	State string `json:"state"`
	// Role is the broker's actual role, or empty if it does not host the replica.
	Role string `json:"role" enum:"leader,follower,idle,offline,"`
	// InISR reports whether the partition state znode lists the replica in the ISR.
	InISR bool `json:"isr"`
	// InZooKeeper reports whether the assignment in the topic znode includes the replica.
	InZooKeeper bool `json:"zk"`
	// InCache reports whether the controller's cached assignment includes the replica.
	InCache bool `json:"ctl"`
	// HasLog reports whether the broker has the log on disk.
	HasLog bool `json:"log"`
}

// PartitionSummary compares a partition's recorded leader with that broker's actual role.
type PartitionSummary struct {
	// Leader is the leader in the partition state znode, or -1.
	Leader int64 `json:"zk"`
	// CachedLeader is the leader in the primary controller's cache, or -1.
	CachedLeader int64 `json:"ctl"`
	// ActualRole is the role that Leader really has. It is unknown in another process.
	ActualRole string `json:"really" enum:"leader,follower,nothing,down,unknown"`
	// ProduceError is the Kafka error that producing to Leader would return, "NONE", or "" if unknown.
	ProduceError string `json:"produce"`
}

// RequestSummary is the short form of a Request between a controller and a broker.
type RequestSummary struct {
	// Code abbreviates LeaderAndIsr, UpdateMetadata, StopReplica, StopReplica with deletion,
	// ControlledShutdown or AlterIsr.
	Code            string `json:"code" enum:"LI,UM,SR,SR✕,CS,AI"`
	State           string `json:"state" enum:"queued,flight,waiting"`
	ControllerEpoch *int64 `json:"controllerEpoch,omitempty"`
	BrokerEpoch     string `json:"brokerEpoch,omitempty"`
}

// NotificationStatus describes a config change notification from one broker's point of view.
type NotificationStatus struct {
	// ExpiresAt is the true time at which the notification turns 15 minutes old by the broker's
	// possibly skewed clock. The broker may purge it after that.
	ExpiresAt string `json:"over"`
	// Processed reports whether the broker's lastExecutedChange has reached the notification.
	Processed bool `json:"done"`
	// AgeMS is the age by the broker's clock. It is present only during a listener's pass.
	AgeMS *int64 `json:"age,omitempty"`
	// Expired reports whether AgeMS exceeds 15 minutes. It is present whenever AgeMS is.
	Expired *bool `json:"old,omitempty"`
}

// ConfigWatchCounts shows how many watches Kafka saves by using change notifications.
type ConfigWatchCounts struct {
	// Actual is the number of watches on /config/changes.
	Actual int64 `json:"armed"`
	// Naive is the number needed if every broker watched every config znode.
	Naive int64 `json:"naive"`
}
