package livetrace

// This file keeps track of the brokers in other processes. While one of them is the controller, no
// broker here reads the registrations or the partition states, but the controller's requests repeat
// what it has read from ZooKeeper or written there.

import (
	"path"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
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

// learnFromController records the changes that a request reveals, unless its sender has been replaced.
func (a *Assembler) learnFromController(o *Observation) {
	header := o.Request.Header()
	stored, _ := zkdata.DecodeControllerEpoch([]byte(state.Znode(zkdata.ControllerEpochPath).Data().Get(a.doc)))
	if header.ControllerEpoch < max(stored, a.remoteEpoch) ||
		a.tree.isOwnRegistration(zkdata.BrokerIDPath(header.ControllerID)) {
		return
	}
	a.remoteEpoch = header.ControllerEpoch
	informant := remote.Informant(a.doc)
	switch r := o.Request.(type) {
	case request.LeaderAndIsr:
		// A change of brokers is the cause, but the request that reveals it comes second.
		if update, ok := a.burst.nextUpdate(informant, o); ok && update.ControllerEpoch == header.ControllerEpoch {
			a.learnBrokers(brokerNames(update.LiveBrokers))
		}
		for _, p := range r.Partitions {
			a.learnPartition(p.TopicPartition, p.LeaderAndIsr, p.ControllerEpoch)
		}
	case request.UpdateMetadata:
		// Each broker gets the same updates at its own pace, so following several would go back and forth.
		if informant != "" && informant != o.recipient() {
			return
		}
		if informant == "" {
			o.Changes = append(o.Changes, a.forgetOtherTopics(r)...)
		}
		a.learnBrokers(brokerNames(r.LiveBrokers))
		for _, p := range r.Partitions {
			a.learnPartition(p.TopicPartition, p.LeaderAndIsr, p.ControllerEpoch)
		}
	}
}

// forgetOtherTopics removes the topics that were deleted while no broker here was listening. A broker
// that registers is sent all the partitions that exist.
func (a *Assembler) forgetOtherTopics(update request.UpdateMetadata) state.Changes {
	var topics []string
	for _, p := range update.Partitions {
		topics = append(topics, p.Topic)
	}
	var changes state.Changes
	_, missing := a.tree.compare(zkdata.TopicsPath, topics)
	for _, znode := range missing {
		changes = append(changes, a.tree.removal(znode)...)
	}
	return changes
}

func (a *Assembler) learnBrokers(live []string) {
	added, missing := a.tree.compare(zkdata.BrokerIDsPath, live)
	for _, znode := range slices.DeleteFunc(added, a.tree.isOwnRegistration) {
		a.recordOutside(znode, events.RemoteBrokerListed{Path: znode, Broker: path.Base(znode)}, unreadChanges(znode))
	}
	for _, znode := range missing {
		// The controller may not have noticed a broker of this process yet.
		if owner := a.owner(znode); !state.Sessions.Has(a.doc, owner) || a.fateOf(owner) == sessionEnded {
			a.recordRemoval(znode)
		}
	}
}

func (a *Assembler) learnPartition(partition kafka.TopicPartition, sent kafka.LeaderAndIsr, controllerEpoch int32) {
	topic, znode := partition.Topic, zkdata.TopicPartitionStatePath(partition)
	stored := state.Znode(znode)
	version, known := stored.Version().Lookup(a.doc)
	switch deleted := sent.Leader == kafka.LeaderDuringDelete; {
	case deleted && known:
		a.recordOutside(topic, events.RemoteTopicDeleted{Topic: topic},
			append(a.tree.removal(zkdata.TopicPath(topic)), a.tree.removal(zkdata.ConfigPath+"/topics/"+topic)...))
	case !deleted && (!known || sent.ZkVersion > version):
		data := zkdata.EncodeTopicPartitionState(kafka.Leadership{LeaderAndIsr: sent, ControllerEpoch: controllerEpoch})
		a.recordOutside(partition.String(), events.RemotePartitionChanged{Leader: sent.Leader, ISR: sent.ISR},
			append(unreadChanges(znode), stored.Data().Set(string(data)), stored.Version().Set(sent.ZkVersion)))
	}
}
