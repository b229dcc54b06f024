package diagram

// This file animates the records of steady producers: to the leader, to the followers, and back to
// the producer as an acknowledgment.

import (
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

// maxRounds is the number of records whose journey is shown in a stretch without messages. The
// records in between travel with them, as a batch.
const maxRounds = 3

// recordStages returns the events after from, and up to to, at which a stage of record traffic ends.
func (s *scope) recordStages(from, to int) (ends []int) {
	if s.logged == "" {
		return nil
	}
	// A round starts whenever the first producer has a new record.
	var rounds []eventLog
	for _, event := range s.records.traffic[s.logged].between(from, to) {
		if queued, ok := event.Data.(events.RecordQueued); ok && queued.Producer == s.producers[0] || rounds == nil {
			rounds = append(rounds, nil)
		}
		rounds[len(rounds)-1] = append(rounds[len(rounds)-1], event)
	}
	shown := min(len(rounds), maxRounds)
	for i := 1; i <= shown; i++ {
		round := rounds[i*len(rounds)/shown-1]
		ends = append(ends, lastOf[events.RecordsAppended](round), lastOf[events.FetchApplied](round),
			round[len(round)-1].Index)
	}
	slices.Sort(ends)
	return slices.Compact(keep(ends, func(event int) bool { return event > from }))
}

// lastOf returns the index of the last event of a type, or -1.
func lastOf[T events.Event](log eventLog) int {
	for _, event := range slices.Backward(log) {
		if events.Is[T](event.Data) {
			return event.Index
		}
	}
	return -1
}

// flows returns the record traffic after event from, and up to event to, with one flow for each route.
func (s *scope) flows(from, to int) (flows []Flow) {
	counts := map[Flow]int64{}
	for _, event := range s.records.traffic[s.logged].between(from, to) {
		route, last, records := s.flowOf(event)
		if records <= 0 {
			continue
		}
		i := slices.IndexFunc(flows, func(f Flow) bool { return Flow{f.Kind, f.From, f.To, ""} == route })
		if i < 0 {
			i, flows = len(flows), append(flows, route)
		}
		switch counts[route] += records; {
		case route.Kind == "acknowledgment":
		case counts[route] == 1:
			flows[i].Label = s.records.label(last)
		default:
			flows[i].Label = "×" + strconv.FormatInt(counts[route], 10)
		}
	}
	return flows
}

// flowOf returns the route of the records that an event moves, the last of them and their number,
// which is 0 if the scene does not show them.
func (s *scope) flowOf(event *trace.Event) (route Flow, last recordID, records int64) {
	switch e := event.Data.(type) {
	case events.RecordsAppended:
		if slices.Contains(s.producers, e.Producer) {
			route = Flow{Kind: "write", From: "producer:" + e.Producer, To: processID(event.Process())}
			return route, recordID{e.Producer, e.First}, e.Records
		}
	case events.FetchApplied:
		f := s.records.fetches[event.Index]
		route = Flow{Kind: "fetch", From: processID(f.leader), To: processID(event.Process())}
		return route, f.last, e.LogEndOffset - e.From
	case events.RecordsAcknowledged:
		if slices.Contains(s.producers, e.Producer) && e.Acks != kafka.AcksNone {
			route = Flow{Kind: "acknowledgment", From: processID(e.Broker.String()), To: "producer:" + e.Producer}
			return route, recordID{}, e.Records
		}
	}
	return Flow{}, recordID{}, 0
}
