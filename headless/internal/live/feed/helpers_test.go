//go:build slow

package feed

// This file runs real-time clusters whose feeds the tests read.

import (
	"bytes"
	"context"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	gozk "github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/trace"
	"controllerscope/headless/internal/live"
)

// lab stands for one process with its brokers and a reader of its feed.
type lab struct {
	*live.Cluster
	t    *testing.T
	feed *Feed
	last int // the sequence number of the last entry read
}

func startLab(t *testing.T, config live.Config, file io.Writer) *lab {
	t.Helper()
	feed, err := New(Options{Languages: []string{"en", "zh"}, Scenes: true})
	require.NoError(t, err)
	recorder, err := live.NewRecorder(file, "test")
	require.NoError(t, err)
	recorder.SetFollower(feed)
	config.Record = func() (*live.Recorder, error) { return recorder, nil }
	config.Props = map[string]string{
		"controlled.shutdown.enable":   "false",
		"auto.leader.rebalance.enable": "false",
		"replica.fetch.backoff.ms":     "20",
		"zookeeper.session.timeout.ms": "40000",
	}
	cluster, err := live.Open(config)
	require.NoError(t, err)
	t.Cleanup(func() { _ = cluster.Stop() })
	require.NoError(t, cluster.StartBrokers(t.Context(), config.Brokers...))
	return &lab{Cluster: cluster, t: t, feed: feed}
}

// startWithOrders starts brokers 0 (the controller), 1 and 2. Broker 1 leads orders-0.
func startWithOrders(t *testing.T, file io.Writer) *lab {
	l := startLab(t, live.Config{Brokers: []kafka.BrokerID{0, 1, 2}}, file)
	l.readUntil("Outcome")
	l.run("until idle\ntopic create orders [1,2,0]")
	l.readUntil("Partition orders-0 was created.")
	return l
}

// join starts a broker that shares nothing but ZooKeeper with l.
func (l *lab) join(id kafka.BrokerID) *lab {
	return startLab(l.t, live.Config{Brokers: []kafka.BrokerID{id}, ZK: l.ZooKeeper}, nil)
}

func (l *lab) run(script string) {
	l.t.Helper()
	require.NoError(l.t, l.Execute(l.t.Context(), script, "en", io.Discard))
}

// retell stops the cluster, and narrates the trace that it has written to file as a single burst.
func (l *lab) retell(file *bytes.Buffer) story {
	l.t.Helper()
	require.NoError(l.t, l.Stop())
	saved, err := trace.Read("file", file.Bytes())
	require.NoError(l.t, err)
	e := &edition{text: l.feed.editions["en"].text, history: newHistory()}
	e.begin(saved, true)
	e.narrate(saved, l.feed.started)
	return e.history.entries
}

type silentLogger struct{}

func (silentLogger) Printf(string, ...any) {}

func (l *lab) outsideClient() *gozk.Conn { return connect(l.t, l.ZooKeeper.Servers...) }

func connect(t *testing.T, servers ...string) *gozk.Conn {
	conn, _, err := gozk.Connect(servers, time.Minute, gozk.WithLogger(silentLogger{}))
	require.NoError(t, err)
	t.Cleanup(conn.Close)
	return conn
}

type story []Entry

// readUntil returns the unread entries up to the first that contains a phrase.
func (l *lab) readUntil(phrase string) (read story) {
	l.t.Helper()
	ctx, cancel := context.WithTimeout(l.t.Context(), 30*time.Second)
	defer cancel()
	for {
		entries, err := l.feed.Read(ctx, "en", l.last)
		require.NoError(l.t, err, "waiting for %q after:\n%s", phrase, read)
		l.last, read = entries[0].Sequence, append(read, entries[0])
		if strings.Contains(story(entries[:1]).String(), phrase) {
			return read
		}
	}
}

// readProblem reads up to the first problem whose title contains a phrase, and returns its text.
func (l *lab) readProblem(phrase string) string {
	l.t.Helper()
	for {
		for _, problem := range l.readUntil(phrase).end().Problems {
			if strings.Contains(problem.Title, phrase) {
				return strings.TrimSpace(problem.Cause + " " + problem.Text)
			}
		}
	}
}

func (s story) String() string {
	var lines []string
	for _, entry := range s {
		lines = append(lines, entry.Title)
		for _, problem := range entry.Problems {
			lines = append(lines, problem.Title, problem.Cause, problem.Text)
		}
		lines = append(lines, entry.Text...)
	}
	return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return line == "" }), "\n")
}

func (s story) end() Entry { return s[len(s)-1] }
