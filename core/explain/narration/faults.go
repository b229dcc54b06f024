package narration

// This file lists the faults that are still in effect at an outcome.

import (
	"slices"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// blamedCommands holds the commands that the continuing problems of an outcome name.
type blamedCommands []*trace.Event

func (b blamedCommands) has(entity string, isCommand func(*trace.Event) bool) bool {
	return slices.ContainsFunc(b, func(e *trace.Event) bool { return e.Entity == entity && isCommand(e) })
}

// fault is one kind of fault, and what it affects.
type fault struct {
	key    string   // of its sentence
	names  []string // of brokers, servers or holds
	broker string   // of cut links, the end that they share
}

func (f fault) equal(other fault) bool {
	return f.key == other.key && f.broker == other.broker && slices.Equal(f.names, other.names)
}

// faults returns the faults that are still in effect, except those that a continuing problem already blames.
func (n *Narrator) faults(incidents []incident.Incident) []fault {
	var blamed blamedCommands
	for _, s := range stories(incidents) {
		for _, link := range s.Cause.Current().Commands() {
			if s.Continuing {
				blamed = append(blamed, link.Command)
			}
		}
	}
	faults := slices.Concat(n.brokerFaults(blamed), n.cutLinks(blamed), n.holds(blamed), []fault{
		{key: "fault.serverStopped", names: n.cluster.serversThatAre(state.ServerStopped)},
		{key: "fault.serverLags", names: sortNames(state.LaggingServers.Names(n.cluster))},
	})
	faults = slices.DeleteFunc(faults, func(f fault) bool { return len(f.names) == 0 })
	if n.cluster.isUnverified() {
		faults = append(faults, fault{key: "fault.unverified"})
	}
	return faults
}

func (n *Narrator) describeFaults(faults []fault) (text []string) {
	for _, f := range faults {
		names := slices.Clone(f.names)
		if f.key == "fault.held" {
			for i, name := range names {
				names[i] = n.text.target(state.Wait(name).Get(n.cluster), name)
			}
		}
		text = append(text, n.text.about(f.key, names, "broker", f.broker, "codes", n.text.codeList(names)))
	}
	return text
}

func (n *Narrator) brokerFaults(blamed blamedCommands) (faults []fault) {
	c := n.cluster
	mention := func(key string, brokers state.Node, isCommand func(*trace.Event) bool, applies func(id string) bool) {
		faults = append(faults, fault{key: key, names: c.where(brokers, func(id string) bool {
			return applies(id) && !blamed.has("broker "+id, isCommand)
		})})
	}
	isUnregistered := func(id string) bool { return !c.isUnverified() && !c.isRegistered(id) }
	mention("fault.down", state.Brokers.Node, is[events.ProcessEnder], func(id string) bool {
		return !c.isUp(id) && !c.isRemote(id)
	})
	mention("fault.paused", state.Brokers.Node, is[events.PauseBroker], c.isPaused)
	mention("fault.isolated", state.IsolatedBrokers.Node, is[events.IsolateBroker], func(string) bool { return true })
	mention("fault.disconnected", state.Brokers.Node, incident.IsFault, c.isDisconnected)
	mention("fault.unregistered", state.Brokers.Node, incident.IsFault, func(id string) bool {
		return isUnregistered(id) && view.IsResponsive(c.Document, id) && !c.isStarting(id)
	})
	mention("fault.unregistered", state.RemoteBrokers.Node, incident.IsFault, isUnregistered)
	return faults
}

func (n *Narrator) cutLinks(blamed blamedCommands) (faults []fault) {
	for _, broker := range sortNames(state.CutLinks.Names(n.cluster)) {
		peers := n.cluster.where(state.CutLinks.At(broker).Node, func(peer string) bool {
			isLink := func(e *trace.Event) bool {
				cut, ok := e.Data.(events.CutLink)
				return ok && slices.Equal(sortNames(state.Names(cut.Broker, cut.Peer)), list{broker, peer})
			}
			// Each link is stored in both directions.
			return sortNames(list{broker, peer})[0] == broker && !slices.ContainsFunc(blamed, isLink)
		})
		faults = append(faults, fault{key: "fault.cut", names: peers, broker: broker})
	}
	return faults
}

// holds leaves out an idle hold from before the narration, such as a lesson's. Only the reader who has made one
// expects it to have an effect.
func (n *Narrator) holds(blamed blamedCommands) []fault {
	effective, idle := view.Holds(n.cluster.Document)
	held := slices.DeleteFunc(effective, func(name string) bool { return blamed.has(name, is[events.Hold]) })
	idle = slices.DeleteFunc(idle, func(name string) bool { return !n.ownHolds[name] })
	return []fault{{key: "fault.held", names: held}, {key: "fault.idleHold", names: idle}}
}
