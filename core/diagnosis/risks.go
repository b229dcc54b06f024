package diagnosis

import (
	"path"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
)

// This file finds the weaknesses that an ordinary restart or failure would turn into an outage. Each
// rule is one pass over the metadata.

// internalTopics hold the state of the group and transaction coordinators.
var internalTopics = []string{"__consumer_offsets", "__transaction_state"}

// exposure is what a risk concerns. If it is empty, the cluster does not have the risk.
type exposure struct {
	partitions []*partition
	topics     []string // if the risk is not about particular partitions
	brokers    []kafka.BrokerID
	byBroker   map[kafka.BrokerID][]*partition // if each of the brokers concerns only some of the partitions
}

var riskRules = []struct {
	kind string
	find func(c *cluster, partitions []*partition) exposure
}{
	{"internalSingleReplica", (*cluster).findUnreplicatedInternalTopics},
	{"cannotStop", (*cluster).findUnstoppableBrokers},
	{"singleRack", (*cluster).findSingleRack},
	{"loopbackAddress", (*cluster).findLoopbackBrokers},
	{"minISRCapped", (*cluster).findCappedMinISR},
	{"leftoverThrottle", (*cluster).findLeftoverThrottles},
	{"leftoverRate", (*cluster).findLeftoverRates},
	{"orphanConfig", (*cluster).findOrphanConfigs},
}

func (d *diagnoser) risks() []Risk {
	c, risks := d.cluster, []Risk{}
	partitions := filter(c.partitions, func(p *partition) bool { return !c.isBeingDeleted(p) })
	for _, rule := range riskRules {
		found := rule.find(c, partitions)
		topics := append(topicsOf(found.partitions), found.topics...)
		if len(topics)+len(found.brokers) == 0 {
			continue
		}
		key := "risk." + rule.kind
		risks = append(risks, Risk{
			Kind: rule.kind,
			Text: d.text(key, "count", len(found.brokers), "brokers", d.list(toStrings(found.brokers), maxBrokers),
				"partitions", d.text("summary.partitions", "count", len(found.partitions)),
				"topics", d.abbreviate(topics), "each", d.listByBroker(found.byBroker)),
			Explanation: d.text(key + ".why"),
			Topics:      distinct(topics), Partitions: toStrings(found.partitions), Brokers: distinct(found.brokers),
		})
	}
	return risks
}

// listByBroker counts the partitions of each of the first few brokers.
func (d *diagnoser) listByBroker(partitions map[kafka.BrokerID][]*partition) string {
	var counts []string
	for _, id := range sortedKeys(partitions) {
		counts = append(counts, d.text("onBroker", "broker", id,
			"partitions", d.text("summary.partitions", "count", len(partitions[id]))))
	}
	return d.list(counts, maxBrokers)
}

// hasOneBroker reports whether the cluster has no redundancy by design, as on a developer's machine.
func (c *cluster) hasOneBroker() bool {
	return len(c.brokers) <= 1 && len(replicasOf(c.partitions)) <= 1
}

func (c *cluster) findUnreplicatedInternalTopics(partitions []*partition) exposure {
	if c.hasOneBroker() {
		return exposure{}
	}
	return exposure{partitions: filter(partitions, func(p *partition) bool {
		return slices.Contains(internalTopics, p.id.Topic) && len(p.Target()) == 1
	})}
}

// findUnstoppableBrokers finds the partitions that would fall below min ISR or go offline if one
// in-sync replica stopped.
func (c *cluster) findUnstoppableBrokers(partitions []*partition) (found exposure) {
	if c.hasOneBroker() {
		return found
	}
	found.byBroker = map[kafka.BrokerID][]*partition{}
	for _, p := range partitions {
		if inSync := c.inSync(p); c.isLive(p.Leader) && (len(inSync) == c.minISR(p) || len(inSync) == 1) {
			found.partitions = append(found.partitions, p)
			for _, id := range inSync {
				found.byBroker[id] = append(found.byBroker[id], p)
			}
		}
	}
	found.brokers = sortedKeys(found.byBroker)
	return found
}

// findSingleRack skips partitions with a dead replica, whose rack is unknown.
func (c *cluster) findSingleRack(partitions []*partition) exposure {
	racks := map[string]bool{}
	for _, broker := range c.brokers {
		racks[broker.Rack] = true
	}
	delete(racks, "")
	if len(racks) < 2 {
		return exposure{}
	}
	return exposure{partitions: filter(partitions, func(p *partition) bool {
		replicas := p.Target()
		if len(replicas) < 2 {
			return false
		}
		rack := c.brokers[replicas[0]].Rack
		return rack != "" && !slices.ContainsFunc(replicas, func(id kafka.BrokerID) bool {
			return c.brokers[id].Rack != rack
		})
	})}
}

func (c *cluster) findCappedMinISR(partitions []*partition) exposure {
	return exposure{partitions: filter(partitions, func(p *partition) bool {
		configured, _ := c.configuredMinISR(p)
		return c.minISRCap == capped && configured > len(p.Replicas)
	})}
}

func (c *cluster) findLeftoverThrottles(partitions []*partition) exposure {
	moving := topicsOf(c.moving())
	return exposure{topics: filter(c.throttledTopics(partitions), func(topic string) bool {
		_, isMoving := slices.BinarySearch(moving, topic)
		return !isMoving
	})}
}

func (c *cluster) findLeftoverRates([]*partition) exposure {
	if len(c.moving()) > 0 {
		return exposure{}
	}
	return exposure{brokers: c.throttledBrokers()}
}

// findOrphanConfigs skips the configs that a description has already confirmed as a problem.
func (c *cluster) findOrphanConfigs([]*partition) (found exposure) {
	confirmed := conditionsOf(filter(c.symptoms, func(s symptom) bool { return s.cause == topicRemoved }))
	for _, node := range c.tree.Children(zkdata.ConfigEntityTypePath(zkdata.ConfigTypeTopics)) {
		name := path.Base(node.Path)
		isConfirmed := confirmed[condition{subject{znode: node.Path}, topicRemoved.kind}]
		if c.isRemovedByHand(name) && !isConfirmed {
			found.topics = append(found.topics, name)
		}
	}
	return found
}
