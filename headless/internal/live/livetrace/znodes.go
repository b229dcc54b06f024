package livetrace

// This file rebuilds the znode tree from the results of the brokers' ZooKeeper requests.

import (
	"maps"
	"path"
	"slices"

	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
	"controllerscope/core/zk"
)

// tree computes the changes to the znodes in a state document.
type tree struct {
	doc *trace.Document
	// children holds the known znodes and their ancestors, by the parent's path.
	children map[string]map[string]bool
	// seen holds the zxid at which each znode was last seen to exist or to be missing. Responses to
	// different brokers arrive out of order, and an older one must not undo a newer one.
	seen      map[string]int64
	lastWrite int64
}

func newTree(doc *trace.Document) *tree {
	return &tree{doc: doc, children: map[string]map[string]bool{}, seen: map[string]int64{}}
}

func (t *tree) has(znode string) bool { return state.Znodes.Has(t.doc, znode) }

// index takes note of the znodes that an event has created or deleted.
func (t *tree) index(event *trace.Event) {
	for _, diff := range event.Diff {
		if !anyCzxid.Matches(diff.Path) {
			continue
		}
		for znode := anyCzxid.Keys(diff.Path)[0]; len(znode) > 1; znode = path.Dir(znode) {
			t.link(path.Dir(znode), znode, t.has(znode) || t.children[znode] != nil)
		}
	}
}

func (t *tree) link(parent, child string, exists bool) {
	switch siblings := t.children[parent]; {
	case exists && siblings == nil:
		t.children[parent] = map[string]bool{child: true}
	case exists:
		siblings[child] = true
	default:
		delete(siblings, child)
		if len(siblings) == 0 {
			delete(t.children, parent)
		}
	}
}

func (t *tree) list(parent string) []string { return slices.Sorted(maps.Keys(t.children[parent])) }

// compare returns the paths that a list of children adds to the tree, and those that it lacks.
func (t *tree) compare(parent string, names []string) (added, missing []string) {
	listed := map[string]bool{}
	for _, name := range slices.Sorted(slices.Values(names)) {
		child := path.Join(parent, name)
		listed[child] = true
		if !t.has(child) {
			added = append(added, child)
		}
	}
	return added, slices.DeleteFunc(t.list(parent), func(child string) bool { return listed[child] })
}

// forgetDeleted frees the memory of deleted znodes. No response may be outstanding.
func (t *tree) forgetDeleted() {
	maps.DeleteFunc(t.seen, func(znode string, _ int64) bool { return !t.has(znode) })
}

// advance notes that a znode was seen at a zxid and reports whether nothing newer is known.
func (t *tree) advance(znode string, zxid int64) bool {
	if !state.RecordsZnode(znode) || zxid < max(1, t.seen[znode]) {
		return false
	}
	t.seen[znode] = zxid
	return true
}

// callChanges returns the changes that the result of a session's request reveals.
func (t *tree) callChanges(call *Call, session string) state.Changes {
	var changes state.Changes
	for op, result := range call.operations() {
		changes = append(changes, t.operationChanges(op, result, session)...)
	}
	if call.Op.Kind.IsWrite() && call.Result.Err == zk.OK && call.Result.Zxid > t.lastWrite {
		t.lastWrite = call.Result.Zxid
		changes.Add(state.LastZxid.Set(state.TagZxid(t.lastWrite)))
	}
	return changes
}

func (t *tree) operationChanges(op zk.Op, result zk.Result, session string) state.Changes {
	switch {
	case findsNothing(op, result), op.Kind == zk.Delete && result.Err == zk.OK:
		if t.advance(op.Path, result.Zxid) {
			return t.removal(op.Path)
		}
	case result.Err != zk.OK:
	case op.Kind == zk.Create && t.advance(result.Path, result.Zxid):
		return createChanges(op, result, session)
	case op.Kind == zk.Get && !hasEnded(t.doc, ownerOf(result.Stat)) && t.advance(op.Path, result.Zxid):
		return contentChanges(op.Path, result.Stat, result.Data)
	case op.Kind == zk.Set && t.advance(op.Path, result.Zxid):
		return contentChanges(op.Path, result.Stat, op.Data)
	case op.Kind == zk.Children:
		return t.listChanges(op.Path, result)
	}
	return nil
}

func findsNothing(op zk.Op, result zk.Result) bool {
	return result.Err == zk.NoNode && (op.Kind == zk.Get || op.Kind == zk.Exists || op.Kind == zk.Children)
}

func (t *tree) listChanges(parent string, result zk.Result) state.Changes {
	var changes state.Changes
	added, missing := t.compare(parent, result.Children)
	for _, znode := range append(added, parent) {
		if !t.has(znode) && !t.isOwnRegistration(znode) && t.advance(znode, result.Zxid) {
			changes = append(changes, unreadChanges(znode)...)
		}
	}
	for _, znode := range missing {
		if t.advance(znode, result.Zxid) {
			changes = append(changes, t.removal(znode)...)
		}
	}
	return changes
}

// isOwnRegistration reports whether a znode registers a broker of this process. A list that names
// it proves nothing, because the list may predate the end of the broker's session.
func (t *tree) isOwnRegistration(znode string) bool {
	broker := path.Base(znode)
	return path.Dir(znode) == zkdata.BrokerIDsPath && state.Brokers.Has(t.doc, broker) &&
		!remote.IsBroker(t.doc, broker)
}

// removal returns the changes that delete a subtree.
func (t *tree) removal(znode string) state.Changes {
	changes := state.Changes{state.Znode(znode).Unset()}
	for _, child := range t.list(znode) {
		changes = append(changes, t.removal(child)...)
	}
	return changes
}

// unreadChanges describes a znode of which only the name is known.
func unreadChanges(znode string) state.Changes {
	return state.Changes{
		state.Znode(znode).Czxid().Set(remote.UnknownZxid),
		state.Znode(znode).Mzxid().Set(remote.UnknownZxid),
	}
}

// createChanges describes a new znode. A create response has no Stat, so the timestamps are unknown.
func createChanges(op zk.Op, result zk.Result, session string) state.Changes {
	stat := zk.Stat{Czxid: result.Zxid, Mzxid: result.Zxid, Pzxid: result.Zxid}
	changes := append(state.Changes{state.Znode(result.Path).Unset()}, contentChanges(result.Path, stat, op.Data)...)
	if op.Mode == zk.Ephemeral || op.Mode == zk.EphemeralSequential {
		changes.Add(state.Znode(result.Path).EphemeralOwner().Set(session))
	}
	return changes
}

// contentChanges describes the Stat and data of a znode, omitting unknown timestamps.
func contentChanges(znode string, stat zk.Stat, data []byte) state.Changes {
	node := state.Znode(znode)
	return slices.DeleteFunc(node.SetAll(data, stat), func(change state.Change) bool {
		return stat.Ctime == 0 && (node.Ctime().Matches(change.Path) || node.Mtime().Matches(change.Path))
	})
}

func ownerOf(stat zk.Stat) string { return state.TagSession(int64(stat.EphemeralOwner)) }
