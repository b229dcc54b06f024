package sim

import (
	"container/heap"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/controller"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zktree"
)

// This file turns the ZooKeeper tree of a cluster into a running simulation of that cluster.

// Load returns a simulation of the cluster that a tree was dumped from. The tree determines the
// brokers, so cfg.Setup supplies only properties. Loading is not traced; see Simulation.Record.
//
// Simply starting brokers on the tree would restart the cluster, which moves leaders, cures some
// incidents and fails on znodes that a running cluster survives. Instead, the registered brokers start
// on an empty ZooKeeper and are handed their state, and the tree is filled in without firing watches.
//
// The controller's memory is not in the tree, so the same broker rebuilds it by a failover with the
// same epoch. Nothing else acts on the tree: loading takes no virtual time, so no timer fires, and if
// there is no /controller, the election is left pending.
func Load(cfg Config, tree zktree.Tree) (*Simulation, error) {
	store, ok := cfg.Store.(zk.Restorer)
	if !ok {
		return nil, locale.NewMessage("sim.loadNeedsEmulator")
	}
	cluster := decodeCluster(tree)
	setup, err := cluster.setup(cfg.Setup.Props)
	if err != nil {
		return nil, err
	}
	sim := New(Config{Setup: setup, Seed: cfg.Seed, Store: cfg.Store, MaxPartitions: cfg.MaxPartitions})
	l := loader{sim, store, cluster, map[zk.SessionID]*session{}}

	// decodeCluster (load_tree.go) has split the znodes by the step before which they must exist.
	sim.loading = true
	l.restore(cluster.beforeStartup)
	l.startBrokers()
	l.restoreReplicas()
	l.restore(cluster.beforeFailover)
	l.startControllers()
	l.restore(cluster.afterFailover)
	sim.loading = false
	clear(sim.held) // releases the controller threads that startBrokers suspended
	sim.unblock()
	if sim.err != nil {
		return nil, locale.Join(sim.err, sim.Close())
	}
	return sim, nil
}

// loader performs the steps of Load. They report errors through Simulation.fail.
type loader struct {
	sim      *Simulation
	store    zk.Restorer
	cluster  *dumpedCluster
	sessions map[zk.SessionID]*session // the simulated session for each ephemeral owner in the tree
}

// settle runs everything that does not have to wait for a timer.
func (l loader) settle() { l.sim.fail(l.sim.Advance(0)) }

func controllerThread(id kafka.BrokerID) string { return id.String() + ".controller" }

// startBrokers starts the live brokers, but keeps them from electing a controller.
func (l loader) startBrokers() {
	for id, m := range l.sim.brokers {
		m.proc = &process{sim: l.sim, name: id.String(), dead: true} // shown as down, not as never started
	}
	for _, id := range l.cluster.liveBrokers() {
		m := l.sim.brokers[id]
		l.sim.held[controllerThread(id)] = true
		l.sim.boot(m)
		l.settle()
		if !l.sim.Started(id) {
			l.sim.fail(locale.NewMessage("sim.cannotStart", "broker", id, "reason", m.exitReason))
			return
		}
		l.sessions[l.cluster.live[id].session] = m.proc.session()
	}
}

// restoreReplicas gives every broker its logs, and every live one its configs, metadata and roles.
// Brokers keep serving without a controller, so this cannot be left to the failover.
func (l loader) restoreReplicas() {
	metadata := l.metadata()
	hosted := map[kafka.BrokerID][]int{}
	for i, p := range l.cluster.partitions {
		for _, id := range p.Assignment.Replicas {
			hosted[id] = append(hosted[id], i)
		}
	}
	for _, id := range l.sim.Brokers() {
		m := l.sim.brokers[id]
		roles := request.LeaderAndIsr{Control: metadata.Control}
		roles.Partitions = slices.Grow(roles.Partitions, len(hosted[id]))
		for _, i := range hosted[id] {
			m.disk.AddLog(l.cluster.partitions[i].TopicPartition)
			roles.Partitions = append(roles.Partitions, l.cluster.partitions[i])
		}
		if m.server != nil {
			m.proc.Go("startup", func() { l.restoreBroker(m, metadata, roles) })
		}
	}
	l.settle()
}

func (l loader) restoreBroker(m *machine, metadata request.UpdateMetadata, roles request.LeaderAndIsr) {
	b := m.server.Broker()
	b.SetLagging(l.cluster.lagging(m.ID, roles.Partitions), true)
	b.HandleUpdateMetadata(metadata)
	b.HandleLeaderAndIsr(roles)
	for _, config := range l.cluster.configs {
		// A running broker logs an invalid config and carries on.
		_ = m.server.Config().Apply(config.entityType, config.entity, config.values)
	}
}

// metadata returns a request that fills a metadata cache with the state in the tree.
func (l loader) metadata() request.UpdateMetadata {
	c := l.cluster
	r := request.UpdateMetadata{
		Control: request.Control{
			ControllerID:    c.controller,
			ControllerEpoch: c.highestEpoch,
			BrokerEpoch:     kafka.UnknownBrokerEpoch,
		},
		Partitions: make([]request.UpdateMetadataPartition, len(c.partitions)),
	}
	for _, id := range c.liveBrokers() {
		m := l.sim.brokers[id]
		r.LiveBrokers = append(r.LiveBrokers, kafka.Broker{ID: id, Endpoints: m.Endpoints, Rack: m.Rack})
	}
	for i, p := range c.partitions {
		r.Partitions[i] = request.UpdateMetadataPartition{
			TopicPartition:  p.TopicPartition,
			TopicID:         p.TopicID,
			ControllerEpoch: p.ControllerEpoch,
			LeaderAndIsr:    p.LeaderAndIsr,
			Replicas:        p.Assignment.Replicas,
			Offline:         slices.DeleteFunc(slices.Clone(p.Assignment.Replicas), c.isLive),
		}
	}
	return r
}

// startControllers lets the brokers find out who the controller is, if /controller exists.
func (l loader) startControllers() {
	node, exists := l.cluster.tree.Find(zkdata.ControllerPath)
	if !exists || l.sim.err != nil {
		return
	}
	if l.cluster.isLive(l.cluster.controller) && l.cluster.live[l.cluster.controller].session == node.Owner {
		if !l.reelect(l.sim.brokers[l.cluster.controller]) {
			return
		}
	} else {
		l.restore(zktree.Tree{node}) // no broker won this znode in an election, and it blocks them all
	}
	clear(l.sim.held)
	l.sim.unblock()
	l.settle()
}

// reelect repeats the controller's election and reports whether its failover succeeded. If not, the
// controller is stopped before it forces new elections, which could go on forever.
func (l loader) reelect(m *machine) bool {
	l.restore(zktree.Tree{l.cluster.epochBeforeElection()})
	delete(l.sim.held, controllerThread(m.ID))
	l.sim.unblock()
	c := m.server.Controller()
	// Run until the broker wins, and then through its failover, stopping early if it resigns.
	l.sim.fail(l.sim.advance(0, 0, c.IsActive))
	l.sim.fail(l.sim.advance(0, 0, func() bool { return !c.IsActive() }))

	// A new controller checks the leader balance after a few seconds, but this one is not new.
	for _, timer := range m.proc.timers {
		if timer.Description == controller.RebalanceTimer {
			timer.Due = c.RebalanceIntervalMS()
			heap.Init(&l.sim.queue)
		}
	}
	return c.IsActive()
}

// restore writes znodes to the store, replacing their owners with the corresponding sessions.
func (l loader) restore(nodes zktree.Tree) {
	if l.sim.err != nil {
		return
	}
	for i, node := range nodes {
		if node.Owner == 0 {
			continue
		}
		if l.sessions[node.Owner] == nil {
			l.sessions[node.Owner] = l.openForeignSession()
		}
		nodes[i].Owner = l.sessions[node.Owner].id
	}
	zxid, err := l.store.Restore(StartTimeMS, nodes)
	for _, node := range nodes {
		l.sim.observeTransaction([]zk.Node{{Path: node.Path, Data: node.Data}}, false)
	}
	l.sim.zxid = zxid
	l.sim.fail(err)
}

// openForeignSession opens a session for a client that is not a registered broker. As far as the
// tree shows, that client is alive, so the session does not expire.
func (l loader) openForeignSession() *session {
	name := "other" + strconv.Itoa(len(l.sim.allSessions)+1)
	p := &process{sim: l.sim, name: name, dead: true}
	s := p.newSession(nil, zk.Options{})
	s.openAtServer()
	return s
}
