package scenario_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/narration"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
)

// BenchmarkSteadyWrites records and narrates a producer whose partition is offline for a fifth of the
// time. The cost per record should not grow with the length of the run.
func BenchmarkSteadyWrites(b *testing.B) {
	text, err := locale.Load("en")
	require.NoError(b, err)
	for _, minutes := range []int{10, 40, 160} {
		inputs := scenario.Inputs{
			Setup: "broker start 0\nuntil idle\nbroker start 1\nbroker start 2\ntopic create t [1,2,0]\nuntil idle",
			Script: fmt.Sprintf("producer start p t-0 acks=all\nclock +%dm\nbroker kill 0\nbroker kill 2\nuntil idle\n"+
				"broker kill 1\nbroker start 0\nclock +%dm\nbroker start 1\nbroker start 2\nclock +%[1]dm",
				minutes*2/5, minutes/5),
		}
		b.Run(fmt.Sprint(minutes, "min"), func(b *testing.B) {
			var events int
			for range b.N {
				run, err := scenario.Start(inputs, scenario.Options{Record: true})
				require.NoError(b, err)
				require.NoError(b, run.Finish())
				narration.Narrate(run.Trace(), -1, text)
				events = run.EventCount()
				require.NoError(b, run.Close())
			}
			records := float64(minutes * 60)
			b.ReportMetric(float64(events)/records, "events/record")
			b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(b.N)/records, "µs/record")
		})
	}
}
