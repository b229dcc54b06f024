package admin

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Invalid kafka-reassign-partitions command lines must produce Kafka's messages.
func TestReassignOptions(t *testing.T) {
	for _, test := range []struct{ line, want string }{
		{
			"",
			"Command must include exactly one action: --generate, --execute, --verify, --cancel, --list",
		},
		{
			"--verify --list",
			"Command must include exactly one action: --generate, --execute, --verify, --cancel, --list",
		},
		{"--verify", "Please specify --bootstrap-server"},
		{"--verify --zookeeper x", `Missing required argument "[reassignment-json-file]"`},
		{
			"--list --bootstrap-server x --timeout 5",
			`Option "[timeout]" can't be used with action "[list]"`,
		},
		{"--list --zookeeper x", `Option "[zookeeper]" can't be used with action "[list]"`},
		{
			"--execute --zookeeper x --reassignment-json-file f --additional",
			`You must specify --bootstrap-server when using "[additional]"`,
		},
		{
			"--execute --bootstrap-server x --reassignment-json-file f --throttle much",
			"Cannot parse argument 'much' of option throttle",
		},
		{"--execute --bootstrap-server", "Option bootstrap-server requires an argument"},
		{"--force", "force is not a recognized option"},
	} {
		_, err := parseReassignOptions(strings.Fields(test.line))
		assert.EqualError(t, err, test.want, test.line)
	}
	o, err := parseReassignOptions(
		strings.Fields("--execute --bootstrap-server=x --reassignment-json-file f --throttle 1000"))
	require.NoError(t, err)
	assert.Equal(t, map[string]int64{"throttle": 1000, "replica-alter-log-dirs-throttle": -1,
		"timeout": 10000}, o.numbers)
	assert.Equal(t, "x", o.values["bootstrap-server"])
}
