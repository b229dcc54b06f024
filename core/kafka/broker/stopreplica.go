package broker

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file handles the controller's StopReplica request, which stops or deletes local replicas.

// HandleStopReplica stops fetching the requested partitions and deletes those marked for deletion.
// It mirrors KafkaApis.handleStopReplicaRequest and ReplicaManager.stopReplicas.
func (b *Broker) HandleStopReplica(r request.StopReplica) request.ControlResponse {
	response := request.ControlResponse{RequestKind: r.Kind()}
	if b.isBrokerEpochStale(r) {
		response.Error = kafka.STALE_BROKER_EPOCH
		return response
	}
	b.lock()
	defer b.unlock()
	if b.fenceStaleController(r) {
		response.Error = kafka.STALE_CONTROLLER_EPOCH
		return response
	}
	for _, x := range r.Partitions {
		response.Errors = append(response.Errors, request.PartitionError{TopicPartition: x.TopicPartition,
			Error: b.stopReplica(x)})
	}
	b.flushSessions()
	b.sendFetches()
	return response
}

// stopReplica handles one entry. It accepts unknown partitions, so that a log left on disk by an
// earlier process can be deleted.
func (b *Broker) stopReplica(x request.StopReplicaPartition) kafka.Error {
	p := b.partitions[x.TopicPartition]
	if err := validateStopReplica(x, p); err != kafka.NONE {
		b.traceStopRejection(x, p, err)
		return err
	}
	if p != nil {
		b.stopFetching(p)
	}
	if x.Delete {
		return b.deleteReplica(x.TopicPartition, p, b.stopReplicaEvent(x))
	}
	if b.trace.Enabled() {
		b.trace.Emit(x.TopicPartition.String(), b.stopReplicaEvent(x))
	}
	return kafka.NONE
}

// validateStopReplica requires a leader epoch that is strictly newer than the local one, or one of
// the sentinel values that bypass the check.
func validateStopReplica(x request.StopReplicaPartition, p *partition) kafka.Error {
	switch {
	case p == nil:
		return kafka.NONE
	case p.role == state.RoleOffline:
		return kafka.KAFKA_STORAGE_ERROR
	case x.LeaderEpoch == kafka.NoEpoch || x.LeaderEpoch == kafka.EpochDuringDelete || x.LeaderEpoch > p.leaderEpoch:
		return kafka.NONE
	}
	return kafka.FENCED_LEADER_EPOCH
}

// deleteReplica removes a partition and its log. It fails if the log's directory is offline. It
// mirrors ReplicaManager.stopPartitions.
func (b *Broker) deleteReplica(tp kafka.TopicPartition, p *partition, event events.Event) kafka.Error {
	name := tp.String()
	if l := b.disk.Logs[tp]; l != nil {
		if b.disk.Dirs[l.Dir].Offline {
			return kafka.KAFKA_STORAGE_ERROR
		}
		b.disk.remove(tp)
		b.trace.Stage(b.path.Log(name).Unset(), b.path.Tail(name).Unset())
		if !b.disk.HasTopic(tp.Topic) {
			b.setLogConfig(tp.Topic, nil)
		}
	}
	if p != nil {
		delete(b.partitions, tp)
		b.proposals.clear(tp)
		p.role = state.RoleIdle
		b.wakeFollowers(p)
		b.trace.Stage(b.path.Replica(name).Unset())
	}
	if b.trace.Enabled() {
		b.trace.Emit(name, event)
	}
	return kafka.NONE
}

// stopReplicaEvent returns the trace event for an accepted StopReplica entry. Call it before deleting
// the log, because it reports whether one exists.
func (b *Broker) stopReplicaEvent(x request.StopReplicaPartition) events.Event {
	switch {
	case b.disk.Logs[x.TopicPartition] == nil:
		return events.ReplicaNotFound{LeaderEpoch: x.LeaderEpoch}
	case x.Delete:
		return events.ReplicaDeleted{LeaderEpoch: x.LeaderEpoch}
	}
	return events.ReplicaStopped{LeaderEpoch: x.LeaderEpoch}
}

func (b *Broker) traceStopRejection(x request.StopReplicaPartition, p *partition, err kafka.Error) {
	if b.trace.Enabled() {
		b.trace.Read(b.path.Replica(x.TopicPartition.String()).LeaderEpoch().Path)
		b.trace.Emit(x.TopicPartition.String(), events.StopReplicaRejected{
			LeaderEpoch: x.LeaderEpoch, CurrentEpoch: p.leaderEpoch, Error: err,
		})
	}
}
