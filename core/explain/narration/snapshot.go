package narration

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// This file answers questions about the cluster at one event.

// snapshot is the cluster at one event.
type snapshot struct {
	*trace.Document
	writes           *writeWatcher
	toolRunning      bool         // whether a Kafka command-line tool has started and not exited
	toolIsShell      bool         // whether the latest tool is ZooKeeper's shell
	reconnecting     string       // the broker that the last command lets reconnect to ZooKeeper
	forgedRole       bool         // whether the script has sent LeaderAndIsr, so that a stale leader may never have led
	previous, latest *trace.Event // the last two events applied, or nil

	toolSilent bool   // whether the running tool has printed nothing yet
	balancer   string // the controller whose latest election was started by the leader balance check
	// deposed holds, by controller, the partitions whose leader a reassignment drops during its current event.
	deposed map[string][]string
	// handling holds the name of the event that each broker's controller thread has started last.
	handling map[string]string
	// accepted holds, by controller, the last partition that its current event has given a new reassignment.
	accepted     map[string]string
	firesWatch   bool               // whether the latest event triggers a watch
	deletedLogs  map[brokerLog]bool // those that have not been created again
	recreatesLog bool               // whether the latest event creates one of them again
	// toDelete holds, by broker, the set of partitions that the latest StopReplica request to reach it asks to delete.
	toDelete map[string]map[string]bool

	shell      shellWrites
	sentWrites []string // the paths of the commands such as "zk set" that ZooKeeper has yet to serve
}

type brokerLog struct{ broker, partition string }

func newSnapshot(doc *trace.Document) snapshot {
	return snapshot{
		Document: doc, writes: newWriteWatcher(), deposed: map[string][]string{},
		handling: map[string]string{}, accepted: map[string]string{}, deletedLogs: map[brokerLog]bool{},
		toDelete: map[string]map[string]bool{},
	}
}

// note takes note of an event that has just been applied to the document. Of the following ones in its
// episode, it looks only at the watches that it fires, and at whether a shell goes on writing.
func (s *snapshot) note(event *trace.Event, following []*trace.Event) {
	s.previous, s.latest = s.latest, event
	s.firesWatch = len(following) > 0 && is[events.WatchFired](following[0])
	s.writes.apply(event, s.Document)
	if event.IsCommand() && s.isLive() {
		s.toolRunning, s.reconnecting = false, "" // a canceled command never reports its end
	}
	for _, diff := range event.Diff { // the logs of a topic that is created again are new ones
		if len(s.deletedLogs) > 0 && diff.After == nil && anyCzxid.Matches(diff.Path) {
			maps.DeleteFunc(s.deletedLogs, func(log brokerLog, _ bool) bool {
				topic, _ := kafka.SplitPartition(log.partition)
				return anyCzxid.Keys(diff.Path)[0] == zkdata.TopicPath(topic)
			})
		}
	}
	log := brokerLog{event.Process(), event.Entity}
	s.recreatesLog = s.deletedLogs[log] && state.Broker(log.broker).Logs().Has(s, log.partition)
	if s.recreatesLog {
		delete(s.deletedLogs, log)
	}
	switch e := event.Data.(type) {
	case events.ReplicaDeleted:
		s.deletedLogs[log] = true
	case events.ControlRequestDelivered:
		if e.API == request.StopReplicaAPI {
			s.toDelete[e.To.String()] = s.deleteFlags(event)
		}
	case events.SendAdminRequest:
		s.forgedRole = s.forgedRole || e.API == request.LeaderAndIsrAPI
	case events.RunTool:
		s.toolRunning, s.toolSilent, s.toolIsShell = true, true, tools.IsZooKeeperShell(e.Tool)
	case events.ToolPrinted:
		s.toolSilent = s.toolSilent && e.Line == ""
	case events.ToolExited:
		s.toolRunning = false
	case events.ReplicaElectionStarted:
		s.balancer = pick(e.Trigger == events.AutoTriggered, event.Process(), "")
	case events.EventStarted:
		delete(s.deposed, event.Process())
		delete(s.accepted, event.Process())
		s.handling[event.Process()] = e.Event
	case events.ReassignmentAccepted:
		s.accepted[event.Process()] = event.Entity
		id := event.Process()
		if incident.DropsLeader(s.Document, event) {
			s.deposed[id] = append(s.deposed[id], event.Entity)
		}
	case events.ResumeBroker:
		s.reconnecting = e.Broker.String()
	case events.HealSession:
		s.reconnecting = e.Broker.String()
	case events.ExpireSession:
		s.reconnecting = e.Broker.String()
	}
	s.noteShell(event, following)
}

// deleteFlags returns the set of partitions that have the delete flag in the StopReplica request of a delivery.
func (s snapshot) deleteFlags(delivery *trace.Event) map[string]bool {
	_, id, _ := strings.Cut(delivery.Entity, " ")
	flags := map[string]bool{}
	for _, p := range request.Summarize(state.Request(delivery.Thread, id).Body().Get(s)).Partitions {
		if p.Delete {
			flags[p.Partition] = true
		}
	}
	return flags
}

// where returns the children of a node that pass a test, in display order.
func (s snapshot) where(node state.Node, keep func(name string) bool) []string {
	var kept []string
	for _, name := range s.Names(node.Path...) {
		if keep(name) {
			kept = append(kept, name)
		}
	}
	return sortNames(kept)
}

// isBroker reports whether a process is a broker that runs, or has run, in this cluster's process.
func (s snapshot) isBroker(name string) bool { return state.Brokers.Has(s, name) }

func (s snapshot) isClient(name string) bool { return state.Clients.Has(s, name) }

func (s snapshot) isUp(broker string) bool { return view.IsUp(s.Document, broker) }

func (s snapshot) brokerState(broker string) server.State {
	return server.State(state.Broker(broker).State().Get(s))
}

func (s snapshot) isPaused(broker string) bool { return view.IsPaused(s.Document, broker) }

func (s snapshot) isStarting(broker string) bool { return s.brokerState(broker) < server.Running }

// controller identifies a term of a controller. Its broker is "" if there is none.
type controller struct {
	broker string
	role   view.ControllerRole
	epoch  int32
	czxid  string // of /controller, instead of the epoch, for a broker in another process
}

// controller returns the term of the current controller.
func (s snapshot) controller() controller {
	broker, role := view.CurrentController(s.Document)
	if s.isRemote(broker) {
		return controller{broker: broker, role: role, czxid: state.Znode(zkdata.ControllerPath).Czxid().Get(s)}
	}
	return controller{broker: broker, role: role, epoch: state.Context(broker).Epoch().Get(s)}
}

// sortNames sorts in place, with "orders-2" before "orders-10", and removes duplicates.
func sortNames(names []string) []string {
	stem := func(name string) string { return strings.TrimRight(name, "0123456789") }
	slices.SortFunc(names, func(a, b string) int {
		return cmp.Or(cmp.Compare(stem(a), stem(b)), len(a)-len(b), cmp.Compare(a, b))
	})
	return slices.Compact(names)
}

func firstOf(names []string, limit int) []string { return slices.Clip(names[:min(len(names), limit)]) }
