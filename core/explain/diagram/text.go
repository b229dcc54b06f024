package diagram

// This file prints a scene as plain text, for golden files and lesson authors.

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// textLine is one element of a frame.
type textLine struct{ id, text string }

// Text returns the start frame, followed by the messages and changes of each stage. Elements are
// listed by the IDs that Show.Subjects uses, and an asterisk marks a changed item.
func (s Scene) Text() string {
	var out strings.Builder
	out.WriteString("start\n")
	previous := s.Start.lines()
	writeChanges(&out, nil, previous)
	for i, stage := range s.Stages {
		fmt.Fprintf(&out, "stage %d\n", i+1)
		for _, m := range stage.Messages {
			route := fmt.Sprintf("%s -> %s %q", m.From, strings.Join(m.To, ", "), m.Text)
			fmt.Fprintf(&out, "  > %s\n", joinNonEmpty(" ", route, m.Outcome))
		}
		for _, flow := range stage.Flows {
			fmt.Fprintf(&out, "  ~ %s\n", joinNonEmpty(" ", flow.From, "->", flow.To, flow.Kind, flow.Label))
		}
		lines := stage.Frame.lines()
		writeChanges(&out, previous, lines)
		previous = lines
	}
	return out.String()
}

func writeChanges(out *strings.Builder, before, after []textLine) {
	for _, line := range after {
		if !slices.Contains(before, line) {
			fmt.Fprintf(out, "  %s\n", joinNonEmpty(" = ", line.id, line.text))
		}
	}
	for _, line := range before {
		if !slices.ContainsFunc(after, func(other textLine) bool { return other.id == line.id }) {
			fmt.Fprintf(out, "  %s disappears\n", line.id)
		}
	}
}

func (f Frame) lines() []textLine {
	var lines []textLine
	add := func(id string, facts ...string) { lines = append(lines, textLine{id, joinNonEmpty(" | ", facts...)}) }
	addItems := func(items []Item) {
		for _, item := range items {
			if item.Dimmed {
				item.Value += " (dimmed)"
			}
			if item.Changed {
				item.Value += " *"
			}
			add(item.ID, item.Value, item.Note, item.Log.text())
		}
	}
	if f.Caption != "" {
		add("caption", f.Caption)
	}
	if f.Operator != "" {
		add("operator")
	}
	if f.ZooKeeper != nil {
		add("zookeeper", f.ZooKeeper.Status)
		addItems(f.ZooKeeper.Znodes)
	}
	for _, node := range f.Nodes {
		session := node.Session.label()
		if node.Session == nil && f.ZooKeeper != nil {
			session = "no session"
		}
		add(node.ID, node.State, node.Status, node.Rack, session)
		addItems(node.Replicas)
		addItems(node.Fields)
		if c := node.Controller; c != nil {
			add(c.ID, c.Epoch, c.Status)
			addItems(c.Fields)
		}
	}
	for _, p := range f.Producers {
		add(p.ID, p.Acks, p.Status, strings.Join(p.Queue, " "), p.Counts)
	}
	for _, writes := range f.Writes {
		add(writes.ID, writes.Text, writes.Node)
	}
	for _, panel := range f.Panels {
		data, _ := json.Marshal(panel) // plain data cannot fail
		add(panel.ID, string(data))
	}
	return lines
}

// recordMarks follow the label of a record that is not committed.
var recordMarks = map[string]string{"uncommitted": "?", "lost": "!", "truncated": "-"}

// text returns the records and their summary. The log may be nil.
func (l *Log) text() string {
	if l == nil {
		return ""
	}
	var records []string
	for _, record := range l.Records {
		records = append(records, record.Label+recordMarks[record.State])
	}
	return "[" + strings.Join(records, " ") + "] " + l.Text
}
