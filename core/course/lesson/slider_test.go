package lesson_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/lessons/load"
)

const sliderYAML = `sections: [{id: only}]
runs:
  - id: main
    setup: &cluster |
      cluster brokers=0,1
      broker start 0
      until idle
      broker start 1
      until idle
      topic create t [1,0]
      until idle
    steps:
      - id: pause
        slider:
          from: 16
          to: 19
          setup: *cluster
          script: |
            broker pause 1
            clock {value}s
            broker resume 1
            clock 5s
          quantities:
            - {id: outage, longest: outage}
            - {id: expiries, count: event.name = SessionExpired}
            - {id: leader, value: 'zk[/brokers/topics/t/partitions/0/state].data.leader'}
          regions:
            - {id: replaced, when: event.name = SessionExpired}
            - {id: kept, when: event.name = ResumeBroker}
          replay:
            - {id: paused, at: event.name = PauseBroker}
            - {id: elected, at: event.name = BecameLeader}
            - {id: resumed, at: event.name = ResumeBroker}
`

const sliderMarkdown = `# Pauses

A sample.

## section only · Pauses

## pause · A pause

Broker 1 pauses.

### slider · Paused for

When is it replaced?

- **value** {value} s
- **outage** Outage
- **expiries** Expiries
- **leader** Leader
- **replaced** Replaced — Its session expires.
- **kept** Kept — Its session survives.
- **paused** Broker 1 pauses
- **elected** Broker 0 takes over
- **resumed** Broker 1 resumes

## summary

Done.
`

// chart returns the chart of the sample, after one replacement in its files.
func chart(t *testing.T, old, replacement string) (*lesson.Lesson, *lesson.Chart, error) {
	folder := filepath.Join(t.TempDir(), "30-slider")
	require.NoError(t, os.Mkdir(folder, 0o700))
	require.Contains(t, sliderYAML+sliderMarkdown, old)
	for name, text := range map[string]string{"lesson.yaml": sliderYAML, "en.md": sliderMarkdown} {
		edited := strings.Replace(text, old, replacement, 1)
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte(edited), 0o600))
	}
	l, err := load.LessonFolder(folder)
	if err != nil {
		return nil, nil, err
	}
	c, err := l.Chart(l.Steps()[0])
	return l, c, err
}

// The outage lasts for the pause or for the session timeout of 18 s, whichever is shorter.
func TestSliderMeasuresEachRun(t *testing.T) {
	l, c, err := chart(t, "", "")
	require.NoError(t, err)
	assert.Equal(t, []lesson.SliderRow{
		{Values: "16–17 s", Region: "Kept", Explanation: "Its session survives.",
			Measures: []string{"16–17", "0", "1"}},
		{Values: "18–19 s", Region: "Replaced", Explanation: "Its session expires.",
			Measures: []string{"18", "1", "0"}},
	}, l.Table(l.Steps()[0], c, "en"))
}

func TestReplaySkipsTheStepsThatARunLacks(t *testing.T) {
	_, c, err := chart(t, "", "")
	require.NoError(t, err)
	for i, want := range map[int][]string{0: {"paused", "resumed"}, 3: {"paused", "elected", "resumed"}} {
		var got []string
		end := -1
		for _, clip := range c.Points[0][i].Replay {
			assert.Equal(t, end, clip.From, "the replay must have no gaps")
			got, end = append(got, clip.ID), clip.To
		}
		assert.Equal(t, want, got)
	}
}

func TestSliderMistakes(t *testing.T) {
	for _, m := range []mistake{
		{"to: 19", "to: 17", `lesson.yaml:28: .*no run is in region replaced`},
		{"when: event.name = ResumeBroker", "when: event.name = CrashBroker", `value 16: .*meets none`},
		{"at: event.name = BecameLeader", "at: event.name = CrashBroker", `lesson.yaml:32: .*match for step elected`},
		{", at: event.name = PauseBroker", "", `lesson.yaml:31: .*missing the event`},
		{"at: event.name = PauseBroker", "at: event.name = PauseBroker, messages: [StopReplica]", `replay step paused`},
		{"longest: outage", "longest: outage, producer: ap", `lesson.yaml:24: .*no producer "ap"`},
		{"broker pause 1", "broker pause 7", `lesson.yaml:19: .*value 16`},
		{"from: 16", "from: 16.5", `lesson.yaml:15: .*from`},
		{", when: event.name = ResumeBroker", "", `lesson.yaml:29: .*missing the condition`},
		{"Its session survives.", "{value} s is too short.", `cannot use \{value\}`},
		{"to: 19", "to: 16", `lesson.yaml:16: .*must exceed from`},
		{"to: 19", "to: 216", `201 values`},
		{"clock {value}s", "clock 5s", `uses \{value\}`},
		{"clock {value}s", "clock {value}{unit}", `script`},
		{"longest: outage", "longest: outages", `lesson.yaml:24: .*unknown incident`},
		{"data.leader'", "data.isr'", `value 16: .*want a number`},
		{"id: kept", "id: outage", `duplicate id "outage"`},
		{"- id: pause\n", "- id: pause\n        at: end\n", `cannot have at`},
		{"- **leader** Leader\n", "", `en.md:7: .*missing "- \*\*leader\*\* LABEL"`},
		{" — Its session survives.", "", `missing "- \*\*kept\*\* LABEL — EXPLANATION"`},
		{"** {value} s", "** seconds", `must give the unit`},
	} {
		_, _, err := chart(t, m.old, m.replacement)
		if assert.Error(t, err, m.replacement) {
			assert.Regexp(t, m.want, err.Error())
		}
	}
}
