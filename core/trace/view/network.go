package view

import (
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// IsCutOff reports whether a network partition lies between two processes, which must be brokers.
func IsCutOff(doc *trace.Document, a, b string) bool {
	return a != b && state.Brokers.Has(doc, a) && state.Brokers.Has(doc, b) &&
		(state.CutLink(a, b).Get(doc) || state.IsolatedBroker(a).Get(doc) || state.IsolatedBroker(b).Get(doc))
}
