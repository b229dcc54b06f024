package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
)

// This file traces topic creation, topic deletion and partition reassignment.

func (t *tracer) topicsChanged(added, deleted []string) {
	t.emitDecision(env.ContextUpdate, zkdata.TopicsPath, "topics.changed",
		[]env.Path{env.NewPath("ctx", t.id, "allTopics"), env.NewPath("zk", zkdata.TopicsPath, "pzxid")},
		env.Arg("new", env.Strings(added)),
		env.Arg("deleted", env.Strings(deleted)))
}

func (t *tracer) topicsRemoved(deleted []string) {
	t.emitIfChanged(zkdata.TopicsPath, "topics.removed", env.Arg("topics", env.Strings(deleted)))
}

func (t *tracer) topicsAssigned(created []kafka.TopicPartition) {
	if !t.enabled() {
		return
	}
	t.emitIfChanged(zkdata.TopicsPath, "topics.assigned", partitionArg("partitions", created))
}

func (t *tracer) topicIDsCached() {
	t.emitIfChanged(zkdata.TopicsPath, "topics.ids")
}

func (t *tracer) topicModified(topic string, added zkdata.TopicAssignment, deleting bool) {
	if !t.enabled() {
		return
	}
	t.emitDecision(env.ContextUpdate, zkdata.TopicPath(topic), "topics.modified",
		[]env.Path{env.NewPath("zk", zkdata.TopicPath(topic), "data")},
		env.Arg("topic", topic),
		env.Arg("added", env.Ints(sortedKeys(added.Partitions))),
		env.Arg("queuedForDeletion", deleting))
}

func (t *tracer) partitionsAssigned(topic string, partitions []kafka.TopicPartition) {
	if !t.enabled() {
		return
	}
	t.emitIfChanged(zkdata.TopicPath(topic), "topics.assigned",
		partitionArg("partitions", partitions))
}

func (t *tracer) deletionRequested(known, unknown []string) {
	t.emitDecision(env.ContextUpdate, zkdata.DeleteTopicsPath, "deletion.asked",
		[]env.Path{
			env.NewPath("zk", zkdata.DeleteTopicsPath, "pzxid"),
			env.NewPath("ctx", t.id, "allTopics"),
		},
		env.Arg("topics", env.Strings(known)),
		env.Arg("unknown", env.Strings(unknown)))
}

func (t *tracer) deletionQueued(known []string) {
	t.emit(env.ContextUpdate, zkdata.DeleteTopicsPath, "deletion.queue",
		env.Arg("topics", env.Strings(known)))
}

func (t *tracer) deletionsLoaded(marked, ineligible []string) {
	t.emit(env.ContextUpdate, zkdata.DeleteTopicsPath, "deletion.init",
		env.Arg("topics", env.Strings(marked)),
		env.Arg("ineligible", env.Strings(ineligible)))
}

func (t *tracer) deletionStarted(topics []string) {
	t.emitIfChanged(zkdata.DeleteTopicsPath, "deletion.start",
		env.Arg("topics", env.Strings(topics)))
}

func (t *tracer) deletionCompleted(topic string) {
	t.emit(env.ContextUpdate, zkdata.TopicPath(topic), "deletion.done", env.Arg("topic", topic))
}

func (t *tracer) deletionPaused(queued []string, reason string) {
	t.emit(env.ContextUpdate, zkdata.DeleteTopicsPath, "deletion.hold",
		env.Arg("topics", env.Strings(queued)),
		env.Arg("reason", reason))
}

func (t *tracer) deletionResumed(queued []string) {
	t.emit(env.ContextUpdate, zkdata.DeleteTopicsPath, "deletion.resume",
		env.Arg("topics", env.Strings(queued)))
}

func (t *tracer) reassignmentChecked(
	tp kafka.TopicPartition, a kafka.ReplicaAssignment, complete bool,
) {
	t.emit(env.ContextUpdate, tp.String(), "reassign.check",
		env.Arg("complete", complete),
		env.Arg("replicas", env.Ints(a.Replicas)),
		env.Arg("adding", env.Ints(a.Adding)),
		env.Arg("removing", env.Ints(a.Removing)))
}

func (t *tracer) reassignmentStarted(tp kafka.TopicPartition) {
	t.emitIfChanged(tp.String(), "reassign.begin")
}

func (t *tracer) leaderEpochIncremented(tp kafka.TopicPartition, epoch int32) {
	t.emit(env.ContextUpdate, tp.String(), "reassign.leaderEpoch",
		env.Arg("leaderEpoch", env.Int(epoch)))
}

func (t *tracer) reassignmentCompleted(tp kafka.TopicPartition, a kafka.ReplicaAssignment) {
	t.emit(env.ContextUpdate, tp.String(), "reassign.done",
		env.Arg("replicas", env.Ints(a.Replicas)))
}

func (t *tracer) reassignmentFailed(tp kafka.TopicPartition, err error) {
	t.emit(env.EventFail, tp.String(), "reassign.failed", env.Arg("error", err.Error()))
}

func (t *tracer) reassignmentAccepted(tp kafka.TopicPartition, a kafka.ReplicaAssignment) {
	t.emitAssignment("reassign.accept", tp, a)
}

func (t *tracer) reassignmentTargetCached(tp kafka.TopicPartition, a kafka.ReplicaAssignment) {
	t.emitAssignment("reassign.target", tp, a)
}

func (t *tracer) emitAssignment(key string, tp kafka.TopicPartition, a kafka.ReplicaAssignment) {
	t.emit(env.ContextUpdate, tp.String(), key,
		env.Arg("replicas", env.Ints(a.Replicas)),
		env.Arg("adding", env.Ints(a.Adding)),
		env.Arg("removing", env.Ints(a.Removing)))
}
