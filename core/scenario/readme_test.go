// This file keeps the script reference in README.md in sync with the implementation.

package scenario_test

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario"
)

var update = flag.Bool("update", false, "regenerate the command table in README.md")

func readReadme(t *testing.T) string {
	t.Helper()
	data, err := os.ReadFile("README.md")
	require.NoError(t, err)
	return string(data)
}

func TestReadmeCommandTable(t *testing.T) {
	const begin, end = "<!-- BEGIN GENERATED COMMANDS -->\n", "<!-- END GENERATED COMMANDS -->\n"
	before, rest, _ := strings.Cut(readReadme(t), begin)
	got, after, found := strings.Cut(rest, end)
	require.True(t, found, "README.md lacks the markers around the command table")

	var table strings.Builder
	table.WriteString("\n| Command | Description |\n| --- | --- |\n")
	escape := strings.NewReplacer("|", `\|`, "<", `\<`).Replace
	for _, command := range scenario.Commands() {
		fmt.Fprintf(&table, "| `%s` | %s |\n", escape(command.Usage()), escape(command.Help))
	}
	want := table.String() + "\n"
	if *update {
		require.NoError(t, os.WriteFile("README.md", []byte(before+begin+want+end+after), 0o644))
		return
	}
	require.Equal(t, want, got, "run: go test ./core/scenario -run Readme -update")
}

func TestReadmeExamples(t *testing.T) {
	examples := regexp.MustCompile("(?s)```script\n(.*?)```").FindAllStringSubmatch(readReadme(t), -1)
	require.NotEmpty(t, examples)
	for i, example := range examples {
		t.Run(strconv.Itoa(i+1), func(t *testing.T) {
			runToEnd(t, scenario.Inputs{Name: t.Name(), Script: example[1], Seed: 1})
		})
	}
}

func TestReadmeListsGuardsAndFixes(t *testing.T) {
	readme := readReadme(t)
	for _, name := range slices.Concat(env.Guards(), env.Fixes()) {
		assert.True(t, strings.Contains(readme, "`"+name+"`"), "README.md does not mention %s", name)
	}
}
