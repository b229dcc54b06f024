package live

// This file keeps our brokers out of a cluster that has a real Kafka broker. They store no records,
// yet they could be given replicas, join an ISR and become leaders.
//
// Our registrations look exactly like Kafka's, so each one that another process has made is probed until its broker
// answers or leaves. One attempt is not enough, because Kafka 3.5 to 3.9 opens its port only after it has registered
// (KAFKA-14658). UpdateMetadata cannot replace ZooKeeper here, because it can omit a broker that lacks the
// controller's listener.

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/kafkawire"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// ErrRealBroker indicates that a real Kafka broker is registered in the same cluster as our brokers.
var ErrRealBroker = errors.New("the cluster has a real Kafka broker")

// errNoAnswer indicates that a probe has ended without identifying its broker.
var errNoAnswer = errors.New("the broker does not respond")

const (
	// firstProbeTimeout is short because it delays the start.
	firstProbeTimeout = time.Second
	// silenceTimeout is how much longer a peer may be silent before the log warns. A starting broker needs less.
	silenceTimeout = 4 * time.Second
	// attemptTimeout gives up on a connection that was accepted, but may never be served.
	attemptTimeout = 10 * time.Second
	// The backoff stays short, because clients' writes can fail until our brokers have left.
	minProbeBackoff, maxProbeBackoff = 25 * time.Millisecond, time.Second
)

// claimChroot prepares the chroot. Unless the cluster is controller-only, the error wraps ErrRealBroker if a real
// broker is registered there. One that does not answer promptly is left to the peerMonitor.
func (c *Cluster) claimChroot() error {
	err := zkreal.Prepare(c.ZooKeeper, nil)
	isForeign := errors.Is(err, zkreal.ErrForeignChroot)
	if err != nil && !isForeign || !c.joinsZooKeeper() || c.config.ControllerOnly {
		return err
	}
	var peers []zkdata.BrokerInfo
	in := &invocation{ctx: context.Background(), cluster: c}
	readErr := in.operate(func(o *operator) (err error) {
		peers, _, err = o.registrations()
		return err
	})
	switch {
	case isForeign && readErr == nil && len(peers) > 0:
		// Our brokers register only in a chroot that we have claimed, so there is no need to contact this one.
		return fmt.Errorf("%w; %w", realBrokerError(peers[0].Broker), err)
	case isForeign:
		return err
	case readErr != nil:
		return readErr
	}
	errs := make([]error, len(peers))
	var probes sync.WaitGroup
	for i, peer := range peers {
		probes.Go(func() { errs[i] = firstProbe(context.Background(), peer.Broker) })
	}
	probes.Wait()
	for _, err := range errs {
		if errors.Is(err, ErrRealBroker) {
			return err
		}
	}
	return nil
}

// peerMonitor watches the registrations, and starts the cluster's shutdown if one is a real broker's. It has a session
// of its own, so it works while the brokers are stopped, paused or cut off, and never waits for the recorder.
type peerMonitor struct {
	cluster  *Cluster
	observer *observer
	cancel   context.CancelFunc
	running  sync.WaitGroup

	found      sync.Once
	realBroker error // read it only after running is done
}

func monitorPeers(c *Cluster) *peerMonitor {
	changed := make(chan struct{}, 1)
	ctx, cancel := context.WithCancel(context.Background())
	m := &peerMonitor{cluster: c, cancel: cancel}
	m.observer = newObserver(c.ZooKeeper, func(time.Time) {
		select {
		case changed <- struct{}{}:
		default:
		}
	})
	m.running.Go(func() { m.run(ctx, changed) })
	return m
}

// run checks each registration once, and cancels the check when the registration changes or disappears.
func (m *peerMonitor) run(ctx context.Context, changed <-chan struct{}) {
	checks := map[registrationID]context.CancelFunc{}
	for {
		var retry <-chan time.Time
		if current, ok := m.observer.registrations(); !ok {
			retry = time.After(maxProbeBackoff) // there may be no watch
		} else {
			for id, cancel := range checks {
				if _, found := current[id]; !found {
					cancel()
					delete(checks, id)
				}
			}
			for id, r := range current {
				if checks[id] == nil {
					registered, cancel := context.WithCancel(ctx)
					checks[id] = cancel
					m.running.Go(func() { m.check(registered, r) })
				}
			}
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
		case <-retry:
		}
	}
}

// check identifies a registered broker, however long that takes, unless ctx ends.
func (m *peerMonitor) check(ctx context.Context, r registration) {
	c := m.cluster
	if c.ownsSession(r.broker.ID, r.owner) {
		return
	}
	err := firstProbe(ctx, r.broker)
	if err == errNoAnswer {
		brief, cancel := context.WithTimeout(ctx, silenceTimeout)
		err = probe(brief, r.broker)
		cancel()
	}
	if err == errNoAnswer && ctx.Err() == nil {
		c.Recorder.warn("unknownBroker", "broker", int(r.broker.ID))
		err = probe(ctx, r.broker)
	}
	if errors.Is(err, ErrRealBroker) {
		m.found.Do(func() {
			m.realBroker = err
			c.Recorder.warn("realBroker", "broker", int(r.broker.ID))
			if c.config.ShutDown != nil {
				c.config.ShutDown(err)
			}
		})
	}
}

// close ends all probes and waits for them. It returns the error with which the monitor has started the shutdown, if
// any. It may be called more than once, and on a nil monitor.
func (m *peerMonitor) close() error {
	if m == nil {
		return nil
	}
	m.cancel()
	m.observer.close() // also ends a read from a frozen server
	m.running.Wait()
	return m.realBroker
}

// ownsSession reports whether a ZooKeeper session is that of a broker in this process. The ID and address would not
// tell, because a real broker can take over both from one that has stopped.
func (c *Cluster) ownsSession(id kafka.BrokerID, owner zk.SessionID) bool {
	b := c.broker(id)
	if b == nil {
		return false
	}
	session := b.zk.latest()
	return owner != 0 && session != nil && session.inner.ID() == owner
}

// firstProbe is like probe, but gives up after firstProbeTimeout, and also judges a peer by its security protocols.
//
// Our brokers serve only PLAINTEXT, so a peer without it is real. One that also advertises another protocol is real
// unless it answers as ours, because a dynamic config can make ours advertise a listener that it does not open.
func firstProbe(ctx context.Context, peer kafka.Broker) error {
	isSecured := slices.ContainsFunc(peer.Endpoints, func(e kafka.Endpoint) bool { return !isPlaintext(e) })
	if isSecured && !slices.ContainsFunc(peer.Endpoints, isPlaintext) {
		return realBrokerError(peer)
	}
	brief, cancel := context.WithTimeout(ctx, firstProbeTimeout)
	defer cancel()
	err := probe(brief, peer)
	if err == errNoAnswer && isSecured && ctx.Err() == nil {
		return realBrokerError(peer)
	}
	return err
}

// probe waits for a peer to answer. It returns nil if the peer is one of our brokers, an error that wraps ErrRealBroker
// if it is Kafka, and errNoAnswer if ctx ends first.
//
// It tries all PLAINTEXT endpoints at once, because those on a container network may be unreachable from here.
func probe(ctx context.Context, peer kafka.Broker) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	result := errNoAnswer
	var answered sync.Once
	var attempts sync.WaitGroup
	for _, endpoint := range peer.Endpoints {
		if !isPlaintext(endpoint) {
			continue
		}
		attempts.Go(func() {
			if isReal, ok := askUntilAnswered(ctx, endpoint); ok {
				answered.Do(func() {
					result = nil
					if isReal {
						result = realBrokerError(kafka.Broker{ID: peer.ID, Endpoints: []kafka.Endpoint{endpoint}})
					}
					cancel()
				})
			}
		})
	}
	attempts.Wait()
	return result
}

// askUntilAnswered repeats kafkawire.IsRealBroker until it succeeds or ctx ends.
func askUntilAnswered(ctx context.Context, at kafka.Endpoint) (isReal, ok bool) {
	for backoff := minProbeBackoff; ; backoff = min(2*backoff, maxProbeBackoff) {
		if isReal, err := kafkawire.IsRealBroker(ctx, at, attemptTimeout); err == nil {
			return isReal, true
		}
		select {
		case <-ctx.Done():
			return false, false
		case <-time.After(backoff):
		}
	}
}

func isPlaintext(e kafka.Endpoint) bool { return e.Protocol == "PLAINTEXT" }

// realBrokerError returns an error that wraps ErrRealBroker, and names a broker and its first address.
func realBrokerError(b kafka.Broker) error {
	name := fmt.Sprint("broker ", b.ID)
	if len(b.Endpoints) > 0 {
		name += " at " + b.Endpoints[0].HostPort()
	}
	return fmt.Errorf("%w (%s), whose records Controllerscope's brokers would lose", ErrRealBroker, name)
}
