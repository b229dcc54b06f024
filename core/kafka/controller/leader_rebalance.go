package controller

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
)

// This file implements auto.leader.rebalance.enable. A restarted broker comes back as a follower,
// so leadership accumulates on the other brokers. A periodic check returns it to each partition's
// preferred replica, the first one in the assignment.

// firstRebalanceDelayMS is the time from failover to the first check.
const firstRebalanceDelayMS = 5000

// RebalanceTimer is the name of the timer for the next check.
const RebalanceTimer = "auto-leader-rebalance-task"

// RebalanceIntervalMS returns the time between checks.
func (c *Controller) RebalanceIntervalMS() int64 {
	return c.config.LeaderImbalanceCheckIntervalSeconds * 1000
}

// RebalanceThreshold returns the imbalance, in percent, above which a check elects a broker's preferred
// leaders, and whether the checks are enabled.
func (c *Controller) RebalanceThreshold() (percent int, isEnabled bool) {
	return c.config.LeaderImbalancePercentage, c.config.AutoLeaderRebalance
}

func (c *Controller) startScheduler() {
	c.schedulerRunning = true
	if c.config.AutoLeaderRebalance {
		c.scheduleAutoLeaderRebalanceTask(firstRebalanceDelayMS)
	}
}

func (c *Controller) stopScheduler() {
	c.schedulerRunning = false
	if c.cancelRebalance != nil {
		c.cancelRebalance()
		c.cancelRebalance = nil
	}
}

// scheduleAutoLeaderRebalanceTask enqueues one check after ms milliseconds. It mirrors
// KafkaController.scheduleAutoLeaderRebalanceTask.
func (c *Controller) scheduleAutoLeaderRebalanceTask(ms int64) {
	c.cancelRebalance = c.env.After(env.Timer{Name: RebalanceTimer, MS: ms, Periodic: true}, func() {
		c.cancelRebalance = nil
		c.putEvent(autoLeaderRebalanceEvent)
	})
}

// processAutoPreferredReplicaLeaderElection runs a check and then schedules the next, even after an
// error. Scheduling one at a time keeps checks from piling up in a slow queue. It mirrors
// KafkaController.processAutoPreferredReplicaLeaderElection.
func (c *Controller) processAutoPreferredReplicaLeaderElection() error {
	if !c.IsActive() {
		return nil
	}
	err := c.checkAndTriggerAutoLeaderRebalance()
	if c.schedulerRunning {
		c.scheduleAutoLeaderRebalanceTask(c.RebalanceIntervalMS())
	}
	return err
}

// checkAndTriggerAutoLeaderRebalance runs preferred elections for each broker whose imbalance
// exceeds leader.imbalance.per.broker.percentage. A broker's imbalance is the share of the
// partitions preferring it that it does not lead. It mirrors
// KafkaController.checkAndTriggerAutoLeaderRebalance.
func (c *Controller) checkAndTriggerAutoLeaderRebalance() error {
	ctx := c.ctx
	preferring := map[kafka.BrokerID][]kafka.TopicPartition{}
	for _, tp := range ctx.allPartitions() {
		if a := ctx.assignment(tp); !c.deletionManager.isTopicQueuedUpForDeletion(tp.Topic) && len(a.Replicas) > 0 {
			preferring[a.Replicas[0]] = append(preferring[a.Replicas[0]], tp)
		}
	}
	for _, b := range ctx.order.GroupedByBroker(sortedKeys(preferring)) {
		misplaced := filter(preferring[b], func(tp kafka.TopicPartition) bool {
			info, ok := ctx.leadership(tp)
			return ok && info.Leader != b
		})
		due := len(misplaced)*100 > c.config.LeaderImbalancePercentage*len(preferring[b])
		c.trace.imbalanceChecked(b, len(misplaced), len(preferring[b]), c.config.LeaderImbalancePercentage, due)
		if !due {
			continue
		}
		candidates := filter(misplaced, func(tp kafka.TopicPartition) bool {
			// In Kafka 2.8.2, a reassignment of any partition blocks the whole cluster (KAFKA-10149).
			blocked := len(ctx.partitionsBeingReassigned) > 0
			blocked = c.fixRebalanceDuringReassignment(tp, blocked)
			info, _ := ctx.leadership(tp)
			return !blocked && ctx.allTopics.has(tp.Topic) &&
				ctx.isReplicaOnline(b, tp) && slices.Contains(info.ISR, b)
		})
		if _, err := c.onReplicaElection(candidates, preferredElection, events.AutoTriggered); err != nil {
			return err
		}
	}
	return nil
}
