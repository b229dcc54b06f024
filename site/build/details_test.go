package main

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/locale"
	"controllerscope/core/sim"
)

func TestEveryViolationHasASentence(t *testing.T) {
	for _, lang := range lesson.Languages() {
		catalog, err := locale.Load(lang)
		require.NoError(t, err)
		for _, name := range sim.ViolationNames() {
			assert.True(t, catalog.Has("narration.violated."+name), "%s in %s", name, lang)
		}
	}
}
