// Package remote tells what the trace of a real-time cluster knows about the world outside its own
// process. A simulation records everything, but a real-time trace knows other brokers and clients
// only through what it reads from ZooKeeper.
package remote

import (
	"slices"

	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
)

// UnknownZxid is the czxid and mzxid of a znode that is known to exist but has not been read.
const UnknownZxid = "unknown"

// Client stands for every Kafka client in another process, in the name of a channel.
const Client = "client"

// IsLive reports whether doc describes a real-time cluster.
func IsLive(doc *trace.Document) bool { return state.Live.Exists(doc) }

// IsBroker reports whether a broker runs, or last ran, in another process.
func IsBroker(doc *trace.Document, broker string) bool { return state.RemoteBrokers.Has(doc, broker) }

// IsElsewhere reports whether a broker belongs to another process, even if it has never been seen.
func IsElsewhere(doc *trace.Document, broker string) bool {
	return IsLive(doc) && (IsBroker(doc, broker) || !state.Brokers.Has(doc, broker))
}

// IsRegistered reports whether a broker was last known to be registered in ZooKeeper.
func IsRegistered(doc *trace.Document, broker string) bool {
	return state.Znodes.Has(doc, zkdata.BrokerIDsPath+"/"+broker)
}

// Witnesses returns the brokers in this process that are running and in contact with ZooKeeper.
func Witnesses(doc *trace.Document) []string {
	var brokers []string
	for _, id := range state.Sessions.Names(doc) {
		session := state.Session(id)
		broker := session.Client().Get(doc)
		if state.Broker(broker).Up().Get(doc) && session.State().Get(doc) == state.SessionConnected &&
			!session.ExpiresAtMS().Exists(doc) {
			brokers = append(brokers, broker)
		}
	}
	slices.Sort(brokers)
	return brokers
}

// IsUnchecked reports whether the znodes may be older than the state of the brokers in this process.
// Comparing the two would then show problems that never existed.
func IsUnchecked(doc *trace.Document) bool { return state.UncheckedSinceMS.Exists(doc) }

// IsOutdated reports whether brokers or partitions may have changed, with no way to find out.
func IsOutdated(doc *trace.Document) bool {
	return state.RemoteBrokers.Exists(doc) && state.Unverified.Get(doc) || state.TopicsUnread.Get(doc)
}

// IsLongGap reports whether the znodes have been unchecked for so long that a problem may have begun or ended
// unseen. sinceMS is the value of state.UncheckedSinceMS.
func IsLongGap(sinceMS, nowMS int64) bool { return nowMS-sinceMS > 2000 }
