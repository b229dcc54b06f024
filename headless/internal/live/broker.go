package live

// This file starts, stops and kills a single broker that runs in real time.

import (
	"fmt"
	"net"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/broker"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/server"
	"controllerscope/headless/internal/kafkawire"
	"controllerscope/headless/internal/redact"
	"controllerscope/headless/internal/zkreal"
)

// BrokerConfig configures a broker that runs in real time.
type BrokerConfig struct {
	ID       kafka.BrokerID
	Listener net.Listener      // a TCP listener, whose address is advertised
	Props    map[string]string // server.properties
	Address  zkreal.Address
	Dial     zkreal.Dialer // connects to ZooKeeper; nil means TCP
	Recorder *Recorder     // optional
	Observe  Observer
}

// Broker is a running broker process.
type Broker struct {
	*Process
	server     *server.Server
	zk         *connector
	net        *network
	wire       *kafkawire.Server
	done       chan struct{} // closed when the broker has exited
	exitReason string
}

// StartBroker starts a broker and returns without waiting for it to register in ZooKeeper.
func StartBroker(c BrokerConfig) *Broker {
	p := newProcess(c.ID.String(), c.Recorder, c.Observe)
	b := &Broker{
		Process: p,
		zk:      newConnector(p, c.Address, c.Dial),
		net:     newNetwork(p),
		done:    make(chan struct{}),
	}
	addr := c.Listener.Addr().(*net.TCPAddr)
	b.server = server.New(server.Config{
		ID:    c.ID,
		Props: c.Props,
		Disk:  broker.NewDisk(1),
		Endpoints: []kafka.Endpoint{{
			Listener: "PLAINTEXT",
			Protocol: "PLAINTEXT",
			Host:     addr.IP.String(),
			Port:     int32(addr.Port),
		}},
		PruneDeletedPartitions: true,
	}, p, b.zk, b.net)
	b.wire = kafkawire.NewServer(func(x kafkawire.IncomingRequest) { p.receive(b.server, c.ID, x) })
	p.beforeUnlock = b.checkExited
	go func() {
		if err := b.wire.Serve(c.Listener); err != nil {
			b.fail(err)
		}
	}()
	p.lock()
	defer p.unlock()
	p.withCursor(&cursor{thread: p.name}, b.server.Start)
	return b
}

// checkExited terminates the process if its server has exited. The caller must hold the lock.
func (b *Broker) checkExited() {
	if done, why := b.server.Exited(); done {
		b.exitReason = redact.Text(why)
		b.terminate()
	}
}

// terminate stops all threads, timers and connections. An open ZooKeeper session is left to expire.
// The caller must hold the lock.
func (b *Broker) terminate() {
	if b.exited {
		return
	}
	if b.Tracing() {
		b.withCursor(&cursor{thread: b.name, causes: b.last}, func() {
			b.Trace(env.TraceEvent{
				Kind:    env.BrokerState,
				Entity:  "broker " + b.name,
				Msg:     "world.process-ended",
				Args:    []env.Field{env.Arg("broker", b.name)},
				Changes: b.exitChanges(),
			})
		})
	}
	b.exit()
	b.net.abort()
	b.wire.Close()
	b.zk.abort()
	close(b.done)
}

// exitChanges returns the changes that clear the broker's in-memory state from the state document.
func (b *Broker) exitChanges() []env.Change {
	var out []env.Change
	for _, root := range []string{"ctl", "queue", "ctx", "metric", "batch", "channel", "handler",
		"config", "notices", "layers", "timer"} {
		out = append(out, env.Unset(root, b.name))
	}
	for _, part := range []string{"replica", "meta", "epoch", "controllerEpoch"} {
		out = append(out, env.Unset("broker", b.name, part))
	}
	return append(out, env.Set(int64(0), "broker", b.name, "state"), env.Set(false, "broker", b.name, "up"))
}

// fail terminates the broker after a fatal error.
func (b *Broker) fail(err error) {
	b.lock()
	defer b.unlock()
	if !b.exited {
		b.exitReason = fmt.Sprint(err)
		b.terminate()
	}
}

// Stop begins a graceful shutdown, like SIGTERM. Use Done to wait for it.
func (b *Broker) Stop() {
	b.runCallback(cursor{thread: b.name}, b.server.Stop)
}

// Kill terminates the broker immediately, like SIGKILL. Its ZooKeeper session is left to expire.
func (b *Broker) Kill() {
	b.lock()
	defer b.unlock()
	b.exitReason = "killed"
	b.terminate()
}

// Done returns a channel that is closed when the broker has exited.
func (b *Broker) Done() <-chan struct{} { return b.done }

// ExitReason returns the reason for an abnormal exit, or "" if there was none.
func (b *Broker) ExitReason() string {
	b.lock()
	defer b.unlock()
	return b.exitReason
}

// Inspect calls f with the process lock held. f must not block or retain the server.
func (b *Broker) Inspect(f func(*server.Server)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	f(b.server)
}
