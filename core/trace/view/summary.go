package view

import (
	"cmp"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// This file gathers the derived values that the site's Details view shows beside the state.

// Summary holds the conclusions about one state that take Kafka's rules to reach.
type Summary struct {
	// Controllers describes the brokers that consider themselves the controller, by broker ID.
	Controllers map[string]ControllerSummary `json:"controllers,omitempty"`
	// Primary is the current controller, or else the zombie with the highest epoch.
	Primary string `json:"primary,omitempty"`
	// MBeans holds the JMX names of the primary controller's gauges, by metric name.
	MBeans map[string]string `json:"mbeans,omitempty"`
	// Brokers describes the brokers, by broker ID.
	Brokers map[string]BrokerSummary `json:"brokers,omitempty"`
	// InISR reports whether ZooKeeper lists a replica in the ISR, by broker ID and partition. It
	// covers every replica that ZooKeeper, the primary controller or the broker itself knows of.
	InISR map[string]map[string]bool `json:"inISR,omitempty"`
}

// ControllerSummary describes a broker that considers itself the controller.
type ControllerSummary struct {
	Role ControllerRole `json:"role" enum:"active,fenced,unelected,replaced,stale"`
	// Cache compares the controller's cache with ZooKeeper, by znode path.
	Cache map[string]CacheEntry `json:"cache"`
}

// CacheEntry is a controller's cached counterpart of a znode.
type CacheEntry struct {
	// Source is the path of the cached value in the state document.
	Source []string `json:"source"`
	// Stale reports whether the value differs from ZooKeeper.
	Stale bool `json:"stale"`
}

// BrokerSummary describes a broker.
type BrokerSummary struct {
	// State is the name of its BrokerState, such as "RUNNING".
	State string `json:"state,omitempty"`
	// ControllerStalled reports whether its controller cannot process events.
	ControllerStalled bool `json:"controllerStalled,omitempty"`
	// UnderReplicated is its UnderReplicatedPartitions gauge.
	UnderReplicated int64 `json:"underReplicated"`
	// StaleConfigs is the set of entities, such as "topics/orders", whose config has changed in
	// ZooKeeper since the broker applied it.
	StaleConfigs map[string]bool `json:"staleConfigs"`
}

// mbeanTypes holds the JMX type of the gauges that do not belong to KafkaController.
var mbeanTypes = map[string]string{
	"EventQueueSize": "ControllerEventManager",
	"TotalQueueSize": "ControllerChannelManager",
}

// Summarize returns the summary of a state document.
func Summarize(doc *trace.Document) Summary {
	primary := PrimaryController(doc)
	s := Summary{
		Controllers: map[string]ControllerSummary{},
		Primary:     primary,
		MBeans:      map[string]string{},
		Brokers:     map[string]BrokerSummary{},
		InISR:       isrMembership(doc, primary),
	}
	for _, id := range Controllers(doc) {
		s.Controllers[id] = ControllerSummary{Role: RoleOf(doc, id), Cache: CompareCache(doc, id)}
	}
	for _, name := range state.Metrics.At(primary).Names(doc) {
		s.MBeans[name] = "kafka.controller:type=" + cmp.Or(mbeanTypes[name], "KafkaController") + ",name=" + name
	}
	for _, id := range state.Brokers.Names(doc) {
		broker := BrokerSummary{
			ControllerStalled: IsControllerStalled(doc, id), StaleConfigs: staleConfigs(doc, id),
			UnderReplicated: Gauge(doc, id, UnderReplicatedPartitions),
		}
		if value, ok := state.Broker(id).State().Lookup(doc); ok {
			broker.State = server.State(value).String()
		}
		s.Brokers[id] = broker
	}
	return s
}

// isrMembership computes Summary.InISR.
func isrMembership(doc *trace.Document, primary string) map[string]map[string]bool {
	membership := map[string]map[string]bool{}
	for partition, brokers := range knownReplicas(doc, primary) {
		var isr []string
		if stored, ok := StoredState(doc, partition); ok {
			for _, member := range stored.ISR {
				isr = append(isr, member.String())
			}
		}
		for _, broker := range brokers {
			if membership[broker] == nil {
				membership[broker] = map[string]bool{}
			}
			membership[broker][partition] = slices.Contains(isr, broker)
		}
	}
	return membership
}

// knownReplicas returns the brokers that have a replica according to ZooKeeper, the controller or
// themselves, by partition. A broker may be listed more than once.
func knownReplicas(doc *trace.Document, controller string) map[string][]string {
	replicas := map[string][]string{}
	for _, source := range []assignments{StoredAssignments(doc), cachedAssignments(doc, controller)} {
		for partition, assignment := range source {
			for _, broker := range assignment.Replicas {
				replicas[partition] = append(replicas[partition], broker.String())
			}
		}
	}
	for _, replica := range state.Context(controller).ReplicaStates().Names(doc) {
		partition, broker := kafka.SplitReplica(replica)
		replicas[partition] = append(replicas[partition], broker)
	}
	for _, broker := range state.Brokers.Names(doc) {
		local := state.Broker(broker)
		for _, partition := range union(local.Replicas().Names(doc), local.Logs().Names(doc)) {
			replicas[partition] = append(replicas[partition], broker)
		}
	}
	return replicas
}
