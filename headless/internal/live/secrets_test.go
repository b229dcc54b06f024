//go:build slow

package live

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/server"
)

// These tests check that passwords stay out of a real-time cluster's trace and logged errors.

// A password set through IncrementalAlterConfigs must take effect but be redacted from the trace.
func TestAlteredSecretsReachTheBrokerButNotTheTrace(t *testing.T) {
	t.Parallel()
	const key = "listener.name.plaintext.ssl.key.password"
	recording := &traceBuffer{}
	c := startCluster(t, Config{
		Brokers: []kafka.BrokerID{1},
		Props:   map[string]string{"password.encoder.secret": "CANARY"},
		Record:  func() (*Recorder, error) { return NewRecorder(recording, nil) },
	})

	roundTrip(t, c.Brokers()[0], request.IncrementalAlterConfigs{Resources: []request.AlterConfigs{{
		Type: "brokers", Name: "1",
		Ops: []request.ConfigOp{{Key: key, Value: "CANARY"}, {Key: "my.plugin", Value: "CANARY"}},
	}}})
	eventually(t, "the broker has the real password", func() (applied bool) {
		c.Brokers()[0].Inspect(func(s *server.Server) { applied = s.Levels().PerBroker[key] == "CANARY" })
		return applied
	})
	require.NoError(t, c.Stop())

	assert.Contains(t, recording.buffer.String(), key)
	for line := range strings.Lines(recording.buffer.String()) {
		assert.NotRegexp(t, "CANARY|encryptedPassword", line)
	}
}

func TestLoggedErrorsAreRedacted(t *testing.T) {
	t.Parallel()
	recording := &traceBuffer{}
	recorder, err := recording.newRecorder()
	require.NoError(t, err)
	p := newProcess("1", recorder)
	p.runCallback(cursor{thread: "1"}, func() {
		p.Trace(env.TraceEvent{Data: events.BrokerShutDown{Error: "cannot parse stored_key=CANARY"}})
	})
	recorder.Flush()
	logged := recording.buffer.String()
	assert.Contains(t, logged, "cannot parse")
	assert.NotContains(t, logged, "CANARY")
}
