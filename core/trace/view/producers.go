package view

import (
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// StallMS is the shortest wait for a write that is worth a mention. Every leader change causes a shorter one.
const StallMS = 1000

// Stall returns how long a producer's oldest pending record has waited at the virtual time nowMS, and
// whether that is at least StallMS.
func Stall(doc *trace.Document, producer string, nowMS int64) (ms int64, isStalled bool) {
	since, isPending := state.Producer(producer).WaitingSinceMS().Lookup(doc)
	return nowMS - since, isPending && nowMS-since >= StallMS
}

// RecordTotals holds a producer's counts for the whole run, as a reader would name them.
type RecordTotals struct {
	Acknowledged int64 // by a broker
	Sent         int64 // with acks=0, to which no broker responds
	Lost         int64 // of either kind, but not those that were deleted with their topic
	Deleted      int64 // with their topic
	Duplicated   int64
	Failed       int64
}

// Totals returns a producer's counts.
func Totals(doc *trace.Document, producer string) RecordTotals {
	p := state.Producer(producer)
	sent := p.Unconfirmed().Get(doc)
	return RecordTotals{
		Acknowledged: p.Acknowledged().Get(doc) - sent, Sent: sent,
		Lost: p.Lost().Get(doc) - p.Deleted().Get(doc), Deleted: p.Deleted().Get(doc),
		Duplicated: p.Duplicated().Get(doc), Failed: p.Failed().Get(doc),
	}
}

// SendsToReplacedLeader reports whether a producer has records for a broker that ZooKeeper no longer names as
// their partition's leader. Any of them may yet be lost.
func SendsToReplacedLeader(doc *trace.Document, producer string) bool {
	p := state.Producer(producer)
	leader, hasMetadata := p.Leader().Lookup(doc)
	stored, _ := StoredState(doc, p.Partition().Get(doc).String())
	return hasMetadata && leader >= 0 && leader != stored.Leader && (p.Running().Get(doc) || p.Pending().Get(doc) > 0)
}
