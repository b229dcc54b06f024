package diagram

// This file selects the znodes that are worth looking at in ZooKeeper's shell after a scene.

import (
	"path"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
)

// maxLookups is the number of znodes that one step suggests.
const maxLookups = 3

// Lookup is a znode that exists at the end of a scene, and what to look at in it.
type Lookup struct {
	Path     string
	Children bool   // whether its children matter instead of its data
	Owner    string // such as "Broker 2", if the znode is ephemeral
	// These report whether the scene shows values that differ from one ZooKeeper to another: the czxid
	// as a broker epoch, both zxids, or the time since the znode was created.
	IsRegistration, Zxids, Age bool
}

// Lookups returns the few znodes that show best what the scene with the same arguments has done: those
// that it writes or, if there are none, those that it emphasizes or shows, and the assignment behind an election.
func (b *Builder) Lookups(from, to int, show Show) (lookups []Lookup) {
	s := b.selection(from, to, show)
	var written, emphasized, shown []string
	for _, write := range s.shownWrites() {
		written = append(written, write.Path)
	}
	for _, slot := range s.znodes {
		if slot.omitted == 0 && slices.Contains(show.Subjects, ZnodePrefix+slot.path) {
			emphasized = append(emphasized, slot.path)
		} else if slot.omitted == 0 {
			shown = append(shown, slot.path)
		}
	}
	if rows := s.rowsOf(ZnodePrefix); len(rows) > 0 { // the time view replaces the picture with those znodes
		shown = rows
	}
	for _, field := range show.Brokers {
		if entityType, entity, _, ok := parseConfigField(field); ok && entity != "" {
			shown = append(shown, zkdata.ConfigEntityPath(entityType, entity)) // to compare with the brokers' copies
		}
	}
	candidates := slices.Concat(written, emphasized)
	if len(candidates) == 0 {
		candidates = shown
	}
	for _, election := range s.listedElections() {
		topic, _ := kafka.SplitPartition(election.Entity)
		candidates = append(candidates, zkdata.TopicPath(topic))
	}
	end := b.snapshot(s, s.to, past{})
	for _, znode := range s.children[zkdata.ConfigChangesPath] {
		if s.showsNotification(znode) && state.Znodes.Has(end.doc, znode) {
			candidates = append(candidates, znode)
		}
	}
	for _, znode := range candidates {
		if lookup := end.lookup(znode); len(lookups) < maxLookups && !slices.Contains(lookups, lookup) {
			lookups = append(lookups, lookup)
		}
	}
	return lookups
}

// lookup returns what to look at in a znode. If all that matters is whether it exists, the list of its
// siblings shows that.
func (s *snapshot) lookup(znode string) Lookup {
	value := readZnode(s.doc, znode)
	if !value.exists || path.Dir(znode) == zkdata.DeleteTopicsPath {
		return Lookup{Path: s.lookup(path.Dir(znode)).Path, Children: true}
	}
	if value.data == "" && !state.Znode(znode).EphemeralOwner().Exists(s.doc) {
		return Lookup{Path: znode, Children: true}
	}
	owner := ""
	if session := state.Znode(znode).EphemeralOwner().Get(s.doc); session != "" {
		owner = s.title(processID(state.Session(session).Client().Get(s.doc)))
	}
	return Lookup{
		Path: znode, Owner: owner, IsRegistration: path.Dir(znode) == zkdata.BrokerIDsPath,
		Zxids: s.hasDetail("zxids"), Age: s.showsNotification(znode),
	}
}

// showsNotification reports whether the row of config notifications, with their ages, shows a znode.
func (s *selection) showsNotification(znode string) bool {
	return s.hasRow(notificationsRow) && (znode == zkdata.ConfigChangesPath || isNotification(znode))
}
