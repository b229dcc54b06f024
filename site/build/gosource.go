package main

import (
	"cmp"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path"
	"strings"

	"controllerscope/core/kafka/events"
)

// This file finds the Go function that emits each trace event, and the Kafka method that the event
// mirrors, so that the site can show the code behind it.

// emitterDirs lists the directory trees that emit events. If several emit the same event, the first
// one counts.
var emitterDirs = []string{kafkaDir, "core/sim", "headless"}

const (
	kafkaDir  = "core/kafka"
	eventsDir = kafkaDir + "/events"
	// tracerFiles hold the methods through which the controller emits its events.
	tracerFiles = kafkaDir + "/controller/trace*.go"
	// isrHelper is the one other helper whose name does not start with "trace".
	isrHelper = "broker.propose"
)

// goFunction is the source code of a Go function, including its doc comment.
type goFunction struct {
	File string `json:"file"` // relative to the repository root
	Line int    `json:"line"` // 1-based line of the start of Text
	Text string `json:"text"`

	name string // as in a stack trace, such as "controller.(*Controller).elect"
	// calledAs is the key under which the function appears in its callers' uses.
	calledAs string
	// isHelper marks a function that only builds events for its callers.
	isHelper bool
	// uses holds the 0-based lines of Text that construct a value or call a function. A key is like
	// "events.WatchSet", "trace.elected" for the controller's tracer, or else "PACKAGE.NAME".
	uses map[string][]int
}

// sources is the code that declares and emits trace events.
type sources struct {
	functions    []*goFunction
	kafkaMethods map[string]string // by event name
}

// readSources parses the non-test code in emitterDirs.
func readSources(repository fs.FS) (*sources, error) {
	s := &sources{kafkaMethods: map[string]string{}}
	for _, dir := range emitterDirs {
		err := fs.WalkDir(repository, dir, func(name string, _ fs.DirEntry, err error) error {
			if err != nil || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
				return err
			}
			return s.readFile(repository, name)
		})
		if err != nil {
			return nil, err
		}
	}
	return s, nil
}

func (s *sources) readFile(repository fs.FS, name string) error {
	text, err := fs.ReadFile(repository, name)
	if err != nil {
		return err
	}
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, name, text, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	inEvents := path.Dir(name) == eventsDir
	inTracer, _ := path.Match(tracerFiles, name)
	owner := file.Name.Name
	if inTracer {
		owner = "trace"
	}
	for _, decl := range file.Decls {
		switch decl := decl.(type) {
		case *ast.GenDecl:
			if _, method, ok := strings.Cut(decl.Doc.Text(), "\nKafka: "); ok && inEvents && decl.Tok == token.TYPE {
				s.kafkaMethods[decl.Specs[0].(*ast.TypeSpec).Name.Name] = strings.TrimSpace(method)
			}
		case *ast.FuncDecl:
			begin, end := positions.Position(decl.Pos()), positions.Position(decl.End())
			if decl.Doc != nil {
				begin = positions.Position(decl.Doc.Pos())
			}
			f := &goFunction{
				File: name, Line: begin.Line, Text: string(text[begin.Offset:end.Offset]),
				name: file.Name.Name + "." + nameOf(decl), uses: map[string][]int{},
			}
			f.calledAs = owner + "." + decl.Name.Name
			f.isHelper = inEvents || inTracer || f.calledAs == isrHelper ||
				strings.HasPrefix(name, kafkaDir) && strings.HasPrefix(decl.Name.Name, "trace")
			for node := range ast.Preorder(decl) {
				if used := nameUsedBy(node, owner); used != "" {
					f.uses[used] = append(f.uses[used], positions.Position(node.Pos()).Line-f.Line)
				}
			}
			s.functions = append(s.functions, f)
		}
	}
	return nil
}

// nameUsedBy returns the key in goFunction.uses for a composite literal or a call, or else "". There
// is no type information, so any name that is not of package events or the tracer counts as owner's.
func nameUsedBy(node ast.Node, owner string) string {
	var name ast.Expr
	switch node := node.(type) {
	case *ast.CompositeLit:
		name = node.Type
	case *ast.CallExpr:
		name = node.Fun
	}
	switch name := name.(type) {
	case *ast.Ident:
		return owner + "." + name.Name
	case *ast.SelectorExpr:
		if qualifier := lastPart(types.ExprString(name.X)); qualifier == "events" || qualifier == "trace" {
			owner = qualifier
		}
		return owner + "." + name.Sel.Name
	}
	return ""
}

// emitter is a function that emits an event, and the 0-based lines of its text that do.
type emitter struct {
	*goFunction
	lines []int
}

// usualEmitters picks the function to show where the first emitter is a special case.
var usualEmitters = map[string]string{
	events.Name(events.EventStarted{}):        "process",
	events.Name(events.LeadersStored{}):       "storeElectedLeaders",
	events.Name(events.ReplicaStateChanged{}): "transition",
}

// emitterOf returns the function to show for the named event. Among several emitters, that is the
// usual one, or else the one that is named like the event's Kafka method, or else the first.
func (s *sources) emitterOf(event string) (emitter, bool) {
	found := s.usersOf("events." + event)
	if len(found) == 0 {
		return emitter{}, false
	}
	want := cmp.Or(usualEmitters[event], lastPart(s.kafkaMethods[event]))
	for _, e := range found {
		if path.Dir(e.File) == path.Dir(found[0].File) && strings.EqualFold(lastPart(e.name), want) {
			return e, true
		}
	}
	return found[0], true
}

func lastPart(name string) string { return name[strings.LastIndex(name, ".")+1:] }

// usersOf returns the functions that use a name. It returns the callers of a helper in its place,
// because those have the logic that a student wants to see.
func (s *sources) usersOf(name string) []emitter {
	var found []emitter
	for _, f := range s.functions {
		switch lines := f.uses[name]; {
		case lines == nil || f.calledAs == name:
		case f.isHelper:
			found = append(found, s.usersOf(f.calledAs)...)
		default:
			found = append(found, emitter{f, lines})
		}
	}
	return found
}

// nameOf returns a function's name as it appears in stack traces, without the package.
func nameOf(f *ast.FuncDecl) string {
	if f.Recv == nil {
		return f.Name.Name
	}
	receiver := types.ExprString(f.Recv.List[0].Type)
	if strings.HasPrefix(receiver, "*") {
		receiver = "(" + receiver + ")"
	}
	return receiver + "." + f.Name.Name
}
