package main

import (
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
)

// TestKafkaZnodesHaveTooltips checks that each znode shown in a lesson matches exactly one tooltip
// and that no tooltip is unused. A lesson may create a top-level tree of its own without tooltips.
func TestKafkaZnodesHaveTooltips(t *testing.T) {
	shown := map[string]bool{}
	for _, l := range testBuilder(t).lessons {
		for _, step := range l.steps {
			for _, znode := range step.cursor().Doc().Names("view", "row") {
				shown[znode] = true
			}
		}
	}
	for _, lang := range lesson.Languages() {
		tips, err := readTooltips("..", lang)
		require.NoError(t, err)
		used := map[string]bool{}
		for znode := range shown {
			matches, inKnownTree := 0, false
			for _, tip := range tips.Znodes {
				inKnownTree = inKnownTree || strings.HasPrefix(znode+"/", tip.Path+"/")
				if ok, _ := path.Match(tip.Path, znode); ok {
					require.NotEmpty(t, tip.Text, tip.Path)
					used[tip.Path] = true
					matches++
				}
			}
			if inKnownTree {
				require.Equal(t, 1, matches, "entries for %s in text/cards.yaml", znode)
			}
		}
		require.Len(t, used, len(tips.Znodes), "text/cards.yaml has unused entries")
	}
}
