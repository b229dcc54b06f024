package main

// This file reads the declarations in core/kafka, with the Kafka classes and methods that their doc
// comments cite.
//
// The wording of those comments matters: a function's counterparts in the Code view and the name index are the
// names in its sentence "It mirrors Class.method". After citing a new name, run "make kafka-lines".

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"path"
	"regexp"
	"strconv"
	"strings"
)

const kafkaDir = "core/kafka"

// declaration is a Go function or type.
type declaration struct {
	name string // such as "controller.Controller.elect"
	file string // relative to the repository root
	line int    // of the start of text, from 1
	text string // including the doc comment
	// mirrors holds the Kafka names in the doc comment's sentence "It mirrors ...".
	mirrors []string
	// statements holds a function's statements at any depth, including case clauses, in source order.
	statements []statement
	// switchLines holds the numbers of a function's lines that read a switch or apply a fix.
	switchLines []int
}

// statement locates a Go statement in its function.
type statement struct {
	text        string
	first, last int // line numbers in the file
}

// sources is the Go code that implements Kafka.
type sources struct {
	functions, types []*declaration
	// eventMethods holds the name on the "Kafka:" line of each trace event's doc comment.
	eventMethods map[string]string
	// constants holds the values of the string constants, by names such as "env.FixLogConfig".
	constants map[string]string
}

// readSources parses the non-test code in kafkaDir.
func readSources(repository fs.FS) (*sources, error) {
	s := &sources{eventMethods: map[string]string{}, constants: map[string]string{}}
	return s, fs.WalkDir(repository, kafkaDir, func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
			return err
		}
		text, err := fs.ReadFile(repository, name)
		if err != nil {
			return err
		}
		return s.addFile(name, string(text))
	})
}

func (s *sources) addFile(name, text string) error {
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, name, text, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	between := func(from, to token.Pos) statement {
		begin, end := positions.Position(from), positions.Position(to)
		return statement{text[begin.Offset:end.Offset], begin.Line, end.Line}
	}
	declare := func(identifier string, doc *ast.CommentGroup, node ast.Node) *declaration {
		whole := between(node.Pos(), node.End())
		if doc != nil {
			whole = between(doc.Pos(), node.End())
		}
		return &declaration{
			name: file.Name.Name + "." + identifier, file: name, line: whole.first, text: whole.text,
			mirrors: mirroredNames(doc.Text()),
		}
	}
	for _, decl := range file.Decls {
		switch decl := decl.(type) {
		case *ast.GenDecl:
			if decl.Tok == token.CONST {
				s.addConstants(file.Name.Name, decl)
			}
			if decl.Tok != token.TYPE {
				continue
			}
			identifier := decl.Specs[0].(*ast.TypeSpec).Name.Name
			s.types = append(s.types, declare(identifier, decl.Doc, decl))
			if _, method, ok := strings.Cut(decl.Doc.Text(), "\nKafka: "); ok {
				s.eventMethods[identifier] = strings.TrimSpace(method)
			}
		case *ast.FuncDecl:
			f := declare(nameOf(decl), decl.Doc, decl)
			for node := range ast.Preorder(decl) {
				switch node := node.(type) {
				case ast.Stmt:
					f.statements = append(f.statements, between(node.Pos(), node.End()))
				case *ast.SelectorExpr:
					if switchSelector.MatchString(node.Sel.Name) {
						f.switchLines = append(f.switchLines, positions.Position(node.Pos()).Line)
					}
				}
			}
			s.functions = append(s.functions, f)
		}
	}
	return nil
}

func (s *sources) addConstants(packageName string, decl *ast.GenDecl) {
	for _, spec := range decl.Specs {
		spec := spec.(*ast.ValueSpec)
		for i, value := range spec.Values {
			if text, err := strconv.Unquote(types.ExprString(value)); err == nil {
				s.constants[packageName+"."+spec.Names[i].Name] = text
			}
		}
	}
}

// nameOf returns a function's name, preceded by the type of its receiver.
func nameOf(f *ast.FuncDecl) string {
	if f.Recv == nil {
		return f.Name.Name
	}
	return strings.TrimPrefix(types.ExprString(f.Recv.List[0].Type), "*") + "." + f.Name.Name
}

var (
	kafkaName = regexp.MustCompile(`[A-Z]\w+(?:\.\w+)*`)
	// mirrorsList matches as in "mirrors kafka.log.Log" or "mirrors Log.append, Log.read and Partition".
	mirrorsList = regexp.MustCompile(fmt.Sprintf(
		`\bmirrors\s+(?:Kafka's\s+|[a-z.]+\.)?(%[1]s(?:(?:,|\s+and)\s+%[1]s)*)`, kafkaName))
)

func mirroredNames(doc string) []string {
	match := mirrorsList.FindStringSubmatch(doc)
	if match == nil {
		return nil
	}
	return kafkaName.FindAllString(match[1], -1)
}

// function returns the function with the given name.
func (s *sources) function(name string) (*declaration, error) {
	for _, f := range s.functions {
		if f.name == name {
			return f, nil
		}
	}
	return nil, fmt.Errorf("no function %s in %s", name, kafkaDir)
}

// linesOf returns the line numbers of the statements that satisfy a condition.
func (d *declaration) linesOf(matches func(text string) bool) []int {
	var lines []int
	for _, s := range d.statements {
		if !matches(s.text) {
			continue
		}
		for line := s.first; line <= s.last; line++ {
			if len(lines) == 0 || line > lines[len(lines)-1] { // a match may be nested in another
				lines = append(lines, line)
			}
		}
	}
	return lines
}
