package diagnosis

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
)

// This file finds replication throttles. kafka-reassign-partitions --throttle sets a
// list of replicas on each topic and a rate on each broker, and only --verify removes them.

var (
	throttleKeys = []string{dynconfig.LeaderThrottledReplicas, dynconfig.FollowerThrottledReplicas}
	rateKeys     = []string{"leader.replication.throttled.rate", "follower.replication.throttled.rate"}
)

// setsAny reports whether one of the keys has a value in a config znode.
func (c *cluster) setsAny(znode string, keys []string) bool {
	return slices.ContainsFunc(keys, func(key string) bool { return c.configs[znode][key] != "" })
}

func (c *cluster) isThrottled(topic string) bool {
	return c.setsAny(topicConfigPath(topic), throttleKeys)
}

// throttledTopics returns those of the partitions' topics that have a throttle, sorted.
func (c *cluster) throttledTopics(partitions []*partition) []string {
	return filter(topicsOf(partitions), c.isThrottled)
}

// throttledBrokers returns the live brokers that have a rate, sorted.
func (c *cluster) throttledBrokers() []kafka.BrokerID {
	return filter(sortedKeys(c.brokers), func(id kafka.BrokerID) bool {
		return c.setsAny(brokerConfigPath(id.String()), rateKeys)
	})
}

// moving returns the partitions that are being reassigned, or are about to be.
func (c *cluster) moving() []*partition {
	return filter(c.partitions, func(p *partition) bool { return p.IsReassigning() || c.plan[p.id] != nil })
}
