package controller

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

// These tests and benchmarks check that the cost of a failover is linear in the number of
// partitions.

// manyPartitions starts three brokers with n partitions in ten topics. Tracing is off.
func manyPartitions(t testing.TB, n int) (*testCluster, *testBroker, *testBroker, *testBroker) {
	cluster := newTestCluster(t)
	cluster.tracingOff = true
	one, two, three := cluster.start(1), cluster.start(2), cluster.start(3)
	for topic := range 10 {
		var assignment [][]kafka.BrokerID
		for p := range n / 10 {
			first := kafka.BrokerID(p % 3)
			assignment = append(assignment, ids(first+1, (first+1)%3+1, (first+2)%3+1))
		}
		cluster.createTopic(fmt.Sprintf("t%d", topic), assignment...)
	}
	return cluster, one, two, three
}

func TestRequestsAreLinearInPartitions(t *testing.T) {
	count := func(n int) int {
		cluster, one, two, _ := manyPartitions(t, n)
		cluster.zkRequestCount = 0
		cluster.kill(one)
		require.True(t, two.controller.IsActive())
		require.Equal(t, n, two.controller.ctx.leadershipCount)
		return cluster.zkRequestCount
	}
	at300, at600, at1200 := count(300), count(600), count(1200)
	require.Equal(t, 2*(at600-at300), at1200-at600)
}

// BenchmarkFailover measures a failover in which a third of the partitions lose their leader.
func BenchmarkFailover(b *testing.B) {
	for _, n := range []int{1_000, 10_000, 100_000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			for range b.N {
				b.StopTimer()
				cluster, one, _, _ := manyPartitions(b, n)
				b.StartTimer()
				cluster.kill(one)
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/float64(n), "ns/partition")
		})
	}
}
