// Package zkensemble provides tests with real ZooKeeper servers, which package zklocal runs. It
// ignores any installed ZooKeeper, so that all tests see the same release.
package zkensemble

import (
	"context"
	"fmt"
	"io"
	"os/exec"
	"sync"
	"testing"

	"controllerscope/headless/internal/zookeeper/zklocal"
	"controllerscope/headless/testkit/need"
)

type (
	// Options configures an ensemble.
	Options = zklocal.Options
	// Ensemble is a set of servers.
	Ensemble = zklocal.Ensemble
)

// Classpath returns the Java class path of ZooKeeper, which it downloads on first use.
func Classpath() (string, error) { return zklocal.Download(context.Background(), io.Discard) }

// FindJava checks that Java works. On a Mac, the program exists even if Java is not installed.
func FindJava() error {
	if err := exec.Command("java", "-version").Run(); err != nil {
		return fmt.Errorf("cannot run Java: %w", err)
	}
	return nil
}

var find = sync.OnceValue(func() error {
	if err := FindJava(); err != nil {
		return err
	}
	_, err := Classpath()
	return err
})

// Need is like [need.Tool] for Java and ZooKeeper.
func Need(t testing.TB) {
	t.Helper()
	need.Tool(t, find)
}

// Start launches servers that several tests can share. The caller must stop them.
func Start(o Options) (*Ensemble, error) {
	classpath, err := Classpath()
	if err != nil {
		return nil, err
	}
	return zklocal.Start(context.Background(), classpath, o)
}

// ForTest starts real ZooKeeper servers and stops them when the test ends. It calls [Need], and
// fails the test if the servers cannot start.
func ForTest(t testing.TB, o Options) *Ensemble {
	t.Helper()
	Need(t)
	e, err := Start(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := e.Stop(); err != nil {
			t.Error(err)
		}
	})
	return e
}
