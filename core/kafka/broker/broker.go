// Package broker models the replica management of a Kafka broker: hosted partitions, replication,
// ISR maintenance and the metadata cache. Logs store offsets, leader epochs and the identities of
// records, but no payloads. That is enough to show high watermarks, truncation and data loss.
//
// The broker is the receiving end of the controller's LeaderAndIsr, StopReplica and UpdateMetadata
// requests. Three epochs protect it from stale ones. The broker epoch rejects requests meant for an
// earlier registration of this broker, the controller epoch rejects requests from a former
// controller, and the leader epoch rejects outdated changes to a single partition.
//
// HandleLeaderAndIsr and HandleStopReplica can block and must run on a thread. The other handlers
// never block. This package does not import the controller; package server connects the two.
package broker

import (
	"maps"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// Config holds a broker's settings and its callbacks into the server.
type Config struct {
	ID       kafka.BrokerID
	Listener string // inter-broker listener name, PLAINTEXT by default
	// ReplicaLagTimeMaxMS is replica.lag.time.max.ms: how long a follower may lag before the leader
	// removes it from the ISR.
	ReplicaLagTimeMaxMS int64
	// FetchBackoffMS is replica.fetch.backoff.ms: how long a follower waits after a failed fetch.
	FetchBackoffMS int64
	// SocketTimeoutMS is controller.socket.timeout.ms, the timeout for AlterIsr requests.
	SocketTimeoutMS int64
	// Fetching enables replication and automatic ISR changes. It is off while a recording of real
	// Kafka is replayed; the recorded changes then arrive through ProposeISR.
	Fetching bool
	// ISRs, if set, makes leaders write ISR changes to ZooKeeper instead of sending AlterIsr, as
	// they do before inter-broker protocol 2.7-IV2.
	ISRs ISRStore
	// LogDirFailed notifies the controller of a log directory failure.
	LogDirFailed func() error
	// Halt terminates the process immediately.
	Halt func(why string)
	// BrokerEpoch returns the epoch of the broker's current registration.
	BrokerEpoch func() int64
	// TopicConfig reads a topic's config for a new log, and may block. If it fails, the log is not
	// created.
	TopicConfig func(topic string) (map[string]string, error)
	// MinISR returns the value of min.insync.replicas that this broker has for a topic.
	MinISR func(topic string) int
	// SetLogConfig receives the config of a topic's first local log, and nil when its last log is
	// deleted. It returns the resulting trace changes. It may be nil.
	SetLogConfig func(topic string, config map[string]string) []state.Change
}

// Broker is the in-memory replica state of one broker process. It combines Kafka's ReplicaManager,
// MetadataCache and AlterIsrManager.
type Broker struct {
	env    env.Env
	trace  env.Tracer
	id     string           // the broker ID as text
	path   state.BrokerPath // its part of the state document
	config Config
	net    request.Transport
	disk   *Disk

	controllerEpoch int32 // highest seen in a control request
	locked          bool  // replicaStateChangeLock
	shuttingDown    bool  // ReplicaManager.isShuttingDown
	stopped         bool  // Shutdown has been called
	fullyReplicated bool  // no ISR member is behind, so there is no need to look for lagging ones
	partitions      map[kafka.TopicPartition]*partition
	metadata        metadataCache
	proposals       alterISRManager
	zkISR           zkISRManager
	initializing    map[kafka.TopicPartition]bool // logs being created; true if their config is stale
	failingDirs     map[int]bool                  // log directories with an unhandled failure
	fetchers        map[kafka.BrokerID]*fetcher
	sourceBrokers   map[kafka.BrokerID]kafka.Broker // see newFetchConn
	sessions        map[kafka.BrokerID]*fetchSession
	delayedProduces []*delayedProduce
	lagging         map[kafka.TopicPartition]bool // see Lag
	connectionCount int64
	requestCount    int64
}

// New returns a broker that hosts no partitions until it receives a LeaderAndIsr request, even if
// the disk has logs. It brings all log directories back online.
func New(cfg Config, e env.Env, net request.Transport, disk *Disk) *Broker {
	if cfg.Listener == "" {
		cfg.Listener = "PLAINTEXT"
	}
	disk.Restart()
	b := &Broker{
		env:           e,
		trace:         env.Tracer{Sink: e},
		id:            cfg.ID.String(),
		path:          state.Broker(cfg.ID.String()),
		config:        cfg,
		net:           net,
		disk:          disk,
		partitions:    map[kafka.TopicPartition]*partition{},
		fetchers:      map[kafka.BrokerID]*fetcher{},
		sourceBrokers: map[kafka.BrokerID]kafka.Broker{},
		sessions:      map[kafka.BrokerID]*fetchSession{},
		lagging:       map[kafka.TopicPartition]bool{},
		failingDirs:   map[int]bool{},
		initializing:  map[kafka.TopicPartition]bool{},
	}
	b.zkISR = zkISRManager{
		changed:      map[kafka.TopicPartition]bool{},
		startedMS:    e.Now(),
		lastChangeMS: e.Now(),
		lastSentMS:   e.Now(),
	}
	b.metadata.controller = kafka.NoBroker
	b.proposals.unsent = map[kafka.TopicPartition]*proposal{}
	return b
}

// Start begins the periodic check for lagging followers. It mirrors ReplicaManager.startup.
func (b *Broker) Start() {
	if b.config.Fetching {
		b.scheduleISRExpiration()
	}
}

// BeginShutdown keeps the broker from fetching partitions that it is told to follow from now on.
// Otherwise, a leader that steps down in a controlled shutdown would rejoin the ISR at once.
func (b *Broker) BeginShutdown() { b.shuttingDown = true }

// Shutdown stops replication and ISR changes. It mirrors ReplicaManager.shutdown.
func (b *Broker) Shutdown() {
	b.stopped = true
	for _, leader := range slices.Sorted(maps.Keys(b.fetchers)) {
		b.dropFetcher(leader)
	}
	b.proposals.shutdown(b)
}

// isBrokerEpochStale reports whether a request was meant for an earlier registration of this broker
// (KIP-380). A newer epoch is accepted, because the controller can see a registration before the
// broker receives ZooKeeper's response to it. It mirrors KafkaApis.isBrokerEpochStale.
func (b *Broker) isBrokerEpochStale(r request.ControlRequest) bool {
	if !b.env.Guard(env.GuardBrokerEpoch) {
		return false
	}
	own, requested := b.config.BrokerEpoch(), r.Header().BrokerEpoch
	if requested == kafka.UnknownBrokerEpoch || requested >= own {
		return false
	}
	b.trace.Read(b.path.Epoch().Path)
	b.trace.Emit("broker "+b.id, events.StaleBrokerEpoch{
		API: r.Kind(), Controller: r.Header().ControllerID,
		Epoch: state.TagZxid(requested), CurrentEpoch: state.TagZxid(own),
	})
	return true
}

// fenceStaleController reports whether a request comes from an outdated controller, and otherwise
// records its epoch. ReplicaManager makes this check in becomeLeaderOrFollower, stopReplicas and
// maybeUpdateMetadataCache.
func (b *Broker) fenceStaleController(r request.ControlRequest) bool {
	epoch, controller := r.Header().ControllerEpoch, r.Header().ControllerID
	if epoch < b.controllerEpoch {
		b.trace.Read(b.path.ControllerEpoch().Path)
		b.trace.Emit("broker "+b.id, events.StaleControllerEpoch{
			API: r.Kind(), Controller: controller, Epoch: epoch, CurrentEpoch: b.controllerEpoch,
		})
		return true
	}
	b.recordControllerEpoch(r)
	return false
}

// recordControllerEpoch remembers the controller epoch of a request if it is the highest so far.
func (b *Broker) recordControllerEpoch(r request.ControlRequest) {
	if epoch := r.Header().ControllerEpoch; epoch > b.controllerEpoch {
		b.controllerEpoch = epoch
		b.trace.Stage(b.path.ControllerEpoch().Set(epoch))
		b.trace.Emit("broker "+b.id, events.ControllerEpochRaised{Epoch: epoch, Controller: r.Header().ControllerID})
	}
}

// lock acquires the equivalent of ReplicaManager.replicaStateChangeLock. Only one thread runs at a
// time, but a handler yields when it reads from ZooKeeper.
func (b *Broker) lock() {
	for b.locked {
		b.env.Wait("replicas", func() bool { return !b.locked })
	}
	b.locked = true
}

func (b *Broker) unlock() { b.locked = false }

// nextRequestID returns a new request ID, such as "a1" for AlterIsr or "f2" for Fetch.
func (b *Broker) nextRequestID(prefix string) string {
	b.requestCount++
	return prefix + strconv.FormatInt(b.requestCount, 10)
}

// newConn returns the identifier of a new connection to a broker.
func (b *Broker) newConn(to kafka.Broker, purpose string) request.Conn {
	b.connectionCount++
	return request.Conn{To: to.ID, Address: b.endpoint(to), Purpose: purpose, Ordinal: b.connectionCount}
}

// endpoint returns a broker's inter-broker endpoint, falling back to its first endpoint.
func (b *Broker) endpoint(to kafka.Broker) kafka.Endpoint {
	for _, e := range to.Endpoints {
		if e.Listener == b.config.Listener {
			return e
		}
	}
	if len(to.Endpoints) > 0 {
		return to.Endpoints[0]
	}
	return kafka.Endpoint{}
}

// Dump writes the broker's replicas, metadata cache and logs to the state document.
func (b *Broker) Dump(d *state.Changes) {
	if b.controllerEpoch != 0 {
		d.Add(b.path.ControllerEpoch().Set(b.controllerEpoch))
	}
	for tp, p := range b.partitions {
		d.Add(p.changes(b.path.Replica(tp.String()))...)
	}
	for tp := range b.lagging {
		d.Add(b.path.Lagging().At(tp.String()).Set(true))
	}
	b.metadata.dump(b.path.Metadata(), d)
	b.disk.Dump(b.config.ID, d)
}
