// Package server assembles a Kafka 2.8.2 process from a ZooKeeper client, a broker, a controller,
// the dynamic config manager and the request handlers. It implements startup, shutdown and request
// dispatch, like Kafka's KafkaServer and KafkaApis.
//
// A Server reaches the outside world only through env.Env, zk.Connector and request.Transport, so
// the same code runs in the simulation and against a real ZooKeeper ensemble.
//
// Its main threads are named startup, shutdown, controller, config, feature and zk-reinit. Each
// request that can block gets a thread named api-N.
package server

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/admin"
	"controllerscope/core/kafka/broker"
	"controllerscope/core/kafka/controller"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// Config holds the settings of a server.
type Config struct {
	ID        kafka.BrokerID
	Endpoints []kafka.Endpoint  // advertised listeners
	Rack      string            // broker.rack, "" for none
	Props     map[string]string // the remaining server.properties
	Disk      *broker.Disk      // persists across restarts
	// Registered, if set, is called with the broker epoch after each registration.
	Registered func(epoch int64)
	// PruneDeletedPartitions is passed on to controller.Config.
	PruneDeletedPartitions bool
	// ControllerOnly runs a controller that is not also a broker, which Kafka cannot do. The server
	// does not register, skips controlled shutdown, and serves admin requests from the controller
	// cache. Making it reachable is up to the caller.
	ControllerOnly bool
}

// State is a broker's life cycle state. It mirrors org.apache.kafka.metadata.BrokerState.
type State int8

// The values are those of Kafka's BrokerState metric.
const (
	NotRunning                State = 0
	Starting                  State = 1
	Recovery                  State = 2
	Running                   State = 3
	PendingControlledShutdown State = 6
	ShuttingDown              State = 7
)

var stateNames = map[State]string{
	NotRunning:                "NOT_RUNNING",
	Starting:                  "STARTING",
	Recovery:                  "RECOVERY",
	Running:                   "RUNNING",
	PendingControlledShutdown: "PENDING_CONTROLLED_SHUTDOWN",
	ShuttingDown:              "SHUTTING_DOWN",
}

// StateNames returns Kafka's names for all states.
func StateNames() []string { return slices.Sorted(maps.Values(stateNames)) }

// String returns Kafka's name for the state.
func (s State) String() string { return stateNames[s] }

// Server is one Kafka process. It mirrors KafkaServer and cannot be restarted after it exits.
type Server struct {
	config      Config
	settings    settings
	settingsErr error // reported at startup
	env         env.Env
	id          string
	info        zkdata.BrokerInfo

	zk              *zkclient.Client
	broker          *broker.Broker
	controller      *controller.Controller
	configManager   *dynconfig.Manager
	changeListeners []*dynconfig.SecurityListener // for ACLs and delegation tokens, if enabled
	features        *featureListener
	dynamic         dynamicConfig
	passwords       *dynconfig.PasswordEncoder
	clusterID       string
	admin           *admin.Manager
	net             request.Transport

	state           State
	up              bool
	epoch           int64 // broker epoch; 0 until registered
	exited          bool
	exitReason      string // empty after a clean shutdown
	starting        bool
	startupComplete bool
	stopping        bool

	// These flags record which components have started, so that shutdown stops only those.
	featuresUp, brokerUp, controllerUp, configUp bool

	processing   bool            // accepting requests
	waiting      []queuedRequest // received during startup
	handlers     map[string]bool // names of the running api threads
	requestCount int64
}

// New returns a server that has not been started. Invalid properties make its startup fail; use
// CheckProps to detect them earlier.
func New(cfg Config, e env.Env, conn zk.Connector, net request.Transport) *Server {
	parsed, err := parseSettings(cfg.Props)
	s := &Server{
		config:      cfg,
		settings:    parsed,
		settingsErr: err,
		env:         e,
		id:          cfg.ID.String(),
		net:         net,
		handlers:    map[string]bool{},
		info:        zkdata.DefaultBrokerInfo(kafka.Broker{ID: cfg.ID, Endpoints: cfg.Endpoints, Rack: cfg.Rack}),
	}
	if parsed.protocol < kafka.V2_7_IV0 {
		s.info.Version = 4
	}
	s.zk = zkclient.New(e, conn, zkclient.Options{Client: s.id, TimeoutMS: parsed.sessionTimeoutMS,
		ConnectionTimeoutMS: parsed.connectTimeoutMS, MaxInFlight: parsed.maxInFlight})
	s.features = &featureListener{env: e, zk: s.zk, version: -1, onFatal: s.fatal}
	var isrs broker.ISRStore
	if parsed.protocol < kafka.V2_7_IV2 {
		isrs = isrStore{s.zk, parsed.order}
	}
	s.configManager = dynconfig.New(e, s.zk, cfg.ID, s.configHandlers(), cfg.Disk.HasTopic)
	s.broker = broker.New(broker.Config{
		ID:                  cfg.ID,
		Listener:            parsed.listener,
		ReplicaLagTimeMaxMS: parsed.lagTimeMaxMS,
		FetchBackoffMS:      parsed.fetchBackoffMS,
		SocketTimeoutMS:     parsed.socketTimeoutMS,
		Fetching:            parsed.autoAlterIsr,
		BrokerEpoch:         s.Epoch,
		TopicConfig:         s.readTopicConfig,
		SetLogConfig:        s.configManager.SetLogConfig,
		MinISR:              s.minISR,
		ISRs:                isrs,
		LogDirFailed:        func() error { return s.zk.PropagateLogDirEvent(cfg.ID) },
		Halt:                s.markExited,
	}, e, net, cfg.Disk)
	s.controller = controller.New(controller.Config{
		BrokerID:                            cfg.ID,
		Protocol:                            parsed.protocol,
		Listener:                            parsed.listener,
		AutoLeaderRebalance:                 parsed.autoRebalance,
		LeaderImbalancePercentage:           parsed.imbalancePercent,
		LeaderImbalanceCheckIntervalSeconds: parsed.imbalanceSeconds,
		UncleanLeaderElection:               parsed.unclean,
		DeleteTopic:                         parsed.deleteTopic,
		Order:                               parsed.order,
		RegisterBroker:                      s.register,
		PruneDeletedPartitions:              cfg.PruneDeletedPartitions,
		FeatureVersion:                      func() int32 { return s.features.version },
	}, e, s.zk, net)
	s.passwords = s.passwordEncoder("password.encoder.secret")
	s.changeListeners = dynconfig.NewSecurityListeners(e, s.zk, cfg.ID, cfg.Props)
	s.admin = admin.New(admin.Config{
		BrokerID:          cfg.ID,
		NumPartitions:     parsed.numPartitions,
		ReplicationFactor: parsed.replicationFactor,
		DeleteTopic:       parsed.deleteTopic,
		TimeoutMS:         parsed.requestTimeoutMS,
		TopicIDs:          parsed.protocol >= kafka.V2_8_IV0,
		QueuedForDeletion: s.controller.IsQueuedUpForDeletion,
		ValidateBroker:    s.validateBroker,
		Levels:            s.Levels,
		Passwords:         s.passwords,
	}, e, s.zk, s.metadataCache())
	return s
}

// metadataCache returns the view of the cluster on which admin requests are based.
func (s *Server) metadataCache() admin.MetadataCache {
	if s.config.ControllerOnly {
		return s.controller.Metadata()
	}
	return s.broker
}

// Start begins startup on a new thread and returns immediately.
func (s *Server) Start() {
	s.up, s.starting = true, true
	path := state.Broker(s.id)
	minISR, hasMinISR := s.config.Props["min.insync.replicas"]
	s.setState(Starting, path.Up().Set(true), path.ExitReason().Unset(), path.Crashed().Unset(),
		path.MinISR().SetIf(hasMinISR, minISR))
	s.env.Go("startup", s.startup)
}

// Stop begins shutdown on a new thread, like SIGTERM. As in Kafka, a server that is still starting
// exits without cleanup, so its ZooKeeper session remains until it expires.
func (s *Server) Stop() {
	if s.starting {
		s.markExited("Kafka server is still starting up, cannot shut down!")
		return
	}
	s.runShutdownHook("")
}

// fatal is like Stop, but records err as the exit reason. It mirrors the handling of FatalExitError
// in ShutdownableThread.run.
func (s *Server) fatal(err error) {
	if s.starting {
		s.markExited(err.Error())
		return
	}
	s.runShutdownHook(err.Error())
}

// runShutdownHook starts the shutdown thread unless the server is already stopping.
func (s *Server) runShutdownHook(reason string) {
	if !s.exited && !s.stopping {
		s.env.Go("shutdown", func() { s.shutdown(); s.markExited(reason) })
	}
}

// Exited reports whether the server has exited, and why. The reason is empty after a clean
// shutdown.
func (s *Server) Exited() (done bool, reason string) { return s.exited, s.exitReason }

// State returns the broker's life cycle state.
func (s *Server) State() State { return s.state }

// Epoch returns the broker epoch, or 0 if the broker has not registered.
func (s *Server) Epoch() int64 { return s.epoch }

// Registration returns the broker's current endpoints, rack and features.
func (s *Server) Registration() zkdata.BrokerInfo { return s.info }

// ControllerID returns the controller according to the metadata cache, as reported to clients.
func (s *Server) ControllerID() kafka.BrokerID { return s.broker.ActiveController() }

// Controller returns the server's controller, which exists even when it is not the active one.
func (s *Server) Controller() *controller.Controller { return s.controller }

// Broker returns the server's replica manager and metadata cache.
func (s *Server) Broker() *broker.Broker { return s.broker }

// Config returns the server's dynamic config manager.
func (s *Server) Config() *dynconfig.Manager { return s.configManager }

func (s *Server) setState(next State, changes ...state.Change) {
	s.state = next
	s.trace("broker "+s.id, events.BrokerStateChanged{State: next.String(), Value: int64(next)},
		append(state.Changes{state.Broker(s.id).State().Set(int64(next))}, changes...)...)
}

func (s *Server) trace(entity string, data events.Event, changes ...state.Change) {
	if s.env.Tracing() {
		s.env.Trace(env.TraceEvent{Data: data, Entity: entity, Changes: changes})
	}
}

// register creates /brokers/ids/ID and stores its czxid as the broker epoch. It runs at startup and
// again after a session expires (KafkaController.processRegisterBrokerAndReelect).
func (s *Server) register() (int64, error) {
	if s.config.ControllerOnly {
		return 0, nil
	}
	epoch, err := s.zk.RegisterBroker(s.info)
	if err != nil {
		return 0, err
	}
	s.epoch = epoch
	if s.config.Registered != nil {
		s.config.Registered(epoch)
	}
	tagged := state.TagZxid(epoch)
	s.trace("broker "+s.id, events.BrokerRegistered{Epoch: tagged, DeletionDisabled: !s.settings.deleteTopic},
		state.Broker(s.id).Epoch().Set(tagged))
	return epoch, nil
}

// readTopicConfig reads the config for a log. Kafka 2.8.2 gives up if the session expires during the read.
func (s *Server) readTopicConfig(topic string) (map[string]string, error) {
	config, err := s.zk.GetEntityConfigs(zkdata.ConfigTypeTopics, topic)
	if s.fixLogConfig(err) {
		return s.readTopicConfig(topic)
	}
	return config, err
}

// markExited records that the process has exited. It releases nothing; whatever runs the server
// checks Exited and cleans up.
func (s *Server) markExited(reason string) {
	if s.exited {
		return
	}
	s.exited, s.exitReason, s.processing, s.up = true, reason, false, false
	s.state = NotRunning
	path := state.Broker(s.id)
	s.trace("broker "+s.id, events.BrokerShutDown{Error: reason},
		path.Up().Set(false), path.ExitReason().SetIf(reason != "", reason), path.State().Set(int64(NotRunning)))
}

// Dump writes the state of the server and all its components to the state document.
func (s *Server) Dump(d *state.Changes) {
	path := state.Broker(s.id)
	minISR, hasMinISR := s.config.Props["min.insync.replicas"]
	d.Add(path.State().Set(int64(s.state)),
		path.Up().Set(s.up),
		path.MinISR().SetIf(hasMinISR, minISR),
		path.Epoch().SetIf(s.epoch != 0, state.TagZxid(s.epoch)),
		path.ExitReason().SetIf(s.exitReason != "", s.exitReason))
	s.broker.Dump(d)
	s.zk.Dump(d)
	s.controller.Dump(d)
	s.configManager.Dump(d)
	for _, c := range s.changeListeners {
		c.Dump(d)
	}
	s.dumpLayers(d)
}

// isrStore implements broker.ISRStore on ZooKeeper, for inter-broker protocols before 2.7-IV2.
type isrStore struct {
	zk    *zkclient.Client
	order kafka.Order
}

// UpdateISR conditionally writes a partition's state, without a controller epoch check. After
// BADVERSION it compares the stored state with l, because an earlier attempt may have succeeded and
// lost its response. It mirrors ReplicationUtils.updateLeaderAndIsr and checkLeaderAndIsrZkData.
func (s isrStore) UpdateISR(tp kafka.TopicPartition, l kafka.Leadership) (version int32, updated bool, err error) {
	path := zkdata.TopicPartitionStatePath(tp)
	same := func() (bool, int32, error) {
		found, ok, err := s.zk.GetTopicPartitionState(tp)
		expected := l
		expected.ZkVersion = found.ZkVersion
		if err != nil || !ok || found.ControllerEpoch != l.ControllerEpoch ||
			!found.LeaderAndIsr.Equal(expected.LeaderAndIsr) {
			return false, zkclient.UnknownVersion, err
		}
		return true, found.ZkVersion, nil
	}
	updated, version, err = s.zk.ConditionalUpdatePath(path, zkdata.EncodeTopicPartitionState(l), l.ZkVersion, same)
	return version, updated, err
}

// PropagateIsrChanges creates a znode under /isr_change_notification.
func (s isrStore) PropagateIsrChanges(tps []kafka.TopicPartition) error {
	return s.zk.PropagateIsrChanges(s.order.IsrChangeSet(tps))
}
