package availability

// This file decides which followers a leader waits for: those in its ISR, and those that it has proposed for it.

import (
	"math"
	"slices"
	"sort"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// Proposals is a view, as of one event, of the ISR changes that leaders have proposed and not yet applied. The state
// document does not have those. The document that is passed to its methods must be the state after that same event.
//
// The controller may already have stored a proposal, so a leader waits for a follower from the moment that it proposes
// it (IsrState.maximalIsr). If the controller rejects the proposal, the leader goes on waiting, and can propose nothing
// else, until its next LeaderAndIsr request.
type Proposals struct {
	log   proposalLog
	event int
}

// proposalLog holds the successive states of each leader's proposal, in event order.
type proposalLog map[leadership][]proposal

// leadership identifies a broker as the leader of a partition.
type leadership struct{ broker, partition string }

// proposal is the state of a leader's proposal from one event on. The zero value means that there is none.
type proposal struct {
	event   int
	outcome proposalOutcome
	added   []kafka.BrokerID // the followers that it adds to the ISR; none if it shrinks the ISR
}

type proposalOutcome int

const (
	noProposal proposalOutcome = iota
	unanswered
	rejected
)

// AffectsProposal reports whether an event can start, reject or end a proposal for the partition that it is about.
func AffectsProposal(event *trace.Event) bool {
	switch event.Data.(type) {
	case events.IsrExpansionProposed, events.IsrShrinkProposed, events.IsrProposalRejected,
		events.IsrUpdated, events.BecameLeader, events.BecameFollower, events.ReplicaDeleted:
		return true
	}
	return false
}

// record adds the effect of an event, for which AffectsProposal must be true, at the given index of the trace.
func (l proposalLog) record(index int, event *trace.Event) {
	key := leadership{event.Process(), event.Entity}
	current := l.latest().of(key)
	next := proposal{event: index}
	switch e := event.Data.(type) {
	case events.IsrExpansionProposed:
		next.outcome = unanswered
		next.added = kafka.Without(e.Proposed, e.ISR)
	case events.IsrShrinkProposed:
		next.outcome = unanswered
	case events.IsrProposalRejected:
		next.outcome = rejected
		next.added = current.added
	default: // a new ISR or role ends the proposal, if there is one
		if current.outcome == noProposal {
			return
		}
	}
	l[key] = append(l[key], next)
}

// latest returns the proposals after the last recorded event.
func (l proposalLog) latest() Proposals { return Proposals{l, math.MaxInt} }

// pending returns a new log in which the proposals that are still pending are part of the initial state.
func (l proposalLog) pending() proposalLog {
	pending := proposalLog{}
	for key := range l { // order is irrelevant
		if last := l.latest().of(key); last.outcome != noProposal {
			last.event = -1
			pending[key] = []proposal{last}
		}
	}
	return pending
}

// of returns the state of a leader's proposal.
func (p Proposals) of(key leadership) proposal {
	states := p.log[key]
	next := sort.Search(len(states), func(i int) bool { return states[i].event > p.event })
	if next == 0 {
		return proposal{}
	}
	return states[next-1]
}

// IsUnanswered reports whether a leader waits for the result of a proposal.
func (p Proposals) IsUnanswered(leader, partition string) bool {
	return p.of(leadership{leader, partition}).outcome == unanswered
}

// Awaited returns the followers without which a leader cannot commit, and that do not fetch, in order.
func (p Proposals) Awaited(doc *trace.Document, leader, partition string) []kafka.BrokerID {
	own := state.Broker(leader).Replica(partition)
	members := slices.Concat(own.ISR().Get(doc), p.of(leadership{leader, partition}).added)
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
	if proposal := c.proposals.latest().of(leadership{leader.String(), partition}); proposal.outcome == rejected {
		for _, follower := range proposal.added {
			if !c.isRemote(follower) && !Fetches(c.doc, follower.String(), leader.String(), partition) {
				return follower.String()
			}
		}
	}
	return ""
}
