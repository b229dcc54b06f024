package admin

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Topic names follow the rules of Kafka's Topic.validate and Topic.hasCollision.
func TestTopicNames(t *testing.T) {
	long := strings.Repeat("a", 250)
	for name, ok := range map[string]bool{
		"orders":   true,
		"a.b_c-D9": true,
		"":         false,
		".":        false,
		"..":       false,
		"a b":      false,
		"ü":        false,
		long:       false,
	} {
		require.Equal(t, ok, ValidateTopicName(name) == nil, "%q", name)
	}
	require.True(t, collides("a.b", "a_b"))
	require.False(t, collides("a.b", "a-b"))
}
