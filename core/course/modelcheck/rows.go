package modelcheck

// This file turns a result into the rows of a sequence diagram, which has a column for each broker and one
// for ZooKeeper.

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/core/zk"
)

// Row is a moment of a run. Its text is plain. Title and Text tell all of it, and the rest is for drawing.
type Row struct {
	Kind  string `json:"kind" enum:"start,step,fault,violation"`
	Title string `json:"title"`
	// Text has `code` in backticks.
	Text string `json:"text"`
	// Line is the line of the program that the row is about, from 1.
	Line int `json:"line,omitempty"`
	// Actor is the index in Brokers of the one that runs or fails, or -1. Notes go in its column.
	Actor int      `json:"actor"`
	Notes []string `json:"notes,omitempty"`
	// Call is the short form of the actor's request, and Response that of ZooKeeper's result.
	Call     string `json:"call,omitempty"`
	Response string `json:"response,omitempty"`
	Outcome  string `json:"outcome,omitempty" enum:"rejected,lostRequest,lostResponse"`
	// Znodes and Brokers are the state after the row.
	Znodes  []ZnodeCell  `json:"znodes"`
	Brokers []BrokerCell `json:"brokers"`
}

// ZnodeCell describes a znode in a row.
type ZnodeCell struct {
	Path      string `json:"path"`
	Value     string `json:"value"`
	IsChanged bool   `json:"isChanged,omitempty"`
}

// BrokerCell describes a broker in a row.
type BrokerCell struct {
	Name  string `json:"name"`
	State string `json:"state" enum:"up,controller,crashed"`
	// Role words State, and is empty for an ordinary broker.
	Role string `json:"role,omitempty"`
	// Events are the watch events that it is sent in this row.
	Events []string `json:"events,omitempty"`
	// Position says where it is in the program. Unless it is between handlers, Line and Source are set.
	Position string `json:"position,omitempty"`
	Line     int    `json:"line,omitempty"`
	Source   string `json:"source,omitempty"`
	// Facts has its queued events and the fields of `me`.
	Facts []string `json:"facts,omitempty"`
}

// Rows returns the initial cluster and then, if there is a counterexample, its steps and the broken
// property. The zero Result shows the cluster of the first stage.
func (r Result) Rows(catalog *locale.Catalog) []Row {
	if r.Bounds.Brokers == 0 {
		r.Bounds.Brokers = maxBrokers
	}
	n := narrator{r, catalog, initialCluster(r.Bounds), pathsOf(r.Steps)}
	start := n.row("start", n.initial, n.initial)
	start.Title, start.Text = n.format("start.title"), n.format("start.text")
	rows := []Row{start}
	for _, s := range r.Steps {
		rows = append(rows, n.stepRow(s))
	}
	if r.Violation != "" {
		last := r.Steps[len(r.Steps)-1]
		end := n.row("violation", last.After, last.After)
		end.Title, end.Text = r.Violation.Title(catalog), n.join([]string{n.conclusion(last), n.advice(last.After)})
		if r.Error != nil {
			end.Line = r.Error.Line
		}
		rows = append(rows, end)
	}
	return rows
}

// pathsOf returns the znodes that a run names or, if it names none, those that exist from the start.
func pathsOf(steps []Step) (paths []string) {
	for _, s := range steps {
		if s.Kind == Decide {
			paths = append(paths, decisionPath)
		}
		if s.Op == nil {
			continue
		}
		for _, op := range append([]zk.Op{*s.Op}, s.Op.Ops...) {
			if op.Kind != zk.Multi && op.Mode&zk.PersistentSequential == 0 {
				paths = append(paths, op.Path)
			}
		}
	}
	if paths == nil {
		for _, op := range initialZnodes {
			paths = append(paths, op.Path)
		}
	}
	return paths
}

// row describes a cluster, and marks the znodes that differ from those before.
func (n narrator) row(kind string, before, c Cluster) Row {
	row, paths := Row{Kind: kind, Actor: -1}, slices.Clone(n.paths)
	for _, z := range slices.Concat(before.Znodes, c.Znodes) {
		if !n.initial.znode(z.Path).Exists { // such as a sequential one, which no call may name
			paths = append(paths, z.Path)
		}
	}
	slices.Sort(paths)
	for _, path := range slices.Compact(paths) {
		old, z := before.znode(path), c.znode(path)
		isChanged := old.Exists != z.Exists || old.Version != z.Version || old.Data != z.Data
		row.Znodes = append(row.Znodes, ZnodeCell{path, n.znodeValue(z), isChanged})
	}
	for _, b := range c.Brokers {
		row.Brokers = append(row.Brokers, n.brokerCell(b))
	}
	return row
}

// word returns a text that the rows have in common with the cluster diagram.
func (n narrator) word(key string, args ...any) string {
	return n.catalog.Format("scene."+key, args...)
}

func (n narrator) znodeValue(z Znode) string {
	facts := []string{n.word("znode.missing")}
	if z.Exists {
		facts = []string{fmt.Sprintf("%q v%d", shorten(z.Data, maxDataRunes), z.Version)}
	}
	if z.Owner != nil {
		facts = append(facts, n.format("owner", "broker", *z.Owner))
	}
	var watchers []string
	for _, broker := range z.Watchers {
		watchers = append(watchers, fmt.Sprint(broker))
	}
	if watchers != nil {
		facts = append(facts, n.format("watchers", "count", len(watchers), "list", strings.Join(watchers, ", ")))
	}
	return strings.Join(facts, " · ")
}

func (n narrator) brokerCell(b Broker) BrokerCell {
	cell := BrokerCell{Name: n.word("title.broker", "name", b.ID), State: "up", Line: b.Line, Source: b.Source}
	if b.Crashed {
		cell.State, cell.Role = "crashed", n.word("status.crashed")
		return cell
	}
	if b.IsController {
		cell.State, cell.Role = "controller", strings.Join(n.controller(b.Epoch), " · ")
	}
	cell.Position = n.format("between")
	if b.Handler != "" {
		cell.Position = n.format("at", "handler", b.Handler, "line", b.Line)
	}
	if b.Expired {
		cell.Facts = append(cell.Facts, n.word("session.expired"))
	}
	if b.Queue != nil {
		cell.Facts = append(cell.Facts, n.format("queued", "list", strings.Join(b.Queue, ", ")))
	}
	if b.Fields != nil {
		cell.Facts = append(cell.Facts, "me: "+strings.Join(b.Fields, ", "))
	}
	return cell
}

// controller names the role and, in the stages that have one, its epoch.
func (n narrator) controller(epoch int64) []string {
	if n.Bounds.Stage < stageZombies {
		return []string{n.word("controller")}
	}
	return []string{n.word("controller"), n.word("value.epoch", "value", epoch)}
}

func (n narrator) stepRow(s Step) Row {
	row := n.row("step", s.Before, s.After)
	row.Title, row.Text, row.Line = n.title(s), n.text(s), s.Line
	indexOf := func(id int) int { return slices.IndexFunc(s.After.Brokers, func(b Broker) bool { return b.ID == id }) }
	for _, sent := range s.Notifications {
		cell := &row.Brokers[indexOf(sent.Broker)]
		cell.Events = append(cell.Events, sent.Event)
	}
	if (move{kind: s.Kind, loss: s.Loss}).isFault() {
		row.Kind = "fault"
	}
	if s.Kind == Delete {
		return row
	}
	row.Actor, row.Notes = indexOf(s.Broker), n.notes(s)
	if s.Op == nil {
		return row
	}
	row.Call, row.Response = abbreviate(label(*s.Op, false)), abbreviate(n.response(s))
	switch {
	case s.Loss == LostRequest:
		row.Outcome, row.Response = "lostRequest", ""
	case s.Loss == LostResponse:
		row.Outcome = "lostResponse"
	case s.Code != zk.OK && s.Op.Kind.IsWrite():
		row.Outcome = "rejected"
	}
	return row
}

// notes lists what happens within a step's broker, in order.
func (n narrator) notes(s Step) (notes []string) {
	if s.Kind >= Crash {
		return []string{n.format(faultNames[s.Kind] + ".note")}
	}
	if name, _, starts := strings.Cut(s.Handler, "("); starts {
		notes = append(notes, name)
	}
	for _, role := range s.Roles {
		if role.Resigns {
			notes = append(notes, n.format("resign.note"))
		} else {
			notes = append(notes, n.controller(role.Epoch)...)
		}
	}
	return notes
}

const maxDataRunes = 24

// label is the short form of a call. For a part of a multi, it leaves out how a znode is created.
func label(op zk.Op, isPart bool) string {
	if op.Kind == zk.Multi {
		var parts []string
		for _, part := range op.Ops {
			parts = append(parts, label(part, true))
		}
		return "multi(" + strings.Join(parts, ", ") + ")"
	}
	text := op.Kind.String() + " " + op.Path
	if op.Kind == zk.Set {
		text += fmt.Sprintf(" %q", shorten(string(op.Data), maxDataRunes))
	}
	if op.Version != zk.AnyVersion {
		text += fmt.Sprint(" v", op.Version)
	}
	if op.Mode&zk.Ephemeral != 0 && !isPart {
		text += ", ephemeral"
	}
	if op.Watch {
		text += " + watch"
	}
	return text
}

// response is the short form of a call's result.
func (n narrator) response(s Step) string {
	text := cmp.Or(shorten(s.Response, 100), n.word("response.ok"))
	if s.Stat != nil {
		text += fmt.Sprint(" v", s.Stat.Version)
		if s.Stat.Owner != nil && *s.Stat.Owner != 0 {
			text += fmt.Sprint(" owner=", *s.Stat.Owner)
		}
	}
	if s.missesWatch() {
		return n.format("noWatch.note", "response", text)
	}
	return text
}

var padding = regexp.MustCompile(`0{6,9}(\d)`)

// abbreviate drops the leading zeros from the names of sequential znodes.
func abbreviate(text string) string { return padding.ReplaceAllString(text, "…$1") }
