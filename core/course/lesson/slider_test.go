package lesson_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/locale"
	"controllerscope/lessons/load"
)

// The sample has neither sections nor a summary, which are optional.
const sliderYAML = `runs:
  - id: main
    setup: &cluster |
      cluster brokers=0,1
      broker start 1
      until idle
      broker start 0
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
          show:
            rows: ['session:1', 'broker:1', controller]
            axis: [-2s, 25s]
          moves: broker:1:notes
          regions:
            - {id: replaced, when: event.name = SessionExpired}
            - {id: kept, when: event.name = ResumeBroker}
`

const sliderMarkdown = `# Pauses

A sample.

## pause · A pause

Broker 1, the controller, pauses.

### slider · Paused for

When is it replaced?

- **value** {value} s
- **replaced** Replaced — Its session expires.
- **kept** Kept — Its session survives.
`

// runSample returns the runs of the sample's slider, after one replacement in its files.
func runSample(t *testing.T, old, replacement string) (*lesson.Lesson, lesson.SliderRuns, error) {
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
	runs, err := l.RunSlider(l.Steps()[0], "en")
	return l, runs, err
}

// No controller works for the pause or for the session timeout of 18 s, whichever is shorter.
func TestSliderMeasuresEachRun(t *testing.T) {
	l, runs, err := runSample(t, "", "")
	require.NoError(t, err)
	assert.Equal(t, []string{"Seconds without a working controller"}, runs.Headings())
	assert.Equal(t, []lesson.SliderRow{
		{Values: "16–17 s", Region: "Kept", Explanation: "Its session survives.", Measures: []string{"16–17"}},
		{Values: "18–19 s", Region: "Replaced", Explanation: "Its session expires.", Measures: []string{"18"}},
	}, l.Table(l.Steps()[0], runs, "en"))
}

func TestSliderWithoutATieHasOneAnswer(t *testing.T) {
	l, runs, err := runSample(t, "clock {value}s", "clock {value}500ms")
	require.NoError(t, err)
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	assert.Equal(t, lesson.SliderAnswer{Correct: []int{18}, Text: "The answer is 18\u00a0s."},
		l.Steps()[0].Slider.Answer(runs, 0, l.Texts["en"].Steps["pause"].Slider, catalog))
}

func TestTypedGuesses(t *testing.T) {
	answer := lesson.SliderAnswer{Correct: []int{15, 16}}
	for typed, want := range map[string][2]bool{ // correct, valid
		"15": {true, true}, "16 min": {true, true}, "16分钟": {true, true},
		"14": {false, true}, "17": {false, true}, "-15": {false, true}, "150": {false, true},
		"soon": {}, "1.5": {}, "3 or 15": {},
	} {
		isCorrect, isValid := answer.Grade(typed)
		assert.Equal(t, want, [2]bool{isCorrect, isValid}, typed)
	}
}

func TestSliderSetupGivesNoResultAway(t *testing.T) {
	_, runs, err := runSample(t, "", "")
	require.NoError(t, err)
	kept, replaced := runs[0][0], runs[0][3]
	// They differ only in the pause, which is given.
	pause := &replaced.Setup.Start.Time.Rows[2].Lanes[0].Bars[0]
	assert.Equal(t, "paused for 19 s", pause.Texts[0])
	*pause = kept.Setup.Start.Time.Rows[2].Lanes[0].Bars[0]
	assert.Equal(t, kept.Setup.Start, replaced.Setup.Start)
	assert.Empty(t, replaced.Setup.Stages)
	assert.Equal(t, strings.Join(kept.Setup.Description, "\n"),
		strings.ReplaceAll(strings.Join(replaced.Setup.Description, "\n"), "19 s", "16 s"))
	assert.NotEqual(t, kept.Scene.Description, replaced.Scene.Description)
}

func TestSliderInheritsItsRows(t *testing.T) {
	const show = "          show:\n            rows: ['session:1', 'broker:1', controller]\n" +
		"            axis: [-2s, 25s]\n"
	moved := strings.Replace(sliderYAML, show, "", 1) + "        show: {rows: ['broker:1'], axis: [-2s, 25s]}\n"
	_, _, err := runSample(t, sliderYAML, moved)
	require.NoError(t, err)
}

func TestSliderMistakes(t *testing.T) {
	for _, m := range []mistake{
		{"to: 19", "to: 17", `lesson.yaml:27: .*no run is in region replaced`},
		{"when: event.name = ResumeBroker", "when: event.name = CrashBroker", `value 16: .*meets none`},
		{"'session:1'", "'producer:ap'", `lesson.yaml:23: .*rows: nothing matches \["producer:ap"\]`},
		{"'session:1', 'broker:1', controller", "", `lesson.yaml:23: .*missing rows`},
		{"25s]", "18s]", `lesson.yaml:24: .*does not reach from 16 to 19`},
		{"25s]", "25s]\n            messages: [StopReplica]", `messages: nothing matches`},
		{"moves: broker:1:notes", "moves: session:0", `lesson.yaml:25: .*"session:0" is not in the diagram`},
		{"regions:", "contrast: {variant: crash, row: controller}\n          regions:", `"crash" is not listed`},
		{"regions:", "ties: [16]\n          regions:", `lesson.yaml:26: .*does not change at 16`},
		{"broker pause 1", "broker pause 7", `lesson.yaml:18: .*value 16`},
		{"from: 16", "from: 16.5", `lesson.yaml:14: .*from`},
		{", when: event.name = ResumeBroker", "", `lesson.yaml:28: .*missing the condition`},
		{"Its session survives.", "{value} s is too short.", `cannot use \{value\}`},
		{"to: 19", "to: 16", `lesson.yaml:15: .*must exceed from`},
		{"to: 19", "to: 216", `201 values`},
		{"clock {value}s", "clock 5s", `uses \{value\}`},
		{"clock {value}s", "clock {value}{unit}", `script`},
		{"id: kept", "id: value", `duplicate id "value"`},
		{"- id: pause\n", "- id: pause\n        at: end\n", `cannot have at`},
		{"- **value** {value} s\n", "", `en.md:5: .*missing "- \*\*value\*\* LABEL"`},
		{" — Its session survives.", "", `missing "- \*\*kept\*\* LABEL — EXPLANATION"`},
		{"** {value} s", "** seconds", `must give the unit`},
	} {
		_, _, err := runSample(t, m.old, m.replacement)
		if assert.Error(t, err, m.replacement) {
			assert.Regexp(t, m.want, err.Error())
		}
	}
}
