package program

import (
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// This file tracks the line that a program is on. Starlark has positions only for operations that can
// fail, so it cannot say which statement has returned an invalid value or which loop does not end.

// lineMarker names a built-in function that records the line of its call and returns its argument. The
// name is not an identifier, so a program can neither call nor replace it.
const lineMarker = "(line)"

// lineTracker follows the loops and return statements of a running program.
type lineTracker struct {
	latest     int
	whileLoops []int       // their lines, in order
	iterations map[int]int // by line, in the current call
}

// trackLines rewrites a file to pass each return value and loop condition through lineMarker.
func trackLines(file *syntax.File) *lineTracker {
	tracker := &lineTracker{iterations: map[int]int{}}
	mark := func(at syntax.Position, value syntax.Expr) syntax.Expr {
		if value == nil {
			value = &syntax.Ident{NamePos: at, Name: "None"}
		}
		marker := &syntax.Ident{NamePos: at, Name: lineMarker}
		return &syntax.CallExpr{Fn: marker, Lparen: at, Args: []syntax.Expr{value}, Rparen: at}
	}
	syntax.Walk(file, func(node syntax.Node) bool {
		switch n := node.(type) {
		case *syntax.DefStmt: // a function that runs past its end returns None
			n.Body = append(n.Body, &syntax.ReturnStmt{Return: syntax.End(n)})
		case *syntax.ReturnStmt:
			n.Result = mark(n.Return, n.Result)
		case *syntax.WhileStmt:
			n.Cond = mark(n.While, n.Cond)
			tracker.whileLoops = append(tracker.whileLoops, int(n.While.Line))
		case *syntax.ForStmt:
			n.Body = append([]syntax.Stmt{&syntax.ExprStmt{X: mark(n.For, nil)}}, n.Body...)
		case *syntax.ForClause:
			n.X = mark(n.For, n.X)
		}
		return true
	})
	return tracker
}

// mark implements lineMarker.
func (t *lineTracker) mark(
	thread *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, _ []starlark.Tuple,
) (starlark.Value, error) {
	t.latest = int(thread.CallFrame(1).Pos.Line)
	t.iterations[t.latest]++
	return args[0], nil
}

// endlessLoop returns the line to blame for too many steps. The latest may be that of a short inner loop.
func (t *lineTracker) endlessLoop() int {
	const suspicious = 20 // iterations; the arguments have only a few elements
	for _, line := range t.whileLoops {
		if t.iterations[line] > suspicious {
			return line
		}
	}
	return t.latest
}
