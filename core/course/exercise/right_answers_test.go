package exercise_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
)

// An exercise lists many mistakes but only one solution, so a stricter goal could reject the other right
// answers unnoticed.
func TestRightAnswersEarnFullMarks(t *testing.T) {
	data, err := os.ReadFile("testdata/right-answers.txt")
	require.NoError(t, err)
	catalog := english(t)
	for i, line := range strings.Split(string(data), "\n") {
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		path, commands, _ := strings.Cut(line, " ")
		t.Run(fmt.Sprintf("%s/line-%d", path, i+1), func(t *testing.T) {
			t.Parallel()
			id, rest, _ := strings.Cut(path, "/")
			part, caseID, _ := strings.Cut(rest, "/")
			e, err := load.Exercise(os.DirFS("../../../lessons/"+id), id)
			require.NoError(t, err)
			// SolveDraw fills in the variables of the solution.
			index := slices.IndexFunc(e.Parts, func(p exercise.Part) bool { return p.ID == part })
			e.Parts[index].Solution = strings.ReplaceAll(commands, "; ", "\n")
			if cases := e.Parts[index].Cases; len(cases) > 0 || caseID != "" {
				cases = slices.DeleteFunc(cases, func(c exercise.Case) bool { return c.ID != caseID })
				require.Len(t, cases, 1, "no case %q", caseID)
				cases[0].Solution = ""
				e.Parts[index].Cases = cases
			}
			for n := range testsize.Pick(2, 4, 50) {
				variant := e.Variant("", fmt.Sprint("Student ", i+n))
				work, err := variant.SolveDraw(part, 0)
				require.NoError(t, err)
				screen, err := variant.Present(part, work, "en", catalog)
				require.NoError(t, err)
				assert.Empty(t, screen.Problem, work.Commands)
				assert.Equal(t, screen.MaxPoints, screen.Points, work.Commands)
			}
		})
	}
}
