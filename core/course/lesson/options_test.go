package lesson

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
)

// Every display order of a question's options is equally likely, and all languages share it.
func TestOptionOrdersAreUniform(t *testing.T) {
	a, b, c := ChoiceText{ID: "a", Text: "A"}, ChoiceText{ID: "b", Text: "B"}, ChoiceText{ID: "c", Text: "C"}
	texts := func(choices ...ChoiceText) *Text {
		return &Text{Steps: map[string]StepText{"step": {Choices: choices, Practice: PracticeText{Choices: choices}}}}
	}
	for name, test := range map[string]struct {
		kind    string
		right   []string
		options func(*Lesson, Step, string) []Option
		orders  int
	}{
		"choice":   {"choice", []string{"a"}, (*Lesson).Options, 6},
		"practice": {"choice", []string{"a"}, (*Lesson).PracticeOptions, 6},
		"ordering": {"order", []string{"b", "c", "a"}, (*Lesson).Options, 5},
	} {
		t.Run(name, func(t *testing.T) {
			choices := []Choice{{ID: "a"}, {ID: "b"}, {ID: "c"}}
			step := Step{ID: "step", Question: &Question{
				Kind: test.kind, Correct: test.right, Choices: choices, Practice: &QuestionVariant{Choices: choices},
			}}
			l := &Lesson{Texts: map[string]*Text{"en": texts(a, b, c), "zh": texts(c, a, b)}}
			counts := map[string]int{}
			for i := range 1000 * test.orders {
				l.ID = strconv.Itoa(i)
				options := test.options(l, step, "en")
				require.Equal(t, options, test.options(l, step, "zh"))
				counts[options[0].Text+options[1].Text+options[2].Text]++
			}
			require.Len(t, counts, test.orders)
			for order, count := range counts {
				require.InDelta(t, 1000, count, 120, order) // four standard deviations
			}
			if test.kind == "order" {
				require.NotContains(t, counts, "BCA", "the question starts out solved")
			}
		})
	}
}
