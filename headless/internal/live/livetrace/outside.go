package livetrace

// This file deduces what other ZooKeeper clients did from the notifications that the brokers get.
// A notification does not say what changed, but Kafka always reads the znode again, and that read
// is usually in the same burst. If it is not, the change is recorded later, without an explanation.

import (
	"path"
	"strconv"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// explainNotification records the change that fired a watch, unless the trace already has it.
func (a *Assembler) explainNotification(o *Observation) {
	switch n := o.Notification; n.Type {
	case zk.NodeDeleted:
		// A znode that is younger than the watch has replaced the deleted one.
		if a.tree.has(n.Path) && a.zxid(state.Znode(n.Path).Czxid()) <= n.WatchZxid {
			a.explainRemoval(n.Path, a.tree.seen[n.Path]+1)
		}
	case zk.NodeChildrenChanged:
		if read := nextCall(a.burst.reads[childrenOf(n.Path)], o); read != nil {
			a.explainChildren(n.Path, read.Result)
		}
	default:
		if read := nextCall(a.burst.reads[dataOf(n.Path)], o); read != nil {
			a.explainContent(n.Path, read.Result)
		}
	}
}

// zxid returns the czxid or mzxid of a znode, or 0 if it is unknown.
func (a *Assembler) zxid(field state.Leaf[string]) int64 {
	zxid, _ := strconv.ParseInt(state.DecimalZxid(field.Get(a.doc)), 10, 64)
	return zxid
}

// acceptOutsideChange reports whether the state of a znode at a zxid is the latest seen and cannot
// come from a write by this process. If so, it notes the zxid, so that older states are ignored.
func (a *Assembler) acceptOutsideChange(znode string, zxid int64) bool {
	return !a.burst.mayHaveWritten(znode, zxid) && a.tree.advance(znode, zxid)
}

func (a *Assembler) explainChildren(parent string, list zk.Result) {
	added, missing := a.tree.compare(parent, list.Children)
	for _, znode := range missing {
		a.explainRemoval(znode, list.Zxid)
	}
	for _, znode := range added {
		if read := nextCall(a.burst.reads[dataOf(znode)], a.current); read != nil {
			a.explainContent(znode, read.Result)
		} else if !a.tree.isOwnRegistration(znode) && a.acceptOutsideChange(znode, list.Zxid) {
			a.recordOutside(znode, events.RemoteCreate{Path: znode}, unreadChanges(znode))
		}
	}
}

func (a *Assembler) explainContent(znode string, read zk.Result) {
	if read.Stat.Mzxid <= a.zxid(state.Znode(znode).Mzxid()) || hasEnded(a.doc, ownerOf(read.Stat)) ||
		!a.acceptOutsideChange(znode, read.Zxid) {
		return
	}
	changes := contentChanges(znode, read.Stat, read.Data)
	switch broker := brokerNamedBy(znode, read.Data); {
	case a.tree.has(znode) && read.Stat.Version > 0:
		a.recordOutside(znode, events.RemoteSetData{Path: znode}, changes)
	case broker != "" && read.Stat.EphemeralOwner != 0 && !a.isUp(broker):
		a.recordOutside(znode, events.RemoteEphemeralCreated{Path: znode, Broker: broker}, changes)
	default:
		a.recordOutside(znode, events.RemoteCreate{Path: znode}, changes)
	}
}

func (a *Assembler) explainRemoval(znode string, zxid int64) {
	if !a.burst.mayHaveDeleted(znode, zxid) && a.tree.advance(znode, zxid) {
		a.recordRemoval(znode)
	}
}

// recordRemoval records why a znode is gone. An ephemeral znode was deleted by a client only if its
// session is still alive, which can be known only for the sessions of this process.
func (a *Assembler) recordRemoval(znode string) {
	owner, broker, changes := a.owner(znode), a.brokerAt(znode), a.tree.removal(znode)
	fate := sessionAlive // a persistent znode can only have been deleted
	if state.Sessions.Has(a.doc, owner) {
		fate = a.fateOf(owner)
		if len(a.ephemeralsOf(owner)) == 1 {
			changes.Add(countdown(owner).Unset()) // see startCountdown
		}
	} else if owner != "" || broker != "" && a.zxid(state.Znode(znode).Czxid()) == 0 {
		fate = sessionUnknown
	}
	switch fate {
	case sessionEnded:
		a.recordExpiration(owner)
	case sessionUnknown:
		a.recordOutside(znode, events.RemoteEphemeralDeleted{Path: znode, Broker: broker}, changes)
	case sessionAlive:
		a.recordOutside(znode, events.RemoteDelete{Path: znode}, changes)
	}
}

// explainRead records the changes to the controller and the brokers that a read discovers although
// no watch has fired, as when a broker has just started or lost an election.
func (a *Assembler) explainRead(call *Call) {
	switch op, result := call.Op, call.Result; {
	case op.Path == zkdata.ControllerPath && op.Kind == zk.Get && result.Err == zk.OK:
		// The first read finds how things are, rather than a change.
		if _, seenBefore := a.tree.seen[op.Path]; seenBefore {
			a.explainContent(op.Path, result)
		}
	case op.Path == zkdata.BrokerIDsPath && op.Kind == zk.Children && result.Err == zk.OK:
		_, missing := a.tree.compare(op.Path, result.Children)
		for _, znode := range missing {
			a.explainRemoval(znode, result.Zxid)
		}
	case findsNothing(op, result) && a.owner(op.Path) != "":
		a.explainRemoval(op.Path, result.Zxid)
	}
}

func (a *Assembler) recordOutside(entity string, data events.Event, changes state.Changes) {
	a.deduce(env.TraceEvent{Data: data, Entity: entity, Changes: changes})
}

// isUp reports whether a broker is running in this process.
func (a *Assembler) isUp(broker string) bool { return state.Broker(broker).Up().Get(a.doc) }

// owner returns the session of an ephemeral znode, or "".
func (a *Assembler) owner(znode string) string { return state.Znode(znode).EphemeralOwner().Get(a.doc) }

// brokerAt is like brokerNamedBy for a znode in the state document.
func (a *Assembler) brokerAt(znode string) string {
	return brokerNamedBy(znode, []byte(state.Znode(znode).Data().Get(a.doc)))
}

// brokerNamedBy returns the broker that /controller or a registration stands for, or "".
func brokerNamedBy(znode string, data []byte) string {
	if znode == zkdata.ControllerPath {
		if id, ok, _ := zkdata.DecodeController(data); ok && id >= 0 {
			return id.String()
		}
	}
	if _, err := strconv.ParseUint(path.Base(znode), 10, 31); err == nil && path.Dir(znode) == zkdata.BrokerIDsPath {
		return path.Base(znode)
	}
	return ""
}
