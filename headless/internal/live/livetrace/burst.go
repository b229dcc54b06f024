package livetrace

// This file indexes a burst of observations, so that the assembler can look ahead in it.

import (
	"cmp"
	"iter"
	"path"
	"slices"
	"sort"

	"controllerscope/core/kafka/events"
	"controllerscope/core/zk"
)

// burst holds the observations of one call to Assemble.
type burst struct {
	observations []*Observation
	writes       []*Observation            // successful and not recorded yet, by zxid
	triggers     map[target][]*Observation // successful writes, by the watch that they fire
	reads        map[target][]*Observation // successful reads
	losers       map[string][]*Observation // creates that found the znode there, by path
	uncertain    map[string]bool           // the paths of writes whose outcome is unknown
	deleting     map[string]bool           // those of the uncertain paths that may have been deleted
	interrupted  map[string]bool           // the sessions that lose their connection
	expired      map[string]bool           // the interrupted sessions that turn out to have expired
	survey       *Survey                   // may be nil
	// announcement is the first request from a controller in another process after which this one does
	// nothing that may change a znode, or nil. What the survey finds cannot depend on anything later.
	announcement *Observation
}

// target is the data of a znode or its list of children.
type target struct {
	path string
	kind zk.WatchKind
}

func dataOf(znode string) target     { return target{znode, zk.DataWatch} }
func childrenOf(znode string) target { return target{znode, zk.ChildWatch} }

func newBurst(observations []*Observation, unanswered []zk.Op, survey *Survey) *burst {
	b := &burst{
		observations: observations,
		triggers:     map[target][]*Observation{},
		reads:        map[target][]*Observation{},
		losers:       map[string][]*Observation{},
		uncertain:    map[string]bool{},
		deleting:     map[string]bool{},
		survey:       survey,
		interrupted:  map[string]bool{},
		expired:      map[string]bool{},
	}
	b.addUncertain(unanswered...)
	for i, o := range observations {
		o.position = i
		if o.mayChangeZnodes() {
			b.announcement = nil
		} else if o.Request != nil {
			b.announcement = cmp.Or(b.announcement, o)
		}
		expired := events.Is[events.SessionExpiryReceived](o.Data)
		if o.Call != nil {
			b.addCall(o)
		} else if expired || events.Is[events.SessionDisconnected](o.Data) {
			b.interrupted[o.IDs.Session], b.expired[o.IDs.Session] = true, expired
		}
	}
	slices.SortStableFunc(b.writes, func(x, y *Observation) int {
		return cmp.Compare(x.Call.Result.Zxid, y.Call.Result.Zxid)
	})
	return b
}

func (b *burst) addCall(o *Observation) {
	add := func(index map[target][]*Observation, key target) { index[key] = append(index[key], o) }
	switch op := o.Call.Op; {
	case o.Call.Result.Err == zk.ConnectionLoss:
		b.addUncertain(op)
	case o.Call.Result.Err == zk.NodeExists:
		b.losers[o.Call.created()] = append(b.losers[o.Call.created()], o)
	case o.Call.Result.Err != zk.OK:
	case op.Kind == zk.Get:
		add(b.reads, dataOf(op.Path))
	case op.Kind == zk.Children:
		add(b.reads, childrenOf(op.Path))
	case op.Kind.IsWrite():
		b.writes = append(b.writes, o)
		for op, result := range o.Call.operations() {
			if op.Kind != zk.Check {
				add(b.triggers, dataOf(cmp.Or(result.Path, op.Path)))
			}
			if op.Kind == zk.Create || op.Kind == zk.Delete {
				add(b.triggers, childrenOf(path.Dir(op.Path)))
			}
		}
	}
}

func (b *burst) addUncertain(ops ...zk.Op) {
	for _, op := range ops {
		b.addUncertain(op.Ops...)
		if op.Kind.IsWrite() {
			b.uncertain[op.Path] = true
		}
		if op.Kind == zk.Delete {
			b.deleting[op.Path] = true
		}
	}
}

// created returns the first path that the call tries to create, or "".
func (c *Call) created() string {
	for _, op := range append([]zk.Op{c.Op}, c.Op.Ops...) {
		if op.Kind == zk.Create {
			return op.Path
		}
	}
	return ""
}

// operations yields the call itself, or the parts of a successful multi.
func (c *Call) operations() iter.Seq2[zk.Op, zk.Result] {
	return func(yield func(zk.Op, zk.Result) bool) {
		if c.Op.Kind != zk.Multi || c.Result.Err != zk.OK {
			yield(c.Op, c.Result)
			return
		}
		for i := range min(len(c.Op.Ops), len(c.Result.Results)) {
			if !yield(c.Op.Ops[i], c.Result.Results[i]) {
				return
			}
		}
	}
}

// nextCall returns the first of the calls that was observed after o, or nil.
func nextCall(calls []*Observation, o *Observation) *Call {
	if i := sort.Search(len(calls), func(i int) bool { return calls[i].position > o.position }); i < len(calls) {
		return calls[i].Call
	}
	return nil
}

// overtakenWrite returns the zxid of the write that fired a notification, if its response was still
// on its way, and otherwise 0.
func (b *burst) overtakenWrite(o *Observation) int64 {
	watch := dataOf(o.Notification.Path)
	if o.Notification.Type == zk.NodeChildrenChanged {
		watch.kind = zk.ChildWatch
	}
	if write := nextCall(b.triggers[watch], o); write != nil && write.Sent.Before(o.Notification.Received) {
		return write.Result.Zxid
	}
	return 0
}

// mayHaveWritten reports whether a write that is not recorded yet can account for the state of a
// znode at a zxid.
func (b *burst) mayHaveWritten(znode string, zxid int64) bool {
	const sequenceDigits = 10
	return b.uncertain[znode] || b.uncertain[znode[:max(1, len(znode)-sequenceDigits)]] || b.willRecord(znode, zxid)
}

// mayHaveDeleted is like mayHaveWritten for a znode that is missing, which no create can account for.
func (b *burst) mayHaveDeleted(znode string, zxid int64) bool {
	return b.deleting[znode] || b.willRecord(znode, zxid)
}

// willRecord reports whether a successful write to a znode, up to a zxid, has yet to be recorded.
func (b *burst) willRecord(znode string, zxid int64) bool {
	return slices.ContainsFunc(b.triggers[dataOf(znode)], func(write *Observation) bool {
		return !write.recorded && write.Call.Result.Zxid <= zxid
	})
}

// mayChangeZnodes reports whether an observation is a write, or asks another process for one.
func (o *Observation) mayChangeZnodes() bool {
	switch o.Data.(type) {
	case events.Command, events.IsrShrinkProposed, events.IsrExpansionProposed:
		return true
	}
	return o.Call != nil && o.Call.Op.Kind.IsWrite()
}
