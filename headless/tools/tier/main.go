// Command tier selects the tests of "make test" (the quick tier) and "make test-ci" (the slow tier).
//
// Tests declare their tier with a directive, which may be followed by the reason:
//
//	//tier:slow starts a real ZooKeeper
//	func TestZkCliMatchesRealServer(t *testing.T) {
//
// Above the package clause of a test file, a directive applies to the whole package, except for tests
// that have their own. Everything else is quick. Plain "go test" ignores the directives.
//
// Usage:
//
//	tier PACKAGE-TIER TEST-TIER PATTERN...
//
// It prints the arguments with which "go test" runs the tests of one tier in the packages of one tier.
// The four combinations together run each test once. A call of t.Skip could not do that, because the
// slow tier must skip tests that declare nothing. It would also link every slow package for nothing.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"log"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const (
	directive   = "//tier:"
	quick, slow = "quick", "slow"
)

// testPackage is a package with the tiers that its tests declare.
type testPackage struct {
	path  string
	tier  string
	tests map[string]string // the directive of each test, or ""
}

func main() {
	log.SetFlags(0)
	log.SetPrefix("tier: ")
	if len(os.Args) < 4 || !isTier(os.Args[1]) || !isTier(os.Args[2]) {
		log.Fatal("usage: tier quick|slow quick|slow PATTERN...")
	}
	packages, err := load(os.Args[3:])
	if err != nil {
		log.Fatal(err)
	}
	args, err := arguments(packages, os.Args[1], os.Args[2])
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(strings.Join(args, " "))
}

func isTier(name string) bool { return name == quick || name == slow }

// load reads the packages that match patterns and have tests, in the order of the patterns.
func load(patterns []string) ([]testPackage, error) {
	list := exec.Command("go", "list", "-find", "-json=ImportPath,Dir,TestGoFiles,XTestGoFiles")
	list.Args, list.Stderr = append(list.Args, patterns...), os.Stderr
	out, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	var packages []testPackage
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		var listed struct {
			ImportPath, Dir           string
			TestGoFiles, XTestGoFiles []string
		}
		if err := decoder.Decode(&listed); err != nil {
			return nil, fmt.Errorf("go list: %w", err)
		}
		p := testPackage{path: listed.ImportPath, tier: quick, tests: map[string]string{}}
		for _, name := range slices.Concat(listed.TestGoFiles, listed.XTestGoFiles) {
			if err := p.readFile(filepath.Join(listed.Dir, name)); err != nil {
				return nil, err
			}
		}
		if len(p.tests) > 0 {
			packages = append(packages, p)
		}
	}
	return packages, nil
}

var testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)

// readFile adds the tests and directives of a file. A directive that would have no effect is an error.
func (p *testPackage) readFile(name string) error {
	positions := token.NewFileSet()
	file, err := parser.ParseFile(positions, name, nil, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	testOf := map[*ast.CommentGroup]string{} // by doc comment
	for _, declaration := range file.Decls {
		if f, ok := declaration.(*ast.FuncDecl); ok && f.Recv == nil && testName.MatchString(f.Name.Name) {
			p.tests[f.Name.Name], testOf[f.Doc] = "", f.Name.Name
		}
	}
	for _, group := range file.Comments {
		for _, comment := range group.List {
			text, isDirective := strings.CutPrefix(comment.Text, directive)
			switch tier, _, _ := strings.Cut(text, " "); {
			case !isDirective:
			case tier == slow && group == file.Doc:
				p.tier = slow
			case isTier(tier) && testOf[group] != "":
				p.tests[testOf[group]] = tier
			default:
				return fmt.Errorf("%s: want //tier:quick or //tier:slow above a test, or //tier:slow above the "+
					"package clause", positions.Position(comment.Pos()))
			}
		}
	}
	return nil
}

// arguments returns the arguments of "go test" for the tests of testTier in the packages of packageTier.
func arguments(packages []testPackage, packageTier, testTier string) ([]string, error) {
	var all, withExceptions []string
	// An exception is a test whose tier differs from its package's. Both maps give the package by test name.
	exceptions, others := map[string]string{}, map[string]string{}
	for _, p := range packages {
		if p.tier != packageTier {
			continue
		}
		all = append(all, p.path)
		for name, tier := range p.tests {
			if tier == "" || tier == p.tier {
				others[name] = p.path
			} else {
				exceptions[name], withExceptions = p.path, append(withExceptions, p.path)
			}
		}
	}
	names := slices.Sorted(maps.Keys(exceptions))
	for _, name := range names {
		// One pattern applies to all packages, so it would move the other test too.
		if others[name] != "" {
			return nil, fmt.Errorf("%s has different tiers in %s and %s; rename one",
				name, exceptions[name], others[name])
		}
	}
	pattern := "^(" + strings.Join(names, "|") + ")$"
	if testTier == packageTier {
		return append([]string{"-skip", pattern}, all...), nil
	}
	return append([]string{"-run", pattern}, slices.Compact(withExceptions)...), nil
}
