package diagram

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// A restarted broker can get a lower session ID, from another server of the ensemble.
func TestInitialSessionsAreOrderedByStateNotID(t *testing.T) {
	current, expiring, expired := state.TagSession(1), state.TagSession(2), state.TagSession(3)
	recorder := trace.NewRecorder()
	recorder.Begin(
		state.Session(current).Client().Set("0"), state.Session(current).State().Set(state.SessionConnected),
		state.Session(expiring).Client().Set("0"), state.Session(expiring).ExpiresAtMS().Set(18_000),
		state.Session(expired).Client().Set("0"), state.Session(expired).State().Set(state.SessionExpired),
	)
	x := newIndexer(recorder.Trace(trace.Trace{}), recorder.Doc())
	assert.Equal(t, []string{expired, expiring, current}, x.sessions["0"])
}
