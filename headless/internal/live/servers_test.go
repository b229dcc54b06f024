//go:build slow

package live

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka/state"
)

func TestServingMajority(t *testing.T) {
	t.Parallel()
	for roles, want := range map[string]bool{
		"standalone":                               true,
		"follower leader stopped":                  true,
		"starting leader stopped":                  false, // the leader has not noticed yet
		"follower follower stopped":                false,
		"leader follower follower stopped stopped": true,
		"leader follower starting stopped stopped": false,
	} {
		var m serverMonitor
		for role := range strings.FieldsSeq(roles) {
			m.servers = append(m.servers, zkServer{role: state.ServerRole(role)})
		}
		assert.Equal(t, want, m.hasServingMajority(), roles)
	}
}
