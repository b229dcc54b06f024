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
			p := plan{setup: strings.ReplaceAll(prelude+commands+"; clock +1m", "; ", "\n")}
			var blaming []incident.Kind
			for _, found := range p.run(t).incidents {
				if slices.ContainsFunc(found.Cause, func(l incident.Link) bool {
					return l.Reason == incident.KnownBug && l.Name == env.FixRetargetKeepsLeader
				}) {
					blaming = append(blaming, found.Kind)
				}
			}
			if strikes {
				assert.Contains(t, blaming, incident.Outage)
			} else {
				assert.Empty(t, blaming)
			}
		})
	}
}
