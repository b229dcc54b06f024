package diagram

// This file follows the controller's events through its parts. An event is at the part that has worked on it last.
// A frame's caption says what that part has just done, and the scene rests on the most important of those captions.

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

// workKind is something that a part does, from the least to the most important.
type workKind int

const (
	noWork workKind = iota
	takesEvent
	queuesRequests
	updatesCache
	repeatsState // a transition from a state to itself
	derivesStates
	comparesCache
	checksISR
	movesReplicas
	movesPartitions // or holds their elections
	clearsCache
)

// work is what a part does for a controller event.
type work struct {
	part  string
	kind  workKind
	state string // to which it moves partitions or replicas, if it does
}

// visit is a run of trace events that report the same work.
type visit struct {
	work
	taken  *trace.Event // the start of the controller event
	events eventLog
}

func (v visit) last() *trace.Event { return v.events[len(v.events)-1] }

// workOf returns the work that a trace event reports. Most report none, and neither do those about a partition that
// the scene leaves out.
func (s *selection) workOf(event *trace.Event) work {
	partition, _ := kafka.SplitReplica(event.Entity)
	ifShown := func(w work) work { return pick(len(s.partitions) == 0 || s.hasToken(partition), w, work{}) }
	switch e := event.Data.(type) {
	case events.EventStarted:
		return work{part: EventQueue, kind: takesEvent}
	case events.BrokersChanged, events.TopicsChanged:
		return work{part: Cache, kind: comparesCache}
	case events.IsrProposalChecked:
		return ifShown(work{part: Cache, kind: checksISR})
	case events.ResignationCompleted:
		return work{part: Cache, kind: clearsCache}
	case events.PartitionStatesInitialized:
		return work{part: PartitionStates, kind: derivesStates}
	case events.ReplicaStatesInitialized:
		return work{part: ReplicaStates, kind: derivesStates}
	case events.PartitionStateChanged:
		return ifShown(work{PartitionStates, movesPartitions, e.To.String()})
	case events.ReplicaStateChanged:
		return ifShown(work{ReplicaStates, pick(e.From == e.To, repeatsState, movesReplicas), e.To.String()})
	case events.RequestQueued:
		return work{part: RequestQueues, kind: queuesRequests}
	}
	if rule, _ := electionResult(event); rule != "" {
		return ifShown(work{part: PartitionStates, kind: movesPartitions})
	}
	return pick(s.cacheChange(event) != "", work{part: Cache, kind: updatesCache}, work{})
}

// findVisits returns the visits to the parts that have contents, from the start of the controller event in which
// the scene opens.
func (s *selection) findVisits() (visits []visit) {
	var usedCache *trace.Event // the last controller event that did
	for _, event := range keep(s.workUpTo(s.to), s.isInOpenBroker) {
		w, taken := s.workOf(event), s.processingAt(s.openBroker, event.Index)
		switch last := len(visits) - 1; {
		case taken == nil, event.Thread != taken.Thread, s.isRoutineResponse(taken.Entity, taken.IDs.Event):
		case !slices.Contains(s.filledParts, w.part):
		case w.kind == updatesCache && usedCache == taken: // the other parts keep updating it as they work
		case last >= 0 && visits[last].work == w && visits[last].taken == taken:
			visits[last].events = append(visits[last].events, event)
		default:
			visits = append(visits, visit{w, taken, eventLog{event}})
			usedCache = pick(w.part == Cache, taken, usedCache)
		}
	}
	return visits
}

// ownVisits returns the visits that were not over before the scene.
func (s *selection) ownVisits() []visit {
	return keep(s.visits, func(v visit) bool { return v.last().Index > s.from })
}

// isHandling reports whether a visit belongs to the event that the controller is processing.
func (s *snapshot) isHandling(v visit) bool {
	return s.currentEvent() != nil && s.processingAt(s.openBroker, s.event) == v.taken
}

// addRoute sets the current event, its place and the caption.
func (s *snapshot) addRoute(in *Inside) {
	begun := keep(s.visits, func(v visit) bool { return v.events[0].Index <= s.event })
	if len(begun) == 0 {
		return
	}
	v := begun[len(begun)-1]
	v.events = v.events.upTo(s.event)
	isCurrent := s.isHandling(v)
	if !isCurrent && s.nowMS-v.last().TimeMS >= pauseMS {
		return
	}
	in.Event, in.Working = pick(isCurrent, v.taken.Entity, ""), PartPrefix+v.part
	in.Activity = s.activity(begun)
	if l := s.past.listing; isCurrent && v.kind == takesEvent && l != nil && l.isDrawn && l.arrival > v.taken.Index {
		in.Working = PartPrefix + Cache // which has the list, but no conclusion yet
	} else if v.last().Index > s.from {
		in.Caption = s.caption(v)
	}
}

// activity names the latest event among some visits. It passes over a follow-up that has done nothing, which would
// seem to have done the work that the picture shows.
func (s *snapshot) activity(begun []visit) string {
	v := begun[len(begun)-1]
	worked := keep(begun, func(other visit) bool { return other.kind != takesEvent && other.kind != comparesCache })
	isOver := s.processingAt(s.openBroker, s.event) != v.taken
	if len(worked) > 0 && (isOver || v.kind == takesEvent) {
		v = worked[len(worked)-1]
	}
	isCurrent := s.isHandling(v)
	text := s.text.Format(pick(isCurrent, "part.handling", "part.handled"), "name", v.taken.Entity)
	// A scene that ends with a comparison has no other result, so it is stated even if the cache is not in view.
	if v.kind == comparesCache && len(begun) == len(s.visits) && !slices.Contains(s.followedParts, Cache) {
		return s.labeled(text, s.findingsCaption(v.events[0]))
	}
	// A broker that has bounced looks healthy, so nothing else would explain what the other parts do to it.
	compared := s.brokerChanges[s.openBroker].latest(v.events[0].Index)
	found, _ := compared.Data.(events.BrokersChanged)
	if count := len(found.Bounced); count > 0 && compared.Index > v.taken.Index && v.part != Cache {
		bounced := s.list(plainAll(found.Bounced))
		return s.labeled(text, s.text.Format("part.caption.bounced", "count", count, "list", bounced))
	}
	return text
}

// decision returns the most important work in the scene, or nil. Of equal ones it takes the last, which still holds.
func (s *selection) decision() *Decision {
	var main visit
	for _, v := range s.ownVisits() {
		if v.kind >= main.kind || main.kind == clearsCache && v.kind > takesEvent {
			main = v
		}
	}
	if main.kind == noWork {
		return nil
	}
	d := &Decision{Part: PartPrefix + main.part, Caption: s.caption(main)}
	if main.kind != takesEvent && main.taken != s.processingAt(s.openBroker, s.to) { // nothing else names the event
		d.Caption = s.labeled(main.taken.Entity, d.Caption)
	}
	return d
}

// caption says in a few words what a part has done.
func (s *selection) caption(v visit) string {
	say := func(key string, args ...any) string { return s.text.Format("part.caption."+key, args...) }
	last, count := v.last(), len(v.events)
	name := last.Entity
	partition, broker := kafka.SplitReplica(name)
	if count > 1 {
		name = s.text.Format("panel."+pick(v.part == ReplicaStates, "replica", "partition")+".count", "count", count)
	} else if v.part == ReplicaStates {
		name = say(pick(len(s.partitions) == 1, "replica", "replicaOf"), "broker", broker, "partition", partition)
	}
	switch v.kind {
	case takesEvent:
		return say("started", "name", name)
	case comparesCache:
		return s.findingsCaption(last)
	case updatesCache:
		return say("updated")
	case clearsCache:
		return say("cleared")
	case derivesStates:
		return say("initialized")
	case checksISR:
		return say("checked", "name", name)
	case queuesRequests:
		var brokers []string
		for _, event := range v.events {
			brokers = append(brokers, event.Data.(events.RequestQueued).Broker.String())
		}
		slices.SortFunc(brokers, compareNumbered)
		brokers = slices.Compact(brokers)
		key := pick(len(brokers) > maxBrokers, "queuedMany", "queued")
		return say(key, "count", len(brokers), "list", s.list(brokers))
	}
	if v.state == "" || v.state == kafka.OnlinePartition.String() {
		for _, event := range slices.Backward(s.trace.Events[v.taken.Index : last.Index+1]) {
			if rule, leader := electionResult(event); rule != "" && event.Entity == last.Entity {
				key := pick(leader == kafka.NoLeader, "noLeader", pick(v.state == "", "chosen", "leads"))
				return say(pick(count > 1, "elections", key), "name", name, "broker", leader)
			}
		}
	}
	key := pick(v.kind == repeatsState, "stayed", "moved")
	return say(key, "name", name, "count", count, "state", StateLabel(v.state))
}

// findingsCaption names the first thing that a comparison with the cache has found.
func (s *selection) findingsCaption(compared *trace.Event) string {
	field := pick(events.Is[events.TopicsChanged](compared.Data), "topics", "brokers")
	found := s.findings(field, compared.Index, compared.Index)
	names := slices.SortedFunc(maps.Keys(found), compareNumbered)
	if len(names) == 0 {
		return s.text.Format("part.caption.unchanged")
	}
	names = keep(names, func(name string) bool { return found[name] == found[names[0]] })
	return s.text.Format("part.caption."+found[names[0]], "count", len(names), "list", s.list(names))
}
