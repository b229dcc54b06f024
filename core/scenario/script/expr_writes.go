// This file provides the paths writes[PARTITION], which say whether a producer can write. They are
// not in the state document, but are derived from the trace when an expression reads them.

package script

import (
	"slices"

	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka/state"
)

const writesRoot = "writes"

// writeStatus is the value of writes[PARTITION]. See availability.Status for the fields.
type writeStatus struct {
	OK          bool
	Delayed     bool
	Broker      int
	Reason      outageReason
	Outages     int // see availability.History.Outages
	DownMS      int64
	DownSeconds int64
}

// minISRField is a further field, for availability.LowestMinISR. It needs the state document, which is costly
// to reach at every event, so it is computed only for a path that names it.
const minISRField = "minIsr"

var (
	writeStatusType = state.TypeOf(writeStatus{})
	writesElemType  = &state.Type{Kind: state.StructKind, Members: slices.Concat(writeStatusType.Members,
		[]state.Member{{Name: minISRField, Type: intType}})}
)

type outageReason string

// Values implements state.Enum.
func (outageReason) Values() []string {
	return []string{
		availability.NoLeader, availability.LeaderDown, availability.LeaderPaused, availability.NotLeader,
		availability.StaleLeader, availability.StaleMetadata, availability.LogDirOffline, availability.MinISR,
		availability.LeaderUnregistered,
	}
}

// writes is a state document with one leaf writes[PARTITION] for each partition that has had a
// leader and has not been deleted, or that a stale leader still serves.
type writes struct {
	history  *availability.History
	doc      state.Reader // at the same event
	event    int
	snapshot bool // the history has no past, so the number and length of outages are unknown
}

func (w writes) Get(path ...string) any {
	if len(path) == 3 && path[2] == minISRField && w.history.At(path[1], w.event).IsPresent() {
		if size := availability.LowestMinISR(w.doc, path[1]); size > 0 {
			return int64(size)
		}
	}
	if len(path) != 2 {
		return nil
	}
	s := w.history.At(path[1], w.event)
	if !s.IsPresent() {
		return nil
	}
	seconds := (s.DownMS + 500) / 1000 // rounded as in the diagram
	fields := writeStatusType.Fields(writeStatus{
		s.Writable, s.Delayed, s.Broker, outageReason(s.Reason), w.history.Outages(path[1], w.event), s.DownMS, seconds,
	})
	if w.snapshot {
		fields = fields[:len(fields)-3] // those that need the past come last
	}
	return state.Record(fields).Sorted()
}

func (w writes) Has(path ...string) bool { return w.Count(path...) > 0 || w.Get(path...) != nil }

func (w writes) Count(path ...string) int {
	if len(path) != 1 {
		return 0
	}
	return w.history.Count(w.event).Existing
}

func (w writes) Names(path ...string) []string {
	return slices.DeleteFunc(w.history.Partitions(), func(partition string) bool {
		return len(path) != 1 || !w.history.At(partition, w.event).IsPresent()
	})
}
