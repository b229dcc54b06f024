package narration

// This file narrates writes: what producers saw, what became of their records and, for a partition
// without a producer, what one would have seen.

import (
	"maps"
	"slices"
	"strconv"

	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// stallMS is the shortest wait that is worth a mention. Every leader change causes a shorter one.
const stallMS = 1000

// writeRule covers producers and records. A steady producer gets a step only when something changes.
func (s snapshot) writeRule(event *trace.Event) rule {
	onPartition := func(key, variant string) rule { return rule{key: key, variant: variant, show: showOffsets} }
	switch e := event.Data.(type) {
	case events.StartProducer:
		return onPartition("producer.start", string(e.Acks))
	case events.StopProducer:
		return onPartition("producer.stop", "")
	case events.Produce:
		r := onPartition(pick(e.Broker == kafka.NoBroker, "produce.nowhere", "produce"), string(e.Acks))
		r.through = adminRequestArrives
		return r
	case events.AppendRecords:
		return onPartition("produce", "")
	case events.RecordsAppended:
		return when(!isSteady(e.Producer), onPartition("appended", ""))
	case events.HighWatermarkAdvanced:
		return when(s.writes.justCommitted != nil, onPartition("committed", ""))
	case events.LogTruncated:
		return onPartition("truncated", "")
	case events.LogTailLost:
		return onPartition("tailLost", "")

	case events.ProduceRetried:
		return onPartition("retried", pick(e.Timeout != "", "timeout", e.Error.Error()))
	case events.ProducerMetadataUpdated:
		isFirst := e.LeaderBefore == kafka.NoLeader && state.Producer(e.Producer).Acknowledged().Get(s) == 0
		return when(!isFirst, onPartition(pick(e.Leader == kafka.NoLeader, "metadata.none", "metadata"), ""))
	case events.RecordsAcknowledged:
		return when(e.WaitedMS >= stallMS && s.writes.isNews, onPartition("acknowledged", string(e.Acks)))
	case events.TopicAutoCreated:
		return when(!s.isLive(), rule{key: "autoCreated", show: showQuiet})
	case events.RecordsFailed:
		return when(s.writes.isNews, onPartition("failed", e.Timeout))
	case events.RecordsLost:
		key := pick(e.Leader == kafka.NoLeader, "lost.everywhere", "lost")
		return when(s.writes.isNews && !e.Deleted, onPartition(key, ""))
	case events.RecordsRestored:
		return when(!e.Deleted, onPartition("restored", ""))
	}
	return rule{}
}

// isSteady reports whether a producer was started with "producer start".
func isSteady(producer string) bool { return producer != "" && producer != events.SingleWrites }

// writeWatcher remembers enough about earlier writes to tell news from repetition.
type writeWatcher struct {
	lastResult  map[string]string // by producer
	losing      map[string]bool   // the producers that have lost records since their leader changed
	uncommitted []singleWrite

	// These describe the latest event.
	isNews        bool // it differs from the producer's previous result or loss
	justCommitted *singleWrite
}

// singleWrite is a write that did not come from a steady producer.
type singleWrite struct {
	broker, partition string
	endOffset, timeMS int64
}

func newWriteWatcher() *writeWatcher {
	return &writeWatcher{lastResult: map[string]string{}, losing: map[string]bool{}}
}

// apply takes note of an event, given the state just after it.
func (w *writeWatcher) apply(event *trace.Event, doc *trace.Document) {
	result := func(producer, text string) {
		w.isNews, w.lastResult[producer] = w.lastResult[producer] != text || !isSteady(producer), text
	}
	switch e := event.Data.(type) {
	case events.RecordsAcknowledged:
		result(e.Producer, strconv.FormatBool(e.WaitedMS >= stallMS))
	case events.RecordsFailed:
		result(e.Producer, e.Error+e.Timeout)
	case events.RecordsLost:
		w.isNews, w.losing[e.Producer] = !w.losing[e.Producer] || e.Records > 1, isSteady(e.Producer)
	case events.ProducerMetadataUpdated:
		delete(w.losing, e.Producer)
	}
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

// writer identifies the records that an outcome reports together.
type writer struct {
	producer, partition string
	acks                kafka.Acks
}

// tally holds what has happened to a writer's records since the last outcome.
type tally struct {
	writer
	acknowledged, longestMS   int64
	failed                    map[string]int64 // by exception
	lost, firstLost, restored int64
	duplicated                int64
}

// writeReport is the part of a report that is about writes.
type writeReport struct {
	tallies    []*tally
	commitMS   map[string]int64 // the longest that a single write took to be committed, by partition
	unobserved map[string]bool  // the partitions whose steady producer may have missed an interruption
}

func (r *writeReport) tally(event *trace.Event, write events.Write) *tally {
	key := writer{write.Producer, event.Entity, write.Acks}
	if i := slices.IndexFunc(r.tallies, func(t *tally) bool { return t.writer == key }); i >= 0 {
		return r.tallies[i]
	}
	r.tallies = append(r.tallies, &tally{writer: key, failed: map[string]int64{}})
	return r.tallies[len(r.tallies)-1]
}

// countWrites adds an event to the next outcome.
func (n *Narrator) countWrites(event *trace.Event) {
	r := &n.reported.writes
	switch e := event.Data.(type) {
	case events.StartProducer:
		r.unobserved[event.Entity] = n.wasInterrupted(event.Entity)
	case events.StopProducer:
		r.unobserved[event.Entity] = true
	case events.RecordsAcknowledged:
		t := r.tally(event, e.Write)
		t.acknowledged, t.longestMS = t.acknowledged+e.Records, max(t.longestMS, e.WaitedMS)
	case events.RecordsFailed:
		r.tally(event, e.Write).failed[e.Error] += e.Records
	case events.RecordsLost:
		if e.Deleted { // that is what the operator asked for
			break
		}
		t := r.tally(event, e.Write)
		if t.lost == 0 || e.First < t.firstLost {
			t.firstLost = e.First
		}
		t.lost += e.Records
	case events.RecordsRestored:
		if t := r.tally(event, e.Write); !e.Deleted {
			t.restored += e.Records
		}
	case events.DuplicatesChanged:
		r.tally(event, e.Write).duplicated += e.Records
	}
	if write := n.cluster.writes.justCommitted; write != nil && event.TimeMS-write.timeMS >= stallMS {
		r.commitMS[write.partition] = max(r.commitMS[write.partition], event.TimeMS-write.timeMS)
	}
}

// hasWriteNews reports whether writes alone call for an outcome. Steady ones do not.
func (n *Narrator) hasWriteNews() bool {
	r := n.reported.writes
	return len(r.commitMS) > 0 || slices.ContainsFunc(r.tallies, func(t *tally) bool {
		return !isSteady(t.producer) || t.longestMS >= stallMS || len(t.failed) > 0 || t.lost+t.restored > 0 ||
			t.duplicated > 0
	})
}

// writeNews describes what has happened to the records since the last report.
func (n *Narrator) writeNews() (text []string) {
	r := n.reported.writes
	for _, t := range r.tallies {
		say := func(key string, count int64, args ...any) {
			if count > 0 {
				source := n.text.format(pick(isSteady(t.producer), "records.steady", "records.single"),
					"producer", t.producer, "partition", t.partition, "acks", string(t.acks))
				text = append(text, n.text.format(key, append(args, "count", count, "source", source)...))
			}
		}
		key := pick(t.longestMS >= stallMS, "records.stalled", "records.ok")
		say(pick(t.acks == kafka.AcksNone, "records.sent", key), t.acknowledged,
			"duration", n.text.catalog.Duration(t.longestMS))
		for _, exception := range slices.Sorted(maps.Keys(t.failed)) {
			say("records.failed", t.failed[exception], "error", exception)
		}
		key = pick(isSteady(t.producer), "records.lostFrom", "records.lost")
		say(pick(t.acks == kafka.AcksNone, "records.lostSilently", key), t.lost, "first", t.firstLost)
		say("records.restored", t.restored)
		say("records.duplicated", t.duplicated)
	}
	for _, partition := range slices.Sorted(maps.Keys(r.commitMS)) {
		duration := n.text.catalog.Duration(r.commitMS[partition])
		text = append(text, n.text.format("records.committed", "partition", partition, "duration", duration))
	}
	return text
}

// waitingProducers describes the steady producers that are stalled now.
func (n *Narrator) waitingProducers() (text []string) {
	for _, name := range state.Producers.Names(n.cluster) {
		producer := state.Producer(name)
		since, ok := producer.WaitingSinceMS().Lookup(n.cluster)
		if ok && n.position >= 0 && n.events[n.position].TimeMS-since >= stallMS {
			leader := producer.Leader().Get(n.cluster)
			route := n.text.format(pick(leader < 0, "records.route.none", "records.route"), "broker", int(leader))
			text = append(text, n.text.format("records.waiting", "producer", name, "route", route,
				"count", producer.Pending().Get(n.cluster), "acks", string(producer.Acks().Get(n.cluster)),
				"duration", n.text.catalog.Duration(n.events[n.position].TimeMS-since)))
		}
	}
	return text
}

// wasInterrupted reports whether a partition has had any interruption since the last report.
func (n *Narrator) wasInterrupted(partition string) bool {
	return slices.ContainsFunc(availability.Interruptions(), func(kind availability.Interruption) bool {
		return n.history.Duration(partition, kind, n.reported.event, n.position) > 0
	})
}

// isObserved reports whether a steady producer with acks=all, which notices every kind of
// interruption, has been writing to a partition since the last report.
func (n *Narrator) isObserved(partition string) bool {
	r := n.reported.writes
	return !r.unobserved[partition] && slices.ContainsFunc(r.tallies, func(t *tally) bool {
		return t.partition == partition && isSteady(t.producer) && t.acks == kafka.AcksAll
	})
}

// partitionNews describes the partitions that are new, have changed leaders or were interrupted.
func (n *Narrator) partitionNews() []string {
	if n.reported.uninformed {
		return n.mention("outcome.found", n.partitions)
	}
	var text, created, others []string
	var examples int
	for _, name := range n.partitions {
		since := n.reported.event
		if !n.history.At(name, since).Exists {
			created = append(created, name)
			// Waiting for the first leader is not an outage, but a failure right afterward is.
			var ok bool
			if since, ok = n.history.NextWritable(name, since); !ok || since > n.position {
				continue
			}
		}
		switch changes := n.partitionChanges(name, since); {
		case len(changes) == 0:
		case examples == maxExamples:
			others = append(others, name)
		default:
			text, examples = append(text, changes...), examples+1
		}
	}
	return slices.Concat(n.mention("outcome.created", created), text, n.mention("outcome.others", others))
}

// partitionChanges describes a partition's new leader and the interruptions that have ended after an
// event. If a producer was writing, what it saw is reported instead of what one would have seen.
func (n *Narrator) partitionChanges(name string, since int) (text []string) {
	before, now := n.history.At(name, since), n.history.At(name, n.position)
	say := func(key string, ms int64) {
		text = append(text, n.text.format(key, "partition", name, "from", before.Broker, "to", now.Broker,
			"duration", n.text.catalog.Duration(ms)))
	}
	moved := before.Broker >= 0 && before.Broker != now.Broker
	isRemote := before.Remote || now.Remote // the trace does not show when such a leader stops or starts
	switch {
	case !now.Writable && now.Reason != availability.MinISR:
	case isRemote && (moved || !before.Writable || n.wasInterrupted(name)):
		say("remote.leader", 0)
	case moved:
		say("outcome.moved", 0)
	case before.Broker != now.Broker:
		say("outcome.leader", 0)
	}
	if isRemote || n.isObserved(name) {
		return text
	}
	for _, kind := range availability.Interruptions() {
		if now.Interruption() == kind {
			continue // outages describes it
		}
		ms := n.history.Duration(name, kind, since, n.position)
		if ms >= stallMS || ms > 0 && kind == availability.Leaderless {
			say("outcome."+string(kind), ms)
		}
	}
	return text
}

// staleLeaders describes the brokers that act as leaders although ZooKeeper names another, or none.
func (n *Narrator) staleLeaders() (text []string) {
	var others []string
	for _, name := range n.partitions {
		status := n.history.At(name, n.position)
		key := "health.staleLeader"
		switch {
		case status.StaleLeader == "" || n.isBeingDeleted(name):
			continue
		case len(text) == maxExamples:
			others = append(others, name)
			continue
		case status.Reason == availability.NoLeader:
			key += ".offline"
		case strconv.Itoa(status.Broker) != status.StaleLeader && status.Reason != availability.StaleLeader:
			key += ".replaced"
		}
		text = append(text, n.text.format(key, "partition", name,
			"broker", status.StaleLeader, "leader", status.Broker))
	}
	return append(text, n.mention("health.staleLeader.others", others)...)
}

// networkProblems describes the network partitions between brokers.
func (n *Narrator) networkProblems() []string {
	text := n.mention("health.isolated", sortNames(state.IsolatedBrokers.Names(n.cluster)))
	for _, broker := range sortNames(state.CutLinks.Names(n.cluster)) {
		peers := n.cluster.where(state.CutLinks.At(broker).Node, func(peer string) bool {
			return sortNames(list{broker, peer})[0] == broker // each link is stored in both directions
		})
		text = append(text, n.mention("health.cut", peers, "broker", broker)...)
	}
	return text
}
