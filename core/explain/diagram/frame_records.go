package diagram

// This file draws steady producers and the ends of logs.

import (
	"slices"
	"sort"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace/view"
)

func (s *snapshot) producer(name string) Producer {
	path := state.Producer(name)
	p := Producer{
		ID: ProducerPrefix + name, Title: s.format("title.producer"), State: "writing",
		Pending: path.Pending().Get(s.doc), Queue: s.queue(name),
	}
	if len(s.producers) > 1 {
		p.Title = s.format("producer.named", "name", name)
	}
	if acks, ok := path.Acks().Lookup(s.doc); ok {
		p.Acks = "acks=" + string(acks)
	}
	leader, hasMetadata := path.Leader().Lookup(s.doc)
	if hasMetadata && s.nodeSet[leader.String()] {
		p.Node = processID(leader.String())
	}
	isUnreachable := p.Pending > 0 && p.Node != "" && !s.isUp(leader.String())
	switch {
	case isUnreachable:
		p.State, p.Status = "waiting", s.format("producer.unreachable", "broker", leader.String())
	case p.Node == "":
		p.Status = s.format("producer.asking")
	default:
		p.Status = s.format("producer.writing", "broker", leader.String())
	}
	if waitedMS, isStalled := view.Stall(s.doc, name, s.nowMS); isStalled {
		if reason := s.stallReason(name); reason != "" {
			p.State, p.Status = "waiting", reason
		}
		if !s.hides("elapsed-time") {
			p.Status = s.format("producer.waiting", "time", s.text.Duration(waitedMS)) + separator + p.Status
		}
	} else if !isUnreachable && !path.Running().Get(s.doc) {
		p.State, p.Node = "stopped", ""
		p.Status = s.format(pick(hasMetadata, "status.stopped", "status.notStarted"))
	}
	totals := view.Totals(s.doc, name)
	p.Counts, p.HasLosses = s.counts(totals, path.Acks().Get(s.doc)), totals.Lost+totals.Failed > 0
	if s.hides("acks") {
		p.Acks, p.Counts = "", ""
	}
	return p
}

func (s *snapshot) counts(t view.RecordTotals, acks kafka.Acks) string {
	part := func(isShown bool, key string, count int64) string {
		return pick(isShown, s.format("producer."+key, "count", count), "")
	}
	isSending := acks == kafka.AcksNone
	return joinNonEmpty(separator,
		part(t.Acknowledged > 0 || !isSending, "acknowledged", t.Acknowledged),
		part(t.Sent > 0 || isSending, "sent", t.Sent),
		part(true, pick(t.Lost > 0, "lost", "noneLost"), t.Lost),
		part(t.Failed > 0, "failed", t.Failed))
}

// queue returns the labels of a producer's newest records without a result, oldest first.
func (s *snapshot) queue(name string) (labels []string) {
	const window = 64 // a record is overtaken by only a few batches
	path, results := state.Producer(name), s.records.results[name].upTo(s.event)
	results = results[max(0, len(results)-window):]
	pending := path.Pending().Get(s.doc)
	newest := pending + path.Acknowledged().Get(s.doc) + path.Failed().Get(s.doc)
	for n := newest; n > max(0, newest-window) && int64(len(labels)) < min(pending, maxBlocks); n-- {
		if id := (recordID{name, n}); results.lastAbout(id) == nil {
			labels = slices.Insert(labels, 0, s.records.label(id))
		}
	}
	return labels
}

// log returns an excerpt of a replica's log.
func (s *snapshot) log(id, broker, partition string, role state.Role) *Log {
	end, replica := s.logEnd(broker, partition), state.Broker(broker).Replica(partition)
	offsets := s.comparedOffsets(partition)
	log := Log{Longest: s.longestLog(partition), Count: s.format("replica.records", "count", end)}
	for _, offset := range offsets {
		if offset < end {
			record := s.recordAt(broker, partition, offset)
			log.Records = append(log.Records,
				Record{offset, s.records.label(record), s.recordState(record, offset, broker, partition, role)})
		}
	}
	var uncommitted string
	var notes []string
	committed := replica.HighWatermark().Get(s.doc)
	if role == state.RoleLeader {
		uncommitted = pick(end > committed, s.format("replica.uncommitted", "count", end-committed), "")
		isStalled := func(producer string) bool {
			_, stalled := view.Stall(s.doc, producer, s.nowMS)
			return stalled
		}
		if end > committed && slices.ContainsFunc(s.producers, isStalled) { // this is why it waits
			notes = append(notes, s.format("replica.unreplicated", "count", end-committed))
		}
		if s.hasDetail("high-watermark") {
			log.HighWatermark = &HighWatermark{committed, s.format("legend.highWatermark")}
		}
	}
	if slices.ContainsFunc(log.Records, func(r Record) bool { return r.State == "lost" }) {
		notes = append(notes, s.format("replica.lost"))
	}
	truncated, unflushed := s.removed(broker, partition)
	if unflushed > 0 {
		notes = append(notes, s.format("replica.unflushed", "count", unflushed))
	}
	if truncated > 0 {
		notes = append(notes, s.format("replica.truncated", "count", truncated))
	}
	if truncated+unflushed > 0 {
		// The records that were just cut off stay in sight until others take their place.
		for _, record := range s.past.logs[id].Records {
			// An offset that another log has, but does not show, would look as if it were missing there.
			isComparable := slices.Contains(offsets, record.Offset) || record.Offset >= log.Longest
			if record.Offset >= end && isComparable {
				log.Records = append(log.Records, Record{record.Offset, record.Label, "truncated"})
			}
		}
	}
	log.Note = joinNonEmpty(separator, notes...)
	log.Text = joinNonEmpty(separator, log.Count, uncommitted, log.Note)
	s.past.logs[id] = log // for the next frame
	return &log
}

// deletedLog returns the records that were lost with a log that the scene has deleted, or nil if none were.
func (s *snapshot) deletedLog(id, broker, partition string) *Log {
	log := Log{Note: s.format("replica.lost"), Text: s.format("replica.lost")}
	for _, record := range s.past.logs[id].Records {
		if s.isLost(s.records.writtenAt(broker, partition, record.Offset, s.event)) {
			log.Records = append(log.Records, Record{record.Offset, record.Label, "lost"})
		}
	}
	return pick(len(log.Records) > 0, &log, nil)
}

// isLost reports whether a record was acknowledged and has been lost since.
func (s *snapshot) isLost(id recordID) bool {
	return state.Producer(id.producer).Lost().Get(s.doc) > 0 &&
		events.Is[events.RecordsLost](s.records.fates[id.producer].upTo(s.event).lastAbout(id))
}

// logEnd returns the log end offset of a broker's replica, or 0 if it has none.
func (s *snapshot) logEnd(broker, partition string) int64 {
	return state.Broker(broker).Log(partition).Get(s.doc)
}

// longestLog returns the largest log end offset among the replicas of a partition.
func (s *snapshot) longestLog(partition string) (end int64) {
	for _, broker := range s.nodes {
		end = max(end, s.logEnd(broker, partition))
	}
	return end
}

// comparedOffsets returns, in order, the offsets that the logs of a partition show: the last ones of
// the longest log, and those around each point where a log ends or departs from another.
func (s *snapshot) comparedOffsets(partition string) (offsets []int64) {
	longest := s.longestLog(partition)
	include := func(from, to int64) {
		for offset := max(0, from); offset < min(to, longest); offset++ {
			offsets = append(offsets, offset)
		}
	}
	include(longest-maxBlocks, longest)
	holders := keep(s.nodes, func(broker string) bool { return s.logEnd(broker, partition) > 0 })
	for i, a := range holders {
		points := []int64{s.logEnd(a, partition)}
		for _, b := range holders[:i] {
			points = append(points, s.commonPrefix(a, b, partition))
		}
		for _, point := range points {
			include(point-maxBlocks/2, point+maxBlocks/2)
		}
	}
	slices.Sort(offsets)
	return slices.Compact(offsets)
}

// commonPrefix returns the number of records that two brokers' logs share before one ends or they diverge.
func (s *snapshot) commonPrefix(a, b, partition string) int64 {
	differAt := func(offset int) bool {
		return s.recordAt(a, partition, int64(offset)) != s.recordAt(b, partition, int64(offset))
	}
	shorter := int(min(s.logEnd(a, partition), s.logEnd(b, partition)))
	if !differAt(shorter - 1) {
		return int64(shorter)
	}
	return int64(sort.Search(shorter, differAt))
}

// recordAt returns the record at an offset below the end of a log. The state has only the last few.
func (s *snapshot) recordAt(broker, partition string, offset int64) recordID {
	tail := expandTail(state.Broker(broker).Tail(partition).Get(s.doc))
	if i := offset - s.logEnd(broker, partition) + int64(len(tail)); i >= 0 {
		return tail[i]
	}
	return s.records.writtenAt(broker, partition, offset, s.event)
}

// recordState returns Record.State for the record at an offset of a broker's log.
func (s *snapshot) recordState(id recordID, offset int64, broker, partition string, role state.Role) string {
	isBelowWatermark := func(broker string) bool {
		return offset < state.Broker(broker).Replica(partition).HighWatermark().Get(s.doc)
	}
	switch {
	case s.isLost(id):
		return "lost"
	case role != state.RoleLeader && role != state.RoleFollower:
		return "stored"
	case isBelowWatermark(broker):
		return "committed"
	case role == state.RoleLeader:
		return "uncommitted"
	}
	// A follower learns of the high watermark only with its next fetch, but the record is committed
	// once any replica that has it knows so.
	for _, other := range s.nodes {
		if isBelowWatermark(other) && offset < s.logEnd(other, partition) &&
			s.recordAt(other, partition, offset) == id {
			return "committed"
		}
	}
	return "uncommitted"
}

// removed returns how many records the scene has removed from a log so far, on purpose and by a power loss.
func (s *snapshot) removed(broker, partition string) (truncated, unflushed int64) {
	for _, event := range s.records.traffic[partition].between(s.from, s.event) {
		if event.Process() != broker {
			continue
		}
		switch e := event.Data.(type) {
		case events.LogTruncated:
			truncated += e.From - e.LogEndOffset
		case events.LogTailLost:
			unflushed += e.From - e.LogEndOffset
		}
	}
	return truncated, unflushed
}
