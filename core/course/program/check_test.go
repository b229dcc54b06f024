package program

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/query"
	"controllerscope/core/scenario"
	"controllerscope/headless/testkit/testsize"
)

func TestKafkaRulesPass(t *testing.T) {
	for _, name := range Functions() {
		p, err := Compile(name, KafkaRule(name))
		require.Nil(t, err)
		require.Empty(t, p.Check().Violations, name)
		require.Nil(t, p.Err(), name)
		require.Less(t, p.module.Steps, uint64(maxCheckSteps/10), "%s must leave room for longer solutions", name)
	}
}

// A scenario that cannot run is just not shown, so nothing else would reveal a mistake in its script.
// Harm must come from the student's answers, and never from the scenario itself.
func TestScenariosAreHarmlessWithKafkaRules(t *testing.T) {
	stride := testsize.Pick(1009, 211, 211) // primes, so that the sample does not follow the period of an inner loop
	for _, name := range Functions() {
		inputs := functions[name].inputs()
		for i := 0; i < len(inputs); i += stride {
			for _, s := range inputs[i].scenarios() {
				p, _ := Compile(name, KafkaRule(name))
				call := p.format(inputs[i].arguments())
				t.Run(call, func(t *testing.T) {
					calls := playHarmlessly(t, p, s)
					require.NotEmpty(t, calls)
					if name == "choose_leader" { // the others get the cluster's own zxids and times
						require.Contains(t, calls, call)
					}
				})
			}
		}
	}
}

func playHarmlessly(t *testing.T, p *Program, s Scenario) (calls []string) {
	p.OnCall = func(call Call) { calls = append(calls, call.Text) }
	run, err := scenario.Start(scenario.Inputs{Setup: s.Setup, Script: s.Script, Seed: 1},
		scenario.Options{Record: true})
	require.NoError(t, err)
	defer run.Close()
	run.UseRules(p.Rules())
	require.NoError(t, run.Finish())
	final := query.New(run.Trace())
	for _, harm := range s.Harms {
		require.False(t, final.Holds(harm.Condition, final.Last()), harm.Condition)
	}
	return calls
}
