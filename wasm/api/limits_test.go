package api

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestSessionEndsAtTheEventLimit(t *testing.T) {
	t.Parallel()
	const limit = 3000
	p := openPage(t, "")
	p.api.maxEvents = limit
	p.call("load", loadRequest{Script: sandboxScript, Seed: 1, OmitTrace: true})
	act := func(base int, command string) *actResponse {
		response, err := decode[actResponse](p.call("act", actRequest{Base: base, Command: command}))
		require.NoError(t, err)
		return response
	}

	full := act(p.last(), "play 10h")
	assert.True(t, full.Full)
	assert.InDelta(t, limit, full.EventCount, 50, "the command stops halfway")
	p.narrate()

	assert.Equal(t, full.runResponse, act(p.last(), "broker crash 0").runResponse, "nothing more can be added")
	assert.False(t, act(limit/2, "broker crash 0").Full, "an earlier moment has room")

	reload := loadRequest{Script: full.Inputs.Script, Seed: 1, OmitTrace: true}
	reloaded, err := decode[runResponse](p.call("load", reload))
	require.NoError(t, err)
	assert.Equal(t, full.runResponse, *reloaded)
}

func TestLargeTopicsAreRefused(t *testing.T) {
	t.Parallel()
	const tool = "kafka-topics --bootstrap-server localhost:9092 "
	p := openPage(t, sandboxScript)
	for _, command := range []string{
		"topic create x 10000x3",
		"topic create x 5000x1 5000x1",
		tool + "--create --topic x --partitions 10000",
		tool + "--alter --topic orders --partitions=10000",
		tool + "--create --topic x --replica-assignment 0" + strings.Repeat(",0", 9999) +
			" --config cleanup.policy=compact,delete",
	} {
		assert.Regexp(t, "10000 partitions .* limit is 1000.*controllerscope run -f",
			call(t, p.api, "act", actRequest{Base: p.last(), Command: command}).Error, command)
	}
	for _, request := range []loadRequest{
		{Script: "topic create x 10000x3"}, {Setup: "topic create x 10000x3"}, {Script: "cluster num.partitions=10000"},
	} {
		assert.Contains(t, call(t, p.api, "load", request).Error, "limit is 1000", request)
	}
	p.call("act", actRequest{Base: p.last(), Command: tool + "--create --topic 2026 --config retention.ms=60000"})
	p.call("act", actRequest{Base: p.last(), Command: "topic create x 200x3"})
}
