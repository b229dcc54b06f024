package lesson_test

// These tests cover locating steps in a trace and checking claims and answers against it.

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
)

func TestEventRanges(t *testing.T) {
	l := sample(t)
	l.Runs = l.Runs[:1]
	l.Runs[0].Steps = []lesson.Step{
		{Claims: []string{"not before.zk[/controller] and not event.name"}},
		{Anchor: "event.index >= 2", Happens: []string{"event.index = 0", "event.index = 2"}},
		{Anchor: "event.index >= 2"},
		{},
		{FromAnchor: "event.index = 6", Anchor: "event.index >= 2"},
		{FromAnchor: "event.index = 9"},
		{Anchor: "end", Happens: []string{"writes[orders-0].ok and not before.writes[orders-0].ok"}},
		{FromAnchor: "end", Anchor: "end"},
	}
	steps, err := resolve(t, l)
	require.NoError(t, err)
	var ranges [][2]int
	for _, step := range steps {
		ranges = append(ranges, [2]int{step.From, step.To})
	}
	end := steps[6].To
	assert.Equal(t, [][2]int{{-1, -1}, {-1, 2}, {2, 3}, {3, 3}, {5, 6}, {9, 9}, {9, end}, {end, end}}, ranges)
}

func TestTraceContradictsLesson(t *testing.T) {
	checkMistakes(t, "lesson.yaml", []mistake{
		{"at: end", "at: event.index = 0",
			`HERE: step recovered: at: no match from event \d+ on: event.index = 0\n    it last matches event 0$`},
		{"EventStarted", "LoseQuorum", `HERE: step missed: from: no match from event 0 on`},
		{"{znodes: []}", "{znodes: [/nowhere]}", `HERE: step missed: show: .*/nowhere`},
		{"downSeconds = 18", "downSeconds = 6", `HERE: step recovered: claims\[0\]: false .*\n.*downSeconds is 18$`},
		{"writes[orders-0].broker = 2", "writes[typo-0].ok = false", `HERE: .* false at event -1`},
		{"event.name = SessionExpired", "event.index = 0", `HERE: step noticed: happens\[0\]: no match`},
		{"event.name = SessionExpired", "writes[orders-0].ok", `HERE: .* but the step ends at`},
		{"broker = 1", "broker = 2", `HERE: step noticed: options\[0\].key: false at .*\n.*broker is 1$`},
		{"broker = 0", "broker > 0", `HERE: step noticed: options\[1\].key: true at`},
		{"correct: [next]", "when: event.index = 0\n          correct: [next]", `HERE: step noticed: when: no match`},
		{"correct: [next]", "when: event.index > 0\n          correct: [next]", `options\[0\].key: false`},
		{"not zk[/brokers/ids/2]", "zk[/x]", `HERE: step crash: options\[1\].key: false at event`},
		{"count(broker[2]", "count(broker[1]", `HERE: step missed: value: is 1 at .* correct is \[0\]`},
		{"count(broker[2].replica)", "zk[/x].data", `HERE: step missed: value: missing`},
	})
}

func TestResolveReportsAllFailures(t *testing.T) {
	l := sample(t)
	l.Runs = l.Runs[:1]
	l.Runs[0].Steps[0].Claims = []string{"false"}
	l.Runs[0].Steps[2].Anchor = "false"
	steps, err := resolve(t, l)
	assert.Len(t, steps, 2)
	assert.ErrorContains(t, err, "step healthy: claims")
	assert.ErrorContains(t, err, "step noticed: at")
}

func TestQuestionAtEndOfRun(t *testing.T) {
	l := sample(t)
	l.Runs[0].Steps[3].Question = &lesson.Question{
		AnswerKey: lesson.AnswerKey{Options: []lesson.Option{{ID: "up", Key: "broker[2].up"}}},
		Correct:   []string{"up"},
	}
	_, err := resolve(t, l)
	assert.ErrorContains(t, err, "key: false", "the last step of the main path answers its own question")
	l.Sections[1].Optional = false
	_, err = resolve(t, l)
	assert.NoError(t, err, "the next run answers it")
}
