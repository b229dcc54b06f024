// Package zkensemble provides tests with real ZooKeeper servers, which package zklocal runs. It
// ignores any installed ZooKeeper, so that all tests see the same release.
package zkensemble

import (
	"context"
	"io"
	"testing"

	"controllerscope/headless/internal/zookeeper/zklocal"
)

type (
	// Options configures an ensemble.
	Options = zklocal.Options
	// Ensemble is a set of servers.
	Ensemble = zklocal.Ensemble
)

// Classpath returns the Java class path of ZooKeeper, which it downloads on first use.
func Classpath() (string, error) { return zklocal.Download(context.Background(), io.Discard) }

// Start launches servers that several tests can share. The caller must stop them.
func Start(o Options) (*Ensemble, error) {
	classpath, err := Classpath()
	if err != nil {
		return nil, err
	}
	return zklocal.Start(context.Background(), classpath, o)
}

// ForTest starts real ZooKeeper servers and stops them when the test ends. It skips the test under
// -short and fails it if the servers cannot start.
func ForTest(t testing.TB, o Options) *Ensemble {
	t.Helper()
	if testing.Short() {
		t.Skip("needs a real ZooKeeper")
	}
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
