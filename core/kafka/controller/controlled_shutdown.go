package controller

import (
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
)

// This file moves leadership away from a broker that has asked to shut down, and stops its follower
// replicas.

// ControlledShutdown enqueues a broker's request to hand over its partitions before it stops.
// Moving leadership while the broker is still running avoids the outage between a broker's exit and
// the controller's reaction. It mirrors KafkaApis.handleControlledShutdownRequest and
// KafkaController.controlledShutdown.
func (c *Controller) ControlledShutdown(
	req request.ControlledShutdown, reply func(request.ControlledShutdownResponse),
) {
	c.putEvent(controlledShutdown{req, reply})
}

// processControlledShutdown responds with the partitions that the broker still leads, so that it
// can retry. Errors go only to the broker: even a fenced write does not make the controller resign
// here. It mirrors KafkaController.processControlledShutdown.
func (c *Controller) processControlledShutdown(ev controlledShutdown) error {
	remaining, err := c.doControlledShutdown(ev.request)
	resp := request.ControlledShutdownResponse{Remaining: remaining}
	if err != nil {
		resp = request.ControlledShutdownResponse{Error: errorCode(err)}
	}
	c.trace.controlledShutdownResponse(ev.request.BrokerID, resp, err)
	ev.reply(resp)
	return nil
}

// doControlledShutdown moves leadership off a broker and removes it from the ISRs. It returns the
// replicated partitions for which no other leader could be elected. It mirrors
// KafkaController.doControlledShutdown.
func (c *Controller) doControlledShutdown(
	req request.ControlledShutdown,
) ([]kafka.TopicPartition, error) {
	ctx, id := c.ctx, req.BrokerID
	if !c.IsActive() {
		return nil, kafka.STALE_CONTROLLER_EPOCH
	}

	// A delayed request from before a restart must not shut down the new incarnation (KIP-380).
	if req.BrokerEpoch != kafka.UnknownBrokerEpoch {
		cached, known := ctx.liveBrokerEpochs[id]
		if !known {
			return nil, fmt.Errorf("broker %d is not registered", id)
		}
		if !c.env.Guard(env.GuardBrokerEpoch) {
			cached = req.BrokerEpoch
		}
		if req.BrokerEpoch < cached {
			return nil, kafka.STALE_BROKER_EPOCH
		}
	}
	if !ctx.isLiveOrShuttingDown(id) {
		return nil, kafka.BROKER_NOT_AVAILABLE
	}

	// From now on the broker cannot be elected, but it still receives requests.
	ctx.setShuttingDown(id)
	var led, followed []kafka.TopicPartition
	hosted := ctx.partitionsOnBroker(id)
	for _, tp := range hosted {
		info, ok := ctx.leadership(tp)
		switch {
		case !ok || len(ctx.assignment(tp).Replicas) < 2 || c.deletionManager.isTopicQueuedUpForDeletion(tp.Topic):
			// There is nothing to hand over, or no other replica to take it.
		case info.Leader == id:
			led = append(led, tp)
		default:
			followed = append(followed, tp)
		}
	}
	led = ctx.order.PartitionSubset(len(hosted), led)
	followed = ctx.order.PartitionSubset(len(hosted), followed)
	c.trace.controlledShutdownStarted(id, led, followed)
	s := &electionStrategy{kind: events.ControlledShutdownStrategy}
	if _, err := c.partitionStateMachine.handleStateChanges(led, kafka.OnlinePartition, s); err != nil {
		return nil, err
	}
	if err := c.stopFollowers(id, followed, len(hosted)); err != nil {
		return nil, err
	}
	return ctx.partitionLeadersOnBroker(id), nil
}

// stopFollowers sends StopReplica for the partitions that a broker follows and removes it from
// their ISRs, so that leaders do not wait for it. An up-to-date follower rejects the request
// because the leader epoch is not newer than its own, but the ISR shrinks regardless. The broker's
// replica count, hosted, affects only ordering.
func (c *Controller) stopFollowers(
	id kafka.BrokerID, followed []kafka.TopicPartition, hosted int,
) error {
	if err := c.batch.newBatch(); err != nil {
		return c.handleIllegalState(err)
	}
	var replicas []kafka.PartitionReplica
	for _, tp := range followed {
		c.batch.addStopReplica([]kafka.BrokerID{id}, tp, false)
		replicas = append(replicas, kafka.PartitionReplica{TopicPartition: tp, Replica: id})
	}
	if err := c.batch.sendRequestsToBrokers(c.ctx.epoch); err != nil {
		return c.handleIllegalState(err)
	}
	replicas = c.ctx.order.ReplicaSubset(hosted, replicas)
	return c.replicaStateMachine.handleStateChanges(replicas, kafka.OfflineReplica)
}
