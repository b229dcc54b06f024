package availability

// This file follows the leaders' proposals to expand an ISR, which the state document does not have. A leader waits for
// the proposed followers too. If the controller rejects the proposal, it goes on waiting, and can propose nothing else,
// until its next LeaderAndIsr request.

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

// leadership identifies a broker as the leader of a partition.
type leadership struct{ broker, partition string }

type expansion struct {
	added      []kafka.BrokerID
	isRejected bool
}

// observe notes an event that proposes or decides an expansion.
func (c *cluster) observe(event *trace.Event) {
	switch e := event.Data.(type) {
	case events.IsrExpansionProposed:
		c.expansions[leadership{event.Process(), event.Entity}] = expansion{added: kafka.Without(e.Proposed, e.ISR)}
	case events.IsrProposalRejected:
		key := leadership{event.Process(), event.Entity}
		c.expansions[key] = expansion{c.expansions[key].added, true}
		c.affected = append(c.affected, event.Entity)
	case events.IsrUpdated, events.BecameLeader, events.BecameFollower:
		key := leadership{event.Process(), event.Entity}
		if c.expansions[key].isRejected {
			c.affected = append(c.affected, event.Entity)
		}
		delete(c.expansions, key)
	}
}

// stranded returns a follower that does not fetch, and that a leader waits for because of a rejected proposal, or "".
func (c *cluster) stranded(leader kafka.BrokerID, partition string) string {
	if proposal := c.expansions[leadership{leader.String(), partition}]; proposal.isRejected {
		for _, follower := range proposal.added {
			if !c.isRemote(follower) && !Fetches(c.doc, follower.String(), leader.String(), partition) {
				return follower.String()
			}
		}
	}
	return ""
}
