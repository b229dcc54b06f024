package diagram

// This file draws ZooKeeper and its znodes.

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
)

// znodeValue is the content of a znode at one moment.
type znodeValue struct {
	exists      bool
	unknown     bool // the data is not in the trace
	data, czxid string
	children    []string
}

// readZnode returns a znode without its children.
func readZnode(doc *trace.Document, znode string) znodeValue {
	return znodeValue{
		exists: znode == "/" || state.Znodes.Has(doc, znode),
		data:   state.Znode(znode).Data().Get(doc),
		czxid:  plain(state.Znode(znode).Czxid().Get(doc)),
	}
}

func (s *snapshot) zooKeeper() *ZooKeeper {
	zooKeeper := ZooKeeper{Servers: s.servers()}
	switch {
	case state.QuorumLost.Get(s.doc):
		zooKeeper.Status, zooKeeper.Down = s.format("status.noQuorum"), true
	case state.Unverified.Get(s.doc):
		zooKeeper.Status = s.format("status.unverified")
	}
	for _, slot := range s.znodes {
		zooKeeper.Znodes = append(zooKeeper.Znodes, s.znodeItem(slot))
	}
	return &zooKeeper
}

func (s *snapshot) znodeItem(slot znodeSlot) Item {
	znode := slot.path
	item := Item{ID: ZnodePrefix + znode, Label: znode}
	if slot.allOmitted {
		return s.withValue(item, literal(s.matchSummary(slot)))
	}
	if slot.omitted > 0 {
		return s.withValue(item, literal(s.format("more", "count", slot.omitted)))
	}
	if name := s.znodeName(znode); name != znode {
		item.ShortLabel = name
	}
	item.Path, item.Note = state.Znode(znode).Path, joinNonEmpty(separator, s.znodeNote(znode), s.electionNote(znode))
	if s.hasDetail("watches") {
		if state.Watches.Has(s.doc, znode) {
			item.Watch = "set"
		} else if events.Is[events.WatchFired](s.watches[znode].latest(s.event).Data) {
			item.Watch, item.Note = "used", joinNonEmpty(separator, item.Note, s.format("znode.watchUsed"))
		}
	}
	value := readZnode(s.doc, znode)
	item.Sources = s.znodeSources(znode, value)
	switch {
	case !value.exists:
		item.Style = "absent"
		if s.znodeWrites[znode].latest(s.event).Index > s.from {
			return s.withValue(item, phrase("deleted"))
		}
		if s.isUnread(znode) {
			return s.withValue(item, phrase("znode.unread"))
		}
		return s.withValue(item, phrase("znode.missing"))
	case s.isDirectory(znode, value):
		return s.withValue(item, s.listing(znode))
	}
	parts := s.znodeSummary(znode, value)
	if s.hides("leader-epoch") {
		parts = keep(parts, func(part valuePart) bool { return part.key != "leaderEpoch" })
	}
	if s.hasDetail("zxids") {
		stat := state.Znode(znode)
		parts = append(parts, s.zxidPart("czxid", stat.Czxid()), s.zxidPart("mzxid", stat.Mzxid()))
	}
	return s.withValue(item, parts)
}

// znodeSources returns the Item.Sources of a znode. Who watches it is not a part of its value.
func (s *snapshot) znodeSources(znode string, value znodeValue) []state.Path {
	stat := state.Znode(znode)
	sources := []state.Path{stat.Czxid().Path}
	switch {
	case !value.exists:
		return sources
	case s.isDirectory(znode, value):
		return append(sources, stat.Pzxid().Path)
	case s.hasDetail("versions"), s.hasDetail("zxids"):
		return append(sources, stat.Mzxid().Path, stat.Version().Path)
	case path.Dir(znode) == zkdata.BrokerIDsPath && !s.hasDetail("addresses"):
		return sources
	case statePartition(znode) != "":
		data := stat.Data().Node
		sources = append(sources, trace.Part(data, "leader"), trace.Part(data, "isr"))
		return pick(s.hides("leader-epoch"), sources, append(sources, trace.Part(data, "leader_epoch")))
	}
	return append(sources, stat.Data().Path)
}

// isDirectory reports whether a znode is shown by its children, because it has no data.
func (s *snapshot) isDirectory(znode string, value znodeValue) bool {
	return value.data == "" && (len(s.children[znode]) > 0 || childNouns[znode] != "")
}

func (s *snapshot) listing(znode string) []valuePart {
	var names []string
	for _, child := range s.children[znode] {
		if state.Znodes.Has(s.doc, child) {
			names = append(names, path.Base(child))
		}
	}
	return s.childrenSummary(znode, names)
}

// matchSummary counts the znodes that match a pattern, and those that the scene has written so far.
func (s *snapshot) matchSummary(slot znodeSlot) string {
	written := len(keep(s.allZnodes, func(znode string) bool {
		return s.znodeWrites[znode].latest(s.event).Index > s.from && matchPath(slot.path, znode)
	}))
	if written == 0 {
		return s.format("batch.znodes", "count", slot.omitted)
	}
	return s.format("znode.written", "written", written, "total", slot.omitted)
}

// zxidPart returns one of a znode's zxids in hexadecimal, as ZooKeeper's shell prints it.
func (s *snapshot) zxidPart(key string, leaf state.Leaf[string]) valuePart {
	zxid, _ := strconv.ParseInt(plain(leaf.Get(s.doc)), 10, 64)
	return valuePart{key, "0x" + strconv.FormatInt(zxid, 16)}
}

// znodeNote returns the details of a znode that the scene asks for.
func (s *snapshot) znodeNote(znode string) string {
	var notes []string
	if owner := state.Znode(znode).EphemeralOwner().Get(s.doc); owner != "" && s.hasDetail("owners") {
		client := state.Session(owner).Client().Get(s.doc)
		notes = append(notes, s.format("znode.owner", "owner", s.title(processID(client))))
	}
	if version, ok := state.Znode(znode).Version().Lookup(s.doc); ok && s.hasDetail("versions") {
		notes = append(notes, s.format("znode.version", "value", plain(version)))
	}
	if watches := state.Watches.At(znode); s.hasDetail("watches") && watches.Exists(s.doc) {
		var clients []string
		for _, kind := range watches.Names(s.doc) {
			for _, session := range watches.At(kind).Names(s.doc) {
				clients = append(clients, state.Session(session).Client().Get(s.doc))
			}
		}
		slices.SortFunc(clients, compareNumbered)
		clients = slices.Compact(clients)
		watchers := s.list(clients)
		if len(clients) == 1 && isBrokerID(clients[0]) { // "watched by 0" would read as a count
			watchers = s.format("value.broker", "value", watchers)
		}
		notes = append(notes, s.format("znode.watchers", "list", watchers))
	}
	return strings.Join(notes, separator)
}
