package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/lessons"
)

func TestTerminalShowsOptionsInDisplayOrder(t *testing.T) {
	l, err := lessons.Embedded("13-deletion")
	require.NoError(t, err)
	for _, lang := range lesson.Languages() {
		var out strings.Builder
		printer := teller{out: &out, o: runFlags{lang: lang}}
		for _, step := range l.Steps() {
			if step.Ask == nil || !step.Ask.Listed() {
				continue
			}
			want := l.Texts[lang].Stops[step.ID].Question + "\n"
			for _, option := range l.Options(step, lang) {
				want += "    - " + option.Text + "\n"
			}
			printer.stop(l, step, new(string))
			require.Contains(t, out.String(), want)
		}
		if lang == "en" {
			require.Regexp(t, `- The topic: .*\n.*- The config: .*\n.*- The marker: `, out.String(),
				"the feedback on an ordering question lists the solution")
		}
	}
}
