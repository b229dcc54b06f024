package zktest

import (
	"controllerscope/core/zk"
)

// This file runs a ZooKeeper test case directly on a zk.Store, without a client library, and
// identifies the expected values that cannot be checked that way.

// TagContainerClock marks cases that wait for a container to be deleted. They need a
// zk.ContainerChecker or a server with a short znode.container.checkIntervalMs.
const TagContainerClock = "container-clock"

// ClientOnlyValues counts the expected values of a case that a client library generates itself,
// which a Store cannot report. It looks only at the case, so a player that omits any other field
// skips more than this.
func ClientOnlyValues(c *Case) int {
	count := 0
	for _, step := range c.Steps {
		if step.Op == "state" || isClientEvent(step.Expect["event"]) {
			count += len(step.Expect)
		}
		events, _ := step.Expect["events"].([]any)
		for _, event := range events {
			if isClientEvent(event) {
				count++
			}
		}
	}
	return count
}

// ReplayOnStore replays c under a new znode at base and cleans up afterward.
func ReplayOnStore(store zk.Store, c *Case, base string) (Outcome, error) {
	p, err := NewStorePlayer(store, base)
	if err != nil {
		return Outcome{}, err
	}
	o, err := Replay(c, p)
	if err != nil {
		return o, err
	}
	return o, p.Finish()
}
