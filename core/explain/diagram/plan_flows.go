package diagram

// This file selects the traffic of steady producers that a scene shows. After anything that could
// change what happens to a write, it follows one record: to the leader, to the followers, and back to
// the producer as an acknowledgment. The writes that repeat that journey are fast-forwarded as a batch.

import (
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

const (
	// maxJourneys is the number of journeys that a scene shows. The last ones are the most telling.
	maxJourneys = 3
	// minBatch is the fewest records whose fast-forwarding is pointed out.
	minBatch = 2
	// watermarkChange is the local change when the leader commits the record that is being followed.
	watermarkChange = "high watermark"
)

// flow is a Flow with its place in the trace.
type flow struct {
	Flow
	movement movement
	records  int64
	// journey counts the journeys up to this flow's. It is 0 for a batch.
	journey int
}

// route is the way that a flow takes.
type route struct{ kind, from, to string }

// journeys returns the flows of the records that a scene follows, and the points at which one of them
// is committed or a write repeats. Unless the scene is detailed, it follows only one.
func (p *planner) journeys(isDetailed bool) (flows []*flow, points []point) {
	traffic := p.records.traffic[p.logPartition].between(p.from, p.to)
	journeyOf, count := p.findJourneys(traffic)
	first := count - maxJourneys + 1
	if !isDetailed {
		first = count
	}
	for _, event := range traffic {
		journey, isFollowed := journeyOf[event.Index]
		isFollowed = isFollowed && journey >= first
		where := position{event: event.Index, sequence: never}
		switch e := event.Data.(type) {
		case events.ProducerMetadataUpdated:
			if isFollowed {
				flows = append(flows, p.metadataFlows(event, e, journey)...)
			}
		case events.ProduceRetried, events.RecordsFailed:
			if isFollowed {
				flows = append(flows, p.rejectionFlows(event, journey)...)
			}
		case events.HighWatermarkAdvanced:
			if isFollowed {
				points = append(points, point{position: where, change: change{name: watermarkChange, isMinor: true}})
			}
		default:
			if f := p.flowOf(event); f != nil && isFollowed {
				flows, f.journey = append(flows, f), journey
			} else if f != nil && f.Kind == "write" && !p.joinPipeline(flows, f) {
				points = append(points, point{position: where, repeat: event})
			}
		}
	}
	return flows, points
}

// joinPipeline adds a write to a followed one that left with it, and reports whether there is one. A
// producer has several requests in flight, and the later ones must not seem to wait for the first.
func (p *planner) joinPipeline(flows []*flow, write *flow) bool {
	trip := write.Trips[0]
	for _, f := range flows {
		if f.From == write.From && f.To == write.To && f.Kind == "write" && f.Trips[0].Sent == trip.Sent {
			f.Trips, f.movement.through = append(f.Trips, trip), trip.Arrives
			p.addRecords(f, recordID{}, write.records)
			return true
		}
	}
	return false
}

// findJourneys numbers the events that belong to a journey, by index. A journey starts with a producer's
// first write to a broker since the last command, and has the first use of each route from there on.
func (p *planner) findJourneys(traffic eventLog) (journeyOf map[int]int, count int) {
	journeyOf = map[int]int{}
	writes := len(keep(traffic, func(e *trace.Event) bool { return events.Is[events.RecordsAppended](e.Data) }))
	used, leaders := map[route]bool{}, map[string]string{} // leaders are by producer
	watermark, commands, lastStartMS := route{kind: watermarkChange}, 0, int64(0)
	for _, event := range traffic {
		if n := len(p.commands.upTo(event.Index)); n != commands {
			commands = n
			clear(used)
			clear(leaders)
		}
		r, isStart := route{}, false
		switch e := event.Data.(type) {
		case events.ProducerMetadataUpdated:
			if !slices.Contains(p.producers, e.Producer) || p.records.isFirstUpdate(event, e.Producer) {
				continue
			}
			delete(leaders, ProducerPrefix+e.Producer)
			isStart = true
		case events.ProduceRetried, events.RecordsFailed:
			rejected, _, ok := p.rejection(event)
			if !ok || used[rejected] {
				continue
			}
			r = rejected
		case events.HighWatermarkAdvanced:
			r = watermark
		default:
			f := p.flowOf(event)
			if f == nil {
				continue
			}
			r = (route{f.Kind, f.From, f.To})
			if f.Kind == "write" {
				if isStart = leaders[f.From] != f.To || writes <= minBatch; !isStart {
					used[watermark] = true // its next move is about this record too
					continue
				}
				leaders[f.From] = f.To
			}
		}
		if isStart {
			clear(used)
		}
		// Producers that write at the same time share a journey, and so does the lookup before a write.
		if count == 0 || isStart && event.TimeMS-lastStartMS >= pauseMS {
			count, lastStartMS = count+1, event.TimeMS
		}
		if !used[r] {
			journeyOf[event.Index], used[r] = count, true
		}
	}
	return journeyOf, count
}

// flowOf returns the flow that ends with an event, or nil if the scene does not show its records.
func (p *planner) flowOf(event *trace.Event) *flow {
	sent, broker := firstCause(event), processID(event.Process())
	var f *flow
	switch e := event.Data.(type) {
	case events.RecordsAppended:
		if !slices.Contains(p.producers, e.Producer) {
			return nil
		}
		// A retry is not traced, so a write that nothing has held up has only just left.
		if event.TimeMS-p.timeAt(sent) > maxLatencyMS && !p.wasReleased(event) {
			sent = event.Index
		}
		f = p.newFlow(route{"write", ProducerPrefix + e.Producer, broker}, sent, position{event: event.Index})
		p.addRecords(f, recordID{e.Producer, e.First}, e.Records)
	case events.FetchApplied:
		fetched := p.records.fetches[event.Index]
		f = p.newFlow(route{"fetch", processID(fetched.leader), broker}, fetched.sent, position{event: event.Index})
		p.addRecords(f, fetched.last, e.LogEndOffset-e.From)
	case events.RecordsAcknowledged:
		if slices.Contains(p.producers, e.Producer) && e.Acks != kafka.AcksNone {
			r := route{"acknowledgment", processID(e.Broker.String()), ProducerPrefix + e.Producer}
			f = p.newFlow(r, sent, position{event: event.Index})
		}
	}
	return f
}

// wasReleased reports whether a command let the request arrive that an event handles.
func (x *index) wasReleased(event *trace.Event) bool {
	return slices.ContainsFunc(event.Causes[min(1, len(event.Causes)):], func(cause int) bool {
		return cause >= 0 && cause < event.Index && x.trace.Events[cause].IsCommand()
	})
}

func (p *planner) newFlow(r route, sent int, arrives position) *flow {
	f := &flow{Flow: Flow{Kind: r.kind, From: r.from, To: r.to}}
	leaves := p.departure(sent, arrives)
	f.movement = movement{Motion: &f.Motion, leaves: leaves, arrives: arrives, kind: r.kind, isRoutine: true}
	f.movement.origin = sent
	f.Trips = []Trip{{Sent: min(sent, leaves.preceding()), Arrives: arrives.event}}
	return f
}

// addRecords counts records, of which last is one, in the label of a flow.
func (p *planner) addRecords(f *flow, last recordID, records int64) {
	f.records += records
	if f.records == 1 {
		f.Label = p.records.label(last)
	} else {
		f.Label = "×" + strconv.FormatInt(f.records, 10)
	}
}

// flowText returns the Text of a flow. A label that is a phrase already says everything.
func (w wording) flowText(f Flow) string {
	if key := "flow." + f.Kind; w.has(key) && f.Kind != "repeat" {
		return w.format(key, "records", f.Label)
	}
	return f.Label
}

// addToBatch adds a repeated write to the batch that takes the same route.
func (p *planner) addToBatch(batches []*flow, event *trace.Event) []*flow {
	write := p.flowOf(event)
	i := slices.IndexFunc(batches, func(f *flow) bool { return f.From == write.From && f.To == write.To })
	if i < 0 {
		i, batches = len(batches), append(batches, &flow{Flow: Flow{Kind: "repeat", From: write.From, To: write.To}})
	}
	batch := batches[i]
	batch.records, batch.Trips = batch.records+write.records, append(batch.Trips, write.Trips...)
	batch.Label = p.format("flow.repeat", "count", batch.records)
	return batches
}

// rejection returns the route and the name of the error that an event reports. It returns false if no
// broker has responded, or if the scene does not show the producer.
func (p *planner) rejection(event *trace.Event) (r route, name string, ok bool) {
	var producer string
	var broker kafka.BrokerID
	switch e := event.Data.(type) {
	case events.ProduceRetried:
		producer, broker, name = e.Producer, e.Broker, e.Error.Error()
		ok = e.Timeout == "" && e.Error != kafka.NETWORK_EXCEPTION
	case events.RecordsFailed:
		producer, broker, name = e.Producer, e.Broker, e.Error
		ok = e.Timeout == "" && e.Error != kafka.NETWORK_EXCEPTION.ExceptionName()
	}
	r = route{"rejection", processID(broker.String()), ProducerPrefix + producer}
	return r, name, ok && slices.Contains(p.producers, producer)
}

// rejectionFlows returns a broker's error response, preceded by the write if the broker has refused it
// outright. The arrival of such a write leaves no event.
func (p *planner) rejectionFlows(event *trace.Event, journey int) (flows []*flow) {
	r, name, _ := p.rejection(event)
	if sent := firstCause(event); sent > p.from && event.TimeMS-p.timeAt(sent) <= 2*maxLatencyMS {
		if e, ok := p.trace.Events[sent].Data.(events.RecordsSent); ok {
			write := p.newFlow(route{"write", r.to, r.from}, sent, position{event.Index, before, 1})
			p.addRecords(write, recordID{e.Producer, e.First}, e.Records)
			flows, write.journey = append(flows, write), journey
		}
	}
	response := p.newFlow(r, event.Index, position{event.Index, at, 3})
	response.Label, response.movement.isRoutine, response.journey = name, false, journey
	return append(flows, response)
}

// metadataFlows returns the request and the response that tell a producer of another leader. A producer
// without a leader asks ten times a second, so the trace has only this result.
func (p *planner) metadataFlows(event *trace.Event, e events.ProducerMetadataUpdated, journey int) []*flow {
	producer, broker := ProducerPrefix+e.Producer, processID(e.Source.String())
	request := p.newFlow(route{"metadata", producer, broker}, event.Index, position{event.Index, before, 1})
	request.Label = p.format("flow.whoLeads")
	response := p.newFlow(route{"metadata", broker, producer}, event.Index, position{event.Index, at, 3})
	response.Label = p.format(pick(e.Leader < 0, "request.noLeader", "request.leader"), "value", e.Leader)
	for _, f := range []*flow{request, response} {
		f.movement.isRoutine, f.journey = false, journey
	}
	return []*flow{request, response}
}
