package load

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/locale"
)

// The boundaries follow from Kafka's defaults: a session lasts 18 s, and a notification 15 minutes. The others are
// in the scripts: the pause of 9 s, and the controller that is busy until 10 s after a broker has left.
// The producer writes once a second. Each table is followed by the right guesses for each variant.
func TestSlidersChangeWhereKafkasTimersExpire(t *testing.T) {
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	for name, want := range map[string][]string{
		"03-election": { // seconds without a controller
			"4–9 s: Replaced while alive [4–9]",
			"10–22 s: Stays the controller [9]",
			"4–22 s: Replaced after the timeout [4–22]",
			"[9 10] Exactly 9\u00a0s is a tie, so a race decides.",
			"[] ",
		},
		"10-bounce": {
			"1–9 s: A bounce []",
			"10–34 s: A death, then an arrival []",
			"1–17 s: The start fails []",
			"18–27 s: A bounce []",
			"28–34 s: A death, then an arrival []",
			"[10 11] Exactly 10\u00a0s is a tie, so a race decides.",
			"[18 19 28 29] Exactly 18\u00a0s or 28\u00a0s is a tie, so a race decides.",
		},
		"16-purge": {
			"1–14 min: Harmless []",
			"15–20 min: Broker 1 misses it []",
			"[15 16] Exactly 15\u00a0min is a tie, so a race decides.",
		},
		"17-lost-write": { // records lost, and seconds of waiting
			"3–17 s: The session survives [0 0]",
			"18–28 s: Records are lost [18–28 0]",
			"3–17 s: The session survives [0 3–17]",
			"18–28 s: Failover without loss [0 18–28]",
			"[18 19] Exactly 18\u00a0s is a tie, so a race decides.",
			"[18 19] Exactly 18\u00a0s is a tie, so a race decides.",
		},
	} {
		t.Run(name, func(t *testing.T) {
			l, err := BuiltInLesson(name)
			require.NoError(t, err)
			var got []string
			for _, step := range l.Steps() {
				if step.Slider == nil {
					continue
				}
				runs := builtInSliderRuns(t, l, step)
				for _, row := range l.Table(step, runs, "en") {
					got = append(got, fmt.Sprintf("%s: %s %v", row.Values, row.Region, row.Measures))
				}
				for variant := range runs {
					answer := step.Slider.Answer(runs, variant, l.Texts["en"].Steps[step.ID].Slider, catalog)
					got = append(got, fmt.Sprintf("%v %s", answer.Correct, answer.Race))
				}
			}
			assert.Equal(t, want, got)
		})
	}
}

// builtInSliders is like builtInTraces. The key is LESSON/STEP.
var builtInSliders = map[string]lesson.SliderRuns{}

// builtInSliderRuns returns the runs for all values of a step's slider, in English.
func builtInSliderRuns(t *testing.T, l *lesson.Lesson, step lesson.Step) lesson.SliderRuns {
	t.Helper()
	key := l.ID + "/" + step.ID
	if builtInSliders[key] == nil {
		runs, err := l.RunSlider(step, "en")
		require.NoError(t, err)
		builtInSliders[key] = runs
	}
	return builtInSliders[key]
}
