package exercise_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
)

// These tests check that an author's mistakes are found and located.

func TestAuthorsMistakes(t *testing.T) {
	const never = "never: writes[orders-0].reason = no-leader"
	for _, c := range []struct{ old, replacement, want string }{
		{"points: 2", "points: 0", `yaml:38: .*points: must be 1 or more; .*"withdrawn" in course.yaml`},
		{"kind: goal", "kind: quiz", `yaml:6: kind: unknown kind "quiz"`},
		{"[1, 2, 3]", "[1]", `yaml:2: .*1 values for 3 names`},
		{"broker start 3", "broker strat 3", `yaml:13:`},
		{"and {a} in", "and {z} in", `yaml:22: unknown variable {z}`},
		{"[hold 0,", "[hodl 0,", `yaml:17: .*unknown command "hodl 0"`},
		{".data.isr", ".data.irs", `yaml:65: set: .*unknown field "irs"; did you mean isr\?`},
		{"0/state].data.isr", "9/state].data.isr", `yaml:\d+: question isr: the answer is always "none"`},
		{never, "never: broker[{a}].upp = false", `yaml:41: never: .*unknown field "upp"; did you mean up\?`},
		{never, "never: zk[/config/topics/pay].data.config.min.insync.replicas = 1",
			`yaml:41: never: .*write zk\[/config/topics/pay\].data.config\[min.insync.replicas\]`},
		{never, "never: broker[{a}].replica[order-0].role = idle", `yaml:41: .*order-0 .*did you mean orders-0\?`},
		{never, "never: not broker[{a}].up", `yaml:\d+: .*misses goal .*\n    broker\[\d\].up is false`},
		{"never: writes[orders-0]", "never: writes[order-0]", `yaml:41: .*does not exist`},
		{"partitions: [orders]", "partitions: [order]", `yaml:\d+: .*nothing matches`},
		{"par: 4", "par: 3", `yaml:18: .*needs 4 commands`},
		{"      release 0\n", "", `yaml:24: .*misses goal bounced`},
		{"never: writes[orders-0].reason =", "end: writes[orders-0].reason !=", `yaml:37: .*met without any command`},
		{"- broker start {a}", `- "broker start {a}\nelect preferred *"`, `yaml:47: .*gets full marks`},
		{", other: '{a}'", "", `yaml:54: .*every row must set`},
		{"- leader orders-0", "- leader orders", `yaml:\d+: invalid move`},
		{"- id: fixed", "- id: fixed\n            points: 2", `yaml:\d+: case imbalance adds 1 points`},
		{"kind: predict", "kind: controller", `yaml:49: moves: required`},
		{"### goal bounced", "### goal typo", `en.md:5: .*needs the heading ### goal bounced`},
		{"### hint", "### tip", `en.md:15: expected`},
		{"Restart broker {a}", "Restart broker {z}", `en.md:5: .*unknown variable {z}`},
		{"- **two**", "- **three**", `en.md:\d+: found the options \[one three\]`},
		{"## page/deletion", "## page/typo", `en.md:\d+: this heading matches nothing`},
	} {
		e, err := loadEdited(t, c.old, c.replacement)
		if err == nil {
			err = e.Verify(1)
		}
		assert.Regexp(t, "^every-kind/exercise."+c.want, fmt.Sprint(err))
	}
}

func TestHintsMustNotQuoteTheSolution(t *testing.T) {
	const (
		hint     = "Look at the metrics first."
		feedback = "It takes an election to move leadership back."
		tool     = "kafka-leader-election --bootstrap-server localhost:9092 --election-type preferred"
	)
	for _, c := range []struct{ old, replacement, want string }{
		{hint, "Run `broker start {a}`.", `en.md:\d+: part page: hint 1 gives away .*"broker start \d"`},
		{hint, "Run `elect preferred\norders-0`.", `part page: hint 1 gives away .*"elect preferred orders-0"`},
		{feedback, "Run:\n\n```sh\n" + tool + " \\\n  --all-topic-partitions\n```",
			`en.md:27: part restore: the feedback on goal preferred gives away`},
		{hint, "`broker start {a}0` would start another broker.", "<nil>"},
		{feedback, "Try `kafka-topics --bootstrap-server localhost:9092 --describe`.", "<nil>"},
		{"seeing it missing.", "seeing it missing. Use `hold 0`.\n\n### hint\n\nWhy `hold 0`?", "<nil>"},
	} {
		e, err := loadEdited(t, c.old, c.replacement)
		require.NoError(t, err)
		assert.Regexp(t, c.want, fmt.Sprint(e.Verify(1)))
	}
}

func TestEveryValueOfAVariableIsChecked(t *testing.T) {
	for _, values := range [][]string{{"1", "2", "3", "x"}, {"x", "1", "2", "3"}, {"1", "x", "2", "3"}} {
		e := sample(t, "page")
		e.Variables = append(e.Variables, exercise.VariableGroup{Names: []string{"other-broker"}, Values: values})
		e.Parts[0].Goals = append(e.Parts[0].Goals, exercise.Goal{ID: "typo", Never: "broker[{other-broker}].up"})
		assert.ErrorContains(t, e.Validate(), `"x" is not a broker ID`)
	}
}

func TestCopyingPaysOnlyWithoutVariation(t *testing.T) {
	e := sample(t, "page")
	scores, err := e.Copying(16)
	require.NoError(t, err)
	assert.InDelta(t, 0.5, scores.Copied, 0.1)
	e.Parts[0].Cases = e.Parts[0].Cases[:1]
	scores, err = e.Copying(3)
	require.NoError(t, err)
	assert.Equal(t, exercise.Copying{Copied: 1, Guessed: 0.5}, scores)
}
