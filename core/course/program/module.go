package program

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"go.starlark.net/resolve"
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// This file loads a student's source code, and calls its functions within a limit on steps.

// dialect allows what Python programmers expect, except for recursion, which no rule needs.
var dialect = &syntax.FileOptions{Set: true, While: true, TopLevelControl: true, GlobalReassign: true}

// Module is source code whose top level has run. It is not safe for concurrent use.
type Module struct {
	// Globals are frozen, so a call cannot depend on earlier ones.
	Globals starlark.StringDict
	// Steps counts the Starlark steps of all calls.
	Steps uint64

	lines  *lineTracker
	output strings.Builder
}

// Load runs source code, which can use the names in api.
func Load(source string, api starlark.StringDict) (*Module, *Error) {
	if len(source) > MaxBytes {
		return nil, &Error{Kind: TooLong}
	}
	file, err := dialect.Parse("program", source, 0)
	if err != nil {
		return nil, syntaxError(err)
	}
	m := &Module{lines: trackLines(file)}
	predeclared := starlark.StringDict{lineMarker: starlark.NewBuiltin(lineMarker, m.lines.mark)}
	maps.Copy(predeclared, api)
	compiled, err := starlark.FileProgram(file, predeclared.Has)
	if err != nil {
		return nil, syntaxError(err)
	}
	thread := m.newThread()
	if m.Globals, err = compiled.Init(thread, predeclared); err != nil {
		return nil, m.runtimeError(thread, err)
	}
	m.Globals.Freeze()
	return m, nil
}

// Function returns a global function, which must take as many parameters as are listed.
func (m *Module) Function(name string, parameters []string) (*starlark.Function, *Error) {
	function, found := m.Globals[name].(*starlark.Function)
	if found && function.NumParams() == len(parameters) {
		return function, nil
	}
	err := &Error{Kind: NoFunction, Detail: signature(name, parameters)}
	if found {
		err.Line = int(function.Position().Line)
	}
	return nil, err
}

func signature(name string, parameters []string) string {
	return name + "(" + strings.Join(parameters, ", ") + ")"
}

// Call calls one of the module's functions.
func (m *Module) Call(function starlark.Value, args starlark.Tuple) (starlark.Value, *Error) {
	thread := m.newThread()
	clear(m.lines.iterations)
	m.output.Reset()
	result, err := starlark.Call(thread, function, args, nil)
	m.Steps += thread.ExecutionSteps()
	if err != nil {
		return nil, m.runtimeError(thread, err)
	}
	return result, nil
}

// TakeOutput returns the start of what the latest call has printed, and forgets it.
func (m *Module) TakeOutput() string {
	if m.output.Len() == 0 {
		return ""
	}
	defer m.output.Reset()
	return clip(strings.TrimSuffix(m.output.String(), "\n"))
}

func (m *Module) newThread() *starlark.Thread {
	thread := &starlark.Thread{Print: func(_ *starlark.Thread, text string) {
		if m.output.Len() < maxTextLength {
			m.output.WriteString(clip(text) + "\n")
		}
	}}
	thread.SetMaxExecutionSteps(maxSteps)
	return thread
}

func syntaxError(err error) *Error {
	if parsing, ok := errors.AsType[syntax.Error](err); ok {
		line := int(parsing.Pos.Line)
		// The position follows the unexpected token, so a missing colon would be blamed on the next line.
		if strings.HasPrefix(parsing.Msg, "got newline") && parsing.Pos.Col == 1 {
			line--
		}
		return &Error{Kind: SyntaxError, Line: line, Detail: clip(parsing.Msg)}
	}
	if list, ok := errors.AsType[resolve.ErrorList](err); ok {
		return &Error{Kind: SyntaxError, Line: int(list[0].Pos.Line), Detail: clip(list[0].Msg)}
	}
	return &Error{Kind: SyntaxError, Detail: clip(err.Error())}
}

func (m *Module) runtimeError(thread *starlark.Thread, err error) *Error {
	if thread.ExecutionSteps() >= maxSteps {
		return &Error{Kind: TooManySteps, Line: m.lines.endlessLoop()}
	}
	e := &Error{Kind: RuntimeError, Line: m.lines.latest, Detail: clip(err.Error())}
	if failure, ok := errors.AsType[*starlark.EvalError](err); ok {
		for _, frame := range slices.Backward(failure.CallStack) {
			if frame.Pos.Line > 0 { // built-in functions have no position
				e.Line = int(frame.Pos.Line)
				break
			}
		}
	}
	return e
}

func clip(text string) string { return fmt.Sprintf("%.*s", maxTextLength, text) }
