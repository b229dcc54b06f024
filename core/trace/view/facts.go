package view

import (
	"maps"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
)

// This file compares the copies that ZooKeeper, the controller and the brokers keep of one fact.

// Holder says whose copy of a fact a Copy is.
type Holder string

// The holders of a copy.
const (
	HolderZooKeeper Holder = "zookeeper"
	HolderCache     Holder = "cache"  // the cache of the primary controller
	HolderBroker    Holder = "broker" // a broker's own state
)

// Copy is a fact as one holder knows it.
type Copy struct {
	Holder Holder
	// Broker is the holder's ID, for HolderBroker.
	Broker string
	// Exists is false if the holder is not running or has no use for the fact.
	Exists bool
	// Value holds a single value or the members of a list. It is empty if the holder knows of none.
	Value []string
	// Stale reports whether the copy exists and differs from ZooKeeper's.
	Stale bool
}

// Fact is a piece of metadata that ZooKeeper stores and that others keep a copy of.
type Fact struct {
	stored func(doc *trace.Document) []string
	// cached is nil if the controller cache has no separate copy.
	cached func(doc *trace.Document, cache state.ControllerContextPath) []string
	// local is called for running brokers. It is nil if brokers have no copy.
	local func(doc *trace.Document, broker string) Copy
	// owner, if set, is the only broker that has a copy.
	owner string
	// sources holds the parts of the state document that the copies are read from.
	sources []state.Node
}

// Copies returns the copies in the controller cache, in ZooKeeper and on the given brokers, in that
// order. A fact has the same number of copies in every state.
func (f Fact) Copies(doc *trace.Document, brokers []string) []Copy {
	var copies []Copy
	if f.cached != nil {
		cached := Copy{Holder: HolderCache}
		if controller := PrimaryController(doc); controller != "" {
			cached.Exists, cached.Value = true, f.cached(doc, state.Context(controller))
		}
		copies = append(copies, cached)
	}
	stored := f.stored(doc)
	copies = append(copies, Copy{Holder: HolderZooKeeper, Exists: true, Value: stored})
	for _, broker := range brokers {
		if f.local == nil || f.owner != "" && broker != f.owner {
			continue
		}
		local := Copy{Holder: HolderBroker}
		if IsUp(doc, broker) {
			local = f.local(doc, broker)
		}
		local.Broker = broker
		copies = append(copies, local)
	}
	for i, c := range copies {
		copies[i].Stale = c.Exists && !slices.Equal(c.Value, stored)
	}
	return copies
}

// IsAffectedBy reports whether an event may have changed the value of a copy.
func (f Fact) IsAffectedBy(event *trace.Event) bool {
	return slices.ContainsFunc(event.Diff, func(diff trace.Diff) bool {
		return slices.ContainsFunc(f.sources, func(source state.Node) bool { return source.Matches(diff.Path) })
	})
}

var anyBroker, anyCache = state.Broker(state.Any), state.Context(state.Any)

// BrokerEpochFact is the epoch of one broker, in decimal.
func BrokerEpochFact(broker string) Fact {
	czxid, own := state.Znode(zkdata.BrokerIDsPath+"/"+broker).Czxid(), state.Broker(broker).Epoch()
	return Fact{
		stored: func(doc *trace.Document) []string { return zxidValue(czxid.Get(doc)) },
		cached: func(doc *trace.Document, cache state.ControllerContextPath) []string {
			return zxidValue(cache.LiveBrokerEpoch(broker).Get(doc))
		},
		local:   func(doc *trace.Document, _ string) Copy { return brokerCopy(zxidValue(own.Get(doc)), true) },
		owner:   broker,
		sources: []state.Node{czxid.Node, anyCache.LiveBrokerEpoch(broker).Node, own.Node},
	}
}

// LiveBrokersFact is the set of registered brokers. A broker's copy is in its metadata cache.
func LiveBrokersFact() Fact {
	return Fact{
		stored: func(doc *trace.Document) []string { return union(children(doc, zkdata.BrokerIDsPath)) },
		cached: func(doc *trace.Document, cache state.ControllerContextPath) []string {
			return union(cache.LiveBrokers().Names(doc))
		},
		local: func(doc *trace.Document, broker string) Copy {
			return brokerCopy(slices.Sorted(maps.Keys(state.Broker(broker).Metadata().Brokers().Get(doc))), true)
		},
		sources: []state.Node{
			state.Znode(zkdata.BrokerIDsPath).Node, anyCache.LiveBrokers().Node, anyBroker.Metadata().Brokers().Node,
		},
	}
}

// LeaderFact is the leader of a partition such as "orders-0". A broker's copy is the one that its
// replica acts on or, if it has none, the one in its metadata cache.
func LeaderFact(partition string) Fact {
	return Fact{
		stored: func(doc *trace.Document) []string {
			stored, ok := StoredState(doc, partition)
			return brokerValue(stored.Leader, ok)
		},
		cached: func(doc *trace.Document, cache state.ControllerContextPath) []string {
			cached, ok := cache.Leadership(partition).Lookup(doc)
			return brokerValue(cached.Leader, ok)
		},
		local: func(doc *trace.Document, broker string) Copy {
			local := state.Broker(broker)
			if local.Logs().Has(doc, partition) || local.Replicas().Has(doc, partition) {
				return brokerCopy(brokerValue(local.Replica(partition).Leader().Lookup(doc)), true)
			}
			metadata, ok := local.Metadata().Partition(partition).Lookup(doc)
			return brokerCopy(brokerValue(metadata.Leader, ok), true)
		},
		sources: []state.Node{
			state.Znode(StateZnode(partition)).Node, anyCache.Leadership(partition).Node,
			anyBroker.Replica(partition).Leader().Node, anyBroker.Metadata().Partition(partition).Node,
		},
	}
}

// ConfigFact is one key in the dynamic config of an entity, such as "retention.ms" of the topic "orders".
// The value is empty if the key is not overridden. The controller plays no part in configs.
func ConfigFact(entityType, entity, key string) Fact {
	znode := zkdata.ConfigEntityPath(entityType, entity)
	return Fact{
		stored: func(doc *trace.Document) []string {
			config, _ := zkdata.DecodeConfig(znode, znodeData(doc, znode)) // malformed data overrides nothing
			return textValue(config[key])
		},
		local: func(doc *trace.Document, broker string) Copy {
			if !keepsConfig(doc, broker, entityType, entity, hostedTopics(doc, broker)) {
				return brokerCopy(nil, false)
			}
			return brokerCopy(textValue(state.Config(broker, entityType, entity).Get(doc)[key]), true)
		},
		sources: []state.Node{state.Znode(znode).Node, state.Config(state.Any, entityType, entity).Node},
	}
}

func brokerCopy(value []string, exists bool) Copy {
	return Copy{Holder: HolderBroker, Exists: exists, Value: value}
}

// textValue returns the Copy.Value of a text, which is empty if there is none.
func textValue(text string) []string {
	if text == "" {
		return nil
	}
	return []string{text}
}

// brokerValue returns the Copy.Value of a broker ID. A negative ID stands for no broker.
func brokerValue(id kafka.BrokerID, ok bool) []string {
	if !ok || id < 0 {
		return nil
	}
	return []string{id.String()}
}

// zxidValue returns the Copy.Value of a tagged zxid. It is empty until a broker has registered.
func zxidValue(zxid string) []string {
	decimal := state.DecimalZxid(zxid)
	if number, err := strconv.ParseInt(decimal, 10, 64); err != nil || number < 0 {
		return nil
	}
	return []string{decimal}
}
