package view

// This file reads the Kafka requests that have not completed.

import (
	"strings"

	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// Operator is the name of the process that sends the admin requests of a script.
const Operator = "admin"

// ChannelRoute returns the route of the requests under a key of state.Requests. The thread of an event
// that sends, delivers or loses a request is such a key.
func ChannelRoute(channel string) state.Route {
	from, to, _ := strings.Cut(channel, ">")
	return state.RequestRoute(from, to, "")
}

// PendingRequest is a Kafka request that has not completed.
type PendingRequest struct {
	Route state.Route // without a Purpose
	API   string
	State state.RequestState
}

// PendingRequests returns the requests that have not completed, by channel.
func PendingRequests(doc *trace.Document) (pending []PendingRequest) {
	for _, channel := range state.Requests.Names(doc) {
		for _, id := range state.Requests.At(channel).Names(doc) {
			r := state.Request(channel, id)
			pending = append(pending, PendingRequest{ChannelRoute(channel), r.API().Get(doc), r.State().Get(doc)})
		}
	}
	return pending
}

var anyChannel = state.Requests.At(state.Any)

// ChangesOperatorRequest reports whether a change is to one of the Operator's requests.
func ChangesOperatorRequest(diff trace.Diff) bool {
	return anyChannel.Matches(diff.Path) && ChannelRoute(anyChannel.Keys(diff.Path)[0]).Process == Operator
}
