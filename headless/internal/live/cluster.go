package live

// This file starts and stops a group of real-time brokers that share one ZooKeeper.

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/server"
	"controllerscope/core/scenario"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/zookeeper/zklocal"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/internal/zookeeper/zkserver"
)

// The ports that ZooKeeper and Kafka use by default.
const (
	UsualZooKeeperPort = 2181
	usualBrokerPort    = 9092
)

// Config configures a cluster.
type Config struct {
	Brokers    []kafka.BrokerID
	ZK         zkreal.Address    // without servers, the cluster runs an embedded ZooKeeper
	ZKListen   string            // HOST:PORT of the embedded ZooKeeper; "" picks a loopback port
	UsualPorts bool              // when picking ports, try 2181 and 9092 onward first
	ListenBase int               // by default, broker N listens on 127.0.0.1:ListenBase+N; 0 picks ports
	Props      map[string]string // server.properties, shared by all brokers

	// Ensemble, if set, runs the servers in ZK, so that commands can stop and start them. The caller
	// stops it after the cluster.
	Ensemble *zklocal.Ensemble

	// ControllerOnly runs the only entry of Brokers as a controller for real Kafka brokers.
	ControllerOnly bool
	// ShutDown, if set, asks the owner to call Stop because a real Kafka broker has joined. It must not block.
	ShutDown func(cause error)

	Racks   map[kafka.BrokerID]string // optional
	LogDirs map[kafka.BrokerID]int    // optional

	// Record, if set, creates the recorder. It is called after all other startup checks, so that a
	// failed start does not write a trace file.
	Record func() (*Recorder, error)
}

// DefaultConfig returns the configuration of brokers 0, 1 and 2 on an embedded ZooKeeper.
func DefaultConfig() Config {
	return Config{
		Brokers: []kafka.BrokerID{0, 1, 2},
		// With Kafka's default of 5 s, stopping a whole cluster is spent waiting for a controller.
		Props: map[string]string{"controlled.shutdown.retry.backoff.ms": "500"},
	}
}

// MaxBrokerID is Kafka's default reserved.broker.max.id.
const MaxBrokerID = 1000

// CheckBrokerIDs returns an error unless the IDs are distinct and from 0 to MaxBrokerID.
func CheckBrokerIDs(ids []kafka.BrokerID) error {
	for i, id := range ids {
		if id < 0 || id > MaxBrokerID {
			return fmt.Errorf(`invalid broker ID "%d" (want 0 to %d)`, id, MaxBrokerID)
		}
		if slices.Contains(ids[:i], id) {
			return fmt.Errorf("duplicate broker ID %d", id)
		}
	}
	return nil
}

// Check returns an error if the broker IDs or properties are invalid, or if two brokers want the same address.
func (config Config) Check() error {
	c := &Cluster{config: config}
	for _, id := range config.Brokers {
		c.machine(id)
	}
	return cmp.Or(CheckBrokerIDs(config.Brokers), checkListeners(c.machines))
}

// Cluster is a set of brokers in one OS process. It is safe for concurrent use. Call Stop to release
// its resources.
type Cluster struct {
	ZooKeeper zkreal.Address
	Recorder  *Recorder // nil unless Config.Record is set

	config     Config
	emulator   *zkserver.Server
	servers    *serverMonitor // nil unless ZooKeeper is a real ensemble
	peers      *peerMonitor   // nil if the cluster is controller-only
	usualPorts bool           // see claimsUsualPorts

	adminRequests atomic.Int32 // sent by commands
	inShell       atomic.Bool  // an interactive ZooKeeper shell has been started and not quit

	mu       sync.Mutex // acquired before the lock of any broker
	machines []*machine
	files    scenario.Files
	stopped  bool
}

// Open prepares ZooKeeper and binds the ports; StartBrokers comes next. The error wraps
// zkreal.ErrUnavailable if ZooKeeper is unreachable, ErrListen if a port cannot be bound, and
// zkreal.ErrForeignChroot, ErrRealBroker or both if the chroot is in use.
func Open(config Config) (*Cluster, error) {
	c := &Cluster{ZooKeeper: config.ZK, config: config, files: scenario.Files{}}
	for _, id := range config.Brokers {
		c.machine(id)
	}
	if err := c.open(); err != nil {
		return nil, errors.Join(err, c.Stop())
	}
	return c, nil
}

func (c *Cluster) open() (err error) {
	if err := c.config.Check(); err != nil {
		return err
	}
	if len(c.ZooKeeper.Servers) == 0 {
		if err := c.startEmulator(); err != nil {
			return fmt.Errorf("embedded ZooKeeper: %w; choose another --zk-listen", err)
		}
	}
	if err := c.claimChroot(); err != nil {
		return err
	}
	c.usualPorts = c.claimsUsualPorts()
	for _, m := range c.machines {
		if err := c.bind(m); err != nil {
			return err
		}
	}
	if c.config.Record != nil {
		c.Recorder, err = c.config.Record()
	}
	if err == nil && c.Recorder != nil {
		c.ZooKeeper.OnDataLoss = func() { c.Recorder.warn("dataLost") }
		c.Recorder.startObserver(c.ZooKeeper)
	}
	if err == nil && (c.config.Ensemble != nil || len(c.ZooKeeper.Servers) > 1) {
		c.servers = monitorServers(c)
	}
	if err == nil && !c.config.ControllerOnly {
		c.peers = monitorPeers(c)
	}
	return err
}

// joinsZooKeeper reports whether ZooKeeper was running before the cluster, and so may have other brokers.
func (c *Cluster) joinsZooKeeper() bool { return c.emulator == nil && c.config.Ensemble == nil }

// startEmulator serves the embedded ZooKeeper, whose root the cluster uses.
func (c *Cluster) startEmulator() error {
	address, err := net.ResolveTCPAddr("tcp", cmp.Or(c.config.ZKListen, hostPort(loopback, 0)))
	if err != nil {
		return err
	}
	var preferred int32
	if c.config.UsualPorts {
		preferred = UsualZooKeeperPort
	}
	host, _, _ := net.SplitHostPort(address.String())
	l, err := listen(host, int32(address.Port), preferred)
	if err != nil {
		return err
	}
	if host == "" || address.IP.IsUnspecified() {
		host = loopback
	}
	c.ZooKeeper = zkreal.Address{Servers: []string{hostPort(host, portOf(l))}}
	c.emulator = zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{})
	go c.emulator.Serve(l)
	return nil
}

func (c *Cluster) closeEmulator() error {
	if c.emulator == nil {
		return nil
	}
	return c.emulator.Close()
}

// Brokers returns the latest process of each broker that has been started, even if it has exited.
func (c *Cluster) Brokers() []*Broker {
	c.mu.Lock()
	defer c.mu.Unlock()
	var brokers []*Broker
	for _, m := range c.machines {
		if m.process != nil {
			brokers = append(brokers, m.process)
		}
	}
	return brokers
}

// ConnectString returns the cluster's zookeeper.connect, which zkCli also accepts.
func (c *Cluster) ConnectString() string {
	return strings.Join(c.ZooKeeper.Servers, ",") + c.ZooKeeper.Chroot
}

// BootstrapServers returns the first advertised address of each broker, as HOST:PORT.
func (c *Cluster) BootstrapServers() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	var servers []string
	for _, m := range c.machines {
		if len(m.advertised) > 0 {
			servers = append(servers, m.advertised[0].HostPort())
		}
	}
	return servers
}

// Controller returns the running broker that considers itself the active controller, or nil. If
// several do, it returns the one with the highest epoch.
func (c *Cluster) Controller() (controller *Broker) {
	epoch := int32(-1)
	for _, b := range c.Brokers() {
		b.Inspect(func(s *server.Server) {
			if !b.exited && s.State() == server.Running && s.Controller().IsActive() && s.Controller().Epoch() > epoch {
				controller, epoch = b, s.Controller().Epoch()
			}
		})
	}
	return controller
}

func (b *Broker) hasExited() bool {
	select {
	case <-b.done:
		return true
	default:
		return false
	}
}

// A stopping broker is killed after shutdownTimeout, or earlier if a periodic check finds it
// disconnected from ZooKeeper.
const (
	shutdownTimeout         = 2 * time.Minute
	connectionCheckInterval = 5 * time.Second
)

// Stop shuts down all brokers gracefully and waits for them. The controller goes last so that it
// can serve the others' controlled shutdown requests. A broker that cannot finish is killed, and
// the error then wraps zkreal.ErrUnavailable. It also reports ErrRealBroker, and events that the recorder
// could not pass on. Only the session of a broker that was killed or crashed is left to expire.
func (c *Cluster) Stop() error {
	c.mu.Lock()
	c.stopped = true
	c.mu.Unlock()
	c.releasePorts()
	c.servers.close()

	brokers, last := c.Brokers(), c.Controller()
	for _, b := range brokers {
		b.zk.setCut(false)
		b.setPaused(false)
		if c.servers.lacksMajority() && !b.hasExited() {
			b.Kill() // a controlled shutdown needs ZooKeeper, whose data is about to be discarded
		}
	}
	stop := func(b *Broker) error {
		return cmp.Or(b.stopAndWait(connectionCheckInterval), c.closeAbandonedSession(b))
	}
	var all sync.WaitGroup
	var realBroker error
	all.Go(func() { realBroker = c.peers.close() })
	errs := make([]error, len(brokers)+1)
	for i, b := range brokers {
		if b != last {
			all.Go(func() { errs[i] = stop(b) })
		}
	}
	all.Wait()
	if last != nil {
		errs[len(brokers)] = stop(last)
	}
	return errors.Join(realBroker, errors.Join(errs...), c.Recorder.finish(), c.closeEmulator())
}

// closeAbandonedSession closes the session of a broker that has exited without doing so. As in Kafka, that happens
// if it is stopped during its startup, or halts. Its registration would make the next start fail with NodeExists.
func (c *Cluster) closeAbandonedSession(b *Broker) error {
	session, reason := b.zk.latest(), b.ExitReason()
	if session == nil || session.ended.Load() || reason == killed || reason == crashed || c.servers.lacksMajority() {
		return nil
	}
	if err := zkreal.Expire(c.ZooKeeper, session.inner); err != nil {
		return fmt.Errorf("broker %s: %w", b.name, err)
	}
	return nil
}

func (b *Broker) stopAndWait(checkInterval time.Duration) error {
	b.Stop()
	check := time.NewTimer(checkInterval)
	limit := time.NewTimer(shutdownTimeout)
	defer check.Stop()
	defer limit.Stop()
	for {
		select {
		case <-b.done:
			return nil
		case <-check.C:
			if b.zk.connected() || b.zk.closedWhileConnected() {
				check.Reset(checkInterval)
				continue
			}
		case <-limit.C:
		}
		b.Kill()
		return fmt.Errorf("%w: broker %s could not shut down and was killed; its session is left to expire",
			zkreal.ErrUnavailable, b.name)
	}
}
