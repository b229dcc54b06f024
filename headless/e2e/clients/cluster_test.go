//go:build slow

package clients

// This file starts the cluster that each test points its clients at.

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/server"
	"controllerscope/headless/internal/live"
)

// timeout bounds each test. It is less than clients take to give up on a retriable error.
const timeout = 50 * time.Second

// cluster has brokers 0, 1 and 2, of which 0 is the controller.
type cluster struct {
	*live.Cluster
	t   *testing.T
	ctx context.Context
}

// startCluster takes alternating names and values of broker properties.
func startCluster(t *testing.T, properties ...string) *cluster {
	config := live.Config{Brokers: []kafka.BrokerID{0, 1, 2}, Props: map[string]string{
		"auto.leader.rebalance.enable":         "false",
		"password.encoder.secret":              "secret",
		"replica.fetch.backoff.ms":             "20",
		"controlled.shutdown.max.retries":      "1",
		"controlled.shutdown.retry.backoff.ms": "0",
	}}
	for pair := range slices.Chunk(properties, 2) {
		config.Props[pair[0]] = pair[1]
	}
	opened, err := live.Open(config)
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, opened.Stop()) })
	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	t.Cleanup(cancel)
	c := &cluster{opened, t, ctx}
	require.NoError(t, c.StartBrokers(ctx, config.Brokers...))
	c.settle()
	return c
}

func (c *cluster) bootstrap() string { return c.BootstrapServers()[0] }

func (c *cluster) startBroker(id kafka.BrokerID) {
	if !slices.Contains(c.running(), id) {
		require.NoError(c.t, c.StartBrokers(c.t.Context(), id))
	}
	c.settle()
}

func (c *cluster) stopBroker(id kafka.BrokerID) {
	broker := c.Brokers()[id]
	broker.Stop()
	<-broker.Done()
	c.settle()
}

func (c *cluster) running() (ids []kafka.BrokerID) {
	for _, broker := range c.Brokers() {
		select {
		case <-broker.Done():
		default:
			ids = append(ids, broker.ID)
		}
	}
	return ids
}

func (c *cluster) eventually(check func(*assert.CollectT)) {
	c.t.Helper()
	require.EventuallyWithT(c.t, check, timeout, 10*time.Millisecond)
}

// settle waits until the running brokers have the same metadata, in which every replica that can
// be in sync is.
func (c *cluster) settle() {
	c.t.Helper()
	c.eventually(func(t *assert.CollectT) {
		running := c.running()
		views := make([][]any, len(running))
		for i, id := range running {
			c.Brokers()[id].Inspect(func(s *server.Server) {
				assert.Len(t, s.Broker().AliveBrokers(), len(running))
				for _, tp := range s.Broker().CachedPartitions() {
					p, _ := s.Broker().CachedPartition(tp)
					views[i] = append(views[i], tp, p.LeaderAndIsr, p.Replicas)
					hasLeader := p.Leader != kafka.NoLeader
					assert.Equal(t, hasLeader && slices.Contains(p.Replicas, id), slices.Contains(p.ISR, id))
					if hasLeader {
						assert.Subset(t, running, p.ISR)
					}
				}
			})
			assert.Equal(t, views[0], views[i])
		}
	})
}

func (c *cluster) client(options ...kgo.Opt) *kgo.Client {
	defaults := []kgo.Opt{kgo.SeedBrokers(c.bootstrap()), kgo.MetadataMinAge(10 * time.Millisecond)}
	client := must(kgo.NewClient(append(defaults, options...)...))
	c.t.Cleanup(client.Close)
	return client
}

// admin returns a new client each time, because franz-go caches metadata.
func (c *cluster) admin() *kadm.Client { return kadm.NewClient(c.client()) }

// createTopic creates a topic with one partition.
func (c *cluster) createTopic(name string, replicas ...int32) {
	request := kmsg.NewPtrCreateTopicsRequest()
	request.Topics = []kmsg.CreateTopicsRequestTopic{{Topic: name, NumPartitions: -1, ReplicationFactor: -1,
		ReplicaAssignment: []kmsg.CreateTopicsRequestTopicReplicaAssignment{{Replicas: replicas}}}}
	require.Zero(c.t, must(request.RequestWith(c.ctx, c.client())).Topics[0].ErrorCode)
	c.settle()
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
