package live

// This file keeps what survives the restart of a broker, and starts broker processes from it.

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"
	"time"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/broker"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/server"
	"controllerscope/core/locale"
	"controllerscope/core/zk"
)

// machine is a broker's host. It is guarded by Cluster.mu.
type machine struct {
	id         kafka.BrokerID
	props      map[string]string
	listenBase int
	disk       *broker.Disk
	skewMS     int64                   // how far the wall clock is ahead
	ports      map[string]int32        // by listener name: the port to try first
	listeners  map[string]net.Listener // by name: bound for the next process
	advertised []kafka.Endpoint
	process    *Broker // the latest one, which may have exited; nil before the first start
}

// properties returns a copy of the broker's server.properties.
func (m *machine) properties() map[string]string {
	props := maps.Clone(m.props)
	addDefaultListener(props, m.id, m.listenBase)
	return props
}

// machine returns the machine of a broker, and adds one if the ID is new. c.mu must be held.
func (c *Cluster) machine(id kafka.BrokerID) *machine {
	if i := slices.IndexFunc(c.machines, func(m *machine) bool { return m.id == id }); i >= 0 {
		return c.machines[i]
	}
	m := &machine{
		id:         id,
		props:      map[string]string{},
		listenBase: c.config.ListenBase,
		disk:       broker.NewDisk(c.config.LogDirs[id]),
		ports:      map[string]int32{},
	}
	maps.Copy(m.props, c.config.Props)
	if rack := c.config.Racks[id]; rack != "" {
		m.props["broker.rack"] = rack
	}
	c.machines = append(c.machines, m)
	return m
}

// broker returns the latest process of a broker, or nil if there has been none.
func (c *Cluster) broker(id kafka.BrokerID) *Broker {
	for _, b := range c.Brokers() {
		if b.ID == id {
			return b
		}
	}
	return nil
}

func (c *Cluster) brokerIDs() (ids []kafka.BrokerID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range c.machines {
		ids = append(ids, m.id)
	}
	return ids
}

// StartBrokers starts brokers and waits until they are running. The first one gets a head start, so
// that it becomes the controller of a new cluster. An ID that is not in Config.Brokers adds a broker.
func (c *Cluster) StartBrokers(ctx context.Context, ids ...kafka.BrokerID) error {
	defer c.releasePorts()
	var started []*Broker
	for i, id := range ids {
		b, err := c.launch(id)
		if err == nil && i == 0 {
			err = b.awaitStartup(ctx)
		}
		if err != nil {
			return err
		}
		started = append(started, b)
	}
	for _, b := range started {
		if err := b.awaitStartup(ctx); err != nil {
			return err
		}
	}
	return nil
}

// releasePorts closes the listeners of the brokers that were not started, on which a client would
// hang.
func (c *Cluster) releasePorts() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, m := range c.machines {
		m.unbind()
	}
}

var errStopped = locale.NewMessage("live.stopping")

// launch starts a process on a broker's machine without waiting for it.
func (c *Cluster) launch(id kafka.BrokerID) (*Broker, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.stopped {
		return nil, errStopped
	}
	if c.config.ControllerOnly && id != c.config.Brokers[0] {
		return nil, locale.NewMessage("live.runsNoBrokers", "broker", id)
	}
	m := c.machine(id)
	if m.process != nil && !m.process.hasExited() {
		return nil, fmt.Errorf("broker %d is already running", id)
	}
	if err := c.bind(m); err != nil {
		return nil, err
	}
	props := m.properties()
	props[dynconfig.AdvertisedListeners] = formatEndpoints(m.advertised)
	m.disk.Restart()
	m.process = StartBroker(BrokerConfig{
		ID:        id,
		Listeners: m.listeners,
		Endpoints: m.advertised,
		Props:     props,
		Disk:      m.disk,
		Address:   c.ZooKeeper,
		Recorder:  c.Recorder,
		SkewMS:    m.skewMS,

		ControllerOnly: c.config.ControllerOnly,
	})
	m.listeners = nil
	return m.process, nil
}

// claimsUsualPorts reports whether the brokers should try Kafka's usual ports. A cluster takes them
// only if all are free, because one free port may be that of another cluster's stopped broker, whose
// requests would then arrive here. That check cannot protect a process with a single broker, so one
// that joins an external ZooKeeper leaves them alone, as does a controller-only node.
func (c *Cluster) claimsUsualPorts() bool {
	const usualBrokers = 3
	if !c.config.UsualPorts || c.config.ControllerOnly || c.joinsZooKeeper() && len(c.machines) == 1 {
		return false
	}
	for i := range int32(max(usualBrokers, len(c.machines))) {
		if inUse(loopback, usualBrokerPort+i) {
			return false
		}
	}
	return true
}

// bind opens a machine's listeners.
func (c *Cluster) bind(m *machine) error {
	if c.usualPorts && len(m.ports) == 0 {
		m.ports["PLAINTEXT"] = usualBrokerPort + int32(slices.Index(c.machines, m))
	}
	return m.bind()
}

// awaitStartup waits until the broker is running, and fails if it exits instead.
func (b *Broker) awaitStartup(ctx context.Context) error {
	err := poll(ctx, func() bool { return b.hasExited() || b.status().State == server.Running })
	if reason := b.ExitReason(); reason != "" {
		if strings.Contains(reason, zk.NodeExists.Error()) {
			reason += "; another process has this broker ID, or a killed one's session has not expired yet"
		}
		return because(locale.NewMessage("live.exited", "broker", b.ID), errors.New(reason))
	}
	return err
}

const pollInterval = 20 * time.Millisecond

// poll waits until done returns true or ctx ends.
func poll(ctx context.Context, done func() bool) error {
	for !done() {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(pollInterval):
		}
	}
	return nil
}
