package exercise

import (
	"strconv"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// This file collects what an operator can see during an incident.

var consoleMetrics = []string{
	"ActiveControllerCount", "OfflinePartitionsCount", view.UnderReplicatedPartitions,
	"PreferredReplicaImbalanceCount", "TopicsToDeleteCount", "TopicsIneligibleToDeleteCount", "EventQueueSize",
}

// console describes the final state. It runs a tool, which does not become part of r.trace.
func (r *run) console(language string) *Console {
	doc := r.query.State(r.query.Last())
	console := &Console{Brokers: state.Brokers.Names(doc)}
	for _, name := range consoleMetrics {
		values := transform(console.Brokers, func(broker string) string { return readMetric(doc, broker, name) })
		console.Metrics = append(console.Metrics, Metric{name, values})
	}
	for _, path := range state.Znodes.Names(doc) {
		console.Znodes = append(console.Znodes, Znode{path, state.Znode(path).Data().Get(doc)})
	}
	if err := r.simulation.Append("kafka-topics --bootstrap-server localhost:9092 --describe"); err != nil {
		console.Topics = locale.Describe(err, language)
	} else {
		console.Topics = toolOutput(r.simulation.Trace().Events[len(r.trace.Events):])
	}
	return console
}

func readMetric(doc *trace.Document, broker, name string) string {
	if !view.IsResponsive(doc, broker) {
		return ""
	}
	return strconv.FormatInt(view.Gauge(doc, broker, name), 10)
}

func toolOutput(run []*trace.Event) string {
	var lines []string
	for _, event := range run {
		if printed, ok := event.Data.(events.ToolPrinted); ok {
			lines = append(lines, printed.Line)
		}
	}
	return strings.Join(lines, "\n")
}
