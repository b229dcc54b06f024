package diagram

// This file defines the rows of the time view, apart from those about config notifications.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// The entries of Show.Rows. Those that end in a colon are followed by a name.
const (
	notificationsRow = "notifications"
	controllerRow    = "controller"
	busyRow          = "controller:busy"
	cachedBrokerRow  = "cached-broker:"
	watchRow         = "watch:"
)

func (s *selection) hasRow(entry string) bool { return slices.Contains(s.show.Rows, entry) }

// rowsOf returns the names that follow a prefix in Show.Rows.
func (s *selection) rowsOf(prefix string) (names []string) {
	for _, entry := range s.show.Rows {
		if name, ok := strings.CutPrefix(entry, prefix); ok {
			names = append(names, name)
		}
	}
	return names
}

// newRows returns the rows of a scene in the order of the cluster picture: ZooKeeper, the controller, the brokers
// and the producers.
func (p *timePlan) newRows() (rows []*rowSource) {
	zooKeeper := &rowSource{Row: Row{ID: ZooKeeperID, Kind: "zookeeper", Title: p.title(ZooKeeperID)}}
	for _, broker := range p.rowsOf(SessionPrefix) {
		zooKeeper.lanes = append(zooKeeper.lanes, p.sessionLane(broker))
	}
	for _, znode := range p.rowsOf(ZnodePrefix) {
		zooKeeper.lanes = append(zooKeeper.lanes, p.znodeLane(znode))
	}
	for _, znode := range p.rowsOf(watchRow) {
		zooKeeper.lanes = append(zooKeeper.lanes, p.watchLane(znode))
	}
	if p.hasRow(notificationsRow) {
		zooKeeper.lanes, zooKeeper.finish = append(zooKeeper.lanes, p.cardsLane()), addStoredConfigs
	}
	rows = []*rowSource{zooKeeper, p.controllerRow()}
	for _, broker := range keep(p.nodes, isBrokerID) {
		if p.hasRow(BrokerPrefix+broker) || p.hasRow(BrokerPrefix+"*") {
			rows = append(rows, p.brokerRow(broker))
		}
	}
	for _, name := range p.rowsOf(ProducerPrefix) {
		rows = append(rows, p.producerRow(name))
	}
	return keep(rows, func(row *rowSource) bool { return len(row.lanes) > 0 })
}

// newLane returns a lane that draws a bar for each value that lasts long enough to be seen.
func (p *timePlan) newLane(id string, kind LaneKind, sample func(*snapshot) laneValue) *laneSource {
	return &laneSource{Lane: Lane{ID: id, Kind: kind}, sample: sample, minMS: p.axis.resolutionMS()}
}

func (p *timePlan) znodeLane(znode string) *laneSource {
	lane := p.newLane(ZnodePrefix+znode, ValuesLane, func(s *snapshot) laneValue {
		value := readZnode(s.doc, znode)
		if !value.exists {
			return laneValue{key: "missing", style: "gap"}
		}
		// The first part is the one that matters, such as the leader in a partition's state.
		first := s.znodeSummary(znode, value)[0]
		if s.isDirectory(znode, value) {
			first = s.listing(znode)[0]
		}
		if s.has("time.znode." + first.key) {
			return laneValue{key: "znode." + first.key, arg: first.value, style: "plain"}
		}
		return laneValue{key: "znode.plain", arg: s.joinParts([]valuePart{first}, nil), style: "plain"}
	})
	lane.Label, lane.subject = p.znodeName(znode), znode
	return lane
}

// watchLane shows whether any client has a watch on a znode.
func (p *timePlan) watchLane(znode string) *laneSource {
	lane := p.newLane(watchRow+znode, NotesLane, func(s *snapshot) laneValue {
		return pick(state.Watches.Has(s.doc, znode),
			laneValue{key: "watch.set", style: "session"}, laneValue{key: "watch.none", style: "absent"})
	})
	lane.Label, lane.subject = p.format("time.watch", "name", p.znodeName(znode)), znode
	return lane
}

// sessionLane shows a broker's session as full until its heartbeats stop, and then as running down.
func (p *timePlan) sessionLane(broker string) *laneSource {
	lane := p.newLane(SessionPrefix+broker, ValuesLane, func(s *snapshot) laneValue {
		session := state.Session(s.currentSession(broker))
		expiresMS, isExpiring := session.ExpiresAtMS().Lookup(s.doc)
		switch current := session.State().Get(s.doc); {
		case current == state.SessionExpired, current == state.SessionClosed:
			return laneValue{key: "session." + string(current), style: "gap"}
		case isExpiring:
			return laneValue{key: "session.silent", style: "session", emptyMS: expiresMS}
		case current == "":
			return laneValue{}
		}
		isFirst := s.currentSession(broker) == s.sessions[broker][0]
		return laneValue{key: pick(isFirst, "session.alive", "session.new"), style: "session"}
	})
	lane.Label, lane.subject = p.format("time.session", "name", broker), broker
	return lane
}

// followsController reports whether the controller's own row shows its work, which its broker's row then leaves out.
func (s *selection) followsController() bool {
	return s.hasRow(busyRow) || len(s.rowsOf(cachedBrokerRow)) > 0
}

// controllerRow returns the row of the controller, whichever broker it is in. It has no lanes unless the Show asks.
func (p *timePlan) controllerRow() *rowSource {
	row := &rowSource{Row: Row{ID: "controller", Kind: "controller", Title: p.format("controller")}}
	if p.hasRow(controllerRow) {
		row.lanes = append(row.lanes, p.vacancyLane())
	}
	if p.followsController() {
		row.lanes = append(row.lanes, p.newLane(busyRow, NotesLane, sampleBusy))
		row.finish = func(s *snapshot, row *Row) {
			if host := view.PrimaryController(s.doc); host != "" {
				row.Subtitle = s.format("time.inBroker", "name", host)
			}
		}
	}
	for _, broker := range p.rowsOf(cachedBrokerRow) {
		sample := func(s *snapshot) laneValue { return s.sampleCachedBroker(broker) }
		lane := p.newLane("controller:cache:"+broker, ValuesLane, sample)
		lane.subject = broker
		lane.minMS = 0 // every finding counts, however soon the next follows
		row.lanes = append(row.lanes, lane)
	}
	return row
}

// vacancyLane shows the times in which no controller can work.
func (p *timePlan) vacancyLane() *laneSource {
	lane := p.newLane("controller:vacancy", ValuesLane, func(s *snapshot) laneValue {
		broker, role := view.CurrentController(s.doc)
		if role == view.Active && !view.IsControllerStalled(s.doc, broker) {
			return laneValue{}
		}
		return laneValue{key: "vacancy", style: "problem"}
	})
	lane.finish = func(s *snapshot, lane *Lane) {
		lane.Measures = []Measure{{s.format("time.measure.vacancy"), longestSeconds(lane.Bars)}}
	}
	return lane
}

func longestSeconds(bars []Bar) int {
	var longestMS int64
	for _, bar := range bars {
		longestMS = max(longestMS, bar.ToMS-bar.FromMS)
	}
	return int((longestMS + 500) / secondMS)
}

func sampleBusy(s *snapshot) laneValue {
	return pick(view.IsControllerHeld(s.doc, view.PrimaryController(s.doc)),
		laneValue{key: "busy", style: "stalled"}, laneValue{})
}

// isFinding reports whether an event is the controller's conclusion about the brokers, which changes no state.
func (p *timePlan) isFinding(event int) bool {
	return events.Is[events.BrokersChanged](p.trace.Events[event].Data)
}

// sampleCachedBroker returns what the controller believes of a broker, and what it concluded when it last looked.
func (s *snapshot) sampleCachedBroker(broker string) laneValue {
	host := view.PrimaryController(s.doc)
	found, _ := s.brokerChanges[host].latest(s.event).Data.(events.BrokersChanged)
	isAmong := func(brokers []kafka.BrokerID) bool { return slices.Contains(plainAll(brokers), broker) }
	epoch, isCached := state.Context(host).LiveBrokerEpoch(broker).Lookup(s.doc)
	switch stored := plain(found.StoredEpochs[broker]); {
	case host == "":
		return laneValue{}
	case isAmong(found.Bounced):
		return laneValue{key: "cache.bounced", arg: stored, style: "changed"}
	case isAmong(found.New):
		wasDead := slices.ContainsFunc(s.brokerChanges[host].upTo(s.event), func(event *trace.Event) bool {
			earlier, _ := event.Data.(events.BrokersChanged)
			return isAmong(earlier.Dead)
		})
		return laneValue{key: pick(wasDead, "cache.back", "cache.new"), arg: stored, style: "changed"}
	case isAmong(found.Dead):
		return laneValue{key: "cache.dead", style: "changed"}
	case !isCached:
		return laneValue{key: "cache.none", style: "gap"}
	case stored != plain(found.CachedEpochs[broker]):
		return laneValue{key: "cache.missed", style: "problem"}
	case state.Guards.Has(s.doc, "broker-epoch"): // which is off, so the controller knows only IDs
		return laneValue{key: "cache.live", arg: broker, style: "plain"}
	}
	return laneValue{key: "cache.epoch", arg: plain(epoch), style: "plain"}
}

func (p *timePlan) brokerRow(broker string) *rowSource {
	id := processID(broker)
	row := &rowSource{Row: Row{ID: id, Kind: "broker", Title: p.title(id)}}
	row.finish = func(s *snapshot, row *Row) {
		node := s.node(broker)
		row.Facts = keep(node.Fields, func(item Item) bool { return strings.Contains(item.ID, ":config:") })
		row.Node = &Node{ID: id, Title: node.Title, State: node.State, Status: node.Status, Isolated: node.Isolated,
			CutFrom: node.CutFrom, Clock: node.Clock, Session: node.Session, Controller: node.Controller}
		if p.axis.followsPresent {
			row.Subtitle = node.Status // it has no bars to say so
		} else if len(s.partitions) == 1 {
			row.Subtitle = s.partitions[0]
		}
	}
	if p.axis.followsPresent {
		stalls := stallLane(broker)
		row.lanes = []*laneSource{stalls, p.bookmarkLane(broker, stalls), p.windowLane(broker)}
		return row
	}
	notes := p.newLane(id+":notes", NotesLane, func(s *snapshot) laneValue { return s.sampleCondition(broker) })
	notes.finish = func(s *snapshot, lane *Lane) {
		for _, event := range s.trace.Events[:s.event+1] {
			if of, key, style := noteOf(event); of == broker {
				lane.Marks = append(lane.Marks, Mark{AtMS: event.TimeMS, Texts: s.texts(key), Style: style})
			}
		}
	}
	roles := p.newLane(ReplicaPrefix+broker, ValuesLane, func(s *snapshot) laneValue { return s.sampleRoles(broker) })
	row.lanes = []*laneSource{notes, roles}
	return row
}

// sampleCondition returns what hampers a broker or, if it is restarted in the run, which of its processes this is.
func (s *snapshot) sampleCondition(broker string) laneValue {
	isStart := func(event *trace.Event) bool { return events.Is[events.StartBroker](event.Data) }
	switch history := s.lifecycle[broker]; {
	case !s.isUp(broker):
		return laneValue{}
	case view.IsPaused(s.doc, broker):
		return laneValue{key: "paused", style: "stalled"}
	case state.IsolatedBroker(broker).Get(s.doc):
		return laneValue{key: "isolated", style: "stalled"}
	case slices.ContainsFunc(history.upTo(s.event), isStart):
		return laneValue{key: "newProcess", style: "text"}
	case slices.ContainsFunc(history, isStart):
		return laneValue{key: "oldProcess", style: "text"}
	}
	return laneValue{}
}

var anyExitReason = state.Broker(state.Any).ExitReason()

// noteOf returns the broker for which an event deserves a few words, and their key and style. The broker is "" for
// most events.
func noteOf(event *trace.Event) (broker, key, style string) {
	switch e := event.Data.(type) {
	case events.ControllerElected:
		return event.Process(), "takesOver", "changed"
	case events.ResignationStarted:
		return pick(e.Epoch > 0, event.Process(), ""), "resigns", "problem"
	}
	for _, diff := range event.Diff {
		if anyExitReason.Matches(diff.Path) && diff.After != nil {
			return anyExitReason.Keys(diff.Path)[0], "exits", "problem"
		}
	}
	return "", "", ""
}

// isMarked reports whether an event adds or changes a mark, which no span accounts for.
func (p *timePlan) isMarked(event *trace.Event) bool {
	if p.axis.followsPresent {
		return changesCard(event)
	}
	broker, _, _ := noteOf(event)
	return p.hasRow(BrokerPrefix+broker) ||
		events.Is[events.RecordsLost](event.Data) && len(p.rowsOf(ProducerPrefix)) > 0
}

// followsSeenEpochs reports whether the brokers' rows show the highest controller epoch that each has seen.
func (s *selection) followsSeenEpochs() bool {
	return slices.Contains(s.show.Brokers, "controller-epoch")
}

// isControllerEpoch reports whether a broker has had a number from a controller. The first one has epoch 1.
func isControllerEpoch(number string) bool { return isKnown(number) && number != "0" }

// sampleRoles returns what a broker believes that it is, for the scene's partitions or else for all. If the scene
// follows the controller epochs that brokers have seen, those take the place of any role but the controller's.
func (s *snapshot) sampleRoles(broker string) laneValue {
	if !s.isUp(broker) {
		return laneValue{key: pick(s.downStatus(broker) == "crashed", "crashed", "down"), style: "gap"}
	}
	hosted := keep(pick(len(s.show.Partitions) > 0, s.partitions, s.allPartitions), func(partition string) bool {
		return state.Broker(broker).Logs().Has(s.doc, partition)
	})
	count := func(role state.Role) int {
		return len(keep(hosted, func(partition string) bool { return s.roles(broker)(partition) == role }))
	}
	leads, follows := count(state.RoleLeader), count(state.RoleFollower)
	lagging := keep(hosted, func(partition string) bool { return s.isOutsideISR(broker, partition) })
	epoch := plain(state.Context(broker).Epoch().Get(s.doc))
	switch isController := s.showsController(broker) && !s.followsController(); {
	case isController && view.RoleOf(s.doc, broker) == view.Replaced:
		return laneValue{key: "role.replaced", arg: epoch, style: "problem"}
	case isController && leads > 0:
		return laneValue{key: "role.both", style: "controller"}
	case isController:
		return laneValue{key: "role.controller", arg: epoch, style: "controller"}
	case s.followsSeenEpochs():
		seen := plain(state.Broker(broker).ControllerEpoch().Get(s.doc))
		return pick(isControllerEpoch(seen), laneValue{key: "seenEpoch", arg: seen, style: "plain"}, laneValue{})
	case leads > 0:
		return laneValue{key: "role.leader", style: "leader"}
	case follows > 0 && len(lagging) == len(hosted):
		return laneValue{key: "role.outsideISR", style: "stalled"}
	case follows > 0:
		return laneValue{key: "role.follower", style: "follower"}
	case len(hosted) == 0 && len(s.show.Partitions) > 0:
		return laneValue{key: "role.noReplica", style: "gap"}
	case len(hosted) == 0:
		return laneValue{key: "running", style: "plain"}
	}
	return laneValue{key: "role.none", style: "absent"}
}

// minWaitMS is the shortest wait of a producer that gets a bar. An ordinary write takes a few milliseconds.
const minWaitMS = 50

func (p *timePlan) producerRow(name string) *rowSource {
	id, producer := ProducerPrefix+name, state.Producer(name)
	waits := p.newLane(id+":waits", NotesLane, func(s *snapshot) laneValue {
		return pick(producer.Pending().Get(s.doc) > 0, laneValue{key: "waits", style: "problem"}, laneValue{})
	})
	waits.minMS = minWaitMS
	waits.finish = func(s *snapshot, lane *Lane) {
		records := s.recordMarks(name)
		lost := keep(records, func(m Mark) bool { return m.Style == "problem" })
		lane.Measures = []Measure{
			{s.format("time.measure.lost"), len(lost)}, {s.format("time.measure.wait"), longestSeconds(lane.Bars)},
		}
		if len(lost) > 0 {
			bar := Bar{FromMS: lost[0].AtMS, ToMS: s.nowMS, Style: "problem"}
			bar.Texts = s.texts("lost", "count", len(lost))
			isLater := func(m Mark) bool { return m.AtMS > lost[len(lost)-1].AtMS }
			if next := slices.IndexFunc(records, isLater); next >= 0 {
				bar.ToMS = records[next].AtMS
			}
			lane.Bars = append(lane.Bars, bar)
		}
	}
	records := &laneSource{Lane: Lane{ID: id + ":records", Kind: RecordsLane}}
	records.finish = func(s *snapshot, lane *Lane) {
		lane.Marks = s.recordMarks(name)
		outages := waits.bars(s)
		for i, mark := range lane.Marks {
			isIn := func(bar Bar) bool { return bar.FromMS <= mark.AtMS && mark.AtMS < bar.ToMS }
			if mark.Style == "plain" && slices.ContainsFunc(outages, isIn) {
				lane.Marks[i].Style = "stalled"
			}
		}
	}
	return &rowSource{
		Row: Row{ID: id, Kind: "producer", Title: p.format("title.producer")}, lanes: []*laneSource{waits, records},
		finish: func(s *snapshot, row *Row) {
			if acks, hasStarted := producer.Acks().Lookup(s.doc); hasStarted {
				row.Subtitle = s.format("time.records", "acks", acks)
			}
		},
	}
}

// recordMarks returns the records that a producer has produced in the run. One that has no result yet is "absent",
// and one that was acknowledged and then lost is a "problem".
func (s *snapshot) recordMarks(name string) (marks []Mark) {
	results := s.records.results[name].upTo(s.event)
	for _, produced := range s.records.produced[name] {
		if produced.event > s.event {
			break
		}
		id := recordID{name, produced.number}
		mark := Mark{AtMS: s.timeAt(produced.event), Title: s.records.label(id), Style: "absent"}
		if events.Is[events.RecordsAcknowledged](results.lastAbout(id)) {
			mark.Style = pick(s.isLost(id), "problem", "plain")
		}
		marks = append(marks, mark)
	}
	return marks
}
