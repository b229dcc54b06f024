package kafkaplay

import (
	"flag"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/site/fidelity"
)

var update = flag.Bool("update", false, "rewrite the results that the Fidelity page publishes")

// row summarizes a replay for the Fidelity page.
func row(name string, r Report) fidelity.Row {
	out := fidelity.Row{
		Name: name, Passed: r.Passed(), Failed: r.Failed(), Inconclusive: r.Inconclusive(),
		Unordered: unordered[name] != "", Skipped: map[string]int{},
	}
	if steps := failing(r); len(steps) > 0 {
		out.FirstMismatch = steps[0]
	}
	for reason, n := range r.Skipped() {
		out.Skipped[string(reason)] = n
	}
	return out
}

// checkPublished fails if the published results are stale. It needs a row for each of the suite's
// recordings, so it does nothing when -run selected only some.
func checkPublished(t *testing.T, suite string, rows []fidelity.Row, recordings int) {
	t.Helper()
	if len(rows) == recordings && !t.Failed() {
		require.NoError(t, fidelity.Check("../../../..", suite, rows, *update))
	}
}

// TestUnsteadyRecordings pins and publishes the outcome of the recordings that are known not to
// replay in full. site/text/fidelity.yaml explains each of them.
func TestUnsteadyRecordings(t *testing.T) {
	files, err := filepath.Glob("testdata/divergent/*.json.gz")
	require.NoError(t, err)
	var rows []fidelity.Row
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".json.gz")
		report, err := Play(read(t, "divergent/"+name), Options{exact: true})
		require.NoError(t, err)
		rows = append(rows, row(name, report))
	}
	checkPublished(t, "kafka-unsteady", rows, len(files))
}

func TestEveryRecordingFolderIsPublished(t *testing.T) {
	files, err := filepath.Glob("testdata/*/*.json.gz")
	require.NoError(t, err)
	for _, file := range files {
		require.Contains(t, []string{"extended", "divergent"}, filepath.Base(filepath.Dir(file)),
			"%s would be missing from the Fidelity page", file)
	}
}
