package zktest

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"controllerscope/core/zk"
)

// This file runs ZooKeeper test cases. It checks each step's result against the expected one, or
// records the results and formats the case as JSON.

// Result holds the output of a step by field name. A player omits fields it cannot observe.
type Result map[string]any

// Difference describes a field whose value did not match.
type Difference struct {
	Case      string
	Step      int // 1-based
	Op        string
	Field     string // for example, "stat.mzxid" or "events[1].type"
	Want, Got any
}

func (d Difference) String() string {
	return fmt.Sprintf("case %s, step %d (%s), %s: want %s, got %s", d.Case, d.Step, d.Op, d.Field,
		toJSON(d.Want), toJSON(d.Got))
}

func toJSON(v any) string {
	raw, err := json.Marshal(v)
	if err != nil {
		return fmt.Sprint(v)
	}
	return string(raw)
}

// Outcome summarizes a replay. Skipped counts expected values that the player cannot observe.
type Outcome struct {
	Differences      []Difference
	Checked, Skipped int
}

// Replay runs c on p and checks its expectations. It returns an error if a step could not run.
func Replay(c *Case, p *Player) (Outcome, error) {
	var o Outcome
	for i := range c.Steps {
		s := &c.Steps[i]
		got, err := p.Do(s)
		if err != nil {
			return o, fmt.Errorf("case %s, step %d (%s): %w", c.Name, i+1, s.Op, err)
		}
		for _, field := range slices.Sorted(maps.Keys(s.Expect)) {
			want, skipped := visible(field, s.Expect[field])
			o.Skipped += skipped
			value, seen := got[field]
			if !seen {
				o.Skipped += max(0, 1-skipped)
				continue
			}
			o.Checked++
			if at, w, g, differ := firstDifference(field, normalizeJSON(want), normalizeJSON(value)); differ {
				o.Differences = append(o.Differences, Difference{c.Name, i + 1, s.Op, at, w, g})
			}
		}
	}
	return o, nil
}

// Record runs c on p and stores the results as its expectations. It stops at the first step that
// cannot run.
func Record(c *Case, p *Player) error {
	for i := range c.Steps {
		s := &c.Steps[i]
		got, err := p.Do(s)
		if err != nil {
			return fmt.Errorf("case %s, step %d (%s): %w", c.Name, i+1, s.Op, err)
		}
		s.Expect = nil
		if len(got) > 0 {
			s.Expect, _ = normalizeJSON(got).(map[string]any)
		}
	}
	return nil
}

// normalizeJSON round-trips v through JSON, so that values of different Go types can be compared.
func normalizeJSON(v any) any {
	raw, err := json.Marshal(v)
	if err != nil {
		return fmt.Sprint(v)
	}
	var out any
	_ = json.Unmarshal(raw, &out) // raw is valid JSON
	return out
}

// firstDifference compares two decoded JSON values located at the path at. It returns the path of
// the first mismatch, the two values there, and whether there is a mismatch.
func firstDifference(at string, want, got any) (string, any, any, bool) {
	if reflect.DeepEqual(want, got) {
		return "", nil, nil, false
	}
	if w, isObject := want.(map[string]any); isObject {
		if g, isObject := got.(map[string]any); isObject {
			keys := map[string]bool{}
			for k := range w {
				keys[k] = true
			}
			for k := range g {
				keys[k] = true
			}
			for _, k := range slices.Sorted(maps.Keys(keys)) {
				if place, a, b, differ := firstDifference(at+"."+k, w[k], g[k]); differ {
					return place, a, b, true
				}
			}
		}
	}
	w, isList := want.([]any)
	g, bothLists := got.([]any)
	if isList && bothLists && len(w) == len(g) {
		for i := range w {
			if place, a, b, differ := firstDifference(fmt.Sprintf("%s[%d]", at, i), w[i], g[i]); differ {
				return place, a, b, true
			}
		}
	}
	return at, want, got, true
}

// JSON formats c for a case file, with one step per line.
func (c *Case) JSON() string {
	var b strings.Builder
	fmt.Fprintf(&b, "  {\"name\":%s,\n   \"about\":%s,\n", toJSON(c.Name), toJSON(c.About))
	if len(c.Tags) > 0 {
		fmt.Fprintf(&b, "   \"tags\":%s,\n", toJSON(c.Tags))
	}
	b.WriteString("   \"steps\":[\n")
	for i := range c.Steps {
		end := ",\n"
		if i == len(c.Steps)-1 {
			end = "\n"
		}
		b.WriteString("    " + toJSON(c.Steps[i]) + end)
	}
	b.WriteString("   ]}")
	return b.String()
}

// TagContainerClock marks cases that wait for a container to be deleted. They need a
// zk.ContainerChecker.
const TagContainerClock = "container-clock"

// ClientOnlyValues counts the expected values of a case that a client library generates itself,
// which a Store cannot report. It looks only at the case, so a player that omits any other field
// skips more than this.
func ClientOnlyValues(c *Case) int {
	count := 0
	for _, step := range c.Steps {
		if step.Op == "state" || isClientEvent(step.Expect["event"]) {
			count += len(step.Expect)
		}
		events, _ := step.Expect["events"].([]any)
		for _, event := range events {
			if isClientEvent(event) {
				count++
			}
		}
	}
	return count
}

// ReplayOnStore replays c under a new znode at base and cleans up afterward.
func ReplayOnStore(store zk.Store, c *Case, base string) (Outcome, error) {
	p, err := NewPlayer(store, base)
	if err != nil {
		return Outcome{}, err
	}
	o, err := Replay(c, p)
	if err != nil {
		return o, err
	}
	return o, p.Finish()
}
