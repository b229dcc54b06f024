// Command slowtests prints a pattern for "go test -run" that selects the tests to which the build tag "slow" makes
// a difference. The others would only repeat what they did without it.
//
// The tag makes a difference to a test if its file has a build constraint that names the tag, or if it uses package
// testsize, directly or through the helpers in its directory's test files.
//
//	slowtests DIR
package main

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: slowtests DIR")
		os.Exit(2)
	}
	tests, err := slowTests(os.DirFS(os.Args[1]))
	if err != nil {
		fmt.Fprintln(os.Stderr, "slowtests:", err)
		os.Exit(1)
	}
	fmt.Printf("^(%s)$\n", strings.Join(tests, "|"))
}

var (
	slowConstraint = regexp.MustCompile(`(?m)^//go:build .*\bslow\b`)
	testName       = regexp.MustCompile(`^(Test|Fuzz|Example)`)
)

// sizePackage is the name through which a test learns about the tag.
const sizePackage = "testsize"

// users maps each name in a directory's test files to the declarations that mention it. Names are not resolved,
// so a namesake can select a test too many, but never one too few.
type users map[string][]string

// slowTests returns the sorted names of the tests that the tag makes a difference to. Finding none is an
// error, because "go test" would then pass without running a test.
func slowTests(module fs.FS) ([]string, error) {
	directories := map[string]users{}
	err := fs.WalkDir(module, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && entry.Name() == "node_modules":
			return fs.SkipDir
		case !strings.HasSuffix(name, "_test.go"):
			return nil
		}
		source, err := fs.ReadFile(module, name)
		if err != nil {
			return err
		}
		dir := path.Dir(name)
		if directories[dir] == nil {
			directories[dir] = users{}
		}
		return directories[dir].addFile(name, source)
	})
	var tests []string
	for _, u := range directories {
		for _, name := range u.dependents(sizePackage) {
			if testName.MatchString(name) {
				tests = append(tests, name)
			}
		}
	}
	if err == nil && len(tests) == 0 {
		err = errors.New(`no test depends on the build tag "slow"`)
	}
	slices.Sort(tests)
	return slices.Compact(tests), err
}

func (u users) addFile(name string, source []byte) error {
	file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
	if err != nil {
		return err
	}
	isSlow := slowConstraint.Match(source)
	ast.Inspect(file, func(node ast.Node) bool {
		switch declaration := node.(type) {
		case *ast.FuncDecl:
			u.add(declaration.Name.Name, declaration)
			if isSlow && testName.MatchString(declaration.Name.Name) {
				u[sizePackage] = append(u[sizePackage], declaration.Name.Name)
			}
		case *ast.ValueSpec:
			for _, variable := range declaration.Names {
				u.add(variable.Name, declaration)
			}
		default:
			return true
		}
		return false
	})
	return nil
}

// add records the names that a declaration mentions.
func (u users) add(user string, declaration ast.Node) {
	for node := range ast.Preorder(declaration) {
		if mention, ok := node.(*ast.Ident); ok {
			u[mention.Name] = append(u[mention.Name], user)
		}
	}
}

// dependents returns the declarations that mention a name, directly or through each other.
func (u users) dependents(name string) []string {
	found := map[string]bool{}
	for pending := slices.Clone(u[name]); len(pending) > 0; pending = pending[1:] {
		if user := pending[0]; !found[user] {
			found[user] = true
			pending = append(pending, u[user]...)
		}
	}
	return slices.Collect(maps.Keys(found))
}
