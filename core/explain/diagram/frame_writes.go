package diagram

// This file shows whether producers can write to the partitions of a scene.

import (
	"strconv"

	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace/remote"
)

func (s *snapshot) writeStatuses() []Writes {
	if remote.IsOutdated(s.doc) {
		return nil
	}
	var all []Writes
	individual := s.writePartitions
	if len(s.writePartitions) > maxWriteStatuses {
		all = append(all, s.writesSummary())
		individual = namedOnly(s.writePartitions, s.show.Writes, maxWriteStatuses)
		if len(individual) == maxWriteStatuses {
			return all
		}
	}
	for _, partition := range individual {
		all = append(all, s.partitionWrites(partition))
	}
	return all
}

func (s *snapshot) partitionWrites(partition string) Writes {
	status := s.availability.At(partition, s.event)
	writes := Writes{ID: WritesPrefix + partition, Label: s.writesText("label", "name", partition), State: "failing"}
	if broker := strconv.Itoa(status.Broker); status.IsPresent() && s.nodeSet[broker] {
		writes.Node = processID(broker)
	}
	reason := s.format("reason.other")
	if s.has("reason." + status.Reason) {
		reason = s.format("reason." + status.Reason)
	}
	before := s.availability.At(partition, s.from)
	recovered := before.Exists && status.DownMS > 0 && (!before.Writable || before.DownMS != status.DownMS)
	length := func(ms int64) string { return s.text.ObservedDuration(ms, status.StartUnseen) }
	switch downMS := status.DownMS + s.nowMS - s.timeAt(s.event); {
	case status.Interruption() == availability.Waiting:
		writes.State, writes.Text = "delayed", s.writesText("delayed")
	case status.IsWritableForSome():
		writes.Text = s.writesText("partial")
	case !status.IsPresent():
		writes.Text = s.writesText("missing")
	case status.Writable && recovered && !state.RemoteBrokers.Exists(s.doc):
		writes.State, writes.Text = "recovered", s.writesText("recovered", "time", length(status.DownMS))
	case status.Writable:
		writes.State, writes.Text = "ok", s.writesText("ok")
	case downMS < pauseMS:
		writes.Text = s.writesText("failing", "reason", reason)
	default:
		writes.Text = s.writesText("failingFor", "time", length(downMS), "reason", reason)
	}
	return writes
}

func (s *snapshot) writesSummary() Writes {
	isFailing := func(partition string) bool { return !s.availability.At(partition, s.event).Writable }
	failing := len(keep(s.writePartitions, isFailing))
	writes := Writes{
		ID:    "writes:*",
		Label: s.writesText("label", "name", s.format("partitions", "count", len(s.writePartitions))),
		Text:  s.writesText("ok"),
		State: "ok",
	}
	if failing > 0 {
		writes.State, writes.Text = "failing", s.writesText("someFailing", "count", failing)
	}
	return writes
}

// writesText words a partition's status. Real-time brokers store no records, and those in other
// processes are out of sight, so there the text is about the leader rather than about writes.
func (s *snapshot) writesText(key string, args ...any) string {
	if s.isLive && s.has("leadership."+key) {
		return s.format("leadership."+key, args...)
	}
	return s.format("writes."+key, args...)
}
