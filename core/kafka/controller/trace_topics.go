package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
)

// This file traces topic creation, topic deletion and partition reassignment.

func (t *tracer) topicsChanged(added, deleted []string) {
	t.Read(t.cache.AllTopics().Path, state.Znode(zkdata.TopicsPath).Pzxid().Path)
	t.Emit(zkdata.TopicsPath, events.TopicsChanged{New: added, Deleted: deleted})
}

func (t *tracer) topicsRemoved(deleted []string) {
	t.emitIfChanged(zkdata.TopicsPath, events.TopicsRemoved{Topics: deleted})
}

func (t *tracer) topicsAssigned(created []kafka.TopicPartition) {
	t.emitIfChanged(zkdata.TopicsPath, events.AssignmentsCached{Partitions: created})
}

func (t *tracer) topicIDsCached() { t.emitIfChanged(zkdata.TopicsPath, events.TopicIdsCached{}) }

func (t *tracer) topicModified(topic string, added zkdata.TopicAssignment, deleting bool) {
	if t.Enabled() {
		t.Read(state.Znode(zkdata.TopicPath(topic)).Data().Path)
		t.Emit(zkdata.TopicPath(topic),
			events.TopicModified{Topic: topic, Added: sortedKeys(added.Partitions), QueuedForDeletion: deleting})
	}

}

func (t *tracer) partitionsAssigned(topic string, partitions []kafka.TopicPartition) {
	t.emitIfChanged(zkdata.TopicPath(topic), events.AssignmentsCached{Partitions: partitions})
}

func (t *tracer) deletionsLoaded(marked, ineligible []string) {
	t.Emit(zkdata.DeleteTopicsPath, events.DeletionsLoaded{Topics: marked, Ineligible: ineligible})
}

func (t *tracer) deletionRequested(known, unknown []string) {
	t.Read(state.Znode(zkdata.DeleteTopicsPath).Pzxid().Path, t.cache.AllTopics().Path)
	t.Emit(zkdata.DeleteTopicsPath, events.DeletionRequested{Topics: known, Unknown: unknown})
}

func (t *tracer) deletionQueued(ctx *controllerContext, requested []string) {
	if queued := filter(requested, ctx.isTopicQueuedUpForDeletion); len(queued) > 0 {
		t.Emit(zkdata.DeleteTopicsPath, events.DeletionQueued{Topics: queued})
	}
}

func (t *tracer) deletionStarted(topics []string) {
	t.emitIfChanged(zkdata.DeleteTopicsPath, events.DeletionStarted{Topics: topics})
}

func (t *tracer) deletionPaused(queued []string, reason events.PauseReason) {
	t.Emit(zkdata.DeleteTopicsPath, events.DeletionPaused{Topics: queued, Reason: reason})
}

func (t *tracer) deletionResumed(queued []string) {
	t.Emit(zkdata.DeleteTopicsPath, events.DeletionResumed{Topics: queued})
}

func (t *tracer) deletionCompleted(topic string) {
	t.Emit(zkdata.TopicPath(topic), events.DeletionCompleted{Topic: topic})
}

func (t *tracer) reassignmentAccepted(tp kafka.TopicPartition, a kafka.ReplicaAssignment) {
	t.Emit(tp.String(), events.ReassignmentAccepted{Assignment: assignmentValue(a)})
}

func (t *tracer) reassignmentStarted(tp kafka.TopicPartition) {
	t.emitIfChanged(tp.String(), events.ReassignmentStarted{})
}

func (t *tracer) reassignmentChecked(tp kafka.TopicPartition, a kafka.ReplicaAssignment, complete bool) {
	t.Emit(tp.String(), events.ReassignmentChecked{Complete: complete, Assignment: assignmentValue(a)})
}

func (t *tracer) leaderEpochIncremented(tp kafka.TopicPartition, epoch int32) {
	t.Emit(tp.String(), events.LeaderEpochIncremented{LeaderEpoch: epoch})
}

func (t *tracer) reassignmentTargetCached(tp kafka.TopicPartition, a kafka.ReplicaAssignment) {
	t.Emit(tp.String(), events.TargetAssignmentCached{Assignment: assignmentValue(a)})
}

func (t *tracer) reassignmentCompleted(tp kafka.TopicPartition, a kafka.ReplicaAssignment) {
	t.Emit(tp.String(), events.ReassignmentCompleted{Replicas: a.Replicas})
}

func (t *tracer) reassignmentFailed(tp kafka.TopicPartition, err error) {
	t.Emit(tp.String(), events.ReassignmentFailed{Failure: describe(err)})
}
