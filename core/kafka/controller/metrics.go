package controller

import "controllerscope/core/kafka"

// This file computes and publishes the controller's metrics.

// gauges holds the metrics that Kafka exposes under kafka.controller:type=KafkaController. They are
// refreshed after each event, so they lag while a long event runs.
type gauges struct {
	offlinePartitions         int
	preferredReplicaImbalance int
	topics                    int
	partitions                int // counts only partitions with a cached leader and ISR
	topicsToDelete            int
	replicasToDelete          int
	topicsIneligible          int
	replicasIneligible        int
}

type gauge struct {
	name  string
	value int
}

// list returns the gauges under their MBean names.
func (g gauges) list() []gauge {
	return []gauge{
		{"OfflinePartitionsCount", g.offlinePartitions},
		{"PreferredReplicaImbalanceCount", g.preferredReplicaImbalance},
		{"GlobalTopicCount", g.topics},
		{"GlobalPartitionCount", g.partitions},
		{"TopicsToDeleteCount", g.topicsToDelete},
		{"ReplicasToDeleteCount", g.replicasToDelete},
		{"TopicsIneligibleToDeleteCount", g.topicsIneligible},
		{"ReplicasIneligibleToDeleteCount", g.replicasIneligible},
	}
}

// MetricNames returns the names of the metrics that the controller publishes in the state document.
func MetricNames() []string {
	names := []string{"ActiveControllerCount", "EventQueueSize"}
	for _, g := range (gauges{}).list() {
		names = append(names, g.name)
	}
	return names
}

// updateMetrics recomputes the gauges on the active controller. It mirrors
// KafkaController.updateMetrics.
func (c *Controller) updateMetrics() {
	if !c.IsActive() {
		c.publishGauges(c.gauges)
		return
	}
	ctx := c.ctx
	g := gauges{
		offlinePartitions:         ctx.offlinePartitionCount,
		preferredReplicaImbalance: ctx.preferredReplicaImbalanceCount,
		topics:                    len(ctx.allTopics),
		partitions:                ctx.leadershipCount,
		topicsToDelete:            len(ctx.topicsToBeDeleted),
	}
	for topic := range ctx.topicsToBeDeleted {
		if ctx.countDeletion(topic).stateless {
			// Kafka throws at this point, so the remaining gauges keep their values.
			g.replicasToDelete = c.gauges.replicasToDelete
			g.topicsIneligible, g.replicasIneligible = c.gauges.topicsIneligible, c.gauges.replicasIneligible
			c.publishGauges(g)
			return
		}
	}
	g.topicsIneligible = len(ctx.topicsIneligibleForDeletion)
	g.replicasToDelete, g.replicasIneligible = c.replicasInDeletion()
	c.publishGauges(g)
}

// replicasInDeletion returns the ReplicasToDeleteCount and ReplicasIneligibleToDeleteCount gauges.
// Kafka maps a Set of topics to a Set of counts before summing, so topics with equal counts are
// counted only once. That bug is reproduced here.
func (c *Controller) replicasInDeletion() (toDelete, ineligible int) {
	remainingCounts, ineligibleCounts := map[int]bool{}, map[int]bool{}
	for topic := range c.ctx.topicsToBeDeleted {
		n := c.ctx.countDeletion(topic)
		remainingCounts[n.remaining], ineligibleCounts[n.ineligible] = true, true
	}
	for n := range remainingCounts {
		toDelete += n
	}
	for n := range ineligibleCounts {
		ineligible += n
	}
	return toDelete, ineligible
}

func (c *Controller) publishGauges(g gauges) {
	c.trace.setGauges(c.gauges, g, c.gaugesPublished)
	c.gauges, c.gaugesPublished = g, true
}

// deletionCount summarizes the deletion progress of one topic's replicas.
type deletionCount struct {
	remaining  int  // not yet deleted
	ineligible int  // in ReplicaDeletionIneligible
	stateless  bool // some replica has no state; see checkReplicaStates
}

// countDeletion returns the deletion progress of topic. The result is cached, because the metrics
// need it after every event.
func (ctx *controllerContext) countDeletion(topic string) deletionCount {
	n, counted := ctx.deletionCounts[topic]
	if counted {
		return n
	}
	ctx.anyReplica(topic, func(r kafka.PartitionReplica) bool {
		switch ctx.replicaState(r) {
		case 0:
			n.stateless = true
		case kafka.ReplicaDeletionSuccessful:
			return false
		case kafka.ReplicaDeletionIneligible:
			n.ineligible++
		}
		n.remaining++
		return false
	})
	ctx.deletionCounts[topic] = n
	return n
}
