// This file locates a lesson's steps in the trace of a run.

package lesson

import (
	"fmt"

	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
)

// Inputs returns the scenario inputs that produce the trace of r.
func (l *Lesson) Inputs(r Run) scenario.Inputs {
	return scenario.Inputs{Name: l.ID + "/" + r.ID, Setup: r.Setup, Script: r.Script, Seed: r.Seed}
}

// Resolve returns the index in t of each step's trace event. It fails if an anchor never matches,
// if it matches again before the next step, or if the trace contradicts a question's answers.
func (l *Lesson) Resolve(r Run, t *trace.Trace) ([]int, error) {
	indexes := make([]int, 0, len(r.Steps))
	cursor := trace.NewCursor(t)
	next := 0
	for n, step := range r.Steps {
		anchor, err := script.ParseExpr(step.Anchor)
		if err != nil {
			return nil, l.stepError(r, n, inField("at", fmt.Errorf("at: %w", err)))
		}
		at := seek(cursor, next, anchor)
		if at < 0 {
			return nil, l.stepError(r, n,
				inField("at", fmt.Errorf("anchor matches no event after %s: %s", describePrevious(r, n), step.Anchor)))
		}
		if err := step.Question.verifyAnswers(t, cursor); err != nil {
			return nil, l.stepError(r, n, inField("ask", err))
		}
		indexes = append(indexes, at)
		next = at + 1
	}
	return indexes, l.checkUnambiguous(r, t, indexes)
}

// stepError prefixes err with the position and ID of step n of r.
func (l *Lesson) stepError(r Run, n int, err error) error {
	field := fmt.Sprintf("%s.stops[%d]", l.runPath(r), n)
	return l.ErrorAt(field, fmt.Errorf("step %s: %w", r.Steps[n].ID, err))
}

func describePrevious(r Run, n int) string {
	if n == 0 {
		return "the start"
	}
	return "step " + r.Steps[n-1].ID
}

// seek moves c to the first event at or after from that satisfies e, and returns its index or -1.
func seek(c *trace.Cursor, from int, e *script.Expr) int {
	for i := from; ; i++ {
		c.Seek(i)
		if c.Index() != i {
			return -1
		}
		if e.True(scopeAt(c)) {
			return i
		}
	}
}

func scopeAt(c *trace.Cursor) *script.Scope {
	return &script.Scope{Now: c.Doc(), Before: trace.PriorState{Doc: c.Doc(), Event: c.Event()}, Event: c.Event()}
}

// checkUnambiguous checks that no anchor matches a second event before the next step.
func (l *Lesson) checkUnambiguous(r Run, t *trace.Trace, indexes []int) error {
	cursor := trace.NewCursor(t)
	for n := 0; n+1 < len(indexes); n++ {
		anchor, _ := script.ParseExpr(r.Steps[n].Anchor) // Resolve has checked the syntax.
		repeat := seek(cursor, indexes[n]+1, anchor)
		if repeat >= 0 && repeat < indexes[n+1] {
			return l.stepError(r, n, inField("at",
				fmt.Errorf("anchor matches event %d and also event %d, before step %s; make it more specific: %s",
					indexes[n], repeat, r.Steps[n+1].ID, r.Steps[n].Anchor)))
		}
	}
	return nil
}
