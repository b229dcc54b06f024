package diagnosis

import (
	"cmp"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
)

// This file looks for brokers that have come back under a new ID.
//
// A broker takes its ID from broker.id, or else from the meta.properties in its log directories, or
// else generates one above reserved.broker.max.id (KafkaServer.getOrGenerateBrokerId). So a container
// that restarts without its volume becomes a new broker, and its replicas stay assigned to the old ID.
// ZooKeeper forgets a broker's address with its session, so a dump never proves this: adding a broker
// while another one is down looks the same.

const (
	reservedIDsKey     = "reserved.broker.max.id"
	defaultReservedIDs = 1000
)

// successor is a live broker that may be an absent one under a new ID.
type successor struct {
	id   kafka.BrokerID
	sign string // what suggests it, as a catalog key
}

// The signs, strongest first.
const (
	sameAddress         = "sameAddress"
	noReplicas          = "noReplicas"
	onlyNewTopics       = "onlyNewTopics"
	onlyLaterPartitions = "onlyLaterPartitions"
)

// span is the lowest and the highest partition of a topic that a broker hosts.
type span struct{ first, last int32 }

// findSuccessors fills in c.successors.
func (c *cluster) findSuccessors() {
	topicsByBroker, replicaCounts := map[kafka.BrokerID]map[string]span{}, map[string]int{}
	for _, p := range c.partitions {
		holders := p.Origin()
		if c.isLive(p.Leader) {
			holders = slices.Concat(holders, c.live(p.Adding)) // they have something to copy from
		}
		for _, id := range holders {
			if topicsByBroker[id] == nil {
				topicsByBroker[id] = map[string]span{}
			}
			hosted, seen := topicsByBroker[id][p.id.Topic]
			// With one replica each, a new topic's partitions already reach the brokers one after another.
			if !seen && len(holders) > 1 {
				hosted.first = p.id.Partition
			}
			topicsByBroker[id][p.id.Topic] = span{hosted.first, p.id.Partition}
		}
		replicaCounts[p.id.Topic] += len(p.Origin())
	}
	// Kafka spreads a topic of this size over all brokers, so one that lacks it came later.
	isSpread := func(topic string) bool { return replicaCounts[topic] > len(c.brokers) }
	absent := c.dead(sortedKeys(topicsByBroker))
	for _, old := range absent {
		topics := sortedKeys(topicsByBroker[old])
		peers := filter(sortedKeys(topicsByBroker), func(id kafka.BrokerID) bool { // old is one of them
			return slices.ContainsFunc(topics, func(topic string) bool { return hasKey(topicsByBroker[id], topic) })
		})
		// Partitions are added at the end of a topic, so the other peers may have joined after old left.
		earlyPeers := filter(peers, func(id kafka.BrokerID) bool {
			return slices.ContainsFunc(topics, func(topic string) bool {
				hosted, shared := topicsByBroker[id][topic]
				return shared && hosted.first <= topicsByBroker[old][topic].last
			})
		})
		latePeers := c.live(kafka.Without(peers, earlyPeers))
		bySign := map[string][]successor{}
		add := func(id kafka.BrokerID, sign string) { bySign[sign] = append(bySign[sign], successor{id, sign}) }
		for _, id := range kafka.Without(sortedKeys(c.brokers), earlyPeers) {
			switch {
			case c.hasAddressOf(id, old):
				add(id, sameAddress)
			case c.unknownISRs: // the two may share a topic that is unreadable
			case c.looksGenerated(id) && id < old: // generated IDs only grow
			case len(topicsByBroker[id]) == 0:
				add(id, noReplicas)
			case c.looksGenerated(id) && id > slices.Max(peers): // a lower ID is older than a peer of old
				add(id, onlyNewTopics)
			case c.looksGenerated(id) && id > slices.Max(earlyPeers) &&
				slices.Contains(latePeers, id) && len(latePeers) <= len(absent):
				add(id, onlyLaterPartitions)
			}
		}
		// If more brokers look new than are absent, small topics explain it better than new IDs do.
		if len(bySign[onlyNewTopics]) > len(absent) && !slices.ContainsFunc(topics, isSpread) {
			delete(bySign, onlyNewTopics)
		}
		others := slices.Concat(bySign[noReplicas], bySign[onlyNewTopics], bySign[onlyLaterPartitions])
		if same := bySign[sameAddress]; same != nil {
			c.successors[old] = same
		} else if len(others) > 0 {
			c.successors[old] = others
		}
	}
}

// hasAddressOf reports whether a live broker has registered a listener that the dynamic config of an
// absent one advertises. That config is the only znode in which an address outlives a session.
func (c *cluster) hasAddressOf(id, absent kafka.BrokerID) bool {
	config := c.configs[brokerConfigPath(absent.String())]
	for _, listener := range configdef.List(cmp.Or(config["advertised.listeners"], config["listeners"])) {
		_, address, _ := strings.Cut(listener, "://")
		matches := func(e kafka.Endpoint) bool { return hasPlainHost(e) && e.HostPort() == address }
		if slices.ContainsFunc(c.brokers[id].Endpoints, matches) {
			return true
		}
	}
	return false
}

func (c *cluster) looksGenerated(id kafka.BrokerID) bool {
	reserved, ok := configdef.Int(c.props[reservedIDsKey])
	if !ok {
		reserved = defaultReservedIDs
	}
	return int64(id) > reserved
}

// mayHaveReturned returns the brokers of an outage that may be running under a new ID.
func (c *cluster) mayHaveReturned(in *incident) []kafka.BrokerID {
	return filter(in.brokers(), func(id kafka.BrokerID) bool {
		return in.cause == brokerDown && hasKey(c.successors, id)
	})
}

// explainSuccessors says what suggests that the absent brokers have new IDs.
func (d *diagnoser) explainSuccessors(absent []kafka.BrokerID) (sentences []string) {
	c := d.cluster
	var all []successor
	for _, id := range absent {
		all = append(all, c.successors[id]...)
	}
	named := map[kafka.BrokerID]bool{}
	for _, sign := range []string{sameAddress, noReplicas, onlyNewTopics, onlyLaterPartitions} {
		var names []string
		for _, s := range all {
			if s.sign == sign && !named[s.id] {
				named[s.id], names = true, append(names, d.nameWithAddress(s.id))
			}
		}
		if len(names) > 0 {
			sentences = append(sentences,
				d.text("successor."+sign, "count", len(names), "names", d.list(names, maxBrokers)))
		}
	}
	if generated := filter(sortedKeys(named), c.looksGenerated); len(generated) > 0 {
		sentences = append(sentences, d.textAbout("successor.generated", generated))
	}
	return sentences
}

// nameWithAddress names a live broker so that an operator can recognize its server.
func (d *diagnoser) nameWithAddress(id kafka.BrokerID) string {
	for _, endpoint := range d.cluster.brokers[id].Endpoints {
		if hasPlainHost(endpoint) {
			return d.text("brokerAt", "broker", id, "address", endpoint.HostPort())
		}
	}
	return id.String()
}
