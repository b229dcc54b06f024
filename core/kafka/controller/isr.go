package controller

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkclient"
)

// This file handles ISR changes that partition leaders initiate when a follower falls behind or
// catches up. From protocol 2.7-IV2, the leader sends an AlterIsr request and the controller writes
// the state znode (KIP-497). Before that, the leader writes the znode itself and creates a
// notification under /isr_change_notification.

func (c *Controller) isAlterIsrEnabled() bool { return c.config.Protocol >= kafka.V2_7_IV2 }

// AlterIsr enqueues a leader's request to change ISRs. If the event is preempted, reply is never
// called. It mirrors KafkaController.alterIsrs.
func (c *Controller) AlterIsr(req request.AlterIsr, reply func(request.AlterIsrResponse)) {
	c.putEvent(alterIsrReceived{req, reply})
}

// processAlterIsr handles an AlterIsr request and completes any reassignment that was waiting for
// the new ISR. If the write is fenced, the leader gets UNKNOWN_SERVER_ERROR and the controller does
// not resign. It mirrors KafkaController.processAlterIsr.
func (c *Controller) processAlterIsr(ev alterIsrReceived) error {
	ctx := c.ctx
	if !c.IsActive() {
		c.replyAlterIsr(ev, request.AlterIsrResponse{Error: kafka.NOT_CONTROLLER})
		return nil
	}
	epoch, live := ctx.liveBrokerEpochs[ev.request.BrokerID]
	if !c.env.Guard(env.GuardBrokerEpoch) {
		epoch = ev.request.BrokerEpoch
	}
	if !live || epoch != ev.request.BrokerEpoch {
		c.replyAlterIsr(ev, request.AlterIsrResponse{Error: kafka.STALE_BROKER_EPOCH})
		return nil
	}
	results, err := c.alterIsrs(ev.request)
	if err != nil {
		c.trace.alterIsrFailed(ev.request.BrokerID, err)
		c.replyAlterIsr(ev, request.AlterIsrResponse{Error: kafka.UNKNOWN_SERVER_ERROR})
		return nil
	}
	resp := request.AlterIsrResponse{}
	for _, p := range ev.request.Partitions {
		resp.Partitions = append(resp.Partitions, results[p.TopicPartition])
	}
	c.replyAlterIsr(ev, resp)
	for _, r := range resp.Partitions {
		if r.Error == kafka.NONE && ctx.partitionsBeingReassigned.has(r.TopicPartition) {
			if err := c.maybeCompleteReassignment(r.TopicPartition); err != nil {
				return err
			}
		}
	}
	return nil
}

// alterIsrs validates and stores the proposed ISRs. The leader epoch does not change and no
// LeaderAndIsr request is sent, since the leader learns the result from the response. All brokers
// receive metadata for every requested partition, even a rejected one.
func (c *Controller) alterIsrs(
	req request.AlterIsr,
) (map[kafka.TopicPartition]request.AlterIsrResult, error) {
	ctx := c.ctx
	results := map[kafka.TopicPartition]request.AlterIsrResult{}
	var updates []zkclient.PartitionLeaderAndIsr
	var requested []kafka.TopicPartition
	for _, p := range req.Partitions {
		tp := p.TopicPartition
		requested = append(requested, tp)
		proposed := kafka.LeaderAndIsr{
			Leader:      req.BrokerID,
			LeaderEpoch: p.LeaderEpoch,
			ISR:         p.ISR,
			ZkVersion:   p.ZkVersion,
		}
		info, known := ctx.leadership(tp)
		switch {
		case !known:
			results[tp] = alterIsrError(tp, kafka.UNKNOWN_TOPIC_OR_PARTITION)
			c.trace.isrProposal(req.BrokerID, p, results[tp].Error.Error())
		case p.LeaderEpoch < info.LeaderEpoch:
			results[tp] = alterIsrError(tp, kafka.FENCED_LEADER_EPOCH)
			c.trace.isrProposal(req.BrokerID, p, results[tp].Error.Error())
		case proposed.Leader == info.Leader && proposed.LeaderEpoch == info.LeaderEpoch &&
			slices.Equal(proposed.ISR, info.ISR):
			// Already applied, as when the leader retries after a lost response.
			results[tp] = request.AlterIsrResult{TopicPartition: tp, LeaderAndIsr: info.LeaderAndIsr}
			c.trace.isrProposal(req.BrokerID, p, "unchanged")
		default:
			updates = append(updates, zkclient.PartitionLeaderAndIsr{TopicPartition: tp, LeaderAndIsr: proposed})
			c.trace.isrProposal(req.BrokerID, p, "write")
		}
	}
	updates = ctx.orderProposedUpdates(updates)
	written, err := c.zk.UpdateLeaderAndIsr(updates, ctx.epoch, ctx.epochZkVersion)
	if err != nil {
		return nil, err
	}
	var stored []kafka.TopicPartition
	for _, f := range written.Finished {
		if f.Err != nil {
			results[f.TopicPartition] = alterIsrError(f.TopicPartition, errorCode(f.Err))
			continue
		}
		results[f.TopicPartition] = request.AlterIsrResult{
			TopicPartition: f.TopicPartition,
			LeaderAndIsr:   f.LeaderAndIsr,
		}
		stored = append(stored, f.TopicPartition)
	}

	// A version conflict means that the proposal was based on stale state, so it is not retried.
	for _, tp := range written.PartitionsToRetry {
		results[tp] = alterIsrError(tp, kafka.INVALID_UPDATE_VERSION)
	}
	if err := c.updateLeaderAndIsrCache(c.ctx.order.PartitionSet(stored)); err != nil {
		return nil, err
	}
	return results, c.sendUpdateMetadataRequest(ctx.liveOrShuttingDownBrokerIDs(), requested)
}

func alterIsrError(tp kafka.TopicPartition, e kafka.Error) request.AlterIsrResult {
	return request.AlterIsrResult{TopicPartition: tp, Error: e}
}

// replyAlterIsr sends the response to the leader.
func (c *Controller) replyAlterIsr(ev alterIsrReceived, resp request.AlterIsrResponse) {
	c.trace.alterIsrResponse(ev.request.BrokerID, resp)
	ev.reply(resp)
}

// processIsrChangeNotification handles ISR changes that leaders wrote to ZooKeeper. It deletes the
// notifications that it read, even if processing fails; newer ones trigger another event. It
// mirrors KafkaController.processIsrChangeNotification.
func (c *Controller) processIsrChangeNotification() error {
	if !c.IsActive() {
		return nil
	}
	sequences, err := c.zk.GetAllIsrChangeNotifications()
	if err != nil {
		return err
	}
	err = c.propagateIsrChanges(sequences)
	if deleteErr := c.zk.DeleteIsrChangeNotifications(sequences, c.ctx.epochZkVersion); deleteErr != nil {
		return deleteErr
	}
	return err
}

// propagateIsrChanges refreshes the cache for the partitions in the given notifications and sends
// their metadata to all brokers. As in Kafka, a partition listed twice is read twice.
func (c *Controller) propagateIsrChanges(sequences []string) error {
	notifications, err := c.zk.GetPartitionsFromIsrChangeNotifications(sequences)
	if err != nil {
		return err
	}
	var partitions []kafka.TopicPartition
	for _, named := range notifications {
		partitions = append(partitions, c.ctx.order.PartitionSet(named)...)
	}
	if len(partitions) == 0 {
		return nil
	}
	c.trace.isrChangesReceived(partitions)
	if err := c.updateLeaderAndIsrCache(partitions); err != nil {
		return err
	}
	if err := c.sendUpdateMetadataRequest(c.ctx.liveOrShuttingDownBrokerIDs(), partitions); err != nil {
		return err
	}
	for _, tp := range partitions {
		if err := c.maybeCompleteReassignment(tp); err != nil {
			return err
		}
	}
	return nil
}
