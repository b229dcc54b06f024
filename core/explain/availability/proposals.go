package availability

// This file decides which followers a leader waits for: those in its ISR, and those that it has proposed for it.

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// Proposals holds the ISR changes that leaders have proposed and not yet applied, which the state document does not
// have. It has to observe the same events as the document that is passed to its methods.
//
// The controller may already have stored a proposal, so a leader waits for a follower from the moment that it proposes
// it (IsrState.maximalIsr). If the controller rejects the proposal, the leader goes on waiting, and can propose nothing
// else, until its next LeaderAndIsr request.
type Proposals map[leadership]proposal

// leadership identifies a broker as the leader of a partition.
type leadership struct{ broker, partition string }

type proposal struct {
	added      []kafka.BrokerID
	isRejected bool
}

// Observe takes note of an event, and reports whether it has changed a proposal for the partition that it is about.
func (p Proposals) Observe(event *trace.Event) bool {
	key := func() leadership { return leadership{event.Process(), event.Entity} }
	switch e := event.Data.(type) {
	case events.IsrExpansionProposed:
		p[key()] = proposal{added: kafka.Without(e.Proposed, e.ISR)}
	case events.IsrShrinkProposed:
		p[key()] = proposal{}
	case events.IsrProposalRejected:
		p[key()] = proposal{p[key()].added, true}
	case events.IsrUpdated, events.BecameLeader, events.BecameFollower, events.ReplicaDeleted:
		delete(p, key())
	default:
		return false
	}
	return true
}

// IsUnanswered reports whether a leader waits for the result of a proposal.
func (p Proposals) IsUnanswered(leader, partition string) bool {
	pending, ok := p[leadership{leader, partition}]
	return ok && !pending.isRejected
}

// Awaited returns the followers without which a leader cannot commit, and that do not fetch, in order.
func (p Proposals) Awaited(doc *trace.Document, leader, partition string) []kafka.BrokerID {
	own := state.Broker(leader).Replica(partition)
	members := slices.Concat(own.ISR().Get(doc), p[leadership{leader, partition}].added)
	slices.Sort(members)
	members = kafka.Without(slices.Compact(members), own.Unassigned().Get(doc))
	return slices.DeleteFunc(members, func(member kafka.BrokerID) bool {
		return member.String() == leader || Fetches(doc, member.String(), leader, partition)
	})
}

// Commits reports whether a broker that acts as a partition's leader can acknowledge a write with acks=all.
// It goes by its own copy of the ISR, whoever ZooKeeper names.
func (p Proposals) Commits(doc *trace.Document, leader, partition string) bool {
	isr := state.Broker(leader).Replica(partition).ISR().Get(doc)
	return len(isr) >= MinISRSize(doc, leader, kafka.TopicOf(partition)) && len(p.Awaited(doc, leader, partition)) == 0
}

// stranded returns a follower that does not fetch, and that a leader waits for because of a rejected proposal, or "".
func (c *cluster) stranded(leader kafka.BrokerID, partition string) string {
	if proposal := c.proposals[leadership{leader.String(), partition}]; proposal.isRejected {
		for _, follower := range proposal.added {
			if !c.isRemote(follower) && !Fetches(c.doc, follower.String(), leader.String(), partition) {
				return follower.String()
			}
		}
	}
	return ""
}
