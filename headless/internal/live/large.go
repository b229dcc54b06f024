package live

// This file turns tracing off in a cluster that is too large to narrate, and summarizes it instead.
// The size is taken from responses and requests before Kafka's code sees them, so that not even the
// first failover pays for tracing. Tracing stays off, because the state document cannot be rebuilt
// without reading every znode again.

import (
	"bytes"
	"fmt"
	"path"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

const (
	maxTracedPartitions = 1000
	summaryDelayMS      = 1000
	untracedInFlight    = 200
)

// clusterSize counts the partitions that the brokers have come across.
type clusterSize struct {
	topics map[string]int
	total  int
}

func (s *clusterSize) set(topic string, partitions int) {
	s.total += partitions - s.topics[topic]
	s.topics[topic] = partitions
	if partitions == 0 {
		delete(s.topics, topic)
	}
}

func (s *clusterSize) addCalls(ops []zk.Op, results []zk.Result) {
	for i, result := range results[:min(len(ops), len(results))] {
		switch op := ops[i]; {
		case result.Err != zk.OK:
		case op.Kind == zk.Multi:
			s.addCalls(op.Ops, result.Results)
		case op.Kind == zk.Children && op.Path == zkdata.TopicsPath:
			known := s.topics
			*s = clusterSize{topics: map[string]int{}}
			for _, topic := range result.Children {
				s.set(topic, max(1, known[topic]))
			}
		case path.Dir(op.Path) != zkdata.TopicsPath:
		case op.Kind == zk.Get:
			s.set(path.Base(op.Path), bytes.Count(result.Data, []byte("["))) // a list of replicas for each
		case op.Kind == zk.Delete:
			s.set(path.Base(op.Path), 0)
		}
	}
}

func (s *clusterSize) addRequest(r request.Request) {
	add := func(p kafka.TopicPartition) { s.set(p.Topic, max(s.topics[p.Topic], int(p.Partition)+1)) }
	switch r := r.(type) {
	case request.LeaderAndIsr:
		for _, p := range r.Partitions {
			add(p.TopicPartition)
		}
	case request.UpdateMetadata:
		for _, p := range r.Partitions {
			if p.Leader == kafka.LeaderDuringDelete {
				s.set(p.Topic, 0)
			} else {
				add(p.TopicPartition)
			}
		}
	}
}

// measure updates the size of the cluster, unless tracing is off or has to stay on.
func (r *Recorder) measure(update func(*clusterSize)) {
	if !r.tracing() || r.mustBeComplete() {
		return
	}
	r.mu.Lock()
	update(&r.size)
	partitions := r.size.total
	r.mu.Unlock()
	if partitions > maxTracedPartitions {
		r.stopTracing(Notice{Key: "tooLarge", Args: []any{"limit", maxTracedPartitions}})
	}
}

func (r *Recorder) stopTracing(reason Notice) {
	if !r.off.Swap(true) {
		r.announce(reason)
	}
}

// bulkInFlight implements zkreal.LiveOptions.BulkInFlight for a broker with the given properties. Kafka's default of
// 10 makes ZooKeeper commit in small groups, and only a trace would show that we use another.
func (r *Recorder) bulkInFlight(props map[string]string) int {
	if _, isSet := props["zookeeper.max.in.flight.requests"]; isSet || r.tracing() {
		return 0
	}
	return untracedInFlight
}

// summarizeAfter schedules a summary if an untraced broker sends or receives new metadata. The caller
// must hold the lock.
func (b *Broker) summarizeAfter(r request.Request) {
	update, ok := r.(request.UpdateMetadata)
	if !ok || b.recorder == nil || b.Tracing() || update.ControllerEpoch < b.summary.ControllerEpoch {
		return
	}
	if !b.summary.due {
		b.After(env.Timer{Name: "summary", MS: summaryDelayMS, Quiet: true, Periodic: true}, b.summarize)
	}
	b.summary = pendingSummary{Control: update.Control, brokers: update.LiveBrokers, due: true}
}

// pendingSummary is what a broker remembers of the latest UpdateMetadata request.
type pendingSummary struct {
	request.Control
	brokers []kafka.Broker
	due     bool
}

func (b *Broker) summarize() {
	b.summary.due = false
	var alive []kafka.BrokerID
	for _, broker := range b.summary.brokers {
		alive = append(alive, broker.ID)
	}
	slices.Sort(alive)
	key := "summary"
	total, offline, underReplicated := b.server.Broker().CountCachedPartitions()
	if total == 0 { // they have yet to arrive, or this is a controller-only node
		key = "summary.brokers"
	}
	b.recorder.announceSummary(Notice{Key: key, Args: []any{
		"controller", b.summary.ControllerID, "epoch", b.summary.ControllerEpoch, "brokers", alive,
		"partitions", total, "offline", offline, "underReplicated", underReplicated,
	}})
}

// announceSummary skips a summary that another broker has just given.
func (r *Recorder) announceSummary(summary Notice) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if text := fmt.Sprint(summary); text != r.lastSummary {
		r.lastSummary = text
		r.queueNotice(summary)
	}
}
