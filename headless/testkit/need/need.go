// Package need gates the tests that need more than Go, such as Node.js, Java or a browser.
//
// The environment variable CONTROLLERSCOPE_TEST_TOOLS says what happens to them:
//
//	unset     They are skipped, so "go test ./..." needs only Go.
//	optional  They run if they can, and are skipped otherwise. This is what "make test" sets.
//	required  They fail if they cannot run. This is what CI sets.
//
// With -short, they are always skipped.
package need

import (
	"errors"
	"os"
	"os/exec"
	"testing"
)

const variable = "CONTROLLERSCOPE_TEST_TOOLS"

// IsRequired reports whether a missing tool is a failure.
func IsRequired() bool { return os.Getenv(variable) == "required" }

// Tool skips or fails a test unless find, which looks for a tool, succeeds.
func Tool(t testing.TB, find func() error) {
	t.Helper()
	if os.Getenv(variable) == "" || testing.Short() {
		t.Skipf("needs more than Go: use make, or set %s=optional and omit -short", variable)
	}
	if err := find(); err != nil && IsRequired() {
		t.Fatal(err)
	} else if err != nil {
		t.Skip(err)
	}
}

// Program is like [Tool] for programs on the PATH.
func Program(t testing.TB, names ...string) {
	t.Helper()
	Tool(t, OnPath(names...))
}

// OnPath returns a function that looks for all of the programs.
func OnPath(names ...string) func() error {
	return func() (err error) {
		for _, name := range names {
			_, missing := exec.LookPath(name)
			err = errors.Join(err, missing)
		}
		return err
	}
}

// NodeModules is like [Tool] for Node.js and the site's npm packages. siteDir is the site's source directory.
func NodeModules(t testing.TB, siteDir string) {
	t.Helper()
	Program(t, "node")
	Tool(t, func() error {
		if _, err := os.Stat(siteDir + "/node_modules/lit-html"); err != nil {
			return errors.New(`site/node_modules is missing (run "npm ci --prefix site")`)
		}
		return nil
	})
}
