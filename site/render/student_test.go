//go:build slow

package render

// This test checks the page's rules for saving and scoring work against the grader. The student is
// src/testing/student.ts.

import (
	"bufio"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
)

// studentCall is a line of the student's output.
type studentCall struct {
	Method   string
	Count    int
	Edition  int // how often the instructor has edited the exercise
	Part     string
	Work     exercise.PartWork
	Parts    map[string][]exercise.PartWork
	Revealed []int
}

// sampleEditions returns editions of the sample exercise, in which every part has another hash. Only the second
// replaces the one before it.
func sampleEditions(t *testing.T) (editions []*exercise.Exercise) {
	const folder = "../../lessons/load/testdata/every-kind/"
	definition, err := os.ReadFile(folder + "exercise.yaml")
	require.NoError(t, err)
	prose, err := os.ReadFile(folder + "exercise.en.md")
	require.NoError(t, err)
	for _, brokers := range []string{"[1, 2, 3]", "[3, 1, 2]", "[2, 3, 1]", "[2, 1, 3]"} {
		e, err := load.Exercise(fstest.MapFS{
			"exercise.yaml":  {Data: []byte(strings.Replace(string(definition), "[1, 2, 3]", brokers, 1))},
			"exercise.en.md": {Data: prose},
		}, "every-kind")
		require.NoError(t, err)
		// The grader would also simulate the parts that the student never opens.
		e.Parts = slices.DeleteFunc(e.Parts, func(p exercise.Part) bool { return p.ID != "restore" && p.ID != "page" })
		editions = append(editions, e)
	}
	return slices.Insert(editions, 1, loosened(editions[0]))
}

// loosened returns an edition that replaces e, and in which stopping broker 1 also meets the "end" goals.
func loosened(e *exercise.Exercise) *exercise.Exercise {
	loose := new(*e)
	loose.Parts = slices.Clone(e.Parts)
	for i := range loose.Parts {
		part := &loose.Parts[i]
		part.Replaces, part.Goals = []string{e.Hash(*part)}, slices.Clone(part.Goals)
		part.Setup += "until idle\n" // changes the hash of a part without such goals too
		for j, goal := range part.Goals {
			if goal.End != "" {
				part.Goals[j].End += " or not broker[1].up"
			}
		}
	}
	return loose
}

type studentServer struct {
	rng      *rand.Rand
	catalog  *locale.Catalog
	editions []*exercise.Exercise // after the first two, the instructor goes round in circles
}

func (s studentServer) respond(call studentCall) (any, error) {
	e := s.editions[min(call.Edition, 2+(call.Edition+1)%3)]
	variant := e.Variant("fall", "Ada")
	switch call.Method {
	case "random":
		return s.rng.IntN(call.Count), nil
	case "parts":
		parts := map[string]any{}
		for _, part := range e.Parts {
			parts[part.ID] = map[string]any{
				"version":  partVersion{Hash: e.Hash(part), Engine: scenario.Version},
				"replaces": append([]string{}, part.Replaces...),
			}
		}
		return parts, nil
	case "present":
		return variant.Present(call.Part, call.Work, "en", s.catalog)
	case "draw":
		return variant.NextDraw(call.Part, call.Revealed)
	case "solve":
		return variant.SolveDraw(call.Part, call.Work.Draw)
	case "grade":
		work := exercise.Work{Variant: variant.EmptyWork().Variant, Parts: call.Parts}
		report, err := variant.Grade(work, exercise.DefaultAttempts, s.editions...)
		if err != nil {
			return nil, err
		}
		return report.Points, nil
	}
	return nil, fmt.Errorf("unknown method %q", call.Method)
}

func TestPointsNeverFall(t *testing.T) {
	program := bundleTypeScript(t, `import './src/testing/student.ts';`)
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	editions, seeds := sampleEditions(t), uint64(4)
	if testsize.IsExhaustive() {
		seeds = 100
	}
	for seed := range seeds {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()
			const actions = "50"
			student := exec.CommandContext(t.Context(), "node", program, actions)
			student.Stderr = t.Output()
			responses, err := student.StdinPipe()
			require.NoError(t, err)
			calls, err := student.StdoutPipe()
			require.NoError(t, err)
			require.NoError(t, student.Start())
			server := studentServer{rand.New(rand.NewPCG(seed, 0)), catalog, editions}
			known := map[string]any{} // After each action, the student asks about every attempt again.
			for lines := bufio.NewScanner(calls); lines.Scan(); {
				var call studentCall
				require.NoError(t, json.Unmarshal(lines.Bytes(), &call))
				response, isKnown := known[lines.Text()]
				if !isKnown || call.Method == "random" {
					response, err = server.respond(call)
					require.NoError(t, err)
					known[lines.Text()] = response
				}
				require.NoError(t, json.NewEncoder(responses).Encode(response))
			}
			require.NoError(t, student.Wait())
		})
	}
}
