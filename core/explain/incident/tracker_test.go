package incident

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

// In real time, an outage can go on for a reason that the trace does not show.
func TestBriefMechanismDoesNotExplainLongIncident(t *testing.T) {
	for heldMS, want := range map[int64]Reason{1000: "", 5000: NeedsControl} {
		tracker := NewTracker(&trace.Trace{Events: []*trace.Event{{}, {TimeMS: heldMS}}})
		tracker.position = 0
		r := tracker.begin(Key{Kind: Outage, Subject: "t-0"}, tracker.Now())
		r.isLasting = true
		killed := Cause{{Reason: Command, Command: &trace.Event{}}}
		tracker.explain(r, killed.then(Link{Reason: NeedsControl}))
		tracker.position = 1
		tracker.unsettle()
		tracker.explain(r, killed)
		tracker.close(r, Moment{TimeMS: 19_000})
		assert.Equal(t, want, r.Decisive.Reason, heldMS)
	}
}

// In real time, the clock can tick between a response and its message.
func TestMessageExplainsLatestRefusalOnly(t *testing.T) {
	tracker := NewTracker(&trace.Trace{Events: []*trace.Event{
		{Index: 0, Entity: "t", Data: events.AdminResponseReceived{Resource: "t", Error: "INVALID_CONFIG"}},
		{Index: 1, Entity: "t", Data: events.AdminResponseReceived{Resource: "t", Error: "INVALID_PARTITIONS"}},
		{Index: 2, Entity: "t", Data: events.AdminErrorExplained{Message: "too few"}, TimeMS: 1},
	}})
	for range 3 {
		require.NotNil(t, tracker.Next())
	}
	reasons := map[string]string{}
	for _, refusal := range tracker.Since(-1) {
		reasons[refusal.Error] = refusal.Decisive.Name
	}
	assert.Equal(t, map[string]string{"INVALID_CONFIG": "INVALID_CONFIG", "INVALID_PARTITIONS": "too few"}, reasons)
}
