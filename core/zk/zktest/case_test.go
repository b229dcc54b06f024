package zktest

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests cover the JSON files that hold ZooKeeper test cases.

// readCase parses a case that opens session A and continues with steps.
func readCase(t *testing.T, steps string) *Case {
	cases, err := Read([]byte(`{"cases":[{"name":"n","steps":[{"session":"A","op":"open"},` + steps + `]}]}`))
	require.NoError(t, err)
	return &cases[0]
}

func TestMisspelledArgumentIsRejected(t *testing.T) {
	_, err := Read([]byte(`{"cases":[{"steps":[{"op":"set","args":{"verison":1}}]}]}`))
	assert.ErrorContains(t, err, `unknown field "verison"`)
}

func TestCaseJSONRoundTrip(t *testing.T) {
	for _, c := range Cases() {
		again, err := Read([]byte(`{"cases":[` + c.JSON() + `]}`))
		require.NoError(t, err, c.Name)
		assert.Equal(t, []Case{c}, again)
	}
}
