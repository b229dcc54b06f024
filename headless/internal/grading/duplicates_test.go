package grading

// These tests cover a student who has several files.

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/course/exercise"
	"controllerscope/headless/internal/grading/lms"
)

func TestFileThatContinuesAnotherCounts(t *testing.T) {
	attempt := func(change func(*exercise.PartWork)) edit {
		return func(s *exercise.Submission) { change(&s.Work["failover"].Parts["elect"][0]) }
	}
	draft := attempt(func(w *exercise.PartWork) { w.Checked = false })
	checked := attempt(func(w *exercise.PartWork) { w.Checked = true })
	otherDraw := attempt(func(w *exercise.PartWork) { w.Draw++ })
	keptSolution := func(s *exercise.Submission) {
		w := &s.Work["offline"].Parts["offline"][0]
		w.Kept, w.Commands = []exercise.Solution{{Commands: w.Commands}}, nil
	}
	const unsettled = "- duplicate duplicate"
	for name, test := range map[string]struct {
		a, b []edit
		want string
	}{
		"identical":           {nil, nil, "3"},
		"halfway":             {[]edit{skipOffline}, nil, "3"},
		"draft, then checked": {[]edit{draft, onlyLeader("9")}, []edit{checked}, "3"},
		"checked for less":    {[]edit{draft}, []edit{checked, onlyLeader("9")}, "1"},
		"two drafts":          {[]edit{draft, onlyLeader("9")}, []edit{draft}, unsettled},
		"checked twice":       {[]edit{checked, onlyLeader("9")}, []edit{checked}, unsettled},
		"another attempt":     {[]edit{draft, otherDraw}, []edit{checked}, unsettled},
		"each has more":       {[]edit{draft}, []edit{checked, skipOffline}, unsettled},
		"a kept solution":     {[]edit{keptSolution, draft}, []edit{commands(), checked}, unsettled},
	} {
		a, b := submit(t, "Ada", test.a...), submit(t, "Ada", test.b...)
		for _, paths := range [][2]string{{"1", "2"}, {"2", "1"}} {
			a.Path, b.Path = paths[0], paths[1]
			assert.Equal(t, map[string]string{"Ada": test.want}, outcomes(grade(t, testOptions(t, ""), a, b)), name)
		}
	}
}

func TestDuplicatesShowTheirScores(t *testing.T) {
	files := []lms.File{submit(t, "Ada", commands("broker stop 9")), submit(t, "Ada")}
	options := testOptions(t, "")
	problems := grade(t, options, files...).Problems
	assert.Contains(t, problems[0].Message, "This file earns 2/3, compared with 3/3.")
	assert.Contains(t, problems[1].Message, "This file earns 3/3, compared with 2/3.")

	options.Autograder = true
	assert.NotContains(t, string(grade(t, options, files...).Gradescope()), "3/3", "scores are hidden until published")
}

func TestNamesakeCannotContinueAnotherAccountsFile(t *testing.T) {
	first, second := uploadedBy("Ada", submit(t, "Ada", skipOffline)), uploadedBy("Ada", submit(t, "Ada"))
	second.Owner.Key = "test:other"
	results := grade(t, testOptions(t, "Name\nAda\n"), first, second)
	assert.Equal(t, map[string]string{"Ada": "- duplicate duplicate"}, outcomes(results))
}
