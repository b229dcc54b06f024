package diagram

// This file follows one controller event through the parts of the open controller. The event is at the part that has
// worked on it last, and each part that has done so gets a caption.

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

// visit is the latest work of one part on a controller event: a run of trace events of the same kind.
type visit struct {
	kind   string
	events []*trace.Event
}

// latestWork returns the trace events of the last controller event that is worth showing, as far as it has got.
func (s *snapshot) latestWork() []*trace.Event {
	end := s.event
	for _, taken := range slices.Backward(s.taken[s.openBroker].upTo(s.event)) {
		if events.Is[events.EventStarted](taken.Data) && !s.isRoutineResponse(taken.Entity, taken.IDs.Event) {
			onThread := func(e *trace.Event) bool { return e.Thread == taken.Thread }
			return keep(s.trace.Events[taken.Index:end+1], onThread)
		}
		end = taken.Index
	}
	return nil
}

// partAt returns the part that does what a trace event reports, and the kind of work. The part is "" for most events,
// and for those about a partition that the scene leaves out.
func (s *selection) partAt(event *trace.Event) (part, kind string) {
	partition, _ := kafka.SplitReplica(event.Entity)
	isShown := len(s.partitions) == 0 || s.hasToken(partition)
	switch e := event.Data.(type) {
	case events.EventStarted:
		return EventQueue, "started"
	case events.BrokersChanged, events.TopicsChanged:
		return Cache, "compared"
	case events.ResignationCompleted:
		return Cache, "cleared"
	case events.PartitionStatesInitialized:
		return PartitionStates, "initialized"
	case events.ReplicaStatesInitialized:
		return ReplicaStates, "initialized"
	case events.PartitionStateChanged:
		return pick(isShown, PartitionStates, ""), e.To.String()
	case events.ReplicaStateChanged:
		return pick(isShown, ReplicaStates, ""), e.To.String()
	case events.RequestQueued:
		return RequestQueues, "queued"
	}
	if rule, _ := electionResult(event); rule != "" && isShown {
		return PartitionStates, "election"
	}
	return "", ""
}

// addRoute sets Inside.Event and Inside.Working, and the captions of the parts that have contents.
func (s *snapshot) addRoute(in *Inside) {
	work, visits := s.latestWork(), map[string]*visit{}
	var route []string // the parts that the event has gone through, in order
	for _, event := range work {
		part, kind := s.partAt(event)
		if part == "" && visits[Cache] == nil && s.cacheChange(event) != "" {
			part, kind = Cache, "updated"
		}
		if !slices.Contains(s.filledParts, part) {
			continue
		}
		if v := visits[part]; v == nil || v.kind != kind {
			visits[part] = &visit{kind: kind}
		}
		visits[part].events, in.Working = append(visits[part].events, event), "part:"+part
		route = append(route, part)
	}
	route = slices.Compact(route)
	for i, name := range route {
		part := &in.Parts[slices.Index(Parts(), name)]
		if part.Numbers = append(part.Numbers, i+1); part.Caption == "" {
			part.Caption = s.caption(name, visits[name], work)
		}
	}
	if current := s.currentEvent(); current != nil && len(route) > 0 {
		in.Event = current[0].Text
		if l := s.past.listing; len(route) == 1 && l != nil && l.isDrawn && l.arrival > work[0].Index {
			in.Working = "part:" + Cache // which has the list, but no conclusion yet
		}
	}
}

// lastStop returns the number of the stop that the part's caption is about, or 0 if it has none.
func (p Part) lastStop() int {
	if len(p.Numbers) == 0 {
		return 0
	}
	return p.Numbers[len(p.Numbers)-1]
}

// caption says in a few words what a part has done last.
func (s *snapshot) caption(part string, v *visit, work []*trace.Event) string {
	say := func(key string, args ...any) string { return s.text.Format("part.caption."+key, args...) }
	last := v.events[len(v.events)-1]
	switch v.kind {
	case "started":
		return say("started", "name", last.Entity)
	case "compared":
		return s.findingsCaption(last)
	case "updated", "cleared", "initialized":
		return say(v.kind)
	case "queued":
		var brokers []string
		for _, event := range v.events {
			brokers = append(brokers, event.Data.(events.RequestQueued).Broker.String())
		}
		slices.SortFunc(brokers, compareNumbered)
		brokers = slices.Compact(brokers)
		key := pick(len(brokers) > maxBrokers, "queuedMany", "queued")
		return say(key, "count", len(brokers), "list", s.list(brokers))
	}
	moved, name := v.events, last.Entity
	if partition, broker := kafka.SplitReplica(name); len(moved) > 1 {
		name = s.text.Format("panel."+pick(part == ReplicaStates, "replica", "partition")+".count", "count", len(moved))
	} else if part == ReplicaStates {
		name = say(pick(len(s.partitions) == 1, "replica", "replicaOf"),
			"broker", broker, "partition", partition)
	}
	if v.kind == "election" || v.kind == kafka.OnlinePartition.String() {
		for _, event := range slices.Backward(work) {
			if rule, leader := electionResult(event); rule != "" && event.Entity == last.Entity {
				key := pick(leader == kafka.NoLeader, "noLeader", pick(v.kind == "election", "chosen", "leads"))
				return say(pick(len(moved) > 1, "elections", key), "name", name, "broker", leader)
			}
		}
	}
	return say("moved", "name", name, "count", len(moved), "state", machineAffixes.Replace(v.kind))
}

// findingsCaption names the first thing that a comparison with the cache has found.
func (s *snapshot) findingsCaption(compared *trace.Event) string {
	field := pick(events.Is[events.TopicsChanged](compared.Data), "topics", "brokers")
	found := s.findings(field, compared.Index)
	names := slices.SortedFunc(maps.Keys(found), compareNumbered)
	if len(names) == 0 {
		return s.text.Format("part.caption.unchanged")
	}
	names = keep(names, func(name string) bool { return found[name] == found[names[0]] })
	return s.text.Format("part.caption."+found[names[0]], "count", len(names), "list", s.list(names))
}
