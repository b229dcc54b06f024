package load

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The boundaries follow from Kafka's defaults: a session lasts 18 s, and a notification 15 minutes. The
// others are in the scripts: the pause of 9 s, and the notification that is 10 s late.
func TestSlidersChangeWhereKafkasTimersExpire(t *testing.T) {
	for name, want := range map[string][]string{
		"03-election": {
			"4–8 s: Replaced while alive [4–8 2]", "10–22 s: Stays the controller [9 0]",
			"4–22 s: Replaced after the timeout [4–22 2]",
		},
		"10-bounce": {
			"1–9 s: A bounce [1 10]", "11–25 s: A death, then an arrival [0 10]",
			"1–17 s: The start fails [0 18]", "19–25 s: A death, then an arrival [0 18]",
		},
		"16-purge": {"1–14 min: Harmless [0]", "15–24 min: Purged before it is read [1]"},
		"17-lost-write": {
			"3–17 s: The session survives [0 0]", "19–29 s: Records are lost [19–29 0]",
			"3–17 s: The session survives [0 3–17]", "19–29 s: Failover without loss [0 19–29]",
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
				for _, row := range l.Table(step, chart, "en") {
					got = append(got, fmt.Sprintf("%s: %s %v", row.Values, row.Region, row.Measures))
				}
			}
			assert.Equal(t, want, got)
		})
	}
}
