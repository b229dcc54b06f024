package live

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/locale"
	"controllerscope/core/scenario"
)

// This package knows both the simulator's commands and those of a live cluster.
func TestEveryCommandHasItsChinese(t *testing.T) {
	unused := locale.Commands("zh").Templates()
	use := func(text string) { maps.DeleteFunc(unused, func(_, template string) bool { return template == text }) }
	for _, command := range slices.Concat(grammar, describedCommands()) {
		assert.Equal(t, command.Help, command.Description("en"))
		assert.Regexp(t, `\p{Han}`, command.Description("zh"), "add %q to commands.zh.json", command.Name)
		use(command.Description("zh"))
	}
	for _, command := range scenario.Commands() { // only these have forms
		for _, param := range command.Params {
			label := command.Label(param, "zh")
			assert.NotContains(t, label, "parameter.", "add a label for %s to parameters.*.json", command.Name)
			use(label)
		}
	}
	assert.Empty(t, unused)
}

func TestHelpIsInTheLanguageOfTheUser(t *testing.T) {
	var out strings.Builder
	require.NoError(t, new(Cluster).Execute(t.Context(), "help expect", "zh", &out))
	assert.Equal(t, "expect EXPR\n    检查 EXPR 是否在一秒内成立，不成立则失败。\n", out.String())
}

func TestTableAllowsForWideCharacters(t *testing.T) {
	in := &invocation{CommandIO: CommandIO{Language: "zh"}}
	assert.Equal(t, "分区  Leader  副本  ISR\nt-0   1       1,2   1\n",
		in.table(locale.NewMessage("live.partitionHeadings"), [][]string{{"t-0", "1", "1,2", "1"}}))
}
