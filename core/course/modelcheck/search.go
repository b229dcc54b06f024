package modelcheck

// This file searches the states of a model breadth first, and looks for runs that never end.

import (
	"slices"

	"controllerscope/core/course/program"
)

// A search that exceeds one of these limits is inconclusive. They count work instead of time, so that a
// phone and the grader reach the same verdict.
const (
	maxStates        = 3_500_000
	maxStarlarkSteps = 30_000_000
	maxRequests      = 100_000 // distinct pairs of a tree and a request
	maxTreeBytes     = 16 << 20
)

// maxStepsToIdle is the number of steps after which a cluster without further faults must be idle.
const maxStepsToIdle = 300

// progressInterval is the number of states between reports.
const progressInterval = 4096

// edge is a move to or from a state. States are numbered in the order of their discovery.
type edge struct {
	state int32
	move  move
}

type search struct {
	*checker
	*model
	numbers map[state]int32
	origins []edge // how each state was first reached
	// The moves without a fault from state n are edges[firstEdge[n]:firstEdge[n+1]].
	edges     []edge
	firstEdge []int32
}

func newSearch(c *checker, m *model) *search {
	return &search{
		checker: c, model: m, numbers: map[state]int32{m.initial: 0}, origins: []edge{{}}, firstEdge: []int32{0},
	}
}

func (s *search) run() Result {
	result := s.explore()
	result.Bounds, result.States = s.Bounds, s.states+len(s.origins)
	return result
}

func (s *search) explore() Result {
	var moves []move
	var next []state
	number := int32(0)
	for level := []state{s.initial}; len(level) > 0; level, next = next, level[:0] {
		for i := range level {
			if s.code.used != s.code.kept || s.isOverLimit() {
				return Result{Error: &program.Error{Kind: Inconclusive}}
			}
			if s.progress != nil && number%progressInterval == 0 {
				s.progress(s.states + len(s.origins))
			}
			if i == 0 || i == len(level)-1 {
				if violation, loop := s.probe(level[i]); violation != "" {
					return s.counterexample(violation, s.pathTo(number, loop...))
				}
			}
			moves = s.appendMoves(moves[:0], &level[i])
			for _, m := range moves {
				successor := level[i]
				switch violation, possible := s.apply(&successor, m); {
				case !possible:
				case violation != "":
					return s.counterexample(violation, s.pathTo(number, m))
				case s.visit(successor, edge{number, m}):
					next = append(next, successor)
				}
			}
			s.firstEdge = append(s.firstEdge, int32(len(s.edges)))
			number++
		}
	}
	if start, loop := s.findCycle(); loop != nil {
		return s.counterexample(NeverIdle, s.pathTo(start, slices.Repeat(loop, 2)...))
	}
	return Result{}
}

// visit records a transition, and reports whether it leads to a new state.
func (s *search) visit(successor state, from edge) (isNew bool) {
	number, known := s.numbers[successor]
	if !known {
		number = int32(len(s.origins))
		s.numbers[successor], s.origins = number, append(s.origins, from)
		if number == maxStates/8 {
			s.reserve()
		}
	}
	if !from.move.isFault() {
		s.edges = append(s.edges, edge{number, from.move})
	}
	return !known
}

// reserve makes room for the largest search. WebAssembly never returns memory, so the arrays that append
// leaves behind would add up to several times as much.
func (s *search) reserve() {
	s.origins, s.firstEdge = slices.Grow(s.origins, maxStates), slices.Grow(s.firstEdge, maxStates)
	s.edges = slices.Grow(s.edges, s.Brokers*maxStates)
}

func (s *search) isOverLimit() bool {
	code := s.code
	largestTable := max(len(code.positions.values), len(code.events.values), len(code.operations.values),
		len(code.responses.values), len(code.epochs.values), len(s.zk.trees.values), len(s.queues.values),
		len(s.claims.values))
	return len(s.origins) > s.maxStates || code.module.Steps > maxStarlarkSteps ||
		len(s.zk.outcomes) > maxRequests || s.zk.bytes > maxTreeBytes || largestTable > maxTableSize
}

// pathTo returns a shortest sequence of moves to a state, followed by more.
func (s *search) pathTo(number int32, more ...move) (path []move) {
	for ; number != 0; number = s.origins[number].state {
		path = append(path, s.origins[number].move)
	}
	slices.Reverse(path)
	return append(path, more...)
}

// probe lets the brokers take turns, and returns their moves if those do not come to an end. It finds loops
// whose states never repeat, such as one that raises a version, long before the search reaches a limit.
func (s *search) probe(current state) (_ Violation, path []move) {
	for idle, i := 0, 0; idle < s.Brokers && !s.isOverLimit(); i = (i + 1) % s.Brokers {
		if !s.isBusy(&current.brokers[i]) {
			idle++
			continue
		}
		if len(path) == maxStepsToIdle {
			return NeverIdle, path
		}
		idle, path = 0, append(path, move{kind: Run, target: id(i)})
		switch violation, _ := s.apply(&current, path[len(path)-1]); {
		case violation == Polling:
			return Polling, path
		case violation != "":
			return "", nil // the search will find a shortest way
		}
	}
	return "", nil
}

// findCycle returns a state and the moves that lead back to it, if there are any. Such a loop would
// otherwise pass, because it never reaches an idle state to check.
func (s *search) findCycle() (start int32, loop []move) {
	const unvisited, finished = 0, -1
	depths := make([]int32, len(s.origins)) // from 1, for the states on the path
	var path []move
	var visit func(number int32) bool
	visit = func(number int32) bool {
		if depth := depths[number]; depth == finished {
			return false
		} else if depth != unvisited {
			start, loop = number, path[depth-1:]
			return true
		}
		depths[number] = int32(len(path)) + 1
		for _, e := range s.edges[s.firstEdge[number]:s.firstEdge[number+1]] {
			if path = append(path, e.move); visit(e.state) {
				return true
			}
			path = path[:len(path)-1]
		}
		depths[number] = finished
		return false
	}
	for number := range int32(len(s.origins)) {
		if visit(number) {
			break
		}
	}
	return start, loop
}
