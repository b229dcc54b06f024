package livetrace

// This file cleans up the Kafka requests that an exiting broker leaves without a response.

import (
	"strings"

	"controllerscope/core/kafka/state"
)

// abandonRequests removes the Kafka requests that only a broker that has exited kept track of.
func (a *Assembler) abandonRequests(broker string) state.Changes {
	var changes state.Changes
	for _, channel := range state.Requests.Names(a.doc) {
		from, to, _ := strings.Cut(channel, ">")
		if from == broker || to == broker && !a.isUp(from) {
			changes.Add(state.Requests.At(channel).Unset())
		}
	}
	return changes
}

// isAbandoned reports whether the sender of a request exited just as the request was delivered.
func (a *Assembler) isAbandoned(delivery *Observation) bool {
	_, id, _ := strings.Cut(delivery.Entity, " ")
	return len(delivery.Causes) > 0 && !state.Request(delivery.Thread, id).Exists(a.doc)
}
