package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// This file extracts the source code of the simulator's Go functions, so that a lesson can show and
// highlight the code behind each event.

// goFunction is the source code of a Go function, including its doc comment. The site shows it next
// to the trace events that the function emits.
type goFunction struct {
	File string `json:"file"` // relative to the repository root
	Line int    `json:"line"` // 1-based line of the start of Text
	Text string `json:"text"`

	// pkg holds all functions of the same package, keyed by nameOf.
	pkg map[string]goFunction
}

// mentions returns the 0-based lines of Text to highlight for a message key: those that contain the
// quoted key or, if there are none, those that call a helper that contains it. Helpers are matched
// by name within the package, one call deep.
func (f goFunction) mentions(key string) []int {
	quoted := strconv.Quote(key)
	if lines := f.linesMatching(regexp.QuoteMeta(quoted)); len(lines) > 0 {
		return lines
	}
	var lines []int
	for name, helper := range f.pkg {
		if strings.Contains(helper.Text, quoted) {
			unqualified := name[strings.LastIndex(name, ".")+1:]
			lines = append(lines, f.linesMatching(`\b`+unqualified+`\(`)...)
		}
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

// linesMatching returns the 0-based lines of Text that match a regular expression.
func (f goFunction) linesMatching(pattern string) []int {
	re := regexp.MustCompile(pattern)
	var lines []int
	for i, line := range strings.Split(f.Text, "\n") {
		if re.MatchString(line) {
			lines = append(lines, i)
		}
	}
	return lines
}

// sources looks up functions in the packages that emit trace events. It parses each package once.
type sources struct {
	root     string // repository root
	packages map[string]map[string]goFunction
}

// function returns the function named by a message's Src, such as "controller.(*Controller).elect",
// "sim.network.Send" or "env.NewPath".
func (s *sources) function(src string) (goFunction, error) {
	pkg, name, ok := strings.Cut(src, ".")
	if !ok {
		return goFunction{}, fmt.Errorf("invalid src %q (want PACKAGE.FUNCTION or PACKAGE.(*TYPE).METHOD)", src)
	}
	if s.packages[pkg] == nil {
		read, err := readPackage(s.root, pkg)
		if err != nil {
			return goFunction{}, err
		}
		s.packages[pkg] = read
	}
	f, ok := s.packages[pkg][name]
	if !ok {
		return goFunction{}, fmt.Errorf("package %s has no function %s", pkg, name)
	}
	return f, nil
}

// readPackage returns the non-test functions of the package named pkg, keyed by nameOf.
func readPackage(root, pkg string) (map[string]goFunction, error) {
	var dir string
	for _, parent := range []string{"core/", "core/kafka/", "headless/internal/", "headless/internal/live/"} {
		dir = parent + pkg
		if _, err := os.Stat(filepath.Join(root, dir)); err == nil {
			break
		}
	}
	files, err := filepath.Glob(filepath.Join(root, dir, "*.go"))
	if err != nil {
		return nil, err
	}
	out := map[string]goFunction{}
	for _, file := range files {
		if strings.HasSuffix(file, "_test.go") {
			continue
		}
		text, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		set := token.NewFileSet()
		parsed, err := parser.ParseFile(set, file, text, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		for _, d := range parsed.Decls {
			f, ok := d.(*ast.FuncDecl)
			if !ok {
				continue
			}
			from := f.Pos()
			if f.Doc != nil {
				from = f.Doc.Pos()
			}
			begin, end := set.Position(from), set.Position(f.End())
			out[nameOf(f)] = goFunction{
				File: dir + "/" + filepath.Base(file),
				Line: begin.Line,
				Text: string(text[begin.Offset:end.Offset]),
				pkg:  out,
			}
		}
	}
	return out, nil
}

// nameOf returns a function's name as it appears in stack traces, without the package.
func nameOf(f *ast.FuncDecl) string {
	if f.Recv == nil {
		return f.Name.Name
	}
	t := f.Recv.List[0].Type
	star, isPointer := t.(*ast.StarExpr)
	if isPointer {
		t = star.X
	}
	if generic, ok := t.(*ast.IndexExpr); ok {
		t = generic.X
	}
	name, ok := t.(*ast.Ident)
	switch {
	case !ok:
		return f.Name.Name
	case isPointer:
		return "(*" + name.Name + ")." + f.Name.Name
	}
	return name.Name + "." + f.Name.Name
}
