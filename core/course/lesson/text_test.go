package lesson_test

// These tests cover splitting a lesson's Markdown file and matching it to lesson.yaml.

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
)

func TestParseText(t *testing.T) {
	l := sample(t)
	en := l.Texts["en"]
	assert.Equal(t, "How a partition recovers when its leader crashes.", en.Description)
	assert.Equal(t, "Leader 宕机后，分区如何恢复。", l.Texts["zh"].Description)
	assert.Contains(t, en.Summary, "\n### In KRaft\n")
	step := en.Steps["noticed"]
	assert.Equal(t, "ZooKeeper deletes `/brokers/ids/2` and notifies the controller.", step.Body)
	assert.Equal(t, "Why the delay?", step.Notes[0].Title)
	assert.Equal(t, lesson.OptionText{
		ID: "next", Text: "Broker 1, the next replica", Feedback: "The first live, in-sync replica wins.",
	}, step.Question.Options[0])
}

func TestParseTextKeepsCodeBlocks(t *testing.T) {
	text, err := lesson.ParseText("en.md", "## a · The `kill` command\r\n```sh\r\n# comment\r\n```\r\n")
	require.NoError(t, err)
	assert.Equal(t, &lesson.StepText{Title: "The kill command", Body: "```sh\n# comment\n```"}, text.Steps["a"])
}

func TestInvalidText(t *testing.T) {
	checkMistakes(t, "en.md", []mistake{
		{"# Leader", "Leader", `HERE: missing title`},
		{"A crash", "A crash\nText.", `HERE: a section has no text of its own`},
		{"## healthy", "### note", `HERE: this heading must be under a step`},
		{"## crash ·", "## crash", `HERE: expected ## ID · TITLE`},
		{"## crash", "## healthy", `HERE: duplicate heading`},
		{"## crash", "## x · X\n## crash", `HERE: missing text`},
		{"### source", "### hint", `HERE: expected ### note`},
		{"**leader**", "<b>leader</b>", `HERE: raw HTML`},
		{"expires — ", "expires: ", `en.md:\d+: option 1: expected`},
		{"What happens next?", "", `en.md:\d+: missing question`},
		{"## crash", "## x", `en.md:22: missing "## crash · TITLE"`},
		{"## crash", "## x · X\nText.\n## crash", `en.md:22: unexpected "## x · TITLE"`},
		{"section restart", "section x", `missing "## section restart · TITLE"`},
		{"run unguarded", "run main", `missing "## run unguarded"`},
		{"## crash", "### source\nText.\n## crash", `step healthy: "### source" needs a source`},
		{"### question", "### note · Q", `step crash: a question needs both`},
		{"### practice", "### note · P", `step noticed: a practice question needs both`},
		{"**next**", "**x**", `step noticed: missing "- \*\*next`},
		{"**next**", "**controller**", `duplicate option controller`},
		{"{a}", "{c}", `practice: {c} is not declared`},
	})
}

func TestSeparatorsCanBeTypedAsHyphens(t *testing.T) {
	markdown := "# Title\n\nAbout.\n\n## one · First\n\nText.\n\n### question\n\nWhy?\n\n- **a** Answer — Feedback.\n"
	want, err := lesson.ParseText("en.md", markdown)
	require.NoError(t, err)
	got, err := lesson.ParseText("en.md", strings.NewReplacer("·", "--", "—", "--").Replace(markdown))
	require.NoError(t, err)
	require.Equal(t, want.Steps, got.Steps)
}
