package broker

import (
	"cmp"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
)

// This file lets a custom rule check the epochs of a LeaderAndIsr request; see env.Rules.

// handleWithRule is like HandleLeaderAndIsr, with accept in place of all three epoch checks.
func (b *Broker) handleWithRule(
	r request.LeaderAndIsr, accept func(tp kafka.TopicPartition, request, own env.Epochs) bool,
) request.ControlResponse {
	b.lock()
	defer b.unlock()
	own := env.Epochs{Broker: b.config.BrokerEpoch(), Controller: b.controllerEpoch}
	sent := env.Epochs{Broker: r.BrokerEpoch, Controller: r.ControllerEpoch}
	if sent.Broker == kafka.UnknownBrokerEpoch {
		sent.Broker = own.Broker
	}
	// A rejected entry must leave no partition behind, which would be marked offline for lack of a log.
	entries := r.Partitions
	r.Partitions = nil
	var rejected []request.PartitionError
	for _, x := range entries {
		p := cmp.Or(b.partitions[x.TopicPartition], newPartition(x.TopicPartition))
		sent.Leader, own.Leader = x.LeaderEpoch, p.leaderEpoch
		if accept(x.TopicPartition, sent, own) {
			r.Partitions = append(r.Partitions, x)
		} else {
			code := b.traceRejection(x, p, kafka.STALE_CONTROLLER_EPOCH)
			rejected = append(rejected, request.PartitionError{TopicPartition: x.TopicPartition, Error: code})
		}
	}
	// As in Kafka, a broker learns of a new controller even from a request that changes nothing.
	if len(r.Partitions) > 0 || sent.Broker >= own.Broker {
		b.recordControllerEpoch(r)
	}
	response := b.becomeLeaderOrFollower(r, false)
	response.Errors = append(response.Errors, rejected...)
	return response
}
