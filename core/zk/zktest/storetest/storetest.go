// Package storetest runs the ZooKeeper conformance cases against a zk.Store as Go subtests. It is
// separate from zktest so that the controllerscope binary does not link package testing.
package storetest

import (
	"fmt"
	"slices"
	"testing"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zktest"
)

// Run replays every case on a fresh Store and reports each difference as a test failure. Expected
// values that only a real client can produce, such as session states, are skipped and counted.
func Run(t *testing.T, newStore func() zk.Store) {
	t.Helper()
	passed, checked, skipped := 0, 0, 0
	for i, c := range slices.Concat(zktest.Recorded().Cases, zktest.Regressions().Cases) {
		t.Run(c.Name, func(t *testing.T) {
			store := newStore()
			defer func() {
				if err := store.Shutdown(); err != nil {
					t.Error(err)
				}
			}()
			_, isChecker := store.(zk.ContainerChecker)
			if !isChecker && slices.Contains(c.Tags, zktest.TagContainerClock) {
				t.Skip("the store does not implement zk.ContainerChecker")
			}
			o, err := zktest.ReplayOnStore(store, &c, fmt.Sprintf("/zktest-%d", i))
			if err != nil {
				t.Fatal(err)
			}
			for _, d := range o.Differences {
				t.Error(d)
			}
			if want := zktest.ClientOnlyValues(&c); o.Skipped != want {
				t.Errorf("skipped %d expected values, want %d (client state only)", o.Skipped, want)
			}
			checked, skipped = checked+o.Checked, skipped+o.Skipped
			if !t.Failed() {
				passed++
			}
		})
	}
	t.Logf("%d cases passed; %d values checked, %d client-only values skipped", passed, checked, skipped)
}
