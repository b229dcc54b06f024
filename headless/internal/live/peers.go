package live

// This file warns when a real Kafka broker shares a cluster with ours, which store no records.
//
// Every broker learns of the others from UpdateMetadata, whoever the controller is, so this takes no
// ZooKeeper requests. Our registrations look exactly like Kafka's, so each new peer is probed.

import (
	"fmt"
	"slices"
	"time"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/headless/internal/kafkawire"
)

// peerTimeout is long because a broker registers before it starts to process requests.
const peerTimeout = time.Minute

// peerReporter is a request.Handler that implements BrokerConfig.Peers.
type peerReporter struct {
	server request.Handler
	report func([]kafka.Broker)
}

func (p peerReporter) Receive(from string, r request.Request, reply func(request.Response)) {
	if update, ok := r.(request.UpdateMetadata); ok && p.report != nil {
		p.report(update.LiveBrokers)
	}
	p.server.Receive(from, r, reply)
}

// checkPeers probes, in the background, the brokers that have joined since the previous call.
func (c *Cluster) checkPeers(brokers []kafka.Broker) {
	current := map[string]bool{}
	for _, b := range brokers {
		current[fmt.Sprint(b)] = true
	}
	previous := c.peers.Swap(&current)
	for _, b := range brokers {
		if previous == nil || !(*previous)[fmt.Sprint(b)] {
			go c.probe(b)
		}
	}
}

func (c *Cluster) probe(peer kafka.Broker) {
	if c.advertises(peer) {
		return
	}
	for _, endpoint := range peer.Endpoints {
		if isReal, err := kafkawire.IsRealBroker(endpoint, peerTimeout); err == nil {
			if isReal {
				c.Recorder.warn("realBroker", "broker", int(peer.ID))
			}
			return
		}
	}
	c.Recorder.warn("unknownBroker", "broker", int(peer.ID))
}

// advertises reports whether a broker belongs to this process.
func (c *Cluster) advertises(b kafka.Broker) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.ContainsFunc(c.machines, func(m *machine) bool {
		return m.id == b.ID && slices.Equal(m.advertised, b.Endpoints)
	})
}
