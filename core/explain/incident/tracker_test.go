package incident

import (
	"testing"

	"github.com/stretchr/testify/assert"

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
