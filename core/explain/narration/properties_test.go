package narration

// This file checks what must hold for the narration of any run, and that the catalogs fit the rules.

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/testkit/testsize"
)

var placeholder = regexp.MustCompile(`\{[A-Za-z]+\}`)

func forRandomRuns(t *testing.T, check func(*testing.T, *trace.Trace)) {
	for seed := range testsize.Pick[uint64](1, 4, 60) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			script, err := fuzz.Generator{}.Script(seed, zkmem.New(zkmem.Options{}))
			require.NoError(t, err)
			check(t, record(t, scenario.Inputs{Script: script, Seed: seed}))
		})
	}
}

func TestStepsAreCompleteAndFit(t *testing.T) {
	forRandomRuns(t, func(t *testing.T, run *trace.Trace) {
		for _, from := range []int{-1, len(run.Events) / 2} {
			english, chinese := Narrate(run, from, load(t, "en")), Narrate(run, from, load(t, "zh"))
			requireCoverage(t, run, from, english)
			require.Len(t, chinese, len(english))
			for i, step := range english {
				assert.Equal(t, step.To, chinese[i].To)
				assertPresentable(t, step)
				assertPresentable(t, chinese[i])
			}
		}
	})
}

func requireCoverage(t *testing.T, run *trace.Trace, from int, steps []Step) {
	plays := slices.ContainsFunc(run.Events, is[events.Play])
	for _, step := range steps {
		if plays { // its uneventful time is in no step
			from = max(from, step.From)
		}
		require.Equal(t, from, step.From, step.Title)
		switch step.Kind {
		case "state":
			require.True(t, plays || from == step.To, step.Title)
		case "outcome": // it may cover a long wait, but no command
			require.False(t, slices.ContainsFunc(run.Events[from+1:step.To+1], (*trace.Event).IsCommand), step.Title)
		default:
			require.Greater(t, step.MainEvent, from, step.Title)
			require.GreaterOrEqual(t, step.To, step.MainEvent, step.Title)
			first := run.Events[from+1]
			require.Equal(t, first.IsCommand() && !is[events.Play](first), step.Kind == "command", step.Title)
		}
		from = step.To
	}
	require.Equal(t, len(run.Events)-1, from)
	require.True(t, plays || steps[len(steps)-1].Kind == "outcome")
}

func assertPresentable(t *testing.T, step Step) {
	assert.NotNil(t, step.Text, step.Title) // which would be null in JSON
	text := fmt.Sprint(step.Title, step.Text, step.Problems, step.Show)
	for _, problem := range step.Problems {
		assert.NotContains(t, append(chains(problem), problem.Title), "", problem.Title)
	}
	assert.NotRegexp(t, placeholder, text)
	for _, mistake := range []string{"narration.", "roker -1", "zxid:", "the script ran"} {
		assert.NotContains(t, text, mistake)
	}
	assert.LessOrEqual(t, len(step.Show.Znodes), maxZnodes, text)
	assert.LessOrEqual(t, len(step.Show.Controller), 2, text)
}

// A narrator that gets one command at a time cannot look ahead, so this also shows that appending a
// command leaves the earlier steps alone.
func TestGrowingTraceHasTheSameSteps(t *testing.T) {
	forRandomRuns(t, func(t *testing.T, run *trace.Trace) {
		narrator := New(&trace.Trace{Initial: run.Initial}, -1, load(t, "en"))
		var steps []Step
		for i, event := range run.Events {
			if event.IsCommand() {
				steps = append(steps, narrator.Advance(&trace.Trace{Events: run.Events[:i]})...)
			}
		}
		steps = append(steps, narrator.Advance(run)...)
		assert.Equal(t, New(run, -1, load(t, "en")).Advance(run), steps)
	})
}

func TestToleratesValuesOfAnyType(t *testing.T) {
	junk := []any{nil, "", "-", int64(-7), true, []any{}, []any{state.Record{}}, state.Record{}}
	forRandomRuns(t, func(t *testing.T, run *trace.Trace) {
		for i, event := range run.Events {
			if i%3 == 0 {
				event.Data, _ = events.Decode(event.Name(), nil) // all arguments are zero
			}
			if i%5 == 0 && len(event.Diff) > 0 {
				event.Entity, event.Diff[0].After = "", junk[i%len(junk)]
			}
		}
		requireCoverage(t, run, -1, Narrate(run, -1, load(t, "en")))
	})
}

// A step words its title and text with the values of its first fact, so its rule must require the other
// facts to share them. Package locale checks that the languages use the same placeholders.
func TestRulesDeclareWhatTheirTextStates(t *testing.T) {
	text := phrases{load(t, "en")}
	templates := text.catalog.Templates()
	sources := map[string]string{"duration": "waitedMs", "limit": "maxLagMs"}
	check := func(t *testing.T, run *trace.Trace) {
		cluster := newSnapshot(trace.NewCursor(run).Doc())
		for _, event := range run.Events {
			cluster.Apply(event)
			cluster.note(event, run.Events[event.Index+1:])
			r := cluster.ruleFor(event)
			if r.key == "" || event.IsCommand() { // an episode has only one command
				continue
			}
			declared := slices.Concat(r.same, list{"names", "count", "brokers", "Brokers", "batch", "writes"})
			if !r.anyProcess {
				declared = append(declared, "process", "client", "actor", "theController", "TheController")
			}
			key := "narration." + text.keyFor(r)
			for _, name := range placeholder.FindAllString(templates[key+".title"]+templates[key+".text"], -1) {
				name = strings.Trim(name, "{}")
				require.Contains(t, declared, cmp.Or(sources[name], name), key)
			}
		}
	}
	forRandomRuns(t, check)
	for _, input := range testsize.Sample(readInputs(t)) {
		check(t, record(t, input.inputs()))
	}
	for _, example := range testsize.Sample(examples) {
		check(t, simulate(t, example.setup, example.script))
	}
}

// An explanation is left out the second time, so it cannot hold a fact that nothing else states.
func TestExplanationsAreGeneral(t *testing.T) {
	for key, template := range load(t, "en").Templates() {
		if strings.HasSuffix(key, ".explanation") && key != "narration.sessionTimeout.explanation" {
			assert.NotRegexp(t, placeholder, template, key)
		}
	}
}

func TestEachExplanationIsGivenOnce(t *testing.T) {
	text, isExplanation := load(t, "en"), map[string]bool{}
	for key, template := range text.Templates() {
		isExplanation[template] = isExplanation[template] || strings.HasSuffix(key, ".explanation")
	}
	isExplanation["The session timeout is 18 s."] = true
	forRandomRuns(t, func(t *testing.T, run *trace.Trace) {
		want, given, repeats := NarrateInFull(run, text), map[string]bool{}, 0
		for i, step := range want {
			want[i].Text = slices.DeleteFunc(step.Text, func(paragraph string) bool {
				isRepeat := given[paragraph]
				given[paragraph] = isExplanation[paragraph]
				return isRepeat
			})
			repeats += len(step.Text) - len(want[i].Text)
		}
		assert.Positive(t, repeats)
		assert.Equal(t, want, Narrate(run, -1, text))
	})
}
