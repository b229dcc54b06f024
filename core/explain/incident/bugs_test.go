package incident_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka/env"
)

// Broker 3 leads t-0 while it is still being added. The bug must be named, as the cause of the outage,
// exactly when the next request leaves the partition without a leader.
func TestRetargetBugIsRecognized(t *testing.T) {
	const prelude = "cluster brokers=1,2,3,4,5; broker start 1; until idle; broker start 2; broker start 3; " +
		"broker start 4; broker start 5; topic create t [1,2]; until idle; broker crash 4; reassign t-0 [3,4]; " +
		"until idle; elect preferred t-0; until idle; "
	for commands, strikes := range map[string]bool{
		"reassign t-0 [5]":                               true,
		"reassign t-0 [2,5]":                             true,
		"reassign t-0 [2]":                               false,
		"reassign t-0 [5,3]":                             false,
		"reassign cancel t-0":                            false,
		"fix.retarget-keeps-leader on; reassign t-0 [5]": false,
	} {
		t.Run(commands, func(t *testing.T) {
			blaming := kindsBlaming(t, env.FixRetargetKeepsLeader, prelude+commands)
			if strikes {
				assert.Contains(t, blaming, incident.Outage)
			} else {
				assert.Empty(t, blaming)
			}
		})
	}
}

// The bug must be named exactly when a broker has missed the deletion of /controller and no other takes over.
func TestMissedElectionIsRecognized(t *testing.T) {
	const (
		prelude = "cluster brokers=0,1,2,3; broker start 0; until idle; broker start 1; broker start 2; until idle; "
		// Broker 2 stalls in the middle of an election, which broker 1 wins.
		race = "hold 1; broker kill 0; until event.name = ZkGetData and event.entity = /controller_epoch; " +
			"hold 2; release 1; until idle; "
		winnerDies = "broker kill 1; until idle; release 2"
	)
	for name, test := range map[string]struct {
		commands string
		strikes  bool
	}{
		"winner is killed": {race + winnerDies, true},
		"winner times out": {race + "broker crash 1; clock +30s; release 2", true},
		"only broker loses the znode during its failover": {"broker kill 2; broker kill 0; " +
			"until event.name = ControllerElected; hold 1; zk delete /controller; until idle; release 1", true},

		"fix is on":                 {"fix.missed-election on; " + race + winnerDies, false},
		"watch is set in time":      {race + "release 2; until idle; broker crash 1", false},
		"another broker takes over": {race + "broker start 3; until idle; " + winnerDies, false},
		"loser is still stalled":    {race + "broker kill 1", false},
		"loser had not begun":       {"hold 2; broker kill 0; until idle; " + winnerDies, false},
	} {
		t.Run(name, func(t *testing.T) {
			blaming := kindsBlaming(t, env.FixMissedElection, prelude+test.commands)
			if test.strikes {
				assert.Contains(t, blaming, incident.NoController)
			} else {
				assert.Empty(t, blaming)
			}
		})
	}
}

// kindsBlaming runs commands, separated by semicolons, and returns the kinds of the incidents that name a bug.
func kindsBlaming(t *testing.T, bug, commands string) (kinds []incident.Kind) {
	p := plan{setup: strings.ReplaceAll(commands+"; clock +1m", "; ", "\n")}
	for _, found := range p.run(t).incidents {
		if slices.ContainsFunc(found.Cause, func(l incident.Link) bool {
			return l.Reason == incident.KnownBug && l.Name == bug
		}) {
			kinds = append(kinds, found.Kind)
		}
	}
	return kinds
}

// With its fix, a deletion waits for a reassignment. Until then, the topic has the incidents of any other.
func TestPostponedDeletionHidesNothing(t *testing.T) {
	const prelude = "cluster brokers=0,1,2,3; fix.deletion-waits on; broker start 0; until idle; broker start 1; " +
		"broker start 2; broker start 3; until idle; topic create t [1,2] [1,2]; until idle; broker crash 3; " +
		"reassign t-0 [1,2,3]; until idle; topic delete t; until idle; "
	for commands, want := range map[string]incident.Kind{
		"clock +1m": incident.BlockedReassignment,
		"lag 2 t-1; produce t-1 3; until idle; broker kill 1; until idle":    incident.LostRecords,
		"broker kill 1; broker kill 2; until idle; broker kill 0; clock +1m": incident.Outage, // without a controller
	} {
		found := plan{setup: strings.ReplaceAll(prelude+commands, "; ", "\n")}.run(t).incidents
		assert.True(t, slices.ContainsFunc(found, func(i incident.Incident) bool {
			return i.Kind == want && (i.Continuing || i.Records > 0)
		}), commands)
	}
}
