//go:build slow

package render

// These tests cover the data of the home page.

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestHomeClusterMatchesItsIntroduction(t *testing.T) {
	data, err := testBuilder(t).home("en")
	require.NoError(t, err)
	require.Contains(t, data.Cluster.Preset.About, "Broker 0 is the controller, and it also receives")
	frame := data.Cluster.Opening.Scene.Still()
	require.NotNil(t, frame.Nodes[0].Controller)
	require.Equal(t, "broker:0", frame.Producers[0].Node)
}

func TestHomeAsksItsQuestionOnlyIfTheCourseAnswersIt(t *testing.T) {
	b := testBuilder(t)
	data, err := b.home("en")
	require.NoError(t, err)
	require.Equal(t, "lessons/17-lost-write/", data.Question.Href)

	b.lessons = b.lessons[:1]
	data, err = b.home("en")
	require.NoError(t, err)
	require.Nil(t, data.Question)
}
