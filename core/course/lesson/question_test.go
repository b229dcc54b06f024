// This file tests that questions are validated and their answers verified against a trace.

package lesson

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// sampleQuestions returns a well-formed question of each kind about event 1 of holdScript. At that
// event both controller threads are held, but 0.startup is not yet.
func sampleQuestions() map[string]*Question {
	held, free := "exists(hold[1.controller])", "not exists(hold[1.controller])"
	return map[string]*Question{
		"stop": {Kind: "stop", Correct: []string{"stop"}, Choices: []Choice{{"continue", free}, {"stop", held}}},
		"multi": {Kind: "multi", Correct: []string{"0", "1"},
			Choices: []Choice{{"0", "exists(hold[0.controller])"}, {"1", held}, {"s", "exists(hold[0.startup])"}}},
		"later": {Kind: "multi", Correct: []string{"s"}, When: "step.i = 3",
			Choices: []Choice{{"0", "exists(hold[0.controller])"}, {"s", "exists(hold[0.startup])"}}},
		"order": {Kind: "order", Correct: []string{"0", "1", "s"},
			Choices: []Choice{{"1", held}, {"s", "exists(hold[0.startup])"}, {"0", "exists(hold[0.controller])"}}},
		"value": {
			Kind:    "value",
			Correct: []string{"1.Controller"},
			Value:   "step.args.what",
			Choices: []Choice{{ID: "1.Controller"}, {ID: "0"}},
		},
		"hotspot": {Kind: "hotspot", Correct: []string{"/a"}, Choices: []Choice{{"/a", held}, {"/b", free}}},
		"move": {Kind: "move", Correct: []string{"NewReplica>OnlineReplica"}, Value: "step.i",
			Choices: []Choice{{ID: "NewReplica>OnlineReplica"}, {ID: "NewReplica>OfflineReplica"}}},
	}
}

func TestAnswersAreVerifiedAgainstTrace(t *testing.T) {
	tr := sampleTrace(t)
	resolve := func(q *Question) error {
		_, err := (&Lesson{ID: "x"}).Resolve(Run{Steps: []Step{{ID: "s", Anchor: "step.i = 1", Question: q}}}, tr)
		return err
	}
	for _, name := range []string{"stop", "multi", "later", "order", "value", "hotspot"} {
		require.NoError(t, sampleQuestions()[name].validate(), name)
		require.NoError(t, resolve(sampleQuestions()[name]), name)
	}
	for _, c := range []struct {
		kind   string
		mutate func(q *Question)
		want   string
	}{
		{"stop", func(q *Question) {
			q.Correct = []string{"continue"}
		}, "choice continue: key is false, but right implies true: not exists(hold[1.controller])"},
		{"multi", func(q *Question) {
			q.Correct = []string{"0"}
		}, "choice 1: key is true, but right implies false: exists(hold[1.controller])"},
		{"later", func(q *Question) { q.When = "" },
			"choice 0: key is true, but right implies false: exists(hold[0.controller])"},
		{"later", func(q *Question) { q.When = "step.i = 0" },
			"when: matches no event at or after the step: step.i = 0"},
		{"order", func(q *Question) {
			q.Correct = []string{"1", "0", "s"}
		}, "choice 0: occurs at event 0 and 1 at event 1, but right puts 1 first"},
		{"order", func(q *Question) {
			q.Choices[0].Key = "step.i = 9"
		}, "choice 1: key matches no event: step.i = 9"},
		{"value", func(q *Question) {
			q.Correct = []string{"0"}
		}, "choice 1.Controller: the value is 1.controller, but right implies false: step.args.what"},
		{"value", func(q *Question) {
			q.Value = "step.args.absent"
		}, "value: expression has no value: step.args.absent"},
		{"hotspot", func(q *Question) {
			q.Correct = []string{"/b"}
		}, "choice /a: key is true, but right implies false: exists(hold[1.controller])"},
		{"move", func(*Question) {},
			"choice NewReplica>OnlineReplica: the value is >1, but right implies true: step.i"},
	} {
		q := sampleQuestions()[c.kind]
		c.mutate(q)
		assert.EqualError(t, resolve(q), "x/lesson.yaml: step s: "+c.want)
	}
}

func TestMoveQuestionNeedsValueAfterEvent(t *testing.T) {
	q := &Question{Kind: "move", Correct: []string{">held"}, Value: "hold[1.controller]", Choices: []Choice{{ID: "x"}}}
	_, err := (&Lesson{ID: "x"}).Resolve(Run{Steps: []Step{{ID: "s", Anchor: "step.i = 4", Question: q}}},
		sampleTrace(t))
	assert.EqualError(t, err, "x/lesson.yaml: step s: value: expression has no value: hold[1.controller]",
		"after the release")
}

func TestValidateQuestion(t *testing.T) {
	for _, c := range []struct {
		kind   string
		mutate func(q *Question)
		want   string
	}{
		{"stop", func(q *Question) { q.Choices[0].ID = "go" },
			"the choices of kind stop are continue and stop, not [go stop]"},
		{"multi", func(q *Question) { q.Correct = []string{"0", "0"} }, "right lists 0 twice"},
		{"multi", func(q *Question) {
			q.Correct = []string{"0", "1", "s"}
		}, "3 of 3 choices are correct; want at least one correct and one wrong"},
		{"multi", func(q *Question) { q.Value = "step.i" },
			"value must be set for kinds value and move, and for no others"},
		{"order", func(q *Question) { q.Correct = q.Correct[:2] },
			"right puts 2 of 3 choices in order; it must list all of them (at least 2)"},
		{"order", func(q *Question) { q.Choices[1].Key = "" },
			"choice s needs a key: kind order requires one for every choice"},
		{"value", func(q *Question) { q.Value = "" }, "value must be set for kinds value and move, and for no others"},
		{"hotspot", func(q *Question) { q.Choices[1].ID = "b" }, "choice b is not a znode path"},
		{"hotspot", func(q *Question) { q.Choices[1].Key = "" },
			"choice /b needs a key: kind hotspot requires one for every choice"},
		{"move", func(q *Question) { q.Choices[1].ID = "NewReplica>OfflinePartition" },
			"choice NewReplica>OfflinePartition is not a transition; write FROM>TO with states of one " +
				"machine, such as OnlinePartition>OfflinePartition"},
	} {
		q := sampleQuestions()[c.kind]
		c.mutate(q)
		assert.EqualError(t, q.validate(), c.want)
	}
	assert.Len(t, sampleQuestions()["move"].States(), 7)
	assert.Nil(t, sampleQuestions()["value"].States())
}

func TestNormalizeAnswer(t *testing.T) {
	for _, s := range []string{"[2, 0, 1]", "2,0,1", " 2，0，1 ", "{2,0,1}"} {
		assert.Equal(t, "2,0,1", normalizeAnswer(s))
	}
	assert.Equal(t, "newpartition", normalizeAnswer("NewPartition"))
}
