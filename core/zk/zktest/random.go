package zktest

import (
	"fmt"
	"slices"
	"strings"
)

// This file generates random sequences of ZooKeeper operations for comparing two implementations.

// Random generates a random sequence of ZooKeeper operations (a history) with roughly the given
// number of steps.
func Random(source Source, name string, steps int) Case {
	g := NewGenerator(source)
	for range steps {
		g.Step(source)
	}
	return g.Finish(name)
}

// Generator builds a random history in which a few sessions operate on about 30 paths, so that
// conflicts are frequent. The history has no expectations; it is meant to run on two
// implementations whose results are compared.
type Generator struct {
	source               Source // for the current step
	steps                []Step
	sessions             []string
	disconnected, closed map[string]bool     // by session name
	watches              map[string][]string // watch names by session name
}

// NewGenerator starts a history by opening three to six sessions.
func NewGenerator(source Source) *Generator {
	g := &Generator{
		source:       source,
		disconnected: map[string]bool{},
		closed:       map[string]bool{},
		watches:      map[string][]string{},
	}
	for i := range 3 + source.IntN(4) {
		s := string(rune('A' + i))
		g.sessions = append(g.sessions, s)
		g.add(s, "open", Args{TimeoutMS: longTimeoutMS})
	}
	return g
}

// Finish reconnects the disconnected sessions, collects their events and returns the history.
func (g *Generator) Finish(name string) Case {
	for _, s := range g.sessions {
		if g.disconnected[s] {
			g.add(s, "heal", Args{})
		}
		if !g.closed[s] {
			g.add(s, "events", Args{})
		}
	}
	return Case{Name: name, About: "A random history.", Tags: []string{"random"}, Steps: g.steps}
}

// longTimeoutMS keeps sessions from expiring during a history. It is the maximum for the default
// tickTime.
const longTimeoutMS = 40_000

var (
	firstNames  = []string{"a", "b"}
	secondNames = []string{"c", "d", "e"}
	thirdNames  = []string{"f", "g", "0000000000", "0000000001"}
)

func (g *Generator) add(session, op string, a Args) {
	g.steps = append(g.steps, Step{Session: session, Op: op, Args: a})
}

// weights gives the relative frequency of each operation.
var weights = []struct {
	op    string
	times int
}{
	{"create", 24}, {"delete", 14}, {"set", 10}, {"multi", 12}, {"get", 3}, {"get_w", 9},
	{"exists", 3}, {"exists_w", 9},
	{"children", 3}, {"children_w", 9}, {"set_acl", 3}, {"get_acl", 2}, {"add_auth", 1}, {"sync", 1},
	{"create_container", 2},
	{"create_ttl", 1}, {"events", 6}, {"watch", 2}, {"cut", 3}, {"close", 2}, {"expire", 1},
}

func (g *Generator) op() string {
	sum := 0
	for _, w := range weights {
		sum += w.times
	}
	at := g.source.IntN(sum)
	i := 0
	for ; at >= weights[i].times; i++ {
		at -= weights[i].times
	}
	return weights[i].op
}

// Step appends the steps, if any, of one action by a random session. A disconnected session can
// only reconnect, and a closed one can only reopen.
func (g *Generator) Step(source Source) {
	g.source = source
	s := g.sessions[g.source.IntN(len(g.sessions))]
	switch {
	case g.closed[s]:
		g.closed[s] = false
		g.add(s, "open", Args{TimeoutMS: longTimeoutMS})
	case g.disconnected[s]:
		if g.source.IntN(2) == 0 {
			g.disconnected[s] = false
			g.add(s, "heal", Args{})
		}
	default:
		g.addOperation(s, g.op())
	}
}

// addOperation appends the steps that perform op on the connected session s.
func (g *Generator) addOperation(s, op string) {
	var a Args
	switch op {
	case "cut":
		g.add(s, "events", Args{}) // drain notifications, which would race with the cut
		g.disconnected[s] = true
	case "close":
		g.closed[s], g.watches[s] = true, nil
	case "expire":
		// The deletion of an ephemeral marker shows when the session has expired.
		mark := "~/mark-" + s
		g.add(s, "create", Args{Path: mark, Flags: 1})
		g.add(s, "events", Args{})
		g.add(s, "cut", Args{})
		g.disconnected[s] = true
		op, a.Path = "await_gone", mark
	case "events":
	case "watch":
		if len(g.watches[s]) == 0 {
			return
		}
		a.Watch = g.watches[s][g.source.IntN(len(g.watches[s]))]
	case "add_auth":
		a.Scheme, a.Auth = "digest", "u:p"
	case "multi":
		last := ""
		for range 1 + g.source.IntN(5) {
			o := g.subOp(last)
			a.Ops, last = append(a.Ops, o), o.Path
		}
	default:
		a = g.callArgs(s, op)
	}
	g.add(s, op, a)
}

// callArgs generates the arguments of a single-path operation.
func (g *Generator) callArgs(s, op string) Args {
	a := Args{Path: g.path()}
	switch op {
	case "create":
		a.Flags, a.Data, a.ACL = g.flags(a.Path), g.data(), g.acl()
		if a.Flags >= 2 && g.source.IntN(3) == 0 {
			a.Path += "/"
		}
	case "create_container":
		a.Flags = 4
	case "create_ttl":
		a.Flags, a.TTLMS = 5, 1000
	case "set":
		a.Data, a.Version = g.data(), g.version()
	case "delete":
		a.Version = g.version()
	case "set_acl":
		a.ACL, a.Version = g.acl(), g.version()
		a.NoACL = a.ACL == nil && g.source.IntN(6) == 0
	case "get_w", "exists_w", "children_w":
		a.Watch = fmt.Sprintf("w%d", g.source.IntN(4))
		if !slices.Contains(g.watches[s], a.Watch) {
			g.watches[s] = append(g.watches[s], a.Watch)
		}
	}
	return a
}

// subOp generates an operation of a multi. It often targets last, the path of the previous
// operation, or its parent.
func (g *Generator) subOp(last string) SubOp {
	o := SubOp{Op: []string{"create", "create", "delete", "set", "check"}[g.source.IntN(5)], Path: g.path()}
	if cut := strings.LastIndexByte(last, '/'); cut > 0 {
		o.Path = []string{o.Path, o.Path, last, last[:cut]}[g.source.IntN(4)]
	}
	switch o.Op {
	case "create":
		o.Flags, o.Data = g.flags(o.Path), g.data()
	case "set":
		o.Data, o.Version = g.data(), g.version()
	default:
		o.Version = g.version()
	}
	return o
}

// path returns a path up to three levels deep or, occasionally, an edge case.
func (g *Generator) path() string {
	odd := []string{"~", "~/", "~/a/", "~/a//b", "~/.", "~/a/..", "~/é", "~/no/x", ""}
	if g.source.IntN(25) == 0 {
		return g.pick(odd)
	}
	p := "~/" + g.pick(firstNames)
	depth := g.source.IntN(3)
	if depth > 0 {
		p += "/" + g.pick(secondNames)
	}
	if depth > 1 {
		p += "/" + g.pick(thirdNames)
	}
	return p
}

func (g *Generator) pick(from []string) string { return from[g.source.IntN(len(from))] }

// flags returns random create flags. "~" is never sequential, because that would create a sibling
// of the base znode.
func (g *Generator) flags(path string) int32 {
	flags := []int32{0, 0, 0, 0, 1, 1, 1, 2, 2, 3, 3}[g.source.IntN(11)]
	if path == "~" || path == "" {
		flags %= 2
	}
	return flags
}

func (g *Generator) data() *Data {
	return []*Data{nil, new(Data), data("x"), data("yy")}[g.source.IntN(4)]
}

func data(text string) *Data {
	d := Data(text)
	return &d
}

func (g *Generator) version() *int32 {
	v := int32(g.source.IntN(6) - 2)
	if v <= 0 && g.source.IntN(2) == 0 {
		return nil
	}
	return &v
}

// acl returns a random ACL, usually nil (the default).
func (g *Generator) acl() []ACLEntry {
	worldReadable := ACLEntry{Perms: 1, Scheme: "world", ID: "anyone"}
	switch g.source.IntN(24) {
	case 0:
		return []ACLEntry{worldReadable}
	case 1:
		return []ACLEntry{{Perms: 31, Scheme: "digest", ID: "u", Password: "p"}}
	case 2:
		return []ACLEntry{{Perms: 31, Scheme: "auth"}}
	case 3:
		return []ACLEntry{{Perms: 30, Scheme: "world", ID: "anyone"}, {Perms: 30, Scheme: "world", ID: "anyone"}}
	case 4:
		return []ACLEntry{
			{Perms: 31, Scheme: "digest", ID: "u", Password: "p"},
			worldReadable,
		}
	}
	return nil
}

// Source supplies the random numbers from which test histories are generated.
type Source interface {
	// IntN returns a number in [0, n).
	IntN(n int) int
}

// Seed is a deterministic Source that uses the SplitMix64 algorithm.
type Seed uint64

// IntN implements Source.
func (s *Seed) IntN(n int) int {
	*s += 0x9E3779B97F4A7C15
	z := uint64(*s)
	z = (z ^ z>>30) * 0xBF58476D1CE4E5B9
	z = (z ^ z>>27) * 0x94D049BB133111EB
	z ^= z >> 31
	return int(z % uint64(n))
}

// ByteSource is a Source for fuzzing. It consumes one byte per call and returns 0 once exhausted.
type ByteSource []byte

// IntN implements Source.
func (b *ByteSource) IntN(n int) int {
	if len(*b) == 0 {
		return 0
	}
	v := int((*b)[0])
	*b = (*b)[1:]
	return v % n
}
