package zktest

import (
	"controllerscope/core/zk"
)

// ContainerClock tags cases that need a server that soon looks for containers to remove. A Store
// that leaves that to a real server's clock does not play them here.
const ContainerClock = "container-clock"

// ClientOnlyValues counts the expected values of a case that a client library generates itself,
// which a Store cannot report. It looks only at the case, so a player that omits any other field
// skips more than this.
func ClientOnlyValues(c *Case) int {
	count := 0
	for _, step := range c.Steps {
		if step.Op == "state" || ofClient(step.Expect["event"]) {
			count += len(step.Expect)
		}
		events, _ := step.Expect["events"].([]any)
		for _, event := range events {
			if ofClient(event) {
				count++
			}
		}
	}
	return count
}

// PlayOn plays one case on a Store under a base node of its own.
func PlayOn(store zk.Store, c *Case, base string) (Outcome, error) {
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
