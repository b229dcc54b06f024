package narration

// This file chooses what the diagram of a step shows: what the step touched, within what fits.

import (
	"slices"
	"strings"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

const (
	maxZnodes     = 3
	maxLongZnodes = 2  // if any path is longer than shortPath
	shortPath     = 20 // characters
)

// Placeholders in the znodes and messages of a rule's show.
const (
	eachSubject = "{subject}"
	stateZnode  = "{state}"   // the state znode of each subject, which is a partition
	topicZnode  = "{topic}"   // likewise, the znode of its topic
	eventZnode  = "{znode}"   // the znode that the event names
	eventBroker = "{process}" // the broker on which the event happened
)

type list = []string

// overview returns the picture that steps add to, which keeps the diagram steady between them.
func overview(cluster snapshot) diagram.Show {
	if state.Brokers.Exists(cluster) {
		return diagram.Show{Znodes: list{"/controller"}, Partitions: list{"*"}, Writes: list{"*"}}
	}
	znodes := cluster.where(state.Znodes.Node, func(path string) bool { return path != "/" })
	return diagram.Show{Znodes: fitZnodes(znodes)}
}

func fitZnodes(paths []string) []string {
	paths = firstOf(paths, maxZnodes)
	if slices.ContainsFunc(paths, func(path string) bool { return len(path) > shortPath }) {
		return firstOf(paths, maxLongZnodes)
	}
	return paths
}

// show fills in the template of g's rule for a step with the given events, and adds it to base.
func (g *group) show(events []*trace.Event, base diagram.Show) diagram.Show {
	show, subjects, event := g.rule.show, firstOf(g.subjects, maxZnodes), g.facts[0]
	if show.OpensController() { // which leaves room for only one partition
		subjects, base = firstOf(subjects, 1), diagram.Show{}
		if slices.Contains(show.Znodes, stateZnode) { // the others are still tokens in the machines
			show.Partitions = slices.Concat(subjects, list{"*"})
		}
	}
	// A sequential znode gets its name only when ZooKeeper creates it.
	if i := slices.IndexFunc(events, scriptRequestServed); i >= 0 && events[i].Entity == znodeOf(event) {
		event = events[i]
	}
	show.Znodes = fitZnodes(expand(show.Znodes, subjects, event))
	if len(show.Znodes) == 0 {
		show.Znodes = base.Znodes
	}
	show.Messages = expand(show.Messages, subjects, event)
	return show.Inherit(base)
}

// expand replaces the placeholders in patterns. It preserves the difference between nil and empty.
func expand(patterns, subjects []string, event *trace.Event) []string {
	expanded := patterns[:0:0]
	for _, pattern := range patterns {
		for _, subject := range subjects {
			topic, _ := kafka.SplitPartition(subject)
			entry := strings.NewReplacer(
				eachSubject, subject,
				stateZnode, view.StateZnode(subject),
				topicZnode, zkdata.TopicPath(topic),
				eventZnode, znodeOf(event),
				eventBroker, process(event),
			).Replace(pattern)
			if entry != "" {
				expanded = append(expanded, entry)
			}
		}
	}
	return slices.Compact(expanded)
}

var anyCzxid = state.Znode(state.Any).Czxid()

// znodeOf returns the path of the znode that an event is about, or "".
func znodeOf(event *trace.Event) string {
	for _, diff := range event.Diff {
		// Only the change has the full name of a sequential znode, or the ephemeral znode of a session.
		if anyCzxid.Matches(diff.Path) {
			return anyCzxid.Keys(diff.Path)[0]
		}
	}
	switch e := event.Data.(type) {
	case events.ConfigApplied:
		return zkdata.ConfigPath + "/" + event.Entity
	case events.UseClient:
		return e.Path
	}
	if strings.HasPrefix(event.Entity, "/") {
		return event.Entity
	}
	return ""
}

// The templates that rules refer to.
var (
	showQuiet  = diagram.Show{Messages: list{}}
	showZnode  = diagram.Show{Znodes: list{eventZnode}}
	showWrite  = diagram.Show{Znodes: list{eventZnode}, Messages: list{"write " + eventZnode + " request"}}
	showClient = diagram.Show{
		Znodes:  list{eventZnode},
		Details: list{"watches", "owners"},
		Brokers: list{"reads"},
	}
	showSession      = diagram.Show{Znodes: list{"/controller", "/brokers/ids/" + eachSubject}, Messages: list{}}
	showRegistration = diagram.Show{
		Znodes:   list{"/brokers/ids/" + eachSubject},
		Messages: list{"write /brokers/ids/" + eachSubject + " request", "watch /brokers/ids"},
	}
	showVacancy            = diagram.Show{Messages: list{"watch /controller"}}
	showControllerElection = diagram.Show{
		Znodes:     list{"/controller", "/controller_epoch"},
		Controller: list{"epoch"},
		Messages:   list{"write /controller"},
	}
	showControllerEpoch = diagram.Show{Znodes: list{"/controller", "/controller_epoch"}, Controller: list{"epoch"}}
	showFailover        = diagram.Show{
		Znodes:     list{"/brokers/ids", "/brokers/topics"},
		Controller: list{"brokers", "topics"},
		Messages:   list{"read /brokers/ids response", "read /brokers/topics response"},
	}
	showBrokerChange = showWatch("/brokers/ids", "brokers")
	showBounce       = diagram.Show{
		Znodes:     list{"/brokers/ids/" + eachSubject},
		Controller: list{diagram.Cache, "broker-epochs"},
		Messages:   list{"watch /brokers/ids", "read /brokers/ids/" + eachSubject + " response"},
	}
	showCustomBrokerChange = diagram.Show{
		Znodes:     list{"/brokers/ids/*"},
		Controller: list{"broker-epochs"},
		Messages:   list{"watch /brokers/ids @" + eventBroker},
	}
	showEpochs = diagram.Show{
		Brokers:  list{"epoch", "controller-epoch"},
		Messages: list{"LeaderAndIsr request @" + eventBroker},
	}
	showShutdown        = diagram.Show{Controller: list{"shutting-down"}, Messages: list{"ControlledShutdown"}}
	showPartitionStates = diagram.Show{
		Znodes: list{stateZnode}, Controller: list{diagram.PartitionStates}, Messages: list{},
	}
	showLeaderElection = diagram.Show{
		Znodes:     list{stateZnode},
		Controller: list{diagram.PartitionStates},
		Messages:   list{"write " + stateZnode + " request"},
	}
	showStateWrite = showPartition("write /brokers/topics/*/partitions/*/state request")
	showProposal   = showPartition("AlterIsr request")
	showISRUpdate  = showPartition("AlterIsr", "write /brokers/topics/*/partitions/*/state request")
	showRoles      = showPartition("LeaderAndIsr request")
	showOffsets    = diagram.Show{Brokers: list{"offsets"}, Messages: list{"Produce request"}}
	showDeletion   = diagram.Show{
		Znodes:     list{"/admin/delete_topics", "/brokers/topics"},
		Controller: list{"deletions"},
		Messages:   list{"write /admin/delete_topics/* request", "write /brokers/topics/* request"},
	}
	showDroppedTopic = diagram.Show{
		Znodes:     list{"/brokers/topics"},
		Controller: list{"topics"},
		Messages: list{
			"write /brokers/topics/" + eachSubject + " request", "watch /brokers/topics @" + eventBroker,
			"read /brokers/topics response",
		},
	}
	showResumption   = diagram.Show{Znodes: list{stateZnode}, Controller: list{"reassignments"}, Messages: list{}}
	showReassignment = diagram.Show{
		Znodes:     list{stateZnode},
		Controller: list{"reassignments"},
		Messages:   list{"write /brokers/topics/* request"},
	}
	showDeletedPlan = diagram.Show{
		Znodes:     list{zkdata.ReassignPartitionsPath, topicZnode},
		Controller: list{"reassignments"},
		Messages:   list{"write " + zkdata.ReassignPartitionsPath + " request"},
	}
	showNotifications = diagram.Show{
		Znodes:   list{"/config/changes"},
		Messages: list{"write /config/changes/* request"},
	}
	showConfig = diagram.Show{
		Znodes:   list{eventZnode, "/config/changes"},
		Messages: list{"watch /config/changes", "read " + eventZnode + " response"},
	}
)

func showMessages(messages ...string) diagram.Show { return diagram.Show{Messages: messages} }

func showPartition(messages ...string) diagram.Show {
	return diagram.Show{Znodes: list{stateZnode}, Messages: messages}
}

// showWatch shows the controller being notified of a znode and reading it into a cached field.
// A former controller's leftover watch fires too, but it has no effect and is not drawn.
func showWatch(path, cached string) diagram.Show {
	return diagram.Show{
		Znodes:     list{path},
		Controller: list{cached},
		Messages:   list{"watch " + path + " @" + eventBroker, "read " + path + " response"},
	}
}
