package livetrace

// This file keeps track of what other processes have done. While one of them is the controller, no broker
// here reads the registrations or the topics, so all of that comes from the survey. The controller's requests
// are no substitute: they name only some partitions, and include states that last for milliseconds.

import (
	"path"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk"
)

var (
	anyBrokerUp = state.Broker(state.Any).Up()
	anyCzxid    = state.Znode(state.Any).Czxid()
)

// locateBrokers marks the brokers that an event shows to be in another process, or in this one.
func (a *Assembler) locateBrokers(event *trace.Event) state.Changes {
	var changes state.Changes
	for _, diff := range event.Diff {
		switch {
		case diff.After == nil:
		case anyBrokerUp.Matches(diff.Path) && anyBrokerUp.Decode(diff.After):
			changes.Add(state.RemoteBroker(anyBrokerUp.Keys(diff.Path)[0]).Unset())
		case anyCzxid.Matches(diff.Path):
			znode := anyCzxid.Keys(diff.Path)[0]
			broker, owner := a.brokerAt(znode), a.owner(znode)
			foreign := !state.Sessions.Has(a.doc, owner) && (owner != "" || diff.After == remote.UnknownZxid)
			if broker != "" && foreign && !a.isUp(broker) {
				changes.Add(state.RemoteBroker(broker).Set(true))
			}
		}
	}
	return changes
}

// hasOwnController reports whether a session of this process holds /controller.
func (a *Assembler) hasOwnController() bool {
	return state.Sessions.Has(a.doc, a.owner(zkdata.ControllerPath))
}

// hasConnectedController is like hasOwnController, but not for one that has crashed, is paused or is cut off.
func (a *Assembler) hasConnectedController() bool {
	session := a.owner(zkdata.ControllerPath)
	return a.isConnected(session) && !countdown(session).Exists(a.doc)
}

// checkOthers records what a survey shows of the topics, and of the brokers in other processes.
func (a *Assembler) checkOthers(survey *Survey) {
	for _, read := range survey.Reads {
		switch znode := read.Op.Path; {
		case znode == zkdata.BrokerIDsPath:
			_, missing := a.tree.compare(znode, read.Result.Children)
			for _, gone := range slices.DeleteFunc(missing, a.isOwnEphemeral) {
				a.explainRemoval(gone, read.Result.Zxid)
			}
		case path.Dir(znode) == zkdata.BrokerIDsPath && !a.isOwnEphemeral(znode):
			a.checkEphemeral(read)
		}
	}
	// The first survey finds how things are, rather than changes. And a change under a controller in this
	// process may be its own, if it crashed or was cut off before the response came.
	isNews := a.hasSurveyed && state.RemoteBrokers.Exists(a.doc) && !a.hasOwnController()
	var untold state.Changes
	for _, read := range survey.Topics {
		if _, _, isState := zkdata.SplitStatePath(read.Op.Path); !isState {
			a.checkDeletedTopics(read, isNews)
			untold = append(untold, a.corrections(read)...)
		}
	}
	a.recordChecked(true, untold)
	untold = nil
	for _, read := range survey.Topics {
		if topic, number, isState := zkdata.SplitStatePath(read.Op.Path); isState {
			stored, ok, err := zkdata.DecodeTopicPartitionState(kafka.TopicPartition{}, read.Result.Data, 0)
			if ok && err == nil && a.isLeaderEdit(read, topic+"-"+number, stored.Leader) {
				a.explainContent(read.Op.Path, read.Result) // which leaves nothing to correct
			}
			changes := a.corrections(read)
			if isNews && len(changes) > 0 && ok && err == nil {
				changed := events.RemotePartitionChanged{Leader: stored.Leader, ISR: stored.ISR}
				a.recordOutside(topic+"-"+number, changed, changes)
			} else {
				untold = append(untold, changes...)
			}
		}
	}
	a.recordChecked(true, untold)
}

// isLeaderEdit reports whether a read of a state znode finds a leader that no controller has chosen. The write
// must date from the term of a controller in this process, all of whose own writes are in the trace. A change of
// the ISR alone proves nothing, because leaders can write that themselves.
func (a *Assembler) isLeaderEdit(read *Call, partition string, leader kafka.BrokerID) bool {
	mzxid := read.Result.Stat.Mzxid
	if mzxid <= a.zxid(state.Znode(read.Op.Path).Mzxid()) || a.hasUncertainWrites || !a.hasConnectedController() ||
		mzxid <= a.zxid(state.Znode(zkdata.ControllerPath).Czxid()) {
		return false
	}
	known, ok := view.StoredState(a.doc, partition)
	return !ok || known.Leader != leader
}

func (a *Assembler) isOwnEphemeral(znode string) bool {
	return state.Sessions.Has(a.doc, a.owner(znode))
}

// checkDeletedTopics removes the topics that a read shows to be gone, or to have been created anew.
func (a *Assembler) checkDeletedTopics(read *Call, isNews bool) {
	var deleted []string
	switch znode := read.Op.Path; {
	case znode == zkdata.TopicsPath:
		_, deleted = a.tree.compare(znode, read.Result.Children)
	case path.Dir(znode) == zkdata.TopicsPath:
		if czxid := a.zxid(state.Znode(znode).Czxid()); czxid != 0 && czxid < read.Result.Stat.Czxid {
			deleted = []string{znode}
		}
	}
	for _, znode := range deleted {
		topic, changes := path.Base(znode), a.tree.removal(znode)
		if isNews {
			config := a.tree.removal(zkdata.ConfigEntityPath(zkdata.ConfigTypeTopics, topic))
			a.recordOutside(topic, events.RemoteTopicDeleted{Topic: topic}, append(changes, config...))
		} else {
			a.recordChecked(true, changes)
		}
	}
}

// corrections returns the changes that bring a znode, or the list of its children, up to date.
func (a *Assembler) corrections(read *Call) (changes state.Changes) {
	znode, result := read.Op.Path, read.Result
	switch {
	case result.Err != zk.OK && !a.tree.has(znode) && a.tree.children[znode] == nil:
	case result.Err == zk.OK && read.Op.Kind == zk.Children && znode != zkdata.DeleteTopicsPath:
		_, missing := a.tree.compare(znode, result.Children) // the others have reads of their own
		for _, child := range missing {
			changes = append(changes, a.tree.removal(child)...)
		}
	case result.Err == zk.OK && read.Op.Kind == zk.Get && result.Stat.Mzxid == a.zxid(state.Znode(znode).Mzxid()):
	default:
		changes = a.tree.callChanges(read, "")
	}
	return changes
}

// recordChecked records changes that a survey has found, without saying who made them.
func (a *Assembler) recordChecked(ok bool, changes state.Changes) {
	if len(changes) > 0 {
		a.deduce(env.TraceEvent{Data: events.RemoteStateChecked{OK: ok}, Changes: changes})
	}
}
