package scenario

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// Every script command needs a unique name and exactly one implementation.
func TestRegistryIsWellFormed(t *testing.T) {
	assert.Equal(t, len(registry), len(commandsByName), "duplicate command name")
	for _, c := range registry {
		assert.ElementsMatch(t, []bool{true, false, false}, []bool{c.run != nil, c.request != nil, c.op != nil},
			"%s: set one of run, request and op", c.name)
	}
}
