// Package rapidgen generates test cases, each a random sequence of ZooKeeper operations, with the
// rapid property-testing library, which shrinks failures automatically. It is separate from zktest
// because importing rapid adds flags to a test.
package rapidgen

import (
	"flag"
	"strconv"

	"pgregory.net/rapid"

	"controllerscope/core/zk/zktest"
)

// SetDefaults sets the number of histories and their average length. Call it from TestMain;
// command-line flags take precedence.
func SetDefaults(histories, steps int) {
	for name, value := range map[string]string{
		"rapid.checks":     strconv.Itoa(histories),
		"rapid.steps":      strconv.Itoa(steps),
		"rapid.nofailfile": "true",
	} {
		if err := flag.Set(name, value); err != nil {
			panic(err) // rapid registers these flags
		}
	}
}

// source is a zktest.Source that draws from rapid.
type source struct{ t *rapid.T }

func (s source) IntN(n int) int {
	values := make([]int, n)
	for i := range values {
		values[i] = i
	}
	return rapid.SampledFrom(values).Draw(s.t, "value")
}

// History draws a random history.
func History(t *rapid.T) zktest.Case {
	generator := zktest.NewGenerator(source{t})
	step := rapid.Custom(func(t *rapid.T) int { generator.Step(source{t}); return 0 })
	t.Repeat(map[string]func(*rapid.T){"step": func(t *rapid.T) { step.Draw(t, "step") }})
	return generator.Finish("random")
}
