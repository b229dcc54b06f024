//go:build slow

package live

import (
	"fmt"
	"io"
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/server"
	"controllerscope/headless/internal/live/livetrace"
	"controllerscope/headless/testkit/memtest"
)

// These tests check that a real-time cluster and its trace recorder use bounded memory when topics
// are repeatedly created and deleted, or a request asks for too many partitions.

// Creating and deleting topics must not grow the heap, whether or not names are reused.
func TestTopicChurnDoesNotLeak(t *testing.T) {
	if testing.Short() {
		t.Skip("creates and deletes hundreds of topics")
	}
	for _, record := range []bool{false, true} {
		for _, distinct := range []bool{false, true} {
			t.Run(fmt.Sprintf("record=%t,distinct=%t", record, distinct), func(t *testing.T) {
				testTopicChurn(t, record, distinct)
			})
		}
	}
}

func testTopicChurn(t *testing.T, record, distinct bool) {
	config := Config{
		Brokers: []kafka.BrokerID{1, 2},
		Props:   map[string]string{"controlled.shutdown.enable": "false"},
	}
	const limit = 1500 // bytes per cycle; keeping only the ten partition states costs 2,600
	if record {
		config.Record = func() (*Recorder, error) { return NewRecorder(io.Discard, "test") }
	}
	c := startCluster(t, config)

	// The heap is sampled over several cycles at each end, and the minimum counts, because requests
	// may still be in flight during any one sample.
	const warmup, samples, cycles = 10, 5, 80
	before, after := math.MaxInt, math.MaxInt
	topic := request.NewTopic{Name: "t", NumPartitions: -1, ReplicationFactor: -1,
		Assignment: slices.Repeat([][]kafka.BrokerID{{1, 2}, {2, 1}}, 5)}
	for i := -warmup; i < cycles+samples; i++ {
		if distinct {
			topic.Name = fmt.Sprint("t", i)
		}
		createAndDelete(t, c.Controller(), topic)
		c.Recorder.Flush()
		if i >= cycles {
			after = min(after, retainedHeap(c.Recorder))
		} else if i >= 0 && i < samples {
			before = min(before, retainedHeap(c.Recorder))
		}
	}
	t.Logf("heap growth: %d bytes per cycle", (after-before)/cycles)
	require.Less(t, (after-before)/cycles, limit)
}

func createAndDelete(t *testing.T, controller *Broker, topic request.NewTopic) {
	for _, r := range []request.Request{
		request.CreateTopics{Topics: []request.NewTopic{topic}},
		request.DeleteTopics{Topics: []string{topic.Name}},
	} {
		require.Equal(t, kafka.NONE, roundTrip(t, controller, r).(request.TopicResponse).Topics[0].Error)
		eventually(t, r.Kind()+" takes effect", func() (done bool) {
			controller.Inspect(func(s *server.Server) {
				done = s.Broker().HasTopic(topic.Name) == (r.Kind() == "CreateTopics") &&
					!s.Controller().IsQueuedUpForDeletion(topic.Name)
			})
			return done
		})
	}
}

// retainedHeap returns the size of the live heap after compacting the recorder's document.
func retainedHeap(r *Recorder) int {
	r.inspect(func(a *livetrace.Assembler) { a.Doc().Compact(math.MaxInt) })
	return memtest.LiveHeap()
}

// A partition count takes four bytes to send, however large it is.
func TestHugePartitionCountIsRejected(t *testing.T) {
	t.Parallel()
	c, _ := start(t, 1, 2, 3)
	createTopic(t, c)
	for _, r := range []request.Request{
		request.CreateTopics{Topics: []request.NewTopic{{Name: "u", NumPartitions: math.MaxInt32,
			ReplicationFactor: 1}}},
		request.CreatePartitions{Topics: []request.NewPartitions{{Name: "t", Count: math.MaxInt32}}},
	} {
		response := roundTrip(t, c.Controller(), r).(request.TopicResponse)
		require.Equal(t, kafka.INVALID_PARTITIONS, response.Topics[0].Error, r.Kind())
	}
}
