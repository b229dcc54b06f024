package cases

import (
	"embed"
	"io/fs"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

//go:embed testdata
var testdata embed.FS

// TestScripts runs each script in testdata. Besides passing its own checks, a script must violate no invariant.
func TestScripts(t *testing.T) {
	files, err := fs.Glob(testdata, "testdata/*/*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		t.Run(strings.TrimPrefix(file, "testdata/"), func(t *testing.T) {
			text, err := testdata.ReadFile(file)
			require.NoError(t, err)
			// The seed is the default of "controllerscope run", which therefore plays the same events.
			run, err := scenario.Start(scenario.Inputs{Name: file, Script: string(text), Seed: 1},
				scenario.Options{Record: true})
			require.NoError(t, err)
			defer func() { require.NoError(t, run.Close()) }()
			if err := run.Finish(); err != nil {
				t.Fatal(err)
			}
			for _, event := range run.Trace().Events {
				require.Empty(t, event.Violations, "%s: event %d %s", file, event.Index, event.Name())
			}
		})
	}
}
