// This file tests locating the steps of a lesson in a trace.

package lesson

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
)

// holdScript produces the trace that these tests resolve lesson steps against. Each command emits
// one event, so events 0 to 2 are holds and 3 to 5 are releases.
const holdScript = "hold 0\nhold 1\nhold 0.startup\nrelease 0\nrelease 1\nrelease 0.startup\n"

func sampleTrace(t *testing.T) *trace.Trace {
	t.Helper()
	l := &Lesson{ID: "x"}
	r, err := scenario.Start(l.Inputs(Run{ID: "main", Seed: 1, Setup: "cluster brokers=0,1\n", Script: holdScript}),
		scenario.Options{Store: zkmem.New(zkmem.Options{}), Record: true})
	require.NoError(t, err)
	defer r.Close()
	require.NoError(t, r.Finish())
	tr := r.Trace()
	require.Len(t, tr.Events, 6)
	return tr
}

func TestInputsAreNamedAfterLessonAndRun(t *testing.T) {
	inputs := (&Lesson{ID: "10-bounce"}).Inputs(Run{ID: "main", Seed: 7, Setup: "a", Script: "b"})
	assert.Equal(t, scenario.Inputs{Name: "10-bounce/main", Setup: "a", Script: "b", Seed: 7}, inputs)
}

func TestResolve(t *testing.T) {
	tr := sampleTrace(t)
	for _, c := range []struct {
		name  string
		steps []Step
		want  []int
		err   string
	}{
		{"first match after the previous step", []Step{
			{ID: "a", Anchor: "step.args.what = '0.controller'"},
			{ID: "b", Anchor: "step.kind = release"},
		}, []int{0, 3}, ""},
		{"last anchor may repeat", []Step{{ID: "a", Anchor: "step.kind = hold"}}, []int{0}, ""},
		{"anchor on prior state", []Step{{ID: "a", Anchor: "hold[0.startup] and not before.hold[0.startup]"}},
			[]int{2}, ""},
		{"none", nil, []int{}, ""},
		{"never", []Step{
			{ID: "a", Anchor: "step.kind = hold and step.i = 2"},
			{ID: "b", Anchor: "step.kind = admin"},
		}, nil,
			"x/lesson.yaml: step b: anchor matches no event after step a: step.kind = admin"},
		{"only before", []Step{{ID: "a", Anchor: "step.i = 3"}, {ID: "b", Anchor: "step.kind = hold"}}, nil,
			"x/lesson.yaml: step b: anchor matches no event after step a: step.kind = hold"},
		{"never, the first", []Step{{ID: "a", Anchor: "step.i = 9"}}, nil,
			"x/lesson.yaml: step a: anchor matches no event after the start: step.i = 9"},
		{"twice", []Step{{ID: "a", Anchor: "step.kind = hold"}, {ID: "b", Anchor: "step.kind = release"}}, nil,
			"x/lesson.yaml: step a: anchor matches event 0 and also event 1, before step b; " +
				"make it more specific: step.kind = hold"},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := &Lesson{ID: "x"}
			found, err := l.Resolve(Run{Steps: c.steps}, tr)
			if c.err != "" {
				assert.EqualError(t, err, c.err)
				return
			}
			require.NoError(t, err)
			assert.Equal(t, c.want, found)
		})
	}
}

func TestResolveReportsAnchorSyntaxError(t *testing.T) {
	_, err := (&Lesson{ID: "x"}).Resolve(Run{Steps: []Step{{ID: "a", Anchor: "step.kind = = hold"}}}, sampleTrace(t))
	assert.EqualError(t, err, "x/lesson.yaml: step a: at: 1:13: expected a path, a value, 'not' or '('\n"+
		"    step.kind = = hold\n"+
		"                ^")
}

func TestKeysMustAgreeWithCorrectChoices(t *testing.T) {
	tr := sampleTrace(t)
	ask := func(right, a, b string) []Step {
		return []Step{{ID: "s", Anchor: "step.i = 1", Question: &Question{Kind: "choice", Correct: []string{right},
			Choices: []Choice{{ID: "a", Key: a}, {ID: "b", Key: b}, {ID: "c"}}}}}
	}
	held, free := "exists(hold[1.controller])", "not exists(hold[1.controller])"
	l := &Lesson{ID: "x"}
	_, err := l.Resolve(Run{Steps: ask("a", held, free)}, tr)
	require.NoError(t, err)
	_, err = l.Resolve(Run{Steps: ask("b", held, held)}, tr)
	assert.EqualError(t, err, "x/lesson.yaml: step s: choice a: key is true, but right implies false: "+held)
	_, err = l.Resolve(Run{Steps: ask("a", free, free)}, tr)
	assert.EqualError(t, err, "x/lesson.yaml: step s: choice a: key is false, but right implies true: "+free)
	_, err = l.Resolve(Run{Steps: ask("a", "=", free)}, tr)
	require.Error(t, err)
	assert.Contains(t, err.Error(), "x/lesson.yaml: step s: choice a: ")
}
