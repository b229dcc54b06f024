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

// markLines passes each return value and loop condition through lineMarker.
func markLines(file *syntax.File) {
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
		case *syntax.ForStmt:
			n.Body = append([]syntax.Stmt{&syntax.ExprStmt{X: mark(n.For, nil)}}, n.Body...)
		case *syntax.ForClause:
			n.X = mark(n.For, n.X)
		}
		return true
	})
}

func (p *Program) setLine(
	thread *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, _ []starlark.Tuple,
) (starlark.Value, error) {
	p.line = thread.CallFrame(1).Pos.Line
	return args[0], nil
}
