package narration

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

// This file narrates the decisions of custom rules; see env.Rules. Their reasons are unknown, so the
// steps give the inputs and the answer, and the steps that would give Kafka's reasons are left out.

// customRule returns the rule for an event that reports or restates a custom rule's answer.
func (s snapshot) customRule(event *trace.Event) (r rule, isCustom bool) {
	switch e := event.Data.(type) {
	case events.LeaderChosen:
		return s.customElection("custom.leader", event, e.Leader), e.Strategy == events.CustomStrategy
	case events.UncleanLeaderChosen:
		return s.customElection("custom.unclean", event, e.Leader), e.Strategy == events.CustomStrategy
	case events.PartitionStateChangeFailed:
		return rule{key: "custom.noLeader", show: showLeaderElection}, e.Strategy == events.CustomStrategy

	case events.CustomBrokerChange:
		key := pick(len(e.New)+len(e.Dead)+len(e.Bounced) == 0, "custom.unchanged", "custom.brokers")
		return rule{key: key, through: liveSetUpdate, show: showCustomBrokerChange}.per("new", "dead", "bounced"), true
	case events.CustomEpochCheck:
		key := pick(e.Accepted, "custom.accepted", "custom.rejected")
		sent := env.Epochs{Broker: e.BrokerEpoch, Controller: e.ControllerEpoch, Leader: e.LeaderEpoch}
		own := env.Epochs{Broker: e.OwnBrokerEpoch, Controller: e.OwnControllerEpoch, Leader: e.OwnLeaderEpoch}
		r := rule{key: key, show: showEpochs}.per("entity", "brokerEpoch", "controllerEpoch", "leaderEpoch",
			"ownBrokerEpoch", "ownControllerEpoch", "ownLeaderEpoch")
		// The usual case is told as "the replicas take up their roles".
		return when(!e.Accepted || !sent.AreCurrent(own), r), true
	case events.CustomPurgeCheck:
		purged := rule{key: "custom.purged", raced: true, through: is[events.ScanCompleted], show: showNotifications}
		return when(e.Purge, purged.merged()), true
	case events.BrokersChanged:
		return rule{}, s.previous != nil && is[events.CustomBrokerChange](s.previous)
	case events.NotificationPurged:
		return rule{}, s.previous != nil && is[events.CustomPurgeCheck](s.previous)
	}
	return rule{}, false
}

func (s snapshot) customElection(key string, event *trace.Event, leader kafka.BrokerID) rule {
	r := electionRule(key, "", showLeaderElection)
	r.note = pick(s.isOnline(event.Process(), leader.String(), event.Entity), "", "custom.notOnline")
	return r
}
