package zktest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk/zkmem"
)

// These tests cover recording and replaying ZooKeeper test cases, and the reporting of mismatches.

// TestWrongExpectationIsReported checks that replaying a case reports the step and field of each
// mismatch.
func TestWrongExpectationIsReported(t *testing.T) {
	c := readCase(t, `
		{"session":"A","op":"create","args":{"path":"~/a","data":"x"},"expect":{"error":null,"path":"~/b"}},
		{"session":"A","op":"exists","args":{"path":"~/a"},"expect":{"stat":{"czxid":2,"mzxid":2,"pzxid":2,"version":1,
			"cversion":0,"aversion":0,"ephemeralOwner":0,"dataLength":1,"numChildren":0}}},
		{"session":"A","op":"get_w","args":{"path":"~/a","watch":"w"}},
		{"session":"A","op":"delete","args":{"path":"~/a"}},
		{"session":"A","op":"events","expect":{"events":[{"type":"Session","state":"HasSession"},
			{"type":"NodeCreated","state":"SyncConnected","path":"~/a"}]}},
		{"session":"A","op":"state","expect":{"state":"HasSession"}}`)
	o, err := ReplayOnStore(zkmem.New(zkmem.Options{}), c, "/base")
	require.NoError(t, err)
	var got []string
	for _, d := range o.Differences {
		got = append(got, d.String())
	}
	assert.Equal(t, []string{
		`case n, step 2 (create), path: want "~/b", got "~/a"`,
		`case n, step 3 (exists), stat.version: want 1, got 0`,
		`case n, step 6 (events), events[0].type: want "NodeCreated", got "NodeDeleted"`,
	}, got)
	assert.Equal(t, 2, o.Skipped, "the HasSession event and the state step are client-only")
}

// TestRecordRoundTrip checks that a recorded history can be saved, read back and replayed.
func TestRecordRoundTrip(t *testing.T) {
	seed := Seed(7)
	c := Random(&seed, "recorded", 60)
	p, err := NewPlayer(zkmem.New(zkmem.Options{}), "/base")
	require.NoError(t, err)
	require.NoError(t, Record(&c, p))
	again, err := Read([]byte(`{"cases":[` + c.JSON() + `]}`))
	require.NoError(t, err)
	require.Equal(t, []Case{c}, again)
	o, err := ReplayOnStore(zkmem.New(zkmem.Options{}), &c, "/other")
	require.NoError(t, err)
	assert.Empty(t, o.Differences)
	assert.Greater(t, o.Checked, 60)
}
