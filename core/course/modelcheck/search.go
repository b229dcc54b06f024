package modelcheck

// This file searches the states of a model breadth first, and looks for runs that never end.

import (
	"slices"

	"controllerscope/core/course/program"
)

// A search that exceeds one of these limits is inconclusive. They count work instead of time, so that a
// phone and the grader reach the same verdict. Together, they keep a search within about 350 MB, which is
// under half of what a program's process may use.
const (
	maxStates        = 3_500_000
	maxStarlarkSteps = 30_000_000
	maxRequests      = 100_000   // distinct pairs of a tree and a request
	maxExecutions    = 5_000_000 // of requests, including those that are replayed
	maxTreeBytes     = 16 << 20
)

// maxStepsToIdle is the number of steps after which a cluster without further faults must be idle.
const maxStepsToIdle = 300

// maxProbeMoves is the number of moves that one probe may try.
const maxProbeMoves = 100_000

// progressInterval is the amount of [search.work] between reports.
const progressInterval = 4096

// search numbers the states in the order of their discovery. To save memory, it stores only where moves
// lead. The moves of a counterexample are found again by trying them.
type search struct {
	*checker
	*model
	numbers map[state]int32
	parents []int32 // the state from which each was first reached
	// The moves without a fault from state n lead to edges[firstEdge[n]:firstEdge[n+1]].
	edges      []int32
	firstEdge  []int32
	probed     map[state]bool // where probes have started
	nextReport int
}

func newSearch(c *checker, m *model) *search {
	return &search{
		checker: c, model: m, numbers: map[state]int32{m.initial: 0}, parents: []int32{0}, firstEdge: []int32{0},
		probed: map[state]bool{},
	}
}

func (s *search) run() Result {
	result := s.explore()
	result.Bounds, result.States = s.Bounds, s.states+len(s.parents)
	return result
}

func (s *search) explore() Result {
	var moves []move
	var next []state
	number := int32(0)
	for level := []state{s.initial}; len(level) > 0; level, next = next, level[:0] {
		for i := range level {
			s.reportProgress()
			if s.mustStop() {
				return Result{Error: &program.Error{Kind: Inconclusive}}
			}
			if i == 0 || i == len(level)-1 {
				if violation, path := s.probe(s.pathTo(number)); violation != "" {
					return s.counterexample(violation, path)
				}
			}
			moves = s.appendMoves(moves[:0], &level[i])
			for _, m := range moves {
				successor := level[i]
				switch violation, possible := s.apply(&successor, m); {
				case !possible:
				case violation != "":
					return s.counterexample(violation, append(s.pathTo(number), m))
				case s.visit(successor, number, m):
					next = append(next, successor)
				}
			}
			s.firstEdge = append(s.firstEdge, int32(len(s.edges)))
			number++
		}
	}
	if cycle := s.findCycle(); cycle != nil {
		return s.counterexample(NeverIdle, s.pathTo(cycle[len(cycle)-1], slices.Repeat(cycle, 2)...))
	}
	return Result{}
}

// visit records a move from a state, and reports whether it leads to a new one.
func (s *search) visit(successor state, from int32, m move) (isNew bool) {
	number, known := s.numbers[successor]
	if !known {
		number = int32(len(s.parents))
		s.numbers[successor], s.parents = number, append(s.parents, from)
		if number == maxStates/8 {
			s.reserve()
		}
	}
	if !m.isFault() {
		s.edges = append(s.edges, number)
	}
	return !known
}

// reserve makes room for the largest search. WebAssembly never returns memory, so the arrays that append
// leaves behind would add up to several times as much.
func (s *search) reserve() {
	s.parents, s.firstEdge = slices.Grow(s.parents, maxStates), slices.Grow(s.firstEdge, maxStates)
	s.edges = slices.Grow(s.edges, s.Brokers*maxStates)
}

// mustStop reports whether the search has reached a limit, or has to start over with more details.
func (s *search) mustStop() bool {
	code := s.code
	largestTable := max(len(code.positions.values), len(code.events.values), len(code.operations.values),
		len(code.responses.values), len(code.epochs.values), len(s.zk.trees.values), len(s.queues.values),
		len(s.claims.values))
	return code.used != code.kept || len(s.parents) > s.maxStates || code.module.Steps > maxStarlarkSteps ||
		len(s.zk.outcomes) > maxRequests || s.zk.executions > maxExecutions || s.zk.bytes > maxTreeBytes ||
		largestTable > maxTableSize
}

// work adds up everything that takes time, in units that each take a few microseconds. A program that makes
// no progress for long is stopped, so a report must not wait for one kind of work while another goes on.
func (s *search) work() int {
	const stepsPerUnit = 16
	return len(s.firstEdge) + s.zk.executions + int(s.code.module.Steps/stepsPerUnit)
}

func (s *search) reportProgress() {
	if s.progress != nil && s.work() >= s.nextReport {
		s.nextReport = s.work() + progressInterval
		s.progress(s.states + len(s.parents))
	}
}

// pathTo returns a shortest sequence of moves to a state, followed by those that lead through more states.
func (s *search) pathTo(number int32, more ...int32) (path []move) {
	var numbers []int32
	for ; number != 0; number = s.parents[number] {
		numbers = append(numbers, number)
	}
	slices.Reverse(numbers)
	current := s.initial
	for _, next := range append(numbers, more...) {
		for _, m := range s.appendMoves(nil, &current) {
			successor := current
			if _, possible := s.apply(&successor, m); possible && s.numbers[successor] == next {
				current, path = successor, append(path, m)
				break
			}
		}
	}
	return path
}

// probe goes back to the last fault in a path, and searches depth first for a way to go on from there without
// end. That finds loops whose states never repeat, such as one that raises a version, long before the search
// reaches a limit. It is enough to probe a few states of each level: once all other runs have ended, every
// path to a new state has passed through such a loop.
func (s *search) probe(path []move) (Violation, []move) {
	afterFault := len(path)
	for afterFault > 0 && !path[afterFault-1].isFault() {
		afterFault--
	}
	if len(path)-afterFault > maxStepsToIdle { // the probes have given up
		return NeverIdle, path
	}
	start, path := s.initial, path[:afterFault]
	for _, m := range path {
		s.apply(&start, m)
	}
	if s.probed[start] {
		return "", nil
	}
	s.probed[start] = true
	movesLeft, ended := maxProbeMoves, map[state]bool{}
	var descend func(current state) Violation
	descend = func(current state) Violation {
		for _, m := range slices.DeleteFunc(s.appendMoves(nil, &current), move.isFault) {
			if len(path)-afterFault >= maxStepsToIdle {
				return NeverIdle
			}
			s.reportProgress()
			if movesLeft == 0 || s.mustStop() {
				break
			}
			successor := current
			movesLeft, path = movesLeft-1, append(path, m)
			violation, _ := s.apply(&successor, m)
			if violation == "" && !ended[successor] {
				violation = descend(successor)
			}
			if violation != "" {
				return violation
			}
			path = path[:len(path)-1]
		}
		ended[current] = true
		return ""
	}
	if violation := descend(start); violation == NeverIdle || violation == Polling {
		return violation, path
	}
	return "", nil // the search will find a shortest way to any other violation
}

// findCycle returns states that follow each other in a circle, if there are any. Such a loop would
// otherwise pass, because it never reaches an idle state to check.
func (s *search) findCycle() (cycle []int32) {
	const unvisited, finished = 0, -1
	depths := make([]int32, len(s.parents)) // from 1, for the states on the path
	var path []int32
	var visit func(number int32) bool
	visit = func(number int32) bool {
		if depth := depths[number]; depth == finished {
			return false
		} else if depth != unvisited {
			cycle = append(path[depth:], number)
			return true
		}
		path = append(path, number)
		depths[number] = int32(len(path))
		if slices.ContainsFunc(s.edges[s.firstEdge[number]:s.firstEdge[number+1]], visit) {
			return true
		}
		depths[number], path = finished, path[:len(path)-1]
		return false
	}
	for number := range int32(len(s.parents)) {
		if visit(number) {
			break
		}
	}
	return cycle
}
