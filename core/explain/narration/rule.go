package narration

// This file defines a narration rule and the conditions that rules are written with.

import (
	"slices"
	"strings"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/server"
	"controllerscope/core/trace"
)

// rule says that a kind of event deserves a step. The first rule that applies to an event wins.
type rule struct {
	on   string    // message ID
	when condition // nil means always
	// key selects the step's text; see phrases.describe.
	key string
	// variant names an argument whose first word is appended to key, if there is such a text.
	variant string
	// about names the argument that holds the step's subjects. The default is the event's entity.
	about string
	// awaits is the message ID with which the same thread reports that a decision has been stored.
	// The step ends there, so whatever other brokers do in the meantime is told first.
	awaits string
	// through selects later events that the step includes unless another step has begun.
	through func(*trace.Event) bool
	// examples overrides how many events are described individually.
	examples int
	// show is a template for the step's diagram; see group.show.
	show diagram.Show
}

var rulesByMessage = indexRules(commandRules, sessionRules, controllerRules, partitionRules, adminRules, liveRules)

func indexRules(tables ...[]rule) map[string][]*rule {
	index := map[string][]*rule{}
	for _, r := range slices.Concat(tables...) {
		index[r.on] = append(index[r.on], &r)
	}
	return index
}

func (r *rule) applies(event *trace.Event, cluster state) bool {
	return r.when == nil || r.when(event, cluster)
}

func (r *rule) subjects(event *trace.Event) []string {
	switch r.about {
	case "":
		return []string{event.Entity}
	case "process":
		return []string{process(event)}
	}
	return words(event.Arg(r.about))
}

func isCommand(event *trace.Event) bool {
	return strings.HasPrefix(event.Msg, "admin.") &&
		slices.ContainsFunc(commandRules, func(r rule) bool { return r.on == event.Msg })
}

// process returns the broker ID or client name that an event belongs to.
func process(event *trace.Event) string {
	if client, ok := event.Arg("client").(string); ok {
		return client
	}
	name, _, _ := strings.Cut(event.Thread, ".")
	return name
}

// condition tests an event, given the state just after it.
type condition func(*trace.Event, state) bool

func all(conditions ...condition) condition {
	return func(event *trace.Event, cluster state) bool {
		return !slices.ContainsFunc(conditions, func(c condition) bool { return !c(event, cluster) })
	}
}

func not(c condition) condition {
	return func(event *trace.Event, cluster state) bool { return !c(event, cluster) }
}

// is holds if an argument has the given value.
func is(name, value string) condition {
	return func(event *trace.Event, _ state) bool { return word(event.Arg(name)) == value }
}

// has holds if an argument is a nonempty string or list.
func has(name string) condition {
	return func(event *trace.Event, _ state) bool { return len(words(event.Arg(name))) > 0 }
}

// hasOnly holds if name is the only kind of broker that a BrokerChange event found.
func hasOnly(name string) condition {
	conditions := []condition{has(name)}
	for _, other := range []string{"new", "dead", "bounced"} {
		if other != name {
			conditions = append(conditions, not(has(other)))
		}
	}
	return all(conditions...)
}

// changes holds if the event changes a value whose path starts with prefix, in which "*" stands for
// any segment.
func changes(prefix ...string) condition {
	same := func(want, got string) bool { return want == "*" || want == got }
	return func(event *trace.Event, _ state) bool {
		return slices.ContainsFunc(event.Diff, func(diff trace.Diff) bool {
			return len(diff.Path) >= len(prefix) && slices.EqualFunc(prefix, diff.Path[:len(prefix)], same)
		})
	}
}

// writesChildOf holds for a broker's successful write to a child of the given znode.
func writesChildOf(parent string) condition {
	return func(event *trace.Event, cluster state) bool {
		name, ok := strings.CutPrefix(event.Entity, parent+"/")
		return ok && !strings.Contains(name, "/") && event.Arg("code") == "OK" && byBroker(event, cluster)
	}
}

func onThread(name string) condition {
	return func(event *trace.Event, _ state) bool { return strings.HasSuffix(event.Thread, "."+name) }
}

func byBroker(event *trace.Event, cluster state) bool { return cluster.Has("broker", process(event)) }

func byClient(event *trace.Event, cluster state) bool { return cluster.Has("client", process(event)) }

// byHand holds for a request that the script made itself, unlike one by a broker or tool.
func byHand(event *trace.Event, cluster state) bool {
	return byClient(event, cluster) || process(event) == "admin" && !cluster.toolRunning
}

func targetsController(event *trace.Event, cluster state) bool {
	return cluster.isActive(word(event.Arg("broker")))
}

// targetsCurrentController is like targetsController, but excludes one that has been replaced.
func targetsCurrentController(event *trace.Event, cluster state) bool {
	return cluster.controller().broker == word(event.Arg("broker"))
}

func byController(event *trace.Event, cluster state) bool { return cluster.isActive(process(event)) }

func controllerExists(_ *trace.Event, cluster state) bool { return cluster.Has("zk", "/controller") }

func hasSuccessor(event *trace.Event, cluster state) bool {
	active := cluster.controller().broker
	return active != "" && active != process(event)
}

// failureUnnoticed holds if a broker's registration is gone, but a stalled controller still caches it.
func failureUnnoticed(event *trace.Event, cluster state) bool {
	broker, active := word(event.Arg("broker")), cluster.controller().broker
	return (cluster.isPaused(active) || cluster.Has("hold", active+".controller")) &&
		cluster.Has("ctx", active, "liveBrokerEpochs", broker) && !cluster.Has("zk", "/brokers/ids/"+broker)
}

func beingDeleted(event *trace.Event, cluster state) bool {
	topic, _ := kafka.SplitPartition(event.Entity)
	return cluster.Has("ctx", process(event), "topicsToBeDeleted", topic)
}

func beingReassigned(event *trace.Event, cluster state) bool {
	return cluster.Has("ctx", process(event), "partitionsBeingReassigned", event.Entity)
}

func holdsController(event *trace.Event, cluster state) bool {
	broker, ok := strings.CutSuffix(event.Entity, ".controller")
	return ok && cluster.isActive(broker)
}

// proposesLeavingBroker holds if a leader wants to add a broker that is shutting down to the ISR.
func proposesLeavingBroker(event *trace.Event, cluster state) bool {
	proposed := words(event.Arg("proposed"))
	return len(proposed) > 0 &&
		number(cluster.Get("broker", proposed[len(proposed)-1], "state")) >= int64(server.PendingControlledShutdown)
}

// endsWithStoppedBroker holds if the newest member of an ISR is no longer running.
func endsWithStoppedBroker(event *trace.Event, cluster state) bool {
	isr := words(event.Arg("isr"))
	return len(isr) > 0 && cluster.Has("broker", isr[len(isr)-1]) && !cluster.isUp(isr[len(isr)-1])
}

func keepsISR(event *trace.Event, _ state) bool {
	return slices.Equal(words(event.Arg("isr")), words(event.Arg("isrBefore")))
}

func losesRecords(event *trace.Event, _ state) bool {
	return number(event.Arg("from")) > number(event.Arg("leo"))
}

// lacksCandidate holds if an election failed because no replica qualified.
func lacksCandidate(event *trace.Event, _ state) bool {
	return strings.Contains(word(event.Arg("error")), "failed to elect a leader")
}

// messages selects the events with one of the given message IDs.
func messages(ids ...string) func(*trace.Event) bool {
	return func(event *trace.Event) bool { return slices.Contains(ids, event.Msg) }
}

func proposalArrives(event *trace.Event) bool {
	return event.Kind == env.RequestDeliver && event.Arg("kind") == "AlterIsr"
}

func adminRequestArrives(event *trace.Event) bool {
	return event.Kind == env.RequestDeliver && strings.HasPrefix(event.Thread, "admin>")
}

// scriptRequestServed selects ZooKeeper's handling of a write by the operator or a standalone
// client. Unlike a broker's, their names do not start with a digit.
func scriptRequestServed(event *trace.Event) bool {
	return messages("zk.create", "zk.set", "zk.delete")(event) && strings.IndexAny(process(event), "0123456789") != 0
}

// cancelsReassignment reports whether a new assignment leaves a moving partition nothing to move.
// Kafka implements cancellation as a reassignment back to the original replicas.
func cancelsReassignment(event *trace.Event, cluster state) bool {
	return beingReassigned(event, cluster) && len(words(event.Arg("adding")))+len(words(event.Arg("removing"))) == 0
}
