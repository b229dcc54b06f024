// This file tests script files, which give a run's setup and seed as directives.

package scenario_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

func TestFileHoldsSetupAndSeed(t *testing.T) {
	for text, want := range map[string]scenario.Inputs{
		"hold 0\n":                                {Script: "hold 0\n", Seed: 1},
		"#@seed 0\nhold 0\n":                      {Script: "hold 0\n", Seed: 0},
		"hold 0\n#@end-setup\n":                   {Setup: "hold 0\n", Seed: 1},
		"#@seed 7\nhold 0\n#@end-setup\nhold 1\n": {Setup: "hold 0\n", Script: "hold 1\n", Seed: 7},
		"hold 0 #@end-setup\n#@seeds 2\n":         {Script: "hold 0 #@end-setup\n#@seeds 2\n", Seed: 1},
	} {
		assert.Equal(t, text, want.File())
		got, err := scenario.ReadFile("", text)
		require.NoError(t, err)
		assert.EqualExportedValues(t, want, got)
	}
}

func TestFileSavedOnWindowsIsTheSameRun(t *testing.T) {
	const text = "#@seed 7\nbroker start 0\nuntil idle\n#@end-setup\nbroker crash 0\nuntil event.index >= 3\n"
	trace := func(text string) any {
		inputs, err := scenario.ReadFile("file", text)
		require.NoError(t, err)
		return runToEnd(t, inputs).Hash()
	}
	assert.Equal(t, trace(text), trace(strings.ReplaceAll(text, "\n", "\r\n")))
}

func TestFileErrorsNameTheLineInTheFile(t *testing.T) {
	for text, want := range map[string]string{
		"#@seed -1":                               `file:1: #@seed: invalid seed "-1"`,
		"#@seed 1\n#@seed 2":                      "file:2: #@seed: duplicate directive",
		"hold 0\n#@seed 2":                        "file:2: #@seed: must come before all commands",
		"#@end-setup now":                         `file:1: #@end-setup: unexpected argument "now"`,
		"#@seed 2\nbroker kil 0\n#@end-setup":     "file setup:2:",
		"#@seed 2\nhold 0\n#@end-setup\nbroker x": "file:4:",
	} {
		inputs, err := scenario.ReadFile("file", text)
		if err == nil {
			_, err = scenario.Start(inputs, scenario.Options{})
		}
		assert.ErrorContains(t, err, want)
	}
}

func TestLogIsRefusedAtItsStart(t *testing.T) {
	_, err := scenario.ReadFile("server.log", strings.Repeat("[2026-03-02 04:12:42,000] INFO started\n", 100))
	assert.ErrorContains(t, err, "server.log:1:1: unknown command")
	assert.ErrorContains(t, err, "too many errors; stopped at line 20")
}
