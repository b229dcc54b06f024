// These tests grade the sample solutions of every embedded exercise.

package lessons

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

func newStore() zk.Store { return zkmem.New(zkmem.Options{}) }

func allExercises(t *testing.T) []*exercise.Exercise {
	t.Helper()
	var out []*exercise.Exercise
	for _, name := range Names() {
		l, err := Embedded(name)
		require.NoError(t, err)
		if l.Exercise != nil {
			out = append(out, l.Exercise)
		}
	}
	return out
}

// newSubmission turns a sample solution into a submission for the student's variant.
func newSubmission(e *exercise.Exercise, student string, s exercise.Solution) *exercise.Submission {
	seed := exercise.Seed("", student, e.ID)
	v := e.Variant(seed)
	submission := &exercise.Submission{
		Schema:   1,
		Exercise: e.ID,
		Version:  e.Version,
		Student:  student,
		Variant:  exercise.FormatSeed(seed),
		Commands: map[string]string{},
		Answers:  s.Answers,
	}
	for part, ops := range s.Commands {
		submission.Commands[part] = v.Fill(ops)
	}
	return submission
}

// Each sample solution earns its declared score, and an empty submission earns zero.
func TestSolutionScores(t *testing.T) {
	for _, e := range allExercises(t) {
		for _, s := range append([]exercise.Solution{{Name: "empty", Student: "ada"}}, e.Solutions...) {
			t.Run(e.ID+" "+s.Name, func(t *testing.T) {
				r, err := e.Grade(newSubmission(e, s.Student, s), "", newStore)
				require.NoError(t, err)
				assert.Equal(t, s.Points, r.Points, "%+v", r)
			})
		}
	}
}

// In each sampled variant, the model solution's commands plus the grader's expected answers earn a
// full score, and an empty submission earns zero.
func TestVariantsAreSolvable(t *testing.T) {
	for _, e := range allExercises(t) {
		for i := range 20 {
			student := fmt.Sprintf("student %d", i)
			t.Run(e.ID+" "+student, func(t *testing.T) {
				submission := newSubmission(e, student, e.Solutions[0])
				submission.Answers = nil
				first, err := e.Grade(submission, "", newStore)
				require.NoError(t, err)
				submission.Answers = map[string]string{}
				for _, r := range first.Results {
					if r.Want != "" {
						submission.Answers[r.Part+"."+r.Criterion] = r.Want
					}
				}
				full, err := e.Grade(submission, "", newStore)
				require.NoError(t, err)
				assert.Equal(t, e.Points(), full.Points, "%+v", full)
				assert.Empty(t, full.Notes)
				none, err := e.Grade(newSubmission(e, student, exercise.Solution{}), "", newStore)
				require.NoError(t, err)
				assert.Zero(t, none.Points, "%+v", none)
			})
		}
	}
}
