package view

import (
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// This file decides whether a process, which is a broker or a standalone client, is running.

// IsUp reports whether a process has started and not exited. It may be paused.
func IsUp(doc *trace.Document, process string) bool {
	return state.Broker(process).Up().Get(doc) || state.Client(process).Up().Get(doc)
}

// IsPaused reports whether a process is up but frozen, as in a long garbage collection pause.
func IsPaused(doc *trace.Document, process string) bool {
	return state.Holds.Has(doc, process) && IsUp(doc, process)
}

// IsResponsive reports whether a process is up, is not paused, and has not closed its sockets to shut down.
func IsResponsive(doc *trace.Document, process string) bool {
	return IsUp(doc, process) && !IsPaused(doc, process) && !IsShuttingDown(doc, process)
}

// IsShuttingDown reports whether a broker is past its controlled shutdown, and waits for its threads to end.
func IsShuttingDown(doc *trace.Document, broker string) bool {
	return IsUp(doc, broker) && server.State(state.Broker(broker).State().Get(doc)) == server.ShuttingDown
}
