package main

// This test generates variants of every practice question and checks that each has a valid answer.

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/lessons"
	"controllerscope/wasm/api"
)

// engineClient makes the same engine calls as the lesson page.
type engineClient struct {
	t *testing.T
	*api.API
}

func (engine engineClient) call(name string, request, response any) {
	engine.t.Helper()
	text, err := json.Marshal(request)
	require.NoError(engine.t, err)
	out := engine.Call(name, string(text))
	var status struct {
		Error, Failure string
		Panic          any
	}
	require.NoError(engine.t, json.Unmarshal([]byte(out), &status))
	require.Empty(engine.t, status.Error+status.Failure, "%s %s", name, text)
	require.Nil(engine.t, status.Panic)
	require.NoError(engine.t, json.Unmarshal([]byte(out), response))
}

type variantRun struct {
	Trace   struct{ Steps []json.RawMessage }
	Variant struct{ Values map[string]string } `json:"variant"`
}

func (engine engineClient) load(q practiceQuestion, student, part string) (out variantRun) {
	engine.t.Helper()
	engine.call("load", map[string]string{"exercise": q.Exercise, "student": student, "class": "", "part": part}, &out)
	return out
}

func (engine engineClient) eval(at int, expr string) any {
	engine.t.Helper()
	var out struct{ Value any }
	engine.call("eval", map[string]any{"at": at, "expr": expr}, &out)
	return out.Value
}

// answerEvent returns the index of the trace event at which the answer is evaluated.
func (engine engineClient) answerEvent(q practiceQuestion, run variantRun, from int) int {
	engine.t.Helper()
	last := len(run.Trace.Steps) - 1
	if q.At == "" {
		return last
	}
	for i := from; i <= last; i++ {
		if engine.eval(i, "not not ("+expand(q.At, run.Variant.Values)+")") == true {
			return i
		}
	}
	engine.t.Fatalf("%q is never true after the question", q.At)
	return -1
}

// correctAnswers returns the IDs of the correct options, or the expected value.
func (engine engineClient) correctAnswers(q practiceQuestion, values map[string]string, at int) (correct []string) {
	engine.t.Helper()
	if q.Value != "" {
		value := engine.eval(at, expand(q.Value, values))
		require.NotNil(engine.t, value, q.Value)
		text := fmt.Sprint(value)
		if q.Kind == "move" {
			text = fmt.Sprint(engine.eval(at-1, expand(q.Value, values))) + ">" + text
		}
		return []string{text}
	}
	for _, option := range q.Options {
		if engine.eval(at, "not not ("+expand(option.Condition, values)+")") == true {
			correct = append(correct, option.ID)
		}
	}
	return correct
}

var placeholder = regexp.MustCompile(`\{(\w+)\}`)

func expand(text string, values map[string]string) string {
	return placeholder.ReplaceAllStringFunc(text, func(g string) string { return values[g[1:len(g)-1]] })
}

// TestPracticeVariantsHaveValidAnswers checks that the trace shown with a question is a proper
// prefix of the full run, that exactly one answer is correct (at least one for kind "multi"), and
// that the answer depends on the variant.
func TestPracticeVariantsHaveValidAnswers(t *testing.T) {
	tested := 0
	for _, name := range lessons.Names() {
		l, err := lessons.Embedded(name)
		require.NoError(t, err)
		for stepID, q := range practiceQuestions(l, "en") {
			tested++
			t.Run(name+"/"+stepID, func(t *testing.T) {
				engine := engineClient{t, api.New()}
				answers := map[string]bool{}
				for seed := 1; seed <= 20; seed++ {
					student := strconv.Itoa(seed)
					shown, full := engine.load(q, student, "seen"), engine.load(q, student, "run")
					require.Equal(t, shown.Variant, full.Variant)
					require.Less(t, len(shown.Trace.Steps), len(full.Trace.Steps))
					require.Equal(t, shown.Trace.Steps, full.Trace.Steps[:len(shown.Trace.Steps)])
					correct := engine.correctAnswers(q, full.Variant.Values,
						engine.answerEvent(q, full, len(shown.Trace.Steps)))
					if q.Kind == "multi" {
						require.NotEmpty(t, correct)
					} else {
						require.Len(t, correct, 1, "seed %d: %v", seed, full.Variant.Values)
					}
					answers[fmt.Sprint(correct)] = true
				}
				require.Greater(t, len(answers), 1, "every variant has the answer %v", answers)
			})
		}
	}
	require.NotZero(t, tested)
}
