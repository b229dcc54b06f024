package zkmem

import (
	"fmt"
	"testing"

	"controllerscope/core/zk"
)

// This file benchmarks writes to a tree with Kafka's znode layout.

// walkKafkaTree visits, parents first, the znodes of a cluster with the given total number of
// partitions, three per topic.
func walkKafkaTree(partitions int, visit func(path string, data []byte)) {
	state := []byte(`{"controller_epoch":1,"leader":1,"version":1,"leader_epoch":0,"isr":[1,2,3]}`)
	for _, p := range []string{"/brokers", "/brokers/topics", "/config", "/config/topics"} {
		visit(p, nil)
	}
	for t := range partitions / 3 {
		topic := fmt.Sprintf("/brokers/topics/topic-%06d", t)
		visit(topic, []byte(`{"version":2,"partitions":{"0":[1,2,3],"1":[2,3,1],"2":[3,1,2]},`+
			`"adding_replicas":{},"removing_replicas":{}}`))
		visit(topic+"/partitions", nil)
		for p := range 3 {
			visit(fmt.Sprintf("%s/partitions/%d", topic, p), nil)
			visit(fmt.Sprintf("%s/partitions/%d/state", topic, p), state)
		}
		visit(fmt.Sprintf("/config/topics/topic-%06d", t), []byte(`{"version":1,"config":{}}`))
	}
}

func newKafkaStore(partitions int) (*Store, zk.SessionID, []string) {
	s := New(Options{})
	id, _, _, _ := s.Open(0, 10_000)
	var paths []string
	walkKafkaTree(partitions, func(path string, data []byte) {
		r, _, _ := s.Apply(0, id, zk.Op{Kind: zk.Create, Path: path, Data: data})
		if r.Err != zk.OK {
			panic(r.Err)
		}
		paths = append(paths, path)
	})
	return s, id, paths
}

// strideIndexes returns a generator of non-consecutive indexes in [0, n).
func strideIndexes(n int) func() int {
	at := 0
	return func() int {
		at = (at + 7_368_787) % n
		return at
	}
}

// BenchmarkMulti measures the time per setData in a multi of 100.
func BenchmarkMulti(b *testing.B) {
	s, id, paths := newKafkaStore(3000)
	next := strideIndexes(len(paths))
	for b.Loop() {
		op := zk.Op{Kind: zk.Multi, Ops: make([]zk.Op, 100)}
		for i := range op.Ops {
			op.Ops[i] = zk.Op{Kind: zk.Set, Path: paths[next()], Version: -1}
		}
		_, _, _ = s.Apply(1, id, op)
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/100, "ns/set")
}
