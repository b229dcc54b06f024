package broker

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file sends a leader's changes to the in-sync replica set (ISR) to the controller in AlterIsr
// requests (KIP-497), retries them, and applies the results.

// Retry policy for AlterIsr requests.
const (
	alterISRRetryMS  = 50  // backoff after a top-level error
	controllerPollMS = 100 // backoff when the controller is unknown or unreachable

	// After this many consecutive failures, retries no longer keep a simulation from being idle.
	foregroundAlterISRRetries = 20
)

// alterISRManager batches ISR proposals and sends them to the controller, with at most one request
// in flight. It mirrors DefaultAlterIsrManager and BrokerToControllerChannelManager.
type alterISRManager struct {
	unsent   map[kafka.TopicPartition]*proposal // kept until the response is handled
	inFlight bool
	conn     request.Conn
	open     bool
	failures int
	cancel   func() // cancels the retry timer; nil if none is set
}

// proposal is a requested ISR change, like Kafka's AlterIsrItem. Proposals are compared by pointer
// to recognize responses to superseded ones.
type proposal struct{ request.AlterIsrPartition }

// ProposeISR submits the given ISR changes. It is used to replay a recording of real Kafka.
func (b *Broker) ProposeISR(items []request.AlterIsrPartition) {
	for _, x := range items {
		item := &proposal{x}
		if p := b.partitions[x.TopicPartition]; p != nil && p.role == state.RoleLeader {
			p.proposal = item
		}
		b.proposals.unsent[x.TopicPartition] = item
	}
	b.proposals.send(b)
}

// propose queues an ISR change unless the partition already has one queued.
func (b *Broker) propose(p *partition, isr []kafka.BrokerID) {
	if b.stopped || b.proposals.unsent[p.tp] != nil {
		return
	}
	p.proposal = &proposal{request.AlterIsrPartition{
		TopicPartition: p.tp,
		LeaderEpoch:    p.leaderEpoch,
		ISR:            isr,
		ZkVersion:      p.zkVersion,
	}}
	b.proposals.unsent[p.tp] = p.proposal
	proposed := events.IsrProposal{ISR: p.isr, Proposed: isr, ZkVersion: p.zkVersion}
	switch {
	case !b.trace.Enabled():
	case len(isr) > len(p.isr):
		b.trace.Emit(p.tp.String(), events.IsrExpansionProposed{IsrProposal: proposed})
	default:
		b.trace.Emit(p.tp.String(), events.IsrShrinkProposed{
			IsrProposal: proposed, MaxLagMS: b.config.ReplicaLagTimeMaxMS,
		})
	}
}

// clear discards a partition's proposal after a leadership change. If it is already in flight, its
// response will be ignored.
func (a *alterISRManager) clear(tp kafka.TopicPartition) { delete(a.unsent, tp) }

// shutdown discards all proposals, cancels the retry timers and closes the connection.
func (a *alterISRManager) shutdown(b *Broker) {
	clear(a.unsent)
	a.stopTimer()
	b.zkISR.stop()
	a.disconnect(b)
}

// send submits all queued proposals unless a request is in flight or a retry is scheduled. It
// mirrors DefaultAlterIsrManager.maybePropagateIsrChanges.
func (a *alterISRManager) send(b *Broker) {
	if b.stopped {
		return
	}
	if b.config.ISRs != nil {
		b.writeISRs()
		return
	}
	if a.inFlight || a.cancel != nil || len(a.unsent) == 0 {
		return
	}
	if !a.connect(b) {
		a.retry(b, controllerPollMS)
		return
	}
	items := make([]*proposal, 0, len(a.unsent))
	r := request.AlterIsr{BrokerID: b.config.ID, BrokerEpoch: b.config.BrokerEpoch()}
	for _, tp := range slices.SortedFunc(maps.Keys(a.unsent), kafka.ComparePartitions) {
		items = append(items, a.unsent[tp])
		r.Partitions = append(r.Partitions, a.unsent[tp].AlterIsrPartition)
	}
	a.inFlight = true
	cancelTimeout := a.startTimeout(b)
	b.net.Send(a.conn, b.nextRequestID("a"), r, func(response request.Response, err error) {
		cancelTimeout()
		a.inFlight = false
		a.handleResponse(b, items, response, err)
	})
}

// startTimeout starts a timer that closes the connection and retries. No response arrives if the
// controller is paused, or if its session expires while the request is in its event queue.
func (a *alterISRManager) startTimeout(b *Broker) (cancel func()) {
	t := env.Timer{
		Name:     "alter-isr-timeout",
		MS:       b.config.SocketTimeoutMS,
		Periodic: a.failures > foregroundAlterISRRetries,
		Retry:    true,
		Quiet:    true,
	}
	return b.env.After(t, func() {
		a.inFlight = false
		a.disconnect(b)
		a.retry(b, controllerPollMS)
	})
}

// connect opens a connection to the controller in the metadata cache, if needed, and reports
// whether one is open.
func (a *alterISRManager) connect(b *Broker) bool {
	if a.open {
		return true
	}
	to, ok := b.metadata.aliveBroker(b.metadata.controller)
	if !ok {
		return false
	}
	a.conn, a.open = b.newConn(to, "alterisr"), true
	return true
}

// disconnect closes the connection, so that the next request looks up the controller again.
func (a *alterISRManager) disconnect(b *Broker) {
	if a.open {
		a.open = false
		b.net.Drop(a.conn)
	}
}

// handleResponse processes the result of an AlterIsr request. It mirrors
// DefaultAlterIsrManager.handleAlterIsrResponse and the NOT_CONTROLLER handling in
// BrokerToControllerRequestThread.
func (a *alterISRManager) handleResponse(b *Broker, items []*proposal, response request.Response, err error) {
	if err != nil || response.TopLevelError() == kafka.NOT_CONTROLLER {
		a.disconnect(b)
		a.retry(b, controllerPollMS)
		return
	}
	if response.TopLevelError() != kafka.NONE {
		a.retry(b, alterISRRetryMS)
		return
	}
	a.failures = 0
	results := map[kafka.TopicPartition]request.AlterIsrResult{}
	if r, ok := response.(request.AlterIsrResponse); ok {
		for _, x := range r.Partitions {
			results[x.TopicPartition] = x
		}
	}
	for _, item := range items {
		x, ok := results[item.TopicPartition]
		if !ok {
			continue // stays queued for the next request
		}
		if a.unsent[item.TopicPartition] == item {
			delete(a.unsent, item.TopicPartition)
		}
		b.handleISRResult(item, x)
	}
	b.flushSessions()
	a.send(b)
}

// retry schedules another send after ms milliseconds.
func (a *alterISRManager) retry(b *Broker, ms int64) {
	a.failures++
	a.cancel = b.env.After(env.Timer{
		Name:     "send-alter-isr",
		MS:       ms,
		Periodic: a.failures > foregroundAlterISRRetries,
		Quiet:    true,
	}, func() {
		a.cancel = nil
		a.send(b)
	})
}

func (a *alterISRManager) stopTimer() {
	if a.cancel != nil {
		a.cancel()
		a.cancel = nil
	}
}

// metadataChanged closes an idle connection to a former controller and, if disconnected, retries
// without waiting for the backoff.
func (a *alterISRManager) metadataChanged(b *Broker) {
	if a.open && a.conn.To != b.metadata.controller && !a.inFlight {
		a.disconnect(b)
	}
	if !a.open && a.cancel != nil {
		a.stopTimer()
		a.send(b)
	}
}

// handleISRResult applies the result of one proposal, unless leadership has changed since. It
// mirrors Partition.handleAlterIsrResponse.
//
// Three errors mean that the leader's state is stale, so retrying cannot help. The proposal then
// stays pending, which blocks further proposals until the next LeaderAndIsr request.
func (b *Broker) handleISRResult(item *proposal, x request.AlterIsrResult) {
	p := b.partitions[item.TopicPartition]
	if p == nil || p.proposal != item || p.role != state.RoleLeader {
		return
	}
	switch {
	case x.Error == kafka.UNKNOWN_TOPIC_OR_PARTITION || x.Error == kafka.FENCED_LEADER_EPOCH ||
		x.Error == kafka.INVALID_UPDATE_VERSION:
		if b.trace.Enabled() {
			b.trace.Emit(p.tp.String(), events.IsrProposalRejected{Error: x.Error})
		}
	case x.Error != kafka.NONE:
		b.proposals.unsent[p.tp] = item
	case x.LeaderEpoch != p.leaderEpoch || x.ZkVersion < p.zkVersion:
		if b.trace.Enabled() {
			b.trace.Emit(p.tp.String(), events.IsrResponseIgnored{ZkVersion: x.ZkVersion})
		}
	default:
		p.isr, p.zkVersion, p.proposal = slices.Clone(x.ISR), x.ZkVersion, nil
		if b.advanceHighWatermark(p) {
			b.wakeFollowers(p)
		}
		b.stagePartition(p)
		if b.trace.Enabled() {
			b.trace.Emit(p.tp.String(), events.IsrUpdated{ISR: p.isr, ZkVersion: p.zkVersion})
		}
		b.expandISRForWaitingFollowers(p)
	}
}
