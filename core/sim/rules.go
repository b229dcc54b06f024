package sim

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/zkdata"
)

// This file lets custom rules make some of Kafka's decisions, and traces their answers.

// SetRules replaces Kafka's rules on all brokers, from their next decision on.
func (sim *Simulation) SetRules(custom env.Rules) {
	sim.rules = env.Rules{ChooseLeader: custom.ChooseLeader} // the controller traces every election
	if custom.ClassifyBrokers != nil {
		sim.rules.ClassifyBrokers = func(cached, current map[kafka.BrokerID]int64) env.BrokerChange {
			change := custom.ClassifyBrokers(cached, current)
			change.New, change.Bounced = among(change.New, current), among(change.Bounced, current)
			change.Dead = slices.Compact(slices.Sorted(slices.Values(change.Dead)))
			sim.reportAnswer(zkdata.BrokerIDsPath,
				events.CustomBrokerChange{New: change.New, Dead: change.Dead, Bounced: change.Bounced})
			return change
		}
	}
	if custom.AcceptLeaderAndIsr != nil {
		sim.rules.AcceptLeaderAndIsr = func(tp kafka.TopicPartition, request, own env.Epochs) bool {
			accepted := custom.AcceptLeaderAndIsr(tp, request, own)
			sim.reportAnswer(tp.String(), events.CustomEpochCheck{
				Accepted:    accepted,
				BrokerEpoch: request.Broker, OwnBrokerEpoch: own.Broker,
				ControllerEpoch: request.Controller, OwnControllerEpoch: own.Controller,
				LeaderEpoch: request.Leader, OwnLeaderEpoch: own.Leader,
			})
			return accepted
		}
	}
	if custom.ShouldPurge != nil {
		sim.rules.ShouldPurge = func(n env.Notification) bool {
			purge := custom.ShouldPurge(n)
			sim.reportAnswer(n.Path, events.CustomPurgeCheck{Purge: purge, AgeMS: n.AgeMS})
			return purge
		}
	}
}

// among returns the sorted IDs that are registered. The controller has no address for any other.
func among(ids []kafka.BrokerID, registered map[kafka.BrokerID]int64) []kafka.BrokerID {
	return slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(ids))), func(id kafka.BrokerID) bool {
		_, ok := registered[id]
		return !ok
	})
}

// reportAnswer traces the answer of a custom rule, after which Kafka's guarantees no longer apply.
func (sim *Simulation) reportAnswer(entity string, answer events.Event) {
	sim.records.noteRisk("", events.CustomRuleRisk)
	sim.tracer.Emit(entity, answer)
}
