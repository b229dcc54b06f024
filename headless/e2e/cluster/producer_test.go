//go:build slow

package cluster

// This file tests what the log says about producers. Package clients tests what they see.

import (
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
)

func TestLogExplainsRejectedProducerOnce(t *testing.T) {
	t.Parallel()
	p := startProcess(t, "cluster", "--zk-listen", "127.0.0.1:0")
	banner := regexp.MustCompile(`Bootstrap servers: +(\S+?),`)
	eventually(t, "the banner", func() bool { return banner.MatchString(p.stdout()) })
	producer, err := kgo.NewClient(kgo.SeedBrokers(banner.FindStringSubmatch(p.stdout())[1]),
		kgo.AllowAutoTopicCreation(), kgo.DefaultProduceTopic("orders"))
	require.NoError(t, err)
	defer producer.Close()
	for range 5 {
		require.ErrorIs(t, producer.ProduceSync(t.Context(), kgo.StringRecord("a")).FirstErr(), kerr.PolicyViolation)
	}
	p.signal(syscall.SIGTERM)
	p.wait()
	require.Equal(t, 1, strings.Count(p.stdout(), "Rejected a producer: these brokers store no records"), p.stdout())
}

func TestLogExplainsProducerWithoutTopic(t *testing.T) {
	t.Parallel()
	p := onFreePorts(t, "", "--props", "auto.create.topics.enable=false")
	producer := newClient(t, p.awaitMatch(`Bootstrap servers: +(\S+?),`), kgo.AllowAutoTopicCreation())
	producer.Produce(t.Context(), &kgo.Record{Topic: "orders"}, nil)
	p.awaitMatch(`(A client asks for a topic that does not exist)`)
}
