package narration

// This file narrates the servers of a real ZooKeeper ensemble.

import (
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// ensembleRule covers the commands on real ZooKeeper servers, and what the servers report.
func (s snapshot) ensembleRule(event *trace.Event) rule {
	switch e := event.Data.(type) {
	case events.StopZkServer:
		return rule{key: "ensemble.stop"}
	case events.StartZkServer:
		return rule{key: "ensemble.start"}
	case events.ZkServerObserved:
		return when(event.Changes(state.ZkServer(e.Server).Role().Node),
			rule{key: "ensemble." + string(e.Role), about: list{e.Server}})
	case events.ZkSessionLocated:
		return rule{key: "ensemble.session", about: names(e.Broker), examples: maxNames}
	case events.ZkQuorumLost:
		return rule{key: "quorum.lost"}
	case events.ZkQuorumRegained:
		return rule{key: "quorum.back"}
	}
	return rule{}
}

func (s snapshot) serversThatAre(role state.ServerRole) []string {
	return s.where(state.ZkServers.Node, func(name string) bool { return state.ZkServer(name).Role().Get(s) == role })
}
