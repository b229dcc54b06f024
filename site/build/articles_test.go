package main

import (
	"os"
	"path"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// This test covers the Articles page, which maps the articles that the course is based on to
// lessons and code.

// TestArticlesLinkToStepsAndCode checks that the Articles page links article sections to lesson
// steps, and Kafka classes to Go types.
func TestArticlesLinkToStepsAndCode(t *testing.T) {
	b := testBuilder(t)
	data, err := b.articles("en")
	require.NoError(t, err)
	require.Len(t, data.Articles, 5)
	// The lessons cover the first and last articles in full.
	for _, a := range []article{data.Articles[0], data.Articles[4]} {
		for _, section := range a.Sections {
			require.NotEmpty(t, section.Steps, "%s %s", a.ID, section.Heading)
		}
	}

	eventManager := data.ComponentGroups[0].Components[1]
	require.Equal(t, "ControllerEventManager", eventManager.Kafka)
	require.Equal(t, "core/kafka/controller", path.Dir(eventManager.File))
	source, err := os.ReadFile(filepath.Join("../..", eventManager.File))
	require.NoError(t, err)
	require.Contains(t, string(source), "type "+eventManager.Type+" ")

	_, err = b.findComponent("X", "core/kafka/controller noSuchType", "en")
	require.EqualError(t, err, "core/kafka/controller has no type noSuchType")
}
