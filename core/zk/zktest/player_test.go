package zktest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk/zkmem"
)

// These tests check how the runner of ZooKeeper test cases imitates a client: path validation,
// stalled connections, and calls on a session that is not open.

func TestClientPathRules(t *testing.T) {
	for path, want := range map[string]bool{
		"":        false,
		"a":       false,
		"/":       true,
		"/a":      true,
		"/a/":     false,
		"//":      false,
		"/a//b":   false,
		"/.":      false,
		"/..":     false,
		"/a/.":    false,
		"/a/./b":  false,
		"/./x":    true,
		"/...":    true,
		"/.a":     true,
		"/a.":     true,
		"/\x00":   false,
		"/\x1f":   false,
		"/\x7f":   false,
		"/\u0085": false,
		"/\ue000": true,
		"/\uf000": false,
		"/\ufffd": false,
		"/\uffff": true,
		"/😀":      true,
		"/\xff":   false,
	} {
		assert.Equal(t, want, clientAcceptsPath(path, false), "%q", path)
	}
	assert.True(t, clientAcceptsPath("/a/", true), "a sequential prefix may end in a slash")
}

// TestStallAndAsync checks that a stalled client's requests are applied, that their responses are
// lost with the connection, and that missed notifications arrive after it reconnects.
func TestStallAndAsync(t *testing.T) {
	c := readCase(t, `
		{"session":"B","op":"open"},
		{"session":"B","op":"create","args":{"path":"~/a"}},
		{"session":"A","op":"get_w","args":{"path":"~/a","watch":"w"}},
		{"session":"A","op":"stall"},
		{"session":"A","op":"create","async":"h","args":{"path":"~/b"}},
		{"session":"B","op":"exists","args":{"path":"~/b"},"expect":{"exists":true}},
		{"session":"B","op":"set","args":{"path":"~/a","data":"1"}},
		{"session":"A","op":"cut"},
		{"session":"A","op":"await","args":{"handle":"h"},"expect":{"error":"ErrConnectionClosed"}},
		{"session":"A","op":"watch","args":{"watch":"w"},"expect":{"event":null,"closed":false}},
		{"session":"A","op":"get","args":{"path":"~/b"},"expect":{"error":"ErrNoServer"}},
		{"session":"A","op":"heal"},
		{"session":"A","op":"events","expect":{"events":[
			{"type":"NodeDataChanged","state":"SyncConnected","path":"~/a"}]}},
		{"session":"A","op":"watch","args":{"watch":"w"},"expect":{"closed":true}}`)
	o, err := ReplayOnStore(zkmem.New(zkmem.Options{}), c, "/base")
	require.NoError(t, err)
	assert.Empty(t, o.Differences)
	assert.Equal(t, 7, o.Checked)
}

// TestStepOnUnopenedSession covers a history whose open step was removed by Shrink.
func TestStepOnUnopenedSession(t *testing.T) {
	c := Case{Name: "short", Steps: []Step{{Session: "A", Op: "create", Args: Args{Path: "~/a"}}}}
	_, err := ReplayOnStore(zkmem.New(zkmem.Options{}), &c, "/base")
	assert.EqualError(t, err, "case short, step 1 (create): session A is not open")
}

func TestUnknownOperation(t *testing.T) {
	_, err := ReplayOnStore(zkmem.New(zkmem.Options{}), readCase(t, `{"session":"A","op":"craete"}`), "/base")
	assert.EqualError(t, err, `case n, step 2 (craete): unknown operation "craete"`)
}
