package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
)

// journal is the controller's env.Journal. The package's tests compare document and world after
// every note.
type journal struct {
	e   env.Env
	all env.Tracer
	id  string // the name of this process in the document: its broker id
}

func newJournal(e env.Env, id string) *journal { return &journal{e, env.Tracer{Sink: e}, id} }

func (j *journal) on() bool { return j.all.Enabled() }

func (j *journal) set(after any, path ...string) { j.all.Set(after, path...) }

func (j *journal) add(changes []env.Change) { j.all.Add(changes) }

func (j *journal) unset(path ...string) { j.all.Unset(path...) }

// note records one thing that happened, with the changes made since the last note.
func (j *journal) note(kind env.Kind, entity, key string, args ...env.Field) {
	j.all.Emit(kind, entity, key, env.IDs{}, nil, args)
}

// because is note for a decision: reads are the facts that it was made from.
func (j *journal) because(kind env.Kind, entity, key string, reads []env.Path, args ...env.Field) {
	j.all.Emit(kind, entity, key, env.IDs{}, reads, args)
}

// flush records pending changes under key; without any it says nothing.
func (j *journal) flush(entity, key string, args ...env.Field) {
	if j.all.Pending() {
		j.note(env.ContextUpdate, entity, key, args...)
	}
}

// event records what happens to an event of the queue. Who takes it out reads what was put there:
// the put is a cause.
func (j *journal) event(kind env.Kind, ev *queuedEvent, key string, args ...env.Field) {
	if !j.on() {
		return
	}
	name, ids := ev.event.name(), env.IDs{Event: ev.id}
	if ev.said[0].Value == nil {
		ev.said = [2]env.Field{env.Arg("event", name), env.Arg("id", ev.id)}
	}
	var some [4]env.Field
	all := append(append(some[:0], ev.said[:]...), args...)
	if kind == env.EventTake || kind == env.EventPreempt {
		j.all.Read("queue", j.id, ev.id)
	}
	j.all.Emit(kind, name, key, ids, nil, all)
}

// names are the arguments of notes that list brokers, partitions or replicas.

func brokerArg(name string, ids []kafka.BrokerID) env.Field { return env.Arg(name, env.Ints(ids)) }

func partitionArg(name string, tps []kafka.TopicPartition) env.Field {
	return env.Arg(name, partitionNames(tps))
}

// partitionArg is spelled out only if the note is kept: a failover names every partition.
func (j *journal) partitionArg(name string, tps []kafka.TopicPartition) env.Field {
	if !j.on() {
		return env.Field{}
	}
	return partitionArg(name, tps)
}

func replicaArg(name string, replicas []kafka.PartitionReplica) env.Field {
	names := make([]any, len(replicas))
	for i, r := range replicas {
		names[i] = r.String()
	}
	return env.Arg(name, names)
}

func partitionNames(tps []kafka.TopicPartition) []any {
	out := make([]any, len(tps))
	for i, tp := range tps {
		out[i] = tp.String()
	}
	return out
}
