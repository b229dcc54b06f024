package sim_test

import (
	"fmt"
	"hash/fnv"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/sim"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

// This file is a helper for tests that try every order of a scenario's ZooKeeper messages.

// explorer is a small model checker that enumerates the interleavings of ZooKeeper traffic by
// depth-first search. A simulation cannot be copied, so each branch is replayed from the start.
// Schedules that lead to the same message histories, znodes and pending actions are explored only
// once.
type explorer struct {
	t         *testing.T
	setup     func() (*sim.Simulation, *zkmem.Store)       // creates the initial state
	finished  func(s *sim.Simulation, process string) bool // reports whether to ignore a process
	seen      map[uint64]bool
	schedules [][]string // complete schedules, as action IDs
	runs      int
	maxRuns   int // stop branching after this many runs
}

// explore replays path and continues with the first candidate at each point, recursing for the
// rest.
func (x *explorer) explore(path []string) {
	s, store := x.setup()
	x.runs++
	defer func() { require.NoError(x.t, s.Close()) }()
	history := map[string][]string{}
	for _, id := range path {
		x.run(s, id, history)
	}
	for x.visit(s, store, history) {
		open := x.candidates(s)
		if len(open) == 0 {
			x.schedules = append(x.schedules, path)
			return
		}
		for _, other := range open[1:] {
			if x.runs < x.maxRuns {
				x.explore(append(slices.Clone(path), other))
			}
		}
		x.run(s, open[0], history)
		path = append(slices.Clone(path), open[0])
	}
}

// run executes an action and adds it to the history of its connection or thread.
func (x *explorer) run(s *sim.Simulation, id string, history map[string][]string) {
	for _, action := range s.PendingActions() {
		if action.ID() == id {
			name, _, _ := strings.Cut(id, "#")
			history[name] = append(history[name], action.Description)
			s.RunAction(action)
			return
		}
	}
	require.Fail(x.t, "not pending: "+id)
}

// candidates returns the actions to branch on, ignoring timers, expirations and Kafka requests. A
// delivery to a client commutes with the actions of other processes, so when one is pending, only
// that process's actions need to be considered (partial-order reduction).
func (x *explorer) candidates(s *sim.Simulation) []string {
	byProcess := map[string][]string{}
	var all []string
	first := ""
	for _, action := range s.PendingActions() {
		name, _, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(action.ID(), "client."), "zk."), ".")
		name, _, _ = strings.Cut(name, "#")
		if x.finished(s, name) {
			continue
		}
		switch action.Kind {
		case sim.ResponseToClient, sim.WatchToClient, sim.StateToClient:
			if first == "" {
				first = name
			}
			byProcess[name] = append(byProcess[name], action.ID())
		case sim.ThreadWake:
			byProcess[name] = append(byProcess[name], action.ID())
		case sim.RequestToStore:
		default:
			continue
		}
		all = append(all, action.ID())
	}
	if first != "" {
		return byProcess[first]
	}
	return all
}

// visit marks the current state as seen and reports whether it is new.
func (x *explorer) visit(s *sim.Simulation, store *zkmem.Store, history map[string][]string) bool {
	h := fnv.New64a()
	for _, name := range slices.Sorted(maps.Keys(history)) {
		fmt.Fprintln(h, name, history[name])
	}
	for _, action := range s.PendingActions() {
		fmt.Fprintln(h, action.ID(), action.Description)
	}
	store.Walk(func(path string, data []byte, stat zk.Stat) {
		fmt.Fprintf(h, "%s %s %d %d\n", path, data, stat.Version, stat.EphemeralOwner)
	})
	key := h.Sum64()
	fresh := !x.seen[key]
	x.seen[key] = true
	return fresh
}
