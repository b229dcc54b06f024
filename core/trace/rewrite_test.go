package trace

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

func TestRewrittenEventsAreAValidTrace(t *testing.T) {
	a, b := state.Znode("/a").Data(), state.Znode("/b").Data()
	recorder := NewRecorder()
	for _, change := range []state.Change{
		a.Set("plain"), a.Set("secret 1"), b.Set("secret 1"), a.Set("secret 2"), a.Set("plain"), b.Unset(),
	} {
		recorder.Record(0, "zk", nil, env.TraceEvent{Data: events.RemoteSetData{}, Changes: state.Changes{change}})
	}
	original := recorder.Trace(Trace{})
	hide := func(diff Diff) any {
		if text, _ := diff.After.(string); strings.HasPrefix(text, "secret") {
			return "hidden"
		}
		return diff.After
	}

	rewriter, rewritten := NewRewriter(), &Trace{Initial: original.Initial}
	var changes [][2]any
	for _, event := range original.Events {
		event = rewriter.Rewrite(event, hide)
		rewritten.Events = append(rewritten.Events, event)
		changes = append(changes, [2]any{event.Diff[0].Before, event.Diff[0].After})
	}
	require.NoError(t, rewritten.Verify())
	assert.Equal(t, [][2]any{
		{nil, "plain"}, {"plain", "hidden"}, {nil, "hidden"},
		{"hidden", "hidden"}, {"hidden", "plain"}, {"hidden", nil},
	}, changes)
	assert.NoError(t, original.Verify(), "the original is unchanged")
}
