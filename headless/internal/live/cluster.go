package live

// This file starts and stops a group of real-time brokers that share one ZooKeeper.

import (
	"errors"
	"fmt"
	"net"
	"strconv"
	"sync"
	"time"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/server"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/zkreal"
	"controllerscope/headless/internal/zkserver"
)

// ErrListen indicates that a broker in the cluster could not bind its port.
var ErrListen = errors.New("cannot listen")

// Config configures a cluster.
type Config struct {
	Brokers    []kafka.BrokerID
	ZK         string            // ZooKeeper connect string; "" starts an in-process emulator
	ListenBase int               // broker N listens on 127.0.0.1:ListenBase+N; 0 picks free ports
	Props      map[string]string // server.properties, shared by all brokers
	// Record, if set, creates the recorder. It is called after all other startup checks, so that a
	// failed start does not write a trace file.
	Record func() (*Recorder, error)
	// Observe, if set, receives every broker's trace events as described for [Observer]. Different
	// brokers call it concurrently.
	Observe func(broker kafka.BrokerID, thread string, event env.TraceEvent)
}

// Cluster is a set of brokers in one OS process. Call Stop to release its resources.
type Cluster struct {
	Brokers  []*Broker
	Recorder *Recorder // nil unless Config.Record is set
	emulator *zkserver.Server
}

// Start prepares ZooKeeper, binds the ports and starts the brokers. The error wraps
// zkreal.ErrUnavailable if ZooKeeper is unreachable, or ErrListen if a port cannot be bound.
func Start(c Config) (*Cluster, error) {
	if err := server.CheckProps(c.Props); err != nil {
		return nil, err
	}
	cluster := &Cluster{}
	address, dial, err := cluster.prepareZooKeeper(c.ZK)
	if err != nil {
		return nil, err
	}
	listeners, err := listen(c)
	if err == nil && c.Record != nil {
		if cluster.Recorder, err = c.Record(); err != nil {
			closeAll(listeners)
		}
	}
	if err != nil {
		return nil, errors.Join(err, cluster.closeEmulator())
	}
	for i, id := range c.Brokers {
		var observe Observer
		if c.Observe != nil {
			observe = func(thread string, event env.TraceEvent) { c.Observe(id, thread, event) }
		}
		cluster.Brokers = append(cluster.Brokers, StartBroker(BrokerConfig{
			ID:       id,
			Listener: listeners[i],
			Props:    c.Props,
			Address:  address,
			Dial:     dial,
			Recorder: cluster.Recorder,
			Observe:  observe,
		}))
	}
	return cluster, nil
}

// prepareZooKeeper claims the chroot on a real ensemble, or starts the emulator if connect is
// empty. The emulator is reached through a pipe, so its address is only a placeholder.
func (c *Cluster) prepareZooKeeper(connect string) (zkreal.Address, zkreal.Dialer, error) {
	if connect != "" {
		a, err := zkreal.ParseAddress(connect)
		if err == nil {
			err = zkreal.Prepare(a, nil)
		}
		return a, nil, err
	}
	c.emulator = zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{})
	return zkreal.Address{Servers: []string{"127.0.0.1:2181"}},
		func(string, string, time.Duration) (net.Conn, error) { return c.emulator.Dial() }, nil
}

func (c *Cluster) closeEmulator() error {
	if c.emulator == nil {
		return nil
	}
	return c.emulator.Close()
}

// listen binds one port per broker. On error it releases those already bound.
func listen(c Config) ([]net.Listener, error) {
	var out []net.Listener
	for _, id := range c.Brokers {
		port := 0
		if c.ListenBase != 0 {
			port = c.ListenBase + int(id)
		}
		l, err := net.Listen("tcp", net.JoinHostPort("127.0.0.1", strconv.Itoa(port)))
		if err != nil {
			closeAll(out)
			return nil, fmt.Errorf("broker %d: %w: %v; choose another --listen-base", id, ErrListen, err)
		}
		out = append(out, l)
	}
	return out, nil
}

func closeAll(listeners []net.Listener) {
	for _, l := range listeners {
		l.Close()
	}
}

// Controller returns a running broker that considers itself the active controller, or nil.
func (c *Cluster) Controller() *Broker {
	for _, b := range c.Brokers {
		active := false
		b.Inspect(func(s *server.Server) { active = s.Controller().IsActive() && s.State() == server.Running })
		if active && !b.hasExited() {
			return b
		}
	}
	return nil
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
// the error then wraps zkreal.ErrUnavailable.
func (c *Cluster) Stop() error {
	last := c.Controller()
	var all sync.WaitGroup
	errs := make([]error, len(c.Brokers)+1)
	for i, b := range c.Brokers {
		if b != last {
			all.Go(func() { errs[i] = b.stopAndWait() })
		}
	}
	all.Wait()
	if last != nil {
		errs[len(c.Brokers)] = last.stopAndWait()
	}
	return errors.Join(errors.Join(errs...), c.closeEmulator())
}

func (b *Broker) stopAndWait() error {
	b.Stop()
	check := time.NewTimer(connectionCheckInterval)
	limit := time.NewTimer(shutdownTimeout)
	defer check.Stop()
	defer limit.Stop()
	for {
		select {
		case <-b.done:
			return nil
		case <-check.C:
			if b.zk.connected() {
				check.Reset(connectionCheckInterval)
				continue
			}
		case <-limit.C:
		}
		b.Kill()
		return fmt.Errorf("%w: broker %s could not shut down and was killed; its session is left to expire",
			zkreal.ErrUnavailable, b.name)
	}
}
