package producer

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file keeps the producer's cached metadata, which says where it sends records.

// metadata mirrors ProducerMetadata.
type metadata struct {
	brokers     []kafka.BrokerID
	known       bool // whether the partition exists
	topicID     kafka.UUID
	leader      kafka.BrokerID
	leaderEpoch int32

	bootstrapped bool // a response has replaced bootstrap.servers
	stale        bool // an error suggests that it is out of date
	updatedMS    int64
	notBeforeMS  int64 // the end of the backoff between two requests
	lastAsked    kafka.BrokerID
	inFlight     *call
}

func (m *metadata) nextDeadline(c Config) int64 {
	switch {
	case m.inFlight != nil:
		return m.inFlight.deadlineMS
	case m.stale:
		return m.notBeforeMS
	}
	return max(m.notBeforeMS, m.updatedMS+c.MetadataMaxAgeMS)
}

// pollMetadata sends a Metadata request if one is needed. It mirrors
// NetworkClient.DefaultMetadataUpdater.maybeUpdate.
func (p *Producer) pollMetadata() {
	m, now := &p.metadata, p.env.Now()
	m.stale = m.stale || len(p.batches) > 0 && !p.hasLeader()
	if now < m.nextDeadline(p.config) {
		return
	}
	if m.inFlight != nil {
		p.disconnect(m.inFlight.conn)
		m.inFlight = nil
	}
	m.stale, m.notBeforeMS = true, now+p.config.RetryBackoffMS
	broker, ok := p.leastLoadedBroker()
	if !ok {
		return
	}
	m.lastAsked = broker
	r := request.Metadata{Topics: []string{p.Partition.Topic}, AutoCreate: true}
	m.inFlight = p.call(broker, "metadata", r, func(response request.Response, _ kafka.Error) {
		m.inFlight = nil
		if response, ok := response.(request.MetadataResponse); ok {
			p.updateMetadata(broker, response)
		}
	})
}

// leastLoadedBroker prefers an open, idle connection to a new one, and a new one to a busy one. So a
// producer whose leader has been cut off from the cluster can keep asking that very broker. It
// mirrors NetworkClient.leastLoadedNode, but takes turns where that chooses at random.
func (p *Producer) leastLoadedBroker() (broker kafka.BrokerID, ok bool) {
	brokers := p.metadata.brokers
	next := slices.Index(brokers, p.metadata.lastAsked) + 1
	candidates := slices.DeleteFunc(slices.Concat(brokers[next:], brokers[:next]), func(id kafka.BrokerID) bool {
		if !p.net.Listening(id) {
			delete(p.connected, id)
			return true
		}
		return false
	})
	if len(candidates) == 0 {
		return kafka.NoBroker, false
	}
	load := func(id kafka.BrokerID) int {
		switch {
		case len(p.inFlight) > 0 && p.inFlight[0].broker == id:
			return 2
		case p.connected[id]:
			return 0
		}
		return 1
	}
	return slices.MinFunc(candidates, func(a, b kafka.BrokerID) int { return load(a) - load(b) }), true
}

// updateMetadata applies a response, unless its leader epoch shows that the broker knows less than
// the producer. It mirrors Metadata.update and updateLatestMetadata.
func (p *Producer) updateMetadata(from kafka.BrokerID, response request.MetadataResponse) {
	m := &p.metadata
	if p.closed && len(p.batches) == 0 {
		return
	}
	if len(response.Brokers) == 0 { // the broker has not heard from a controller yet
		delete(p.connected, from)
		return
	}
	if !m.bootstrapped {
		delete(p.connected, from) // the bootstrap connection is not used again
		m.bootstrapped = true
	}
	m.stale, m.updatedMS, m.brokers = false, p.env.Now(), nil
	for _, broker := range response.Brokers {
		m.brokers = append(m.brokers, broker.ID)
	}
	topic, before := response.Topics[0], m.leader
	i := slices.IndexFunc(topic.Partitions, func(x request.MetadataPartition) bool {
		return x.Partition == p.Partition.Partition
	})
	switch m.known = i >= 0; {
	case !m.known:
		m.leader = kafka.NoLeader
	case topic.ID != m.topicID || topic.Partitions[i].LeaderEpoch >= m.leaderEpoch:
		m.topicID, m.leader, m.leaderEpoch = topic.ID, topic.Partitions[i].Leader, topic.Partitions[i].LeaderEpoch
	}
	if m.known && p.Blocked() {
		b := p.batches[len(p.batches)-1]
		b.blocked, b.blockedMS = false, p.env.Now()-b.createdMS
	}
	p.traceLeaderChange(from, before)
}

// traceLeaderChange records the leader that broker from has reported, if it differs from the one before.
func (p *Producer) traceLeaderChange(from, before kafka.BrokerID) {
	if m := &p.metadata; m.leader != before {
		p.trace.Read(state.Broker(from.String()).Metadata().Partition(p.Partition.String()).Path)
		p.trace.Stage(state.Producer(p.Name).Leader().Set(m.leader))
		p.trace.Emit(p.Partition.String(),
			events.ProducerMetadataUpdated{Producer: p.Name, Source: from, LeaderBefore: before, Leader: m.leader})
	}
}
