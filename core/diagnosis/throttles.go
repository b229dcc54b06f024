package diagnosis

import (
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
)

// This file finds and removes replication throttles. kafka-reassign-partitions --throttle sets a
// list of replicas on each topic and a rate on each broker, and only --verify removes them.

var (
	throttleKeys = []string{dynconfig.LeaderThrottledReplicas, dynconfig.FollowerThrottledReplicas}
	rateKeys     = []string{"leader.replication.throttled.rate", "follower.replication.throttled.rate"}
)

// keysSetIn returns those of the keys that have a value in a config znode.
func (c *cluster) keysSetIn(znode string, keys []string) []string {
	return filter(keys, func(key string) bool { return c.configs[znode][key] != "" })
}

func (c *cluster) isThrottled(topic string) bool {
	return len(c.keysSetIn(topicConfigPath(topic), throttleKeys)) > 0
}

// throttledTopics returns those of the partitions' topics that have a throttle, sorted.
func (c *cluster) throttledTopics(partitions []*partition) []string {
	return filter(topicsOf(partitions), c.isThrottled)
}

// throttledBrokers returns the live brokers that have a rate, sorted.
func (c *cluster) throttledBrokers() []kafka.BrokerID {
	return filter(sortedKeys(c.brokers), func(id kafka.BrokerID) bool {
		return len(c.keysSetIn(brokerConfigPath(id.String()), rateKeys)) > 0
	})
}

// moving returns the partitions that are being reassigned, or are about to be.
func (c *cluster) moving() []*partition {
	return filter(c.partitions, func(p *partition) bool { return p.IsReassigning() || c.plan[p.id] != nil })
}

// unthrottle removes the throttles of an incident's topics. It also removes the brokers' rates,
// unless another topic still uses them.
func (d *diagnoser) unthrottle(in *incident) (steps []step) {
	c := d.cluster
	topics := c.throttledTopics(c.affected(in))
	for _, topic := range topics {
		keys := c.keysSetIn(topicConfigPath(topic), throttleKeys)
		steps = append(steps, d.alterTopic(topic, "--delete-config "+strings.Join(keys, ","))...)
	}
	if len(topics) == 0 || !slices.Equal(topics, c.throttledTopics(c.partitions)) {
		return steps
	}
	for _, id := range c.throttledBrokers() {
		keys := c.keysSetIn(brokerConfigPath(id.String()), rateKeys)
		steps = append(steps,
			d.tool("kafka-configs", "--alter --broker "+id.String()+" --delete-config "+strings.Join(keys, ","))...)
	}
	return steps
}
