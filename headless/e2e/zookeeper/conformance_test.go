//go:build slow

package zookeeper

import (
	"flag"
	"net"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/core/zk/zktest"
	"controllerscope/core/zk/zktest/storetest"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/internal/zookeeper/zkserver"
	"controllerscope/site/fidelity"
)

// This test plays the recorded ZooKeeper cases on the emulator and on real servers, and checks the
// results that the Fidelity page publishes.

var update = flag.Bool("update", false, "rewrite the results that the Fidelity page publishes")

func TestStoreConformance(t *testing.T) {
	t.Run("emulator", func(t *testing.T) {
		checkPublished(t, "zookeeper-emulator",
			playCases(t, "direct", func() zk.Store { return zkmem.New(zkmem.Options{}) }),
			playCasesOn(t, "TCP", serveEmulator(t)))
	})
	t.Run("real", func(t *testing.T) {
		checkPublished(t, "zookeeper-real",
			playCasesOn(t, "standalone", standalone(t).Connect()),
			playCasesOn(t, "ensemble", ensemble(t).Connect()))
	})
}

// serveEmulator serves an empty emulator until the test ends, and returns its address.
func serveEmulator(t *testing.T) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	server := zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{})
	served := make(chan error, 1)
	go func() { served <- server.Serve(listener) }()
	t.Cleanup(func() {
		assert.NoError(t, server.Close())
		assert.NoError(t, <-served)
	})
	return listener.Addr().String()
}

// playCasesOn plays the cases on servers, through zkreal.Store.
func playCasesOn(t *testing.T, name, servers string) fidelity.Row {
	return playCases(t, name, func() zk.Store {
		store, err := zkreal.NewStore(address(t, servers+"/suite"), nil)
		require.NoError(t, err)
		return store
	})
}

func playCases(t *testing.T, name string, newStore func() zk.Store) fidelity.Row {
	var totals storetest.Totals
	t.Run(name, func(t *testing.T) { totals = storetest.Run(t, newStore) })
	return fidelity.Row{
		Name: name, Passed: totals.Passed, Failed: totals.Failed, Compared: totals.Checked,
		Skipped: map[string]int{"case": totals.Skipped, "field": totals.ClientOnly},
	}
}

func checkPublished(t *testing.T, suite string, rows ...fidelity.Row) {
	for _, row := range rows {
		if row.Passed+row.Skipped["case"] < len(zktest.Cases()) {
			return // a case has failed, or -run has left some out
		}
	}
	require.NoError(t, fidelity.Check("../../..", suite, rows, *update))
}
