package narration

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
)

func TestOnlyTheReadersIdleHoldsAreMentioned(t *testing.T) {
	const (
		idle      = "hold net.2>1.fetch/2; run;" // broker 2 fetches on its first connection
		idleText  = "Nothing uses `net.2>1.fetch/2` at present, so holding it has no effect."
		takesOver = "broker pause 2; broker resume 2;" // the reader's first command
	)
	for name, test := range map[string]struct{ setup, lesson, reader, want string }{
		"in the setup":        {setup: idle},
		"in the lesson":       {lesson: idle},
		"by the reader":       {reader: idle, want: idleText},
		"again by the reader": {lesson: idle, reader: "release net.2>1.fetch/2; run;" + idle, want: idleText},
		"one by each":         {lesson: "hold net.2>1.fetch/3; run;", reader: idle, want: idleText},
		"in the lesson, with an effect": {
			lesson: "hold net.0>2; run;", want: "is holding back controller requests from broker 0 to broker 2.",
		},
	} {
		t.Run(name, func(t *testing.T) {
			run := simulate(t, withLogs+";"+test.setup, test.lesson+takesOver+test.reader+"run")
			first := slices.IndexFunc(run.Events, is[events.PauseBroker])
			require.NotEqual(t, -1, first)
			steps := Narrate(run, first-1, load(t, "en"))
			assert.NotContains(t, plainText(steps[0]), "Nothing uses")
			outcome := plainText(steps[len(steps)-1])
			assert.Contains(t, outcome, test.want)
			assert.Equal(t, test.want == idleText, strings.Contains(outcome, "Nothing uses"), outcome)
		})
	}
}
