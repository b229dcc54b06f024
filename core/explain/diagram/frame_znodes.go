package diagram

// This file draws ZooKeeper and its znodes.

import (
	"path"
	"slices"
	"strconv"
	"strings"
)

// znodeValue is the content of a znode at one moment.
type znodeValue struct {
	exists      bool
	unknown     bool // the data is not in the trace
	data, czxid string
	children    []string
}

// readZnode returns a znode at the cursor, without its children.
func (x *index) readZnode(znode string) znodeValue {
	return znodeValue{
		exists: znode == "/" || x.doc.Has("zk", znode),
		data:   as[string](x.doc.Get("zk", znode, "data")),
		czxid:  plain(x.doc.Get("zk", znode, "czxid")),
	}
}

func (s *scope) zooKeeper() *ZooKeeper {
	var zooKeeper ZooKeeper
	if s.doc.Has("hold", "zk.quorum") {
		zooKeeper.Status = s.format("status.noQuorum")
	}
	for _, slot := range s.znodes {
		zooKeeper.Znodes = append(zooKeeper.Znodes, s.znodeItem(slot))
	}
	return &zooKeeper
}

func (s *scope) znodeItem(slot znodeSlot) Item {
	znode := slot.path
	item := Item{ID: "znode:" + znode, Label: znode}
	if slot.omitted > 0 {
		return s.withValue(item, literal(s.format("more", "count", slot.omitted)))
	}
	item.Path, item.Note = []string{"zk", znode}, s.znodeNote(znode)
	value := s.readZnode(znode)
	switch {
	case !value.exists:
		item.Style = "absent"
		if s.znodeWrites[znode].latest(s.cursor.Index()).Index > s.from {
			return s.withValue(item, literal(s.format("deleted")))
		}
		if s.isUnread(znode) {
			return s.withValue(item, literal(s.format("znode.unread")))
		}
		return s.withValue(item, literal(s.format("znode.missing")))
	case value.data == "" && (len(s.children[znode]) > 0 || childNouns[znode] != ""):
		for _, child := range s.children[znode] {
			if s.doc.Has("zk", child) {
				value.children = append(value.children, path.Base(child))
			}
		}
		return s.withValue(item, s.childrenSummary(znode, value.children))
	}
	parts := s.znodeSummary(znode, value)
	if s.hides("leader-epoch") {
		parts = keep(parts, func(part valuePart) bool { return part.key != "leaderEpoch" })
	}
	if s.hasDetail("zxids") {
		parts = append(parts, s.zxidPart(znode, "czxid"), s.zxidPart(znode, "mzxid"))
	}
	return s.withValue(item, parts)
}

// zxidPart returns one of a znode's zxids in hexadecimal, as ZooKeeper's shell prints it.
func (s *scope) zxidPart(znode, field string) valuePart {
	zxid, _ := strconv.ParseInt(plain(s.doc.Get("zk", znode, field)), 10, 64)
	return valuePart{field, "0x" + strconv.FormatInt(zxid, 16)}
}

// znodeNote returns the details of a znode that the scene asks for.
func (s *scope) znodeNote(znode string) string {
	var notes []string
	if owner := plain(s.doc.Get("zk", znode, "owner")); owner != "" && s.hasDetail("owners") {
		client := plain(s.doc.Get("session", owner, "client"))
		notes = append(notes, s.format("znode.owner", "owner", s.title(processID(client))))
	}
	if version := s.doc.Get("zk", znode, "version"); version != nil && s.hasDetail("versions") {
		notes = append(notes, s.format("znode.version", "value", plain(version)))
	}
	if s.hasDetail("watches") && s.doc.Has("watch", znode) {
		var clients []string
		for _, session := range append(s.doc.Names("watch", znode, "data"), s.doc.Names("watch", znode, "child")...) {
			clients = append(clients, plain(s.doc.Get("session", session, "client")))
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
