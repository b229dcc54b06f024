package api

// These tests cover how the diagnose method sorts out its files.

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDiagnoseRecognizesFiles(t *testing.T) {
	read := func(name string) textFile {
		text, err := os.ReadFile("../../core/diagnosis/testdata/kafka-3.9/" + name)
		require.NoError(t, err)
		return textFile{name, string(text)}
	}
	tree, props := read("healthy/cluster.tree"), read("healthy/server.properties")
	failed, described := read("kraft-rollback/cluster.describe.txt"), read("healthy/cluster.describe.txt")

	response, err := New().diagnose(diagnoseRequest{Language: "en", Files: []textFile{failed, props, tree, described}})
	require.NoError(t, err)
	require.Equal(t, map[string]int{"properties": 1, "dump": 2, "describe": 3}, response.Used)
	// The risk is that the brokers advertise loopback addresses.
	require.Equal(t, "No problems found. 1 risk.", response.Illustration.Report.Headline)

	_, err = New().diagnose(diagnoseRequest{Language: "en", Files: []textFile{tree, tree}})
	require.ErrorContains(t, err, "second dump")
}
