package load

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
)

// The boundaries follow from Kafka's defaults: a session lasts 18 s, and a notification 15 minutes. The
// others are in the scripts: the pause of 9 s, and the notification that is 10 s late.
func TestSlidersChangeWhereKafkasTimersExpire(t *testing.T) {
	for name, want := range map[string][]string{
		"03-election": {
			"4–9 s: Replaced while alive [4–9] [pauses expires elected moved]",
			"10–22 s: Stays the controller [9] [pauses resumes]",
			"4–22 s: Replaced after the timeout [4–22] [crashes expires elected moved]",
		},
		"10-bounce": {
			"1–9 s: A bounce [] [leaves registers seen-bounced]",
			"10–25 s: A death, then an arrival [] [leaves seen-missing registers seen-new]",
			"1–17 s: The start fails [] [leaves exits]",
			"18–25 s: A death, then an arrival [] [leaves seen-missing registers seen-new]",
		},
		"16-purge": {
			"1–14 min: Harmless [] [created kept applied]",
			"15–24 min: Purged before it is read [] [created purged not-found]",
		},
		"17-lost-write": {
			"3–17 s: The session survives [0 0] [isolated reconnects]",
			"18–29 s: Records are lost [18–29 0] [isolated expires elected reconnects]",
			"3–17 s: The session survives [0 3–17] [isolated reconnects]",
			"18–29 s: Failover without loss [0 18–29] [isolated expires elected reconnects]",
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
				chart, err := l.Chart(step)
				require.NoError(t, err)
				replays := replaysByRange(t, chart)
				for i, row := range l.Table(step, chart, "en") {
					got = append(got, fmt.Sprintf("%s: %s %v %v", row.Values, row.Region, row.Measures, replays[i]))
				}
			}
			assert.Equal(t, want, got)
		})
	}
}

// replaysByRange returns the IDs of the steps that each range replays, which all its runs must share.
func replaysByRange(t *testing.T, chart *lesson.Chart) (replays [][]string) {
	stepIDs := func(point lesson.Point) (ids []string) {
		for _, clip := range point.Replay {
			ids = append(ids, clip.ID)
		}
		return ids
	}
	for variant := range chart.Points {
		for _, points := range chart.Ranges(variant) {
			replays = append(replays, stepIDs(points[0]))
			for _, point := range points {
				assert.Equal(t, stepIDs(points[0]), stepIDs(point), "value %d", point.Value)
			}
		}
	}
	return replays
}
