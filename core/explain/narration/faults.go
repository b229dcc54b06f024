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

// faults describes the faults that are still in effect, except those that a continuing problem already blames.
func (n *Narrator) faults(incidents []incident.Incident) []string {
	var blamed blamedCommands
	for _, s := range stories(incidents) {
		for _, link := range s.Cause.Commands() {
			if s.Continuing {
				blamed = append(blamed, link.Command)
			}
		}
	}
	text := slices.Concat(n.brokerFaults(blamed), n.cutLinks(blamed), n.holds(blamed),
		n.mention("fault.serverStopped", n.cluster.serversThatAre(state.ServerStopped)),
		n.mention("fault.serverLags", sortNames(state.LaggingServers.Names(n.cluster))))
	if n.cluster.isUnverified() {
		text = append(text, n.text.format("fault.unverified"))
	}
	return text
}

func (n *Narrator) brokerFaults(blamed blamedCommands) (text []string) {
	c := n.cluster
	mention := func(key string, brokers state.Node, isCommand func(*trace.Event) bool, applies func(id string) bool) {
		text = append(text, n.mention(key, c.where(brokers, func(id string) bool {
			return applies(id) && !blamed.has("broker "+id, isCommand)
		}))...)
	}
	isUnregistered := func(id string) bool { return !c.isUnverified() && !c.isRegistered(id) }
	mention("fault.down", state.Brokers.Node, endsProcess, func(id string) bool {
		return !c.isUp(id) && !c.isRemote(id)
	})
	mention("fault.paused", state.Brokers.Node, is[events.PauseBroker], c.isPaused)
	mention("fault.isolated", state.IsolatedBrokers.Node, is[events.IsolateBroker], func(string) bool { return true })
	mention("fault.disconnected", state.Brokers.Node, incident.IsFault, c.isDisconnected)
	mention("fault.unregistered", state.Brokers.Node, incident.IsFault, func(id string) bool {
		return isUnregistered(id) && view.IsResponsive(c.Document, id) && !c.isStarting(id)
	})
	mention("fault.unregistered", state.RemoteBrokers.Node, incident.IsFault, isUnregistered)
	return text
}

func endsProcess(command *trace.Event) bool {
	switch command.Data.(type) {
	case events.StopBroker, events.KillBroker, events.CrashBroker, events.LosePower:
		return true
	}
	return false
}

func (n *Narrator) cutLinks(blamed blamedCommands) (text []string) {
	for _, broker := range sortNames(state.CutLinks.Names(n.cluster)) {
		peers := n.cluster.where(state.CutLinks.At(broker).Node, func(peer string) bool {
			isLink := func(e *trace.Event) bool {
				cut, ok := e.Data.(events.CutLink)
				return ok && slices.Equal(sortNames(state.Names(cut.Broker, cut.Peer)), list{broker, peer})
			}
			// Each link is stored in both directions.
			return sortNames(list{broker, peer})[0] == broker && !slices.ContainsFunc(blamed, isLink)
		})
		text = append(text, n.mention("fault.cut", peers, "broker", broker)...)
	}
	return text
}

func (n *Narrator) holds(blamed blamedCommands) []string {
	var held []string
	effective, idle := view.Holds(n.cluster.Document)
	for _, name := range effective {
		if !blamed.has(name, is[events.Hold]) {
			held = append(held, n.text.target(state.Wait(name).Get(n.cluster), name))
		}
	}
	return slices.Concat(n.mention("fault.held", held), n.mention("fault.idleHold", idle, "codes",
		n.text.codeList(idle)))
}
