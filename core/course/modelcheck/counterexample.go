package modelcheck

// This file repeats the moves of a counterexample, and records what happens in each.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/course/program"
	"controllerscope/core/zk"
)

// Step is a move of a counterexample.
type Step struct {
	Kind   MoveKind
	Broker int // its ID; unused for Delete
	// Handler is the one that the step starts, with its arguments, or else empty.
	Handler string
	// IsUndefined is set if the program lacks that handler, so that nothing happens.
	IsUndefined bool
	// Op is the broker's call or the operator's deletion, if any. Code and Response are ZooKeeper's
	// result, even if it is lost. Response is a short text, which is empty for a plain success.
	Op       *zk.Op
	Code     zk.Code
	Response string
	Loss     Loss
	// IsUnsorted is set if the response lists children, and not in sorted order.
	IsUnsorted bool
	// Stat is set if the call has returned one.
	Stat *Stat
	// Line is that of the call or, without one, of a change of role. It is 0 if there is neither.
	Line int
	// Roles lists the calls that change the broker's role or epoch.
	Roles         []Role
	Notifications []Notification
	Output        string // of print
	// Before and After are the cluster at the start and the end of the step.
	Before, After Cluster
}

// missesWatch reports whether a call has asked for a watch on a missing znode in vain.
func (s Step) missesWatch() bool {
	return s.Op.Watch && s.Code == zk.NoNode && s.Op.Kind != zk.Exists
}

// Stat has the fields of a znode that a call returns. Those that the program never uses are nil.
type Stat struct {
	Version      int
	Owner, Czxid *int
}

func (s Stat) String() string {
	text := fmt.Sprint("version=", s.Version)
	if s.Owner != nil {
		text += fmt.Sprint(", owner=", *s.Owner)
	}
	if s.Czxid != nil {
		text += fmt.Sprint(", czxid=", *s.Czxid)
	}
	return text
}

// Role is a call of become_controller or resign.
type Role struct {
	Resigns, FollowsCall bool
	Epoch                int64
	Line                 int
}

// Notification is a watch event that ZooKeeper sends to a broker.
type Notification struct {
	Broker      int
	Event, Path string
}

// Cluster is a state in readable form. An epoch is -1 if there is none, as in stages 1 and 2.
type Cluster struct {
	Znodes  []Znode
	Brokers []Broker
	// HighestEpoch is the highest that has been claimed, and StoredEpoch that of the latest valid decision.
	HighestEpoch, StoredEpoch int64
}

// Znode is one that exists, or that a broker watches for.
type Znode struct {
	Path, Data string
	Exists     bool
	Version    int32
	Owner      *int // the broker, if it is ephemeral
	Watchers   []int
}

// Broker is the state of a broker.
type Broker struct {
	ID                             int
	IsController, Crashed, Expired bool
	Epoch                          int64
	Handler                        string   // the one that is running, if any
	Line                           int      // of its next call, or of the one at which the run ends
	Source                         string   // the text of that line
	Queue                          []string // the types of its watch events, or "on_session"
	Fields                         []string // those that the program uses in `me`, as "name=value"
}

// recorder fills in a step. Its methods do nothing on a nil recorder.
type recorder struct {
	*model
	step Step
	err  *program.Error
}

// maxEndlessSteps is how much of an endless run is kept after its last fault, for each broker.
const maxEndlessSteps = 10

func (m *model) counterexample(violation Violation, path []move) Result {
	result, s := Result{Violation: violation}, m.initial
	before, sinceFault := m.describe(&s), 0
	for i, next := range path {
		if !slices.ContainsFunc(path[i:], move.isFault) && (violation == Polling || violation == NeverIdle) {
			sinceFault++
			if sinceFault > maxEndlessSteps*m.Brokers {
				break
			}
		}
		r := &recorder{model: m, step: Step{Kind: next.kind, Loss: next.loss, Before: before}}
		if next.kind == Delete {
			r.step.Op = &m.code.operations.values[next.target]
		} else {
			r.step.Broker = m.brokerID(int(next.target))
		}
		m.recorder = r
		reached, _ := m.apply(&s, next)
		r.step.After = m.describe(&s)
		if reached == CodeFailed {
			// A broker has no position for code that fails, so it would seem to be at its previous one.
			b, started := &r.step.After.Brokers[next.target], strings.Split(r.step.Handler, "(")[0]
			b.Handler, b.Line, b.Source = cmp.Or(b.Handler, started), r.err.Line, m.excerpt(r.err.Line)
			result.Error = r.err
		}
		result.Steps, before = append(result.Steps, r.step), r.step.After
	}
	return result
}

func (r *recorder) handlerStarted(index id) {
	if r == nil {
		return
	}
	e, args := r.code.events.values[index], []string{"me"}
	for _, arg := range e.args() {
		args = append(args, arg.String())
	}
	r.step.Handler = e.handler + "(" + strings.Join(args, ", ") + ")"
	r.step.IsUndefined = r.code.module.Globals[e.handler] == nil
}

func (r *recorder) called(at *position, reply id) {
	if r == nil {
		return
	}
	step, op, result := &r.step, r.code.operations.values[at.call], r.code.responses.values[reply]
	step.Op, step.Line, step.Code = &op, at.line, result.code
	switch {
	case result.code != zk.OK:
		step.Response = result.errorName()
	case op.Kind == zk.Get:
		step.Response = fmt.Sprintf("%q", result.data)
	case op.Kind == zk.Children:
		step.Response = "[" + strings.Join(result.children, ", ") + "]"
		step.IsUnsorted = !slices.IsSorted(result.children)
	case op.Mode&zk.PersistentSequential != 0:
		step.Response = result.path
	}
	if result.code == zk.OK && (op.Kind == zk.Get || op.Kind == zk.Exists || op.Kind == zk.Set) {
		step.Stat = &Stat{Version: result.version}
		if r.code.kept.sessions {
			step.Stat.Owner = new(result.owner)
		}
		if r.code.kept.czxids {
			step.Stat.Czxid = new(result.czxid)
		}
	}
}

func (r *recorder) notified(n notification) {
	if r != nil {
		e := r.code.events.values[n.event]
		r.step.Notifications = append(r.step.Notifications, Notification{r.brokerID(n.broker), e.kind, e.path})
	}
}

func (r *recorder) ran(s *segment) {
	if r != nil {
		r.step.Output, r.err = strings.TrimSpace(r.step.Output+"\n"+s.output), s.err
	}
}

func (r *recorder) changesRole(b *broker, change roleChange) {
	if r == nil {
		return
	}
	isNewEpoch := !change.resigns && r.Stage >= stageZombies && change.epoch != b.epoch
	if change.resigns == b.has(controller) || isNewEpoch {
		r.step.Roles = append(r.step.Roles, Role{change.resigns, r.step.Op != nil, r.epoch(change.epoch), change.line})
		if r.step.Op == nil {
			r.step.Line = change.line
		}
	}
}

func (m *model) describe(s *state) Cluster {
	c := Cluster{HighestEpoch: m.claims.values[s.claims].highest, StoredEpoch: m.epoch(s.stored)}
	c.Znodes = m.zk.rebuild(s.tree).describe(m.Bounds)
	for i, b := range s.brokers[:m.Brokers] {
		described := Broker{
			ID: m.brokerID(i), IsController: b.has(controller), Crashed: b.has(crashed), Expired: b.has(expired),
			Epoch: m.epoch(b.epoch),
		}
		at := m.positionOf(&b)
		if !at.isIdle() {
			described.Handler = m.code.events.values[at.inputs[0]].handler
			described.Line, described.Source = at.line, m.excerpt(at.line)
		}
		for b.queue != 0 {
			e := m.code.events.values[m.takeEvent(&b, Run)]
			described.Queue = append(described.Queue, cmp.Or(e.kind, e.handler))
		}
		for _, name := range at.me.AttrNames() {
			if name != "id" && (name != "session" || m.code.kept.sessions) {
				described.Fields = append(described.Fields, shorten(name+"="+at.me.fields[name].String(), 40))
			}
		}
		c.Brokers = append(c.Brokers, described)
	}
	return c
}

func (m *model) excerpt(line int) string { return shorten(m.code.sourceLine(line), 120) }

func (s *server) describe(bounds Bounds) (znodes []Znode) {
	s.Walk(func(path string, data []byte, stat zk.Stat) {
		znode := Znode{Path: path, Data: string(data), Exists: true, Version: stat.Version}
		if stat.EphemeralOwner != 0 {
			znode.Owner = new(bounds.brokerID(slices.Index(s.sessions, stat.EphemeralOwner)))
		}
		znodes = append(znodes, znode)
	})
	for i, session := range s.sessions {
		for _, watch := range s.WatchesOf(session) {
			at := slices.IndexFunc(znodes, func(z Znode) bool { return z.Path == watch.Path })
			if at < 0 {
				at, znodes = len(znodes), append(znodes, Znode{Path: watch.Path})
			}
			znodes[at].Watchers = slices.Compact(append(znodes[at].Watchers, bounds.brokerID(i)))
		}
	}
	return znodes
}

// initialCluster returns the cluster before any broker has run.
func initialCluster(bounds Bounds) Cluster {
	c := Cluster{Znodes: newServer(bounds.Brokers).describe(bounds)}
	for i := range bounds.Brokers {
		c.Brokers = append(c.Brokers, Broker{ID: bounds.brokerID(i), Queue: []string{onSession}})
	}
	return c
}

// znode returns the znode at a path, whether or not it exists.
func (c Cluster) znode(path string) Znode {
	if i := slices.IndexFunc(c.Znodes, func(z Znode) bool { return z.Path == path }); i >= 0 {
		return c.Znodes[i]
	}
	return Znode{Path: path}
}

// shorten limits a text that the program controls to a number of runes.
func shorten(text string, limit int) string {
	if short := fmt.Sprintf("%.*s", limit, text); short != text {
		return short + "…"
	}
	return text
}
