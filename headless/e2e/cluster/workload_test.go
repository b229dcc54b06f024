//go:build slow

package cluster

// This file keeps Kafka's Java producer and franz-go's writing to real brokers, and checks that
// every acknowledged record can be read back. Both are idempotent and use acks=all.

import (
	"bufio"
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"controllerscope/headless/testkit/kafkatest"
)

const (
	workloadTopic      = "orders"
	workloadPartitions = 6
	workloadStreams    = 2 * workloadPartitions
)

// A workload has one stream per producer and partition. A record is the name of its stream and the
// Unix millisecond in which it was sent, such as "java-3 1700000000000".
type workload struct {
	t    *testing.T
	stop func()

	mu           sync.Mutex
	acknowledged []string
	newest       map[string]int64 // by stream
	failures     []string
}

func startWorkload(t *testing.T, k *kafkatest.Kafka, bootstrap string) *workload {
	ctx, cancel := context.WithCancel(t.Context())
	var producers sync.WaitGroup
	w := &workload{t: t, newest: map[string]int64{}, stop: func() { cancel(); producers.Wait() }}

	java := k.Java(ctx, "testdata/Producer.java", bootstrap, workloadTopic)
	out, err := java.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, java.Start())
	producers.Go(func() {
		for lines := bufio.NewScanner(out); lines.Scan(); {
			w.report(lines.Text())
		}
		_ = java.Wait() // It was killed.
	})
	client := newClient(t, bootstrap, kgo.RecordPartitioner(kgo.ManualPartitioner()))
	producers.Go(func() { w.produce(ctx, client) })
	return w
}

func (w *workload) produce(ctx context.Context, client *kgo.Client) {
	for ; ctx.Err() == nil; time.Sleep(20 * time.Millisecond) {
		for partition := range int32(workloadPartitions) {
			value := fmt.Sprintf("kgo-%d %d", partition, time.Now().UnixMilli())
			record := &kgo.Record{Topic: workloadTopic, Partition: partition, Value: []byte(value)}
			client.Produce(ctx, record, func(_ *kgo.Record, err error) {
				if err == nil {
					w.report(value)
				} else if ctx.Err() == nil {
					w.report("kgo failed: " + err.Error())
				}
			})
		}
	}
}

// report takes an acknowledged record or an error message.
func (w *workload) report(line string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	var stream string
	var sent int64
	if _, err := fmt.Sscan(line, &stream, &sent); err != nil {
		w.failures = append(w.failures, line)
		return
	}
	w.acknowledged, w.newest[stream] = append(w.acknowledged, line), sent
}

// awaitWritable waits until every stream has had a record acknowledged that was sent after the call.
func (w *workload) awaitWritable(after string) {
	w.t.Helper()
	start := time.Now()
	require.EventuallyWithT(w.t, func(t *assert.CollectT) {
		w.mu.Lock()
		defer w.mu.Unlock()
		assert.Len(t, w.newest, workloadStreams)
		for stream, sent := range w.newest {
			assert.Greater(t, sent, start.UnixMilli(), stream)
		}
	}, waitTimeout, 20*time.Millisecond, after)
	w.t.Logf("%s: every partition writable after %v", after, time.Since(start).Round(time.Millisecond))
}

// verify stops the producers and reads the topic as a member of a consumer group.
func (w *workload) verify(bootstrap string) {
	w.stop()
	w.mu.Lock()
	defer w.mu.Unlock()
	missing, seen := map[string]bool{}, map[string]bool{}
	for _, value := range w.acknowledged {
		missing[value] = true
	}
	ctx, cancel := context.WithTimeout(w.t.Context(), kafkatest.Timeout)
	defer cancel()
	consumer := newClient(w.t, bootstrap, kgo.ConsumerGroup("verifier"), kgo.ConsumeTopics(workloadTopic))
	defer consumer.Close()
	read := 0
	for len(missing) > 0 && ctx.Err() == nil {
		for _, record := range consumer.PollFetches(ctx).Records() {
			delete(missing, string(record.Value))
			seen[string(record.Value)] = true
			read++
		}
	}
	w.t.Logf("%d records acknowledged, %d missing, %d duplicated, %d failed",
		len(w.acknowledged), len(missing), read-len(seen), len(w.failures))
	assert.Zero(w.t, len(missing), "missing records")
	assert.Equal(w.t, len(seen), read, "duplicated records")
	assert.Empty(w.t, w.failures)
}
