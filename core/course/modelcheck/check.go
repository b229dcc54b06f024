// Package modelcheck checks a controller election, written in Starlark, in every order of events within
// small bounds. The exercise in lessons/write-election describes the API that a program uses.
//
// A step is one ZooKeeper call together with the broker's code up to its next call, or one fault. The
// search (search.go) visits states breadth first, so the first violation that it finds is a shortest one.
// model.go defines the states, the moves between them and the properties.
//
// Neither a Starlark thread nor the ZooKeeper emulator can be copied, so both are replayed, and the
// results are cached (handlers.go and zookeeper.go). A state is then just a few numbers, and most
// transitions are table lookups. Two reductions merge states that no program can tell apart:
//
//   - Between handlers, a broker is identified by the fields of `me`, not by its history.
//   - Session IDs, czxids and sequence counters are left out until the program uses them; see [details].
//
// The model has no restarts, delayed responses, stale reads or long disconnections. Each broker gets
// children in one order, and the czxids have no gaps.
package modelcheck

import (
	_ "embed"

	"controllerscope/core/course/program"
)

// KafkaElection is the algorithm of Kafka 2.8.2, which fails stage 2.
//
//go:embed kafka.star
var KafkaElection string

// The stages. Each adds faults to those of the one before.
const (
	stageElect   = iota + 1
	stageCrashes // a broker crashes
	stageZombies // a session expires, or an operator deletes ephemeral znodes
	stageLosses  // a request or its response is lost

	// Stages is the number of the last stage.
	Stages = stageLosses
)

// Bounds limit one search: to the kinds of faults and the properties of a stage, to a number of brokers,
// and to at most a number of faults in each run.
type Bounds struct{ Stage, Brokers, Faults int }

// searches goes from small to large, so that a counterexample has no more brokers or faults than it needs.
var searches = []Bounds{
	{stageElect, 1, 0}, {stageElect, 2, 0}, {stageElect, 3, 0},
	{stageCrashes, 2, 1}, {stageCrashes, 3, 1}, {stageCrashes, 3, 2},
	{stageZombies, 2, 0}, {stageZombies, 1, 1}, {stageZombies, 2, 1},
	{stageLosses, 2, 1}, {stageLosses, 1, 2}, {stageLosses, 2, 2},
}

const maxBrokers = 3

// brokerID returns the ID of the broker at an index. No ID takes part in all searches, so a program cannot
// simply appoint one.
func (b Bounds) brokerID(index int) int {
	if b.Brokers == 1 {
		return maxBrokers - 1
	}
	return index
}

// Violation names a property that a program breaks.
type Violation string

// The violations. A cluster is idle if no handler is running or queued.
const (
	TwoControllers Violation = "twoControllers" // at any time, in stages 1 and 2
	NoController   Violation = "noController"   // when idle
	Zombie         Violation = "zombie"         // two controllers when idle
	SharedEpoch    Violation = "sharedEpoch"    // two brokers have been the controller of one epoch
	OldEpoch       Violation = "oldEpoch"       // the controller of an idle cluster lacks the highest epoch
	StaleDecision  Violation = "staleDecision"  // a decision was stored after one of a higher epoch
	LostDecision   Violation = "lostDecision"   // an idle cluster lacks its controller's decision
	Polling        Violation = "polling"        // a handler makes more than maxCalls calls
	NeverIdle      Violation = "neverIdle"      // the brokers go on for maxStepsToIdle steps without a fault
	CodeFailed     Violation = "codeFailed"     // see Result.Error
)

// Inconclusive is the program.Error.Kind of a search that has reached a limit. The program may be correct.
const Inconclusive = "inconclusive"

// Result is the verdict on a program. It is plain data, so that another process can compute it.
type Result struct {
	// Bounds are those of the last search, and States is the total of all searches.
	Bounds Bounds
	States int
	// Violation is empty if none was found. Otherwise, Steps lead to it.
	Violation Violation
	Steps     []Step
	// Error is set if the program does not load, a handler fails or the search is inconclusive.
	Error *program.Error
}

// Passed reports whether every search ended without a violation.
func (r Result) Passed() bool { return r.Violation == "" && r.Error == nil }

// Check checks a program against a stage, from 1 to [Stages], and the stages before it. If progress is not
// nil, it is called now and then with the number of states so far. The result depends only on the source
// and the stage, but untrusted code must still be isolated; see package program.
func Check(source string, stage int, progress func(states int)) Result {
	c := checker{source: source, maxStates: maxStates, progress: progress}
	var result Result
	for _, bounds := range searches {
		if bounds.Stage <= stage && result.Passed() {
			result = c.check(bounds)
		}
	}
	return result
}

// checker holds what the searches of one program share.
type checker struct {
	source    string
	maxStates int
	progress  func(states int)
	details   details
	states    int // of the completed searches
}

// details lists the facts that distinguish states, beyond those that every program can see.
//
// A search starts without them. The moment that the program uses one, the search is abandoned and starts
// over with it, so no verdict depends on a fact that was left out.
type details struct {
	sessions  bool // me.session, and the owner of a znode
	czxids    bool
	sequences bool // the counters of sequential znodes
	histories bool // how a broker came by its fields; only tests ask for this
}

func (c *checker) check(bounds Bounds) Result {
	for {
		code, err := loadHandlers(c.source, c.details)
		if err != nil {
			return Result{Error: err}
		}
		result := newSearch(c, newModel(code, bounds)).run()
		if code.used == c.details {
			c.states = result.States
			return result
		}
		c.details = code.used
	}
}
