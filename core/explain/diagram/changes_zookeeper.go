package diagram

// This file lists a scene's reads, writes and watches, each under the client that makes it.

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// callChanges lists the scene's ZooKeeper calls that leave no change behind: reads, and writes that fail or
// are still on their way.
func (b *Builder) callChanges(s *selection) (changes []Change) {
	calls, listed := keep(s.selectTransfers(), (*transfer).usesZooKeeper), map[string]int{}
	last := map[*exchange]*transfer{} // the response, if the scene has it, or else the request
	for _, t := range calls {
		last[t.exchange] = t
	}
	for _, t := range calls {
		outcome, applied := s.outcome(t), pick(t.kind == "request", t.arrives, t.sent)
		text := s.callText(t)
		switch {
		case t.verb == "watch", last[t.exchange] != t:
			continue
		case outcome == "lost":
			text = s.text.Format("change.call.lost."+t.kind, "text", text)
		case applied > s.to && s.isCarried(t): // the previous scene has listed it
			continue
		case applied > s.to:
			text = s.format("message.pending", "label", text)
		case t.failure != "" && t.verb == "write":
			text += " → " + s.responseLabel(&arrow{transfer: t})
		case t.verb == "write":
			continue
		case t.kind == "response" && outcome != "pending":
			text += " → " + s.readText(t)
		}
		kind := t.client() + t.operation + cmp.Or(znodeFamily(t.znode), t.znode)
		listed[kind]++
		if listed[kind] <= maxSubjects {
			event := max(s.from, min(applied, s.to))
			changes = append(changes, Change{Actor: b.caller(t.client(), t.owner, event), Text: text, event: event})
		}
	}
	return changes
}

// caller names the client that makes a ZooKeeper call, or the controller in it if the call has an owner.
func (b *Builder) caller(client string, owner state.Owner, event int) string {
	return b.actor(pick(owner != "", ControllerPrefix+client, processID(client)), event)
}

// callText words a call as a sentence, so that it is not taken for a command to paste.
func (s *selection) callText(t *transfer) string {
	znode := cmp.Or(t.prefix, t.znode)
	if key := "change.call." + t.operation; s.text.Has(key) {
		return s.text.Format(key, "znode", znode)
	}
	return t.operation + " " + znode
}

func (s *selection) readText(t *transfer) string {
	if t.operation == "get" && t.result.exists && !t.result.unknown {
		return withCommas(s.joinParts(s.storedParts(t.znode, t.result), nil))
	}
	return s.readResult(t)
}

// watchChanges lists ZooKeeper's outages, the sessions that expire, and the watches that the scene shows as messages
// or on its znodes.
func (b *Builder) watchChanges(s *selection) []Change {
	drawn := map[int]bool{} // the events that send the scene's responses and notifications
	for _, t := range s.selectTransfers() {
		drawn[t.sent] = drawn[t.sent] || t.from == zooKeeperProcess
	}
	watches, actors := newTally(s.text), map[*trace.Event]string{}
	add := func(event *trace.Event, reply int, key, client, znode string, args ...any) {
		if !drawn[reply] && !(s.hasDetail("watches") && s.isShown(znode)) && !s.hasRow(watchRow+znode) {
			return
		}
		watcher := pick(isBrokerID(client), ".broker", ".client")
		isController := func(t *transfer) bool { return t.sent == reply && (t.queuesEvent || t.owner != "") }
		if znode != zkdata.ControllerPath && slices.ContainsFunc(s.transfers, isController) { // all brokers watch that
			watcher = ".controller"
			actors[event] = pick(key == "change.watchSet", b.actor(ControllerPrefix+client, event.Index), "")
		}
		watches.add(event, key+watcher, client, append(args, "znode", znode)...)
	}
	for _, event := range s.events() {
		switch e := event.Data.(type) {
		case events.LoseQuorum:
			watches.add(event, "change.quorumLost", "")
		case events.RegainQuorum:
			watches.add(event, "change.quorumRegained", "")
		case events.SessionExpired:
			watches.add(event, "change.expired", "", "client", s.title(processID(e.Client)))
		case events.WatchSet:
			add(event, firstCause(event), "change.watchSet", e.Client, e.Path)
		case events.WatchFired:
			add(event, event.Index, "change.watchFired", e.Client, e.Path, "type", e.Type)
		}
	}
	return watches.changes(func(event *trace.Event) string { return cmp.Or(actors[event], s.title(ZooKeeperID)) })
}

// shownWrite is a change to the data or existence of a znode.
type shownWrite struct {
	zk.Op
	event *trace.Event
}

// shownWrites returns the writes to the znodes that the scene is about, and those that it draws as messages.
func (s *selection) shownWrites() (writes []shownWrite) {
	drawn := keep(s.selectTransfers(), func(t *transfer) bool { return t.verb == "write" })
	for _, event := range s.events() {
		for _, write := range writesOf(event) {
			isDrawn := func(t *transfer) bool { return slices.Contains(t.paths, write.Path) }
			if s.isAbout(write.Path) || s.deletesTopicInFocus(write) || slices.ContainsFunc(drawn, isDrawn) {
				writes = append(writes, shownWrite{write, event})
			}
		}
	}
	return writes
}

// deletesTopicInFocus reports whether a write ends the existence of a partition that the scene is about.
func (s *selection) deletesTopicInFocus(write zk.Op) bool {
	topic := path.Base(write.Path)
	return write.Kind == zk.Delete && write.Path == zkdata.TopicPath(topic) &&
		slices.ContainsFunc(s.allPartitions, func(partition string) bool {
			name, _ := kafka.SplitPartition(partition)
			return name == topic && s.inFocus[partition]
		})
}

// ConfigWrites lists the writes to the config znodes that a Show is about. After events that a lesson skips, they are
// what State does not tell.
func (b *Builder) ConfigWrites(from, to int, show Show) []Change {
	show.Messages, show.InFlight = []string{}, nil
	s := b.selection(from, to, show)
	return b.writeChanges(s, keep(s.shownWrites(), func(w shownWrite) bool {
		return !s.hides("zookeeper") && strings.HasPrefix(w.Path, zkdata.ConfigPath+"/")
	}))
}

// writeChanges lists the writes. Where many znodes of one kind are written, it counts all but the first two.
func (b *Builder) writeChanges(s *selection, writes []shownWrite) (changes []Change) {
	kindOf := func(w shownWrite) string { return w.Kind.String() + cmp.Or(znodeFamily(w.Path), w.Path) }
	znodes := map[string][]string{} // by kind; one more than fit shows that there are many
	for _, write := range writes {
		if kind := kindOf(write); len(znodes[kind]) <= maxSubjects && !slices.Contains(znodes[kind], write.Path) {
			znodes[kind] = append(znodes[kind], write.Path)
		}
	}
	rest, omitted := Change{}, 0
	for _, write := range writes {
		change := Change{Actor: s.title(ZooKeeperID), event: write.event.Index} // which ends sessions by itself
		if request, ok := write.event.Data.(events.ZkRequest); ok {
			change.Actor = b.caller(request.Call().Client, request.Call().Owner, change.event)
		}
		if alike := znodes[kindOf(write)]; len(alike) > maxSubjects && !slices.Contains(alike[:2], write.Path) {
			rest, omitted = change, omitted+1
			continue
		}
		change.Text = s.text.Format("change.write."+write.Kind.String(), "znode", write.Path)
		change.Detail = b.writeDetail(s, change.event, write.Op)
		changes = append(changes, change)
	}
	rest.Text = s.text.Format("change.moreWrites", "count", omitted)
	if omitted > 0 {
		changes = append(changes, rest)
	}
	return changes
}

// isShown reports whether the step shows a znode.
func (s *selection) isShown(znode string) bool {
	matches := func(pattern string) bool { return matchPath(pattern, znode) }
	return slices.ContainsFunc(s.show.Znodes, matches) || s.hasRow(ZnodePrefix+znode) || s.showsNotification(znode)
}

// isAbout reports whether the step shows a znode, its parent's children, or the partition or config that it holds.
func (s *selection) isAbout(znode string) bool {
	showsConfig := func(field string) bool {
		return strings.HasPrefix(field, "config:"+strings.TrimPrefix(znode, zkdata.ConfigPath+"/")+":")
	}
	isListed := s.isShown(path.Dir(znode)) && znodeFamily(path.Dir(znode)) == "" // a topic shows its data instead
	return s.isShown(znode) || isListed || s.inFocus[statePartition(znode)] ||
		slices.ContainsFunc(s.show.Brokers, showsConfig)
}

// writesOf returns the kind and path of each change that an event makes to the data or existence of a znode.
func writesOf(event *trace.Event) (writes []zk.Op) {
	for _, diff := range event.Diff {
		if state.Znode(state.Any).Mzxid().Matches(diff.Path) {
			kind := pick(diff.Before == nil, zk.Create, pick(diff.After == nil, zk.Delete, zk.Set))
			writes = append(writes, zk.Op{Kind: kind, Path: diff.Path[1]})
		}
	}
	return writes
}

// writeDetail summarizes the data that a write has stored, with the earlier value of what it has changed.
func (b *Builder) writeDetail(s *selection, event int, write zk.Op) string {
	var before []valuePart
	if write.Kind == zk.Set {
		before = s.storedParts(write.Path, readZnode(b.stateAt(event-1), write.Path))
	}
	after := readZnode(b.stateAt(event), write.Path)
	parts := s.storedParts(write.Path, after)
	if statePartition(write.Path) != "" && slices.Equal(parts, before) { // a hidden leader epoch is all that changes
		old, wasValid := decodeState([]byte(readZnode(b.stateAt(event-1), write.Path).data))
		if stored, ok := decodeState([]byte(after.data)); ok && wasValid && stored.LeaderEpoch != old.LeaderEpoch {
			parts, before = stateParts(stored.LeaderAndIsr), stateParts(old.LeaderAndIsr)
		}
	}
	return pick(after.data == "", "", withCommas(s.joinParts(parts, before)))
}

// storedParts is like znodeSummary, but writes values as they are stored, since the reader may be looking
// at the znode itself.
func (s *selection) storedParts(znode string, value znodeValue) (parts []valuePart) {
	config, _ := zkdata.DecodeConfig(znode, []byte(value.data))
	if znodeFamily(znode) == "configs" && len(config) > 0 {
		for _, key := range slices.Sorted(maps.Keys(config)) {
			text := pick(dynconfig.IsSensitive(key), s.format("hidden"), config[key])
			parts = append(parts, valuePart{value: key + "=" + text})
		}
		return s.limitParts(parts, maxSummaryParts)
	}
	stored, ok := decodeState([]byte(value.data))
	if !ok || statePartition(znode) == "" {
		return s.znodeSummary(znode, value)
	}
	return stateParts(stored.LeaderAndIsr)[:pick(s.hides("leader-epoch"), 2, 3)]
}

// stateParts returns the leader, the ISR and the leader epoch.
func stateParts(stored kafka.LeaderAndIsr) []valuePart {
	return []valuePart{
		{"leader", stored.Leader.String()}, {"isr", bracketed(stored.ISR)}, {"leaderEpoch", plain(stored.LeaderEpoch)},
	}
}

func bracketed(ids []kafka.BrokerID) string { return "[" + strings.Join(plainAll(ids), ",") + "]" }
