package render

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
)

// This test covers the presets, the ready-made clusters that the Sandbox page offers.

// TestPresetsRun checks that every sandbox preset runs without error and is described in every
// language.
func TestPresetsRun(t *testing.T) {
	var presets []preset
	for _, lang := range lesson.Languages() {
		data, err := testBuilder(t).sandbox(lang)
		require.NoError(t, err)
		presets = data.Presets
		require.NotEmpty(t, presets)
		for _, p := range presets {
			require.NotEmpty(t, p.Title, "%s (%s)", p.ID, lang)
			require.NotEmpty(t, p.About, "%s (%s)", p.ID, lang)
		}
	}
	for _, p := range presets {
		t.Run(p.ID, func(t *testing.T) {
			_, _, err := p.run()
			require.NoError(t, err)
		})
	}
}
