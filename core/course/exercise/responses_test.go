package exercise_test

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/lessons/load"
)

func TestOnlyBrokerIDsThatVaryAreLeftOut(t *testing.T) {
	e, err := load.Exercise(fstest.MapFS{
		"exercise.yaml": {Data: []byte(`
vary: [{names: [a, b], of: [1, 2]}]
parts:
  - id: start
    kind: predict
    setup: "cluster brokers=0,1,2,3\nbroker start 0\nbroker start 3\nbroker start {a}"
    then: "broker start {b}\nuntil idle"
    questions:
      - {id: varied, value: 'zk[/controller].data.brokerid'}
      - {id: fixed, value: 'zk[/controller].data.brokerid'}
      - {id: number, value: 'count(zk[/brokers/ids])'}
`)},
		"exercise.en.md": {Data: []byte("# Start\n\nStart.\n\n## start · Start\n\nBroker {b} starts.\n\n" +
			"### question varied\n\nWho?\n\nThe first.\n\n### question fixed\n\nWho?\n\nThe first.\n\n" +
			"### question number\n\nHow many?\n\nAll.\n")},
	}, "start")
	require.NoError(t, err)
	variant := e.Variant("", "Ada")
	work := variant.EmptyWork()
	answers := map[string]string{"varied": "1", "fixed": "3", "number": "1"}
	work.Parts["start"] = []exercise.PartWork{{Hash: e.Hash(e.Parts[0]), Answers: answers}}
	report, err := variant.Grade(work, 1)
	require.NoError(t, err)
	got := map[string]string{}
	for _, response := range report.Responses("en", english(t))[0].Responses {
		got[response.ID] = response.Literal.Got
	}
	assert.Equal(t, map[string]string{"varied": "", "fixed": "3", "number": "1"}, got)
}
