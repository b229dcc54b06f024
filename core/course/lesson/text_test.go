package lesson

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests cover the parsing of a lesson's Markdown file.

// sampleMarkdown is the prose of a minimal lesson, used to test the Markdown parser.
const sampleMarkdown = `# The title

The introduction,
on two lines.

## act one · First act

## start · In the list
**What happened**
Why it
happened.
### ask
What comes
next?
- **a** Nothing — Right: nothing waits.
- **b** Everything — True if all waited.

## end · The end
**It is over**
Nothing follows.

## recap
- One.
- Two.
- Three.
- **3.9** The same.
- **KRaft** Another way.
`

func TestParseText(t *testing.T) {
	text, err := ParseText("x/en.md", sampleMarkdown)
	require.NoError(t, err)
	assert.Equal(t, &Text{Title: "The title", Intro: "The introduction, on two lines.",
		Sections: map[string]string{"one": "First act"},
		Steps: map[string]StepText{
			"start": {
				Title:       "In the list",
				Headline:    "What happened",
				Explanation: "Why it happened.",
				Question:    "What comes next?",
				Choices: []ChoiceText{
					{"a", "Nothing", "Right: nothing waits."},
					{"b", "Everything", "True if all waited."},
				},
			},
			"end": {Title: "The end", Headline: "It is over", Explanation: "Nothing follows."},
		},
		Recap: &Recap{
			Points:     [3]string{"One.", "Two.", "Three."},
			Kafka39:    "The same.",
			KRaft:      "Another way.",
			pointCount: 3,
		},
		order: []string{"start", "end"}}, text)
}

func TestChineseLinesJoinWithoutSpace(t *testing.T) {
	text, err := ParseText("x/zh.md", "# 标题\n第一行，\n第二行。\nLeader\n与 ISR。\n")
	require.NoError(t, err)
	assert.Equal(t, "第一行，第二行。Leader 与 ISR。", text.Intro)
}

func TestParseTextNamesFileAndLine(t *testing.T) {
	for _, c := range []struct{ name, from, to, want string }{
		{"heading", "## end · The end", "## end The end", "x/en.md:18: expected ## ID · TITLE"},
		{"twice", "## end · ", "## start · ", "x/en.md:18: step start is defined twice"},
		{"choice", "- **a** Nothing — Right: nothing waits.", "- **a** Nothing",
			"x/en.md:15: expected - **CHOICE** ANSWER — FEEDBACK"},
		{"text of a section", "First act\n", "First act\nText.\n",
			"x/en.md:7: text under a section heading; move it to a step: ## ID · TITLE"},
		{"too many points", "- Three.\n", "- Three.\n- Four.\n",
			"x/en.md:26: expected three items - SENTENCE, then - **3.9** SENTENCE and - **KRaft** SENTENCE"},
		{"KRaft too early", "- **3.9** The same.\n", "",
			"x/en.md:26: expected three items - SENTENCE, then - **3.9** SENTENCE and - **KRaft** SENTENCE"},
		{"no item", "- One.", "One.",
			"x/en.md:23: expected three items - SENTENCE, then - **3.9** SENTENCE and - **KRaft** SENTENCE"},
		{"title", "# The title", "The title", "x/en.md: missing title; start the file with # TITLE"},
	} {
		t.Run(c.name, func(t *testing.T) {
			require.Equal(t, 1, strings.Count(sampleMarkdown, c.from))
			_, err := ParseText("x/en.md", strings.Replace(sampleMarkdown, c.from, c.to, 1))
			assert.EqualError(t, err, c.want)
		})
	}
}
