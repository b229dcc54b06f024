// Package storetest runs the ZooKeeper conformance cases against a zk.Store as Go subtests.
package storetest

import (
	"fmt"
	"slices"
	"testing"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zktest"
)

// Totals summarizes a run of the cases.
type Totals struct {
	Passed, Failed, Skipped int // cases
	Checked, ClientOnly     int // expected values in the cases that ran
}

// Run replays every case on a fresh Store and reports each difference as a test failure. Expected
// values that only a real client can produce, such as session states, are skipped and counted.
func Run(t *testing.T, newStore func() zk.Store) Totals {
	t.Helper()
	var totals Totals
	for i, c := range zktest.Cases() {
		t.Run(c.Name, func(t *testing.T) {
			t.Cleanup(func() { totals.countCase(t) })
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
			totals.Checked += o.Checked
			totals.ClientOnly += o.Skipped
		})
	}
	return totals
}

// countCase adds the outcome of a subtest that has ended.
func (totals *Totals) countCase(t *testing.T) {
	switch {
	case t.Failed():
		totals.Failed++
	case t.Skipped():
		totals.Skipped++
	default:
		totals.Passed++
	}
}
