package narration

// This file picks the events about producers and records that deserve a step.

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// writeRule covers producers and records. A steady producer gets a step only when something changes.
func (s snapshot) writeRule(event *trace.Event) rule {
	showingLogs := func(key, variant string) rule {
		r := rule{key: key, variant: variant, show: showOffsets}
		return r.per("entity", "producer", "acks", "broker", "leader", "source", "error")
	}
	switch e := event.Data.(type) {
	case events.StartProducer:
		return showingLogs("producer.start", string(e.Acks))
	case events.StopProducer:
		return showingLogs("producer.stop", "")
	case events.Produce:
		r := showingLogs(pick(e.Broker == kafka.NoBroker, "produce.nowhere", "produce"), string(e.Acks))
		r.through = adminRequestArrives
		return r
	case events.AppendRecords:
		return showingLogs("produce", "")
	case events.RecordsAppended:
		return when(!isSteady(e.Producer), showingLogs("appended", "").per("logEndOffset"))
	case events.HighWatermarkAdvanced:
		return when(s.writes.justCommitted != nil, s.commitRule(event))
	case events.LogTruncated:
		return rule{key: "truncated", show: showOffsets}
	case events.LogTailLost:
		return rule{key: "tailLost", show: showOffsets}

	case events.RecordQueued:
		return when(s.writes.isNews, showingLogs("stalled", ""))
	case events.ProduceRetried:
		return when(s.writes.isNews, showingLogs("retried", pick(e.Timeout != "", "timeout", e.Error.Error())))
	case events.ProducerMetadataUpdated:
		isFirst := !s.writes.isNews ||
			e.LeaderBefore == kafka.NoLeader && state.Producer(e.Producer).Acknowledged().Get(s) == 0
		return when(!isFirst, showingLogs(pick(e.Leader == kafka.NoLeader, "metadata.none", "metadata"), ""))
	case events.RecordsAcknowledged:
		if e.WaitedMS < view.StallMS { // a prompt acknowledgment is news only if a replaced leader sent it
			return when(s.writes.isNews, showingLogs("misdirected", ""))
		}
		return when(s.writes.isNews, showingLogs("acknowledged", string(e.Acks)).per("waitedMs"))
	case events.TopicAutoCreated:
		topic, _ := zkdata.DecodeTopic(e.Topic, []byte(state.Znode(zkdata.TopicPath(e.Topic)).Data().Get(s)))
		size := []any{"partitions", len(topic.Partitions), "replicas", len(topic.Partitions[0].Replicas)}
		return when(!s.isLive(), rule{key: "autoCreated", args: size, show: showQuiet}.per("topic"))
	case events.RecordsFailed:
		return when(s.writes.isNews, showingLogs("failed", e.Timeout).per("waitedMs"))
	case events.RecordsLost:
		key := pick(e.Leader == kafka.NoLeader, "lost.everywhere", "lost")
		return when(s.writes.isNews && !e.Deleted, showingLogs(key, string(e.Acks)))
	case events.DuplicatesChanged:
		r := showingLogs("duplicated", "")
		r.note = pick(s.writes.status(e.Producer).hasRetried, "duplicated.retry", "")
		return when(s.writes.isNews && e.Leader != kafka.NoLeader, r)
	case events.RecordsRestored:
		return when(!e.Deleted, showingLogs("restored", ""))
	}
	return rule{}
}

// commitRule says who has the records that a leader has just committed.
func (s snapshot) commitRule(event *trace.Event) rule {
	r := rule{key: "committed", show: showOffsets}.merged()
	if unassigned := state.Broker(event.Process()).Replica(event.Entity).Unassigned().Get(s); len(unassigned) > 0 {
		r.key, r.brokers = "committed.unassigned", names(unassigned...)
		return r.per("entity")
	}
	return r
}

// isSteady reports whether a producer was started with "producer start".
func isSteady(producer string) bool { return producer != "" && producer != events.SingleWrites }

// writeWatcher remembers enough about earlier writes to tell news from repetition.
type writeWatcher struct {
	producers   map[string]*producerStatus // by name
	uncommitted []singleWrite

	// These describe the latest event.
	isNews        bool // it says something about a producer that has not been told yet
	justCommitted *singleWrite
}

// producerStatus holds what the steps have said about a steady producer, for as long as it stays true.
type producerStatus struct {
	starting    bool   // it has yet to fetch its first metadata
	stalled     bool   // a record is waiting
	delayed     bool   // its latest result was a late acknowledgment
	failure     string // its latest result was this exception and timeout
	misdirected bool   // it writes to a leader that has been replaced
	losing      bool   // the leader in its metadata has lost records
	duplicating bool   // its retries store records again
	hasRetried  bool   // it has sent a record again, at any time

	// retries holds the errors since its latest prompt acknowledgment, which a retry loop goes through.
	retries []events.ProduceRetried
}

// singleWrite is a write that did not come from a steady producer.
type singleWrite struct {
	broker, partition string
	endOffset, timeMS int64
}

func newWriteWatcher() *writeWatcher { return &writeWatcher{producers: map[string]*producerStatus{}} }

// status returns what has been reported about a producer. Each single write starts with a blank one.
func (w *writeWatcher) status(producer string) *producerStatus {
	if w.producers[producer] == nil || !isSteady(producer) {
		w.producers[producer] = &producerStatus{}
	}
	return w.producers[producer]
}

// apply takes note of an event, given the state just after it.
func (w *writeWatcher) apply(event *trace.Event, doc *trace.Document) {
	w.isNews = w.followProducers(event, doc)
	w.followSingleWrites(event, doc)
}

// followProducers reports whether an event is news.
func (w *writeWatcher) followProducers(event *trace.Event, doc *trace.Document) (isNews bool) {
	switch e := event.Data.(type) {
	case events.StartProducer:
		w.producers[e.Producer] = &producerStatus{starting: true}
	case events.RecordQueued:
		t := w.status(e.Producer)
		_, stalled := view.Stall(doc, e.Producer, event.TimeMS)
		isNews, t.stalled = stalled && !t.stalled, stalled
	case events.RecordsAcknowledged:
		t, delayed := w.status(e.Producer), e.WaitedMS >= view.StallMS
		if delayed {
			isNews = !t.delayed
		} else if isSteady(e.Producer) && e.Acks != kafka.AcksNone && isReplaced(doc, e.Broker, event.Entity) {
			isNews, t.misdirected = !t.misdirected, true
		}
		t.delayed, t.failure = delayed, ""
		if !delayed {
			t.retries, t.duplicating = nil, false
		}
	case events.ProduceRetried:
		t := w.status(e.Producer)
		if isNews = !slices.Contains(t.retries, e); isNews {
			t.retries, t.hasRetried = append(t.retries, e), true
		}
	case events.DuplicatesChanged:
		t := w.status(e.Producer)
		isNews, t.duplicating = e.Records > 0 && !t.duplicating, e.Records > 0
	case events.RecordsFailed:
		t := w.status(e.Producer)
		isNews = t.failure != e.Error+e.Timeout
		t.delayed, t.failure = false, e.Error+e.Timeout
	case events.RecordsLost:
		t := w.status(e.Producer)
		// A stale leader loses each record as it acknowledges it, and one step says so. An election
		// loses many at once.
		isNews, t.losing = !t.losing || e.Records > 1, true
	case events.ProducerMetadataUpdated:
		t := w.status(e.Producer)
		isNews, t.starting = !t.starting, false
		t.misdirected, t.losing = false, false
	}
	return isNews
}

// isReplaced reports whether a broker acts as a partition's leader although the elected one does too.
func isReplaced(doc *trace.Document, broker kafka.BrokerID, partition string) bool {
	leads := func(id kafka.BrokerID) bool {
		return state.Broker(id.String()).Replica(partition).Role().Get(doc) == state.RoleLeader
	}
	stored, ok := view.StoredState(doc, partition)
	return ok && stored.Leader != broker && leads(broker) && leads(stored.Leader)
}

// followSingleWrites finds out when the high watermark passes a single write.
func (w *writeWatcher) followSingleWrites(event *trace.Event, doc *trace.Document) {
	w.justCommitted = nil
	w.uncommitted = slices.DeleteFunc(w.uncommitted, func(write singleWrite) bool {
		replica := state.Broker(write.broker).Replica(write.partition)
		if replica.Role().Get(doc) != state.RoleLeader {
			return true
		}
		isCommitted := replica.HighWatermark().Get(doc) >= write.endOffset
		if isCommitted && w.justCommitted == nil {
			w.justCommitted = &write
		}
		return isCommitted
	})
	if e, ok := event.Data.(events.RecordsAppended); ok && !isSteady(e.Producer) {
		w.uncommitted = append(w.uncommitted, singleWrite{event.Process(), event.Entity, e.LogEndOffset, event.TimeMS})
	}
}
