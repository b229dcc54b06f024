package trace

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// This file renumbers the IDs and timestamps in a trace so that runs on different ZooKeeper servers
// can be compared.

// Normalize returns a copy of t that does not depend on the zxids, session IDs, times and
// correlation IDs of a particular server. Each kind of tagged string is renumbered in order of
// first occurrence ("zxid:#1", "zxid:#2", ...), also inside longer strings, and the hashes are
// recomputed.
func Normalize(t *Trace) *Trace {
	n := &normalizer{replacements: map[string]string{}, counts: map[string]int{}}
	for _, id := range t.initialSessions() {
		n.text(id)
	}
	out := *t
	out.Initial, out.Events = NewDocument(), nil
	for _, leaf := range t.initialLeaves() {
		leaf = n.diff(leaf)
		out.Initial.Set(leaf.After, leaf.Path...)
	}
	doc := NewCursor(&out).Doc()
	for _, event := range t.Events {
		event = n.event(event)
		doc.Apply(event)
		event.Hash = doc.Hash()
		out.Events = append(out.Events, event)
	}
	return &out
}

// initialSessions returns the session IDs in the initial state in the order in which the sessions
// were opened. Path order would not do, because an ensemble's IDs need not increase.
func (t *Trace) initialSessions() []string {
	if t.Initial == nil {
		return nil
	}
	number := func(id string) int { return state.Session(id).Number().Get(t.Initial) }
	ids := state.Sessions.Names(t.Initial)
	slices.SortStableFunc(ids, func(a, b string) int { return cmp.Compare(number(a), number(b)) })
	return ids
}

// normalizer numbers tagged strings as it encounters them, so the order in which its methods visit
// fields determines the result.
type normalizer struct {
	replacements map[string]string
	counts       map[string]int // by kind of tag
}

func (n *normalizer) event(event *Event) *Event {
	out := *event
	out.Entity = n.text(event.Entity)
	out.Data, out.Diff, out.Reads = events.MapText(event.Data, n.text), nil, nil
	for _, diff := range event.Diff {
		out.Diff = append(out.Diff, n.diff(diff))
	}
	for _, path := range event.Reads {
		out.Reads = append(out.Reads, n.path(path))
	}
	out.IDs = env.IDs{
		Zxid:        n.text(event.IDs.Zxid),
		Session:     n.text(event.IDs.Session),
		Event:       n.text(event.IDs.Event),
		Correlation: n.text(event.IDs.Correlation),
	}
	return &out
}

func (n *normalizer) diff(diff Diff) Diff {
	return Diff{
		Path:   n.path(diff.Path),
		Before: state.MapStrings(diff.Before, n.text),
		After:  state.MapStrings(diff.After, n.text),
	}
}

func (n *normalizer) path(path state.Path) state.Path {
	out := make(state.Path, len(path))
	for i, segment := range path {
		out[i] = n.text(segment)
	}
	return out
}

func (n *normalizer) text(s string) string {
	var b strings.Builder
	for {
		before, tag, after := cutTag(s)
		if tag == "" {
			return b.String() + s
		}
		if n.replacements[tag] == "" {
			kind := tagKind(tag)
			n.counts[kind]++
			n.replacements[tag] = kind + ":#" + strconv.Itoa(n.counts[kind])
		}
		b.WriteString(before + n.replacements[tag])
		s = after
	}
}

// tagPattern captures a tagged string, normalized or not, unless it continues a word ("uptime:5").
var tagPattern = regexp.MustCompile(`(?:^|[^[:alnum:]])((?:zxid|session):(?:0x[0-9a-f]+|#\d+)|(?:time|corr):#?\d+)`)

// cutTag splits s around its first tagged string. If there is none, it returns s, "", "".
func cutTag(s string) (before, tag, after string) {
	if strings.Contains(s, ":") {
		if match := tagPattern.FindStringSubmatchIndex(s); match != nil {
			return s[:match[2]], s[match[2]:match[3]], s[match[3]:]
		}
	}
	return s, "", ""
}

func tagKind(tag string) string {
	kind, _, _ := strings.Cut(tag, ":")
	return kind
}
