package livetrace

// This file keeps track of the brokers in other processes. While one of them is the controller, no
// broker here reads the registrations or the partition states, but the controller's requests repeat
// what it has read from ZooKeeper or written there.

import (
	"fmt"
	"path"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
)

// locateBrokers marks the brokers that an event shows to be in another process, or in this one.
func (a *Assembler) locateBrokers(event *trace.Event) []env.Change {
	var changes []env.Change
	for _, diff := range event.Diff {
		switch p := diff.Path; {
		case len(p) != 3 || diff.After == nil:
		case p[0] == "broker" && p[2] == "up" && diff.After == true:
			changes = append(changes, env.Unset("remote", p[1]))
		case p[0] == "zk" && p[2] == "czxid":
			broker, owner := brokerNamedBy(p[1], []byte(a.text("zk", p[1], "data"))), a.text("zk", p[1], "owner")
			foreign := !a.doc.Has("session", owner) && (owner != "" || diff.After == remote.UnknownZxid)
			if broker != "" && foreign && a.doc.Get("broker", broker, "up") != true {
				changes = append(changes, env.Set(true, "remote", broker))
			}
		}
	}
	return changes
}

// learnFromController records the changes that a request reveals, unless its sender has been replaced.
func (a *Assembler) learnFromController(o *Observation) {
	header := o.Request.Header()
	stored, _ := zkdata.DecodeControllerEpoch([]byte(a.text("zk", zkdata.ControllerEpochPath, "data")))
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
		if informant != "" && informant != fmt.Sprint(o.arg("to")) {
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
func (a *Assembler) forgetOtherTopics(update request.UpdateMetadata) []env.Change {
	var topics []string
	for _, p := range update.Partitions {
		topics = append(topics, p.Topic)
	}
	var changes []env.Change
	_, missing := a.tree.compare(zkdata.TopicsPath, topics)
	for _, znode := range missing {
		changes = append(changes, a.tree.removal(znode)...)
	}
	return changes
}

func (a *Assembler) learnBrokers(live []string) {
	added, missing := a.tree.compare(zkdata.BrokerIDsPath, live)
	for _, znode := range slices.DeleteFunc(added, a.tree.isOwnRegistration) {
		a.recordOutside(env.ZkCreate, "outside.listed", znode, path.Base(znode), unreadChanges(znode))
	}
	for _, znode := range missing {
		// The controller may not have noticed a broker of this process yet.
		if owner := a.text("zk", znode, "owner"); !a.doc.Has("session", owner) || a.hasExpired(owner, znode) {
			a.recordRemoval(znode)
		}
	}
}

func (a *Assembler) learnPartition(partition kafka.TopicPartition, state kafka.LeaderAndIsr, controllerEpoch int32) {
	znode := zkdata.TopicPartitionStatePath(partition)
	version, known := a.doc.Get("zk", znode, "version").(int64)
	switch deleted := state.Leader == kafka.LeaderDuringDelete; {
	case deleted && known:
		a.deduce(env.TraceEvent{
			Kind: env.ZkDelete, Entity: partition.Topic, Msg: "outside.dropped",
			Args: []env.Field{env.Arg("topic", partition.Topic)},
			Changes: slices.Concat(a.tree.removal(zkdata.TopicPath(partition.Topic)),
				a.tree.removal(zkdata.ConfigPath+"/topics/"+partition.Topic)),
		})
	case !deleted && (!known || int64(state.ZkVersion) > version):
		leadership := kafka.Leadership{LeaderAndIsr: state, ControllerEpoch: controllerEpoch}
		data := zkdata.EncodeTopicPartitionState(leadership)
		a.deduce(env.TraceEvent{
			Kind: env.ZkSet, Entity: partition.String(), Msg: "outside.state",
			Args: []env.Field{env.Arg("leader", env.Int(state.Leader)), env.Arg("isr", env.Ints(state.ISR))},
			Changes: append(unreadChanges(znode),
				env.Set(string(data), "zk", znode, "data"), env.Set(env.Int(state.ZkVersion), "zk", znode, "version")),
		})
	}
}
