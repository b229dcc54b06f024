package narration

// This file reports writes in an outcome: what producers saw, what became of their records and, for a
// partition without a producer, what one would have seen.

import (
	"maps"
	"slices"

	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// writer identifies the records that an outcome reports together.
type writer struct {
	producer, partition string
	acks                kafka.Acks
}

// tally holds what has happened to a writer's records since the last outcome.
type tally struct {
	writer
	acknowledged, longestMS   int64
	failed                    map[string]failures // by exception
	lost, firstLost, restored int64
	duplicated                int64
}

// failures counts the records that have failed with one exception.
type failures struct{ records, longestMS int64 }

// writeReport is the part of a report that is about writes.
type writeReport struct {
	tallies     []*tally
	commitMS    map[string]int64 // the longest that a single write took to be committed, by partition
	unobserved  map[string]bool  // the partitions whose steady producer may have missed an interruption
	mayBeStored bool             // whether a record that has failed can be in a log all the same
}

func (r *writeReport) tally(event *trace.Event, write events.Write) *tally {
	key := writer{write.Producer, event.Entity, write.Acks}
	if i := slices.IndexFunc(r.tallies, func(t *tally) bool { return t.writer == key }); i >= 0 {
		return r.tallies[i]
	}
	r.tallies = append(r.tallies, &tally{writer: key, failed: map[string]failures{}})
	return r.tallies[len(r.tallies)-1]
}

// lost returns how many records of a producer the report has as lost, with any acks and partition.
func (r *writeReport) lost(producer string) (records int64) {
	for _, t := range r.tallies {
		if t.producer == producer {
			records += t.lost
		}
	}
	return records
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
		r.mayBeStored = r.mayBeStored || mayBeStored(e)
		failed := r.tally(event, e.Write).failed
		failed[e.Error] = failures{failed[e.Error].records + e.Records, max(failed[e.Error].longestMS, e.WaitedMS)}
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
	if write := n.cluster.writes.justCommitted; write != nil && event.TimeMS-write.timeMS >= view.StallMS {
		r.commitMS[write.partition] = max(r.commitMS[write.partition], event.TimeMS-write.timeMS)
	}
}

// hasWriteNews reports whether writes alone call for an outcome. Steady ones do not.
func (n *Narrator) hasWriteNews() bool {
	r := n.reported.writes
	return len(r.commitMS) > 0 || slices.ContainsFunc(r.tallies, func(t *tally) bool {
		return !isSteady(t.producer) || t.longestMS >= view.StallMS || len(t.failed) > 0 || t.lost+t.restored > 0 ||
			t.duplicated > 0
	})
}

// writeNews describes what has happened to the records since the last report.
func (n *Narrator) writeNews() (text []string) {
	r := n.reported.writes
	reported := map[string]int64{} // the acknowledged and sent records, by steady producer
	for _, t := range r.tallies {
		say := func(key string, count int64, args ...any) {
			if count > 0 {
				source := n.text.format(pick(isSteady(t.producer), "records.steady", "records.single"),
					"producer", t.producer, "partition", t.partition, "acks", string(t.acks))
				text = append(text, n.text.format(key, append(args, "count", count, "source", source)...))
			}
		}
		key := pick(t.longestMS >= view.StallMS, "records.stalled", "records.ok")
		say(pick(t.acks == kafka.AcksNone, "records.sent", key), t.acknowledged,
			"duration", n.text.catalog.Duration(t.longestMS))
		for _, exception := range slices.Sorted(maps.Keys(t.failed)) {
			f := t.failed[exception]
			say(pick(f.longestMS >= view.StallMS, "records.failedLate", "records.failed"), f.records,
				"error", exception, "duration", n.text.catalog.Duration(f.longestMS))
		}
		key = "records.lost"
		if isSteady(t.producer) {
			isMore := view.Totals(n.cluster.Document, t.producer).Lost > r.lost(t.producer)
			key = pick(isMore, "records.lostMore", "records.lostFrom")
		}
		say(pick(t.acks == kafka.AcksNone, "records.lostSilently", key), t.lost, "first", t.firstLost)
		say("records.restored", t.restored)
		say("records.duplicated", t.duplicated)
		if isSteady(t.producer) {
			reported[t.producer] += t.acknowledged
		}
	}
	if r.mayBeStored {
		text = append(text, n.text.format("failed.mayBeStored"))
	}
	for _, name := range slices.Sorted(maps.Keys(reported)) {
		if reported[name] < state.Producer(name).Acknowledged().Get(n.cluster) {
			text = append(text, n.totals(name))
		}
	}
	for _, partition := range slices.Sorted(maps.Keys(r.commitMS)) {
		duration := n.text.catalog.Duration(r.commitMS[partition])
		text = append(text, n.text.format("records.committed", "partition", partition, "duration", duration))
	}
	return text
}

// totals gives a steady producer's counts for the whole run.
func (n *Narrator) totals(producer string) string {
	t, key := view.Totals(n.cluster.Document, producer), "records.totals"
	if t.Sent > 0 {
		key = pick(t.Acknowledged > 0, "records.totals.mixed", "records.totals.sent")
	}
	return n.text.format(key, "producer", producer, "acknowledged", t.Acknowledged, "sent", t.Sent,
		"lost", t.Lost, "failed", t.Failed)
}

// losses gives the totals of the steady producers with lost or failed records.
func (n *Narrator) losses() (text []string) {
	for _, name := range state.Producers.Names(n.cluster) {
		if t := view.Totals(n.cluster.Document, name); isSteady(name) && t.Lost+t.Failed > 0 {
			text = append(text, n.totals(name))
		}
	}
	return text
}

// producerProblems describes the steady producers that are stalled now, or write to a stale leader.
func (n *Narrator) producerProblems() (text []string) {
	if n.position < 0 {
		return nil
	}
	for _, name := range state.Producers.Names(n.cluster) {
		producer := state.Producer(name)
		leader, acks := int(producer.Leader().Get(n.cluster)), string(producer.Acks().Get(n.cluster))
		if ms, isStalled := view.Stall(n.cluster.Document, name, n.events[n.position].TimeMS); isStalled {
			route := n.text.format(pick(leader < 0, "records.route.none", "records.route"), "broker", leader)
			text = append(text, n.text.format("records.waiting", "producer", name, "acks", acks, "route", route,
				"count", producer.Pending().Get(n.cluster), "duration", n.text.catalog.Duration(ms)))
		} else if n.cluster.isMisdirected(name) {
			text = append(text, n.text.format("records.misdirected", "producer", name, "acks", acks, "broker", leader))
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
	var text, created, newLeaders, sameLeaders, others []string
	changes := map[string][]string{}
	for _, name := range n.partitions {
		if n.cluster.isLive() && n.isBeingDeleted(name) {
			continue // it seems to be new if a controller here takes over a deletion that another announced
		}
		since := n.history.LastDeletion(name, n.reported.event, n.position)
		if !n.history.At(name, since).Exists {
			created = append(created, name)
			// Waiting for the first leader is not an outage, but a failure right afterward is.
			var ok bool
			if since, ok = n.history.NextWritable(name, since); !ok || since > n.position {
				continue
			}
		}
		switch changes[name] = n.partitionChanges(name, since); {
		case len(changes[name]) == 0:
		case n.history.At(name, since).Broker != n.history.At(name, n.position).Broker:
			newLeaders = append(newLeaders, name)
		default:
			sameLeaders = append(sameLeaders, name)
		}
	}
	// A change of leader matters most, so those partitions are the first examples.
	for i, name := range slices.Concat(newLeaders, sameLeaders) {
		if i < maxExamples {
			text = append(text, changes[name]...)
		} else {
			others = append(others, name)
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
		if ms >= view.StallMS || ms > 0 && kind == availability.Leaderless {
			say("outcome."+string(kind), ms)
		}
	}
	return text
}
