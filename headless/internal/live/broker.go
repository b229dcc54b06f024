package live

// This file starts, stops and kills a single broker that runs in real time.

import (
	"fmt"
	"net"
	"sync/atomic"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/broker"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/headless/internal/kafkawire"
	"controllerscope/headless/internal/live/controlleronly"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// BrokerConfig configures a broker that runs in real time.
type BrokerConfig struct {
	ID        kafka.BrokerID
	Listeners map[string]net.Listener // by listener name; the broker closes them when it exits
	Endpoints []kafka.Endpoint        // advertised
	Disk      *broker.Disk
	Props     map[string]string // server.properties
	Address   zkreal.Address
	Recorder  *Recorder // optional
	SkewMS    int64     // how far the wall clock is ahead

	ControllerOnly bool // see package controlleronly
}

// Broker is a running broker process.
type Broker struct {
	*Process
	ID         kafka.BrokerID
	server     *server.Server
	handler    request.Handler      // the server, possibly wrapped
	node       *controlleronly.Node // nil unless the broker is controller-only
	zk         *connector
	net        *network
	listeners  map[string]net.Listener
	wires      []*kafkawire.Server // one per listener
	done       chan struct{}       // closed when the broker has exited
	exitReason string
	summary    pendingSummary
	disk       *broker.Disk
	stopping   atomic.Bool // "broker stop" has been run
}

// StartBroker starts a broker and returns without waiting for it to register in ZooKeeper.
func StartBroker(c BrokerConfig) *Broker {
	p := newProcess(c.ID.String(), c.Recorder)
	p.skewMS = c.SkewMS
	b := &Broker{
		Process:   p,
		ID:        c.ID,
		disk:      c.Disk,
		listeners: c.Listeners,
		zk:        newConnector(p, c.Address, c.Props),
		net:       newNetwork(p),
		done:      make(chan struct{}),
	}
	config := server.Config{
		ID:                     c.ID,
		Props:                  c.Props,
		Rack:                   configdef.String(c.Props["broker.rack"]),
		Disk:                   c.Disk,
		Endpoints:              c.Endpoints,
		PruneDeletedPartitions: true,
		ControllerOnly:         c.ControllerOnly,
	}
	if c.ControllerOnly {
		b.node = b.newNode()
		b.server = server.New(config, b.node.Env(), b.node, b.node)
		b.handler = b.node.Handler(b.server)
	} else {
		b.server = server.New(config, p, b.zk, b.net)
		b.handler = b.server
	}
	p.beforeUnlock = b.checkExited
	p.lock()
	defer p.unlock()
	for name, listener := range c.Listeners {
		b.serve(name, listener)
	}
	p.withCursor(&cursor{thread: p.name}, b.server.Start)
	return b
}

// serve handles the requests that arrive on a listener. The caller must hold the lock.
func (b *Broker) serve(name string, listener net.Listener) {
	wire := kafkawire.NewServer(func(x kafkawire.IncomingRequest) { b.receive(b.handler, x) })
	wire.Listener = name
	if b.node != nil {
		wire.Relay = b.newRelay(name).Respond
	}
	wire.Refused = func(r kafkawire.Refusal) {
		// The log omits repeated notices, so this one leaves out details that vary with each retry.
		b.recorder.Notify(Notice{Key: "refused." + string(r.Reason), Args: []any{"api", r.API}, Warning: true})
	}
	b.wires = append(b.wires, wire)
	go func() {
		if err := wire.Serve(listener); err != nil {
			b.fail(err)
		}
	}()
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
				Data:    events.ProcessExited{Broker: b.ID},
				Entity:  "broker " + b.name,
				Changes: state.ProcessExit(b.name, b.exitReason == killed || b.exitReason == crashed),
			})
		})
	}
	b.recorder.abandonRequests(b.name)
	b.exit()
	b.net.abort()
	for _, wire := range b.wires {
		wire.Close()
	}
	for _, listener := range b.listeners {
		listener.Close() // Serve may not have run yet, and a restart needs the port at once.
	}
	b.zk.abort()
	close(b.done)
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
func (b *Broker) Kill() { b.kill(killed, nil) }

func (b *Broker) kill(reason string, causes causeList) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.exited {
		b.exitReason, b.last = reason, causes
		b.terminate()
	}
}

// The exit reasons of a broker that was terminated on purpose.
const (
	killed  = "killed"  // by Kill or "broker kill"
	crashed = "crashed" // by "broker crash"
)

// setPaused freezes or resumes the broker's threads and ZooKeeper heartbeats, like SIGSTOP and
// SIGCONT.
func (b *Broker) setPaused(paused bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.paused = paused && !b.exited
	b.zk.setFrozen(b.paused)
	b.wake.Broadcast()
}

// Done returns a channel that is closed when the broker has exited.
func (b *Broker) Done() <-chan struct{} { return b.done }

// ExitReason returns the reason for an abnormal exit, or "" if there was none.
func (b *Broker) ExitReason() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.exitReason
}

// Inspect calls f with the process lock held. f must not block or retain the server.
func (b *Broker) Inspect(f func(*server.Server)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	f(b.server)
}
