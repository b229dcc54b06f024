package diagram

// This file indexes what happens to records, and gives each of them a label.

import (
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// recordIndex holds the events about records.
type recordIndex struct {
	producers []string                    // in order of appearance
	results   map[string]eventLog         // acknowledgments and failures, by producer
	lookups   map[string]eventLog         // starts and changes of the cached leader, by producer
	fates     map[string]eventLog         // losses and their reversals, by producer
	traffic   map[string]eventLog         // the events that move records, by partition
	fetches   map[int]fetch               // by event
	produced  map[string][]producedRecord // by producer, in order
	initial   map[logPosition]recordID    // the ends of the logs before the first event
}

type logPosition struct {
	broker, partition string
	offset            int64
}

// producedRecord is the event at which a steady producer has queued one of its records.
type producedRecord struct {
	event  int
	number int64
}

// fetch is what the state just after a follower's append says about it.
type fetch struct {
	leader string
	last   recordID
	sent   int // the event after which the leader responded
}

// recordID identifies a record. The zero value is a record whose origin is unknown.
type recordID struct {
	producer string
	number   int64
}

// newRecordIndex indexes the initial state.
func newRecordIndex(doc *trace.Document) recordIndex {
	initial := map[logPosition]recordID{}
	for _, name := range state.Brokers.Names(doc) {
		broker := state.Broker(name)
		for _, partition := range broker.Tails().Names(doc) {
			tail, end := expandTail(broker.Tail(partition).Get(doc)), broker.Log(partition).Get(doc)
			for i, id := range tail {
				initial[logPosition{name, partition, end - int64(len(tail)-i)}] = id
			}
		}
	}
	return recordIndex{
		initial: initial,
		results: map[string]eventLog{}, lookups: map[string]eventLog{}, fates: map[string]eventLog{},
		traffic: map[string]eventLog{}, fetches: map[int]fetch{}, produced: map[string][]producedRecord{},
	}
}

// add indexes an event, given the state just after it and the latest response to a Kafka request.
func (x *recordIndex) add(event *trace.Event, doc *trace.Document, response *transfer) {
	add := func(logs map[string]eventLog, key string) { logs[key] = append(logs[key], event) }
	switch e := event.Data.(type) {
	case events.StartProducer:
		x.addProducer(e.Producer)
		add(x.lookups, e.Producer)
	case events.Produce:
		x.addProducer(e.Producer)
	case events.RecordsAppended, events.HighWatermarkAdvanced, events.LogTruncated, events.LogTailLost:
		add(x.traffic, event.Entity)
	case events.FetchApplied:
		broker := state.Broker(event.Process())
		if tail := expandTail(broker.Tail(event.Entity).Get(doc)); e.LogEndOffset > e.From && len(tail) > 0 {
			f := fetch{broker.Replica(event.Entity).Leader().Get(doc).String(), tail[len(tail)-1], event.Index}
			if response != nil && response.to == event.Process() {
				f.sent = response.sent
			}
			x.fetches[event.Index] = f
			add(x.traffic, event.Entity)
		}
	case events.RecordsAcknowledged:
		add(x.traffic, event.Entity)
		add(x.results, e.Producer)
	case events.RecordsFailed:
		add(x.traffic, event.Entity)
		add(x.results, e.Producer)
	case events.ProduceRetried:
		add(x.traffic, event.Entity)
	case events.ProducerMetadataUpdated:
		add(x.traffic, event.Entity)
		add(x.lookups, e.Producer)
	case events.RecordsLost:
		add(x.fates, e.Producer)
	case events.RecordsRestored:
		add(x.fates, e.Producer)
	}
}

// addProduced indexes an event that changes a producer's pending records by count, given the state after it.
func (x *recordIndex) addProduced(event *trace.Event, name string, count int64, doc *trace.Document) {
	producer := state.Producer(name)
	if count == 1 { // a steady producer queues one at a time
		number := producer.Pending().Get(doc) + producer.Acknowledged().Get(doc) + producer.Failed().Get(doc)
		x.produced[name] = append(x.produced[name], producedRecord{event.Index, number})
	}
}

// isFirstUpdate reports whether an event tells a producer that has just started where its leader is.
func (x *recordIndex) isFirstUpdate(event *trace.Event, producer string) bool {
	return events.Is[events.StartProducer](x.lookups[producer].latest(event.Index - 1).Data)
}

func (x *recordIndex) addProducer(name string) {
	if name != "" && !slices.Contains(x.producers, name) {
		x.producers = append(x.producers, name)
	}
}

// label returns a short name that no other record has: A to Z, A2 to Z2 and so on for the first
// producer, numbers for the second, and small letters for the third. The next three add a prime.
func (x *recordIndex) label(id recordID) string {
	i := slices.Index(x.producers, id.producer)
	if i < 0 || id.number < 1 {
		return ""
	}
	label := string(rune('A' + (id.number-1)%26))
	if round := (id.number-1)/26 + 1; round > 1 {
		label += strconv.FormatInt(round, 10)
	}
	styles := []string{label, strconv.FormatInt(id.number, 10), strings.ToLower(label)}
	return styles[i%len(styles)] + strings.Repeat("'", i/len(styles))
}

// writtenAt returns the record that a broker last wrote at an offset, up to the given event. It follows
// fetches back to the leader that appended the record. A log that was loaded from a dump has unknown ones.
func (x *recordIndex) writtenAt(broker, partition string, offset int64, upTo int) recordID {
	for _, event := range slices.Backward(x.traffic[partition].upTo(upTo)) {
		switch e := event.Data.(type) {
		case events.RecordsAppended:
			if start := e.LogEndOffset - e.Records; start <= offset && offset < e.LogEndOffset &&
				event.Process() == broker {
				return recordID{e.Producer, e.First + offset - start}
			}
		case events.FetchApplied:
			if e.From <= offset && offset < e.LogEndOffset && event.Process() == broker {
				broker = x.fetches[event.Index].leader
			}
		}
	}
	return x.initial[logPosition{broker, partition, offset}]
}

// lastAbout returns the data of the last event that is about a record, or nil.
func (l eventLog) lastAbout(id recordID) events.Event {
	for _, event := range slices.Backward(l) {
		if e, ok := event.Data.(events.WriteEvent); ok {
			if w := e.Written(); w.First <= id.number && id.number < w.First+w.Records {
				return event.Data
			}
		}
	}
	return nil
}

// maxBlocks is the number of records that the end of a log or a producer's queue shows.
const maxBlocks = 8

// expandTail lists the records of a log's tail one by one.
func expandTail(ranges []state.RecordRange) (ids []recordID) {
	for _, r := range ranges {
		for i := range min(r.Records, maxBlocks) {
			ids = append(ids, recordID{r.Producer, r.First + i})
		}
	}
	return ids
}
