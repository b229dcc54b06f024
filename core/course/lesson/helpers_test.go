package lesson_test

// This file loads and runs the sample lesson that the tests of this package edit.

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/core/scenario"
	"controllerscope/lessons/load"
)

const sampleFolder = "../../../lessons/load/testdata/00-sample"

func sample(t *testing.T) *lesson.Lesson {
	t.Helper()
	l, err := load.LessonFolder(sampleFolder)
	require.NoError(t, err)
	return l
}

// resolve runs a lesson and resolves the steps of all its runs.
func resolve(t *testing.T, l *lesson.Lesson) (all []lesson.ResolvedStep, failures error) {
	t.Helper()
	for _, r := range l.Runs {
		run, err := scenario.Start(l.Inputs(r), scenario.Options{Record: true})
		require.NoError(t, err)
		require.NoError(t, errors.Join(run.Finish(), run.Close()))
		steps, err := l.Resolve(r, run.Trace())
		all, failures = append(all, steps...), errors.Join(failures, err)
	}
	return all, failures
}

// mistake is an edit to the sample lesson and a pattern for the resulting error. In the pattern,
// HERE stands for the file and line of the edit.
type mistake struct{ old, replacement, want string }

// checkMistakes makes each edit to a copy of the named file and checks the whole lesson.
func checkMistakes(t *testing.T, name string, mistakes []mistake) {
	original, err := os.ReadFile(filepath.Join(sampleFolder, name))
	require.NoError(t, err)
	folder := filepath.Join(t.TempDir(), "00-sample")
	require.NoError(t, os.CopyFS(folder, os.DirFS(sampleFolder)))
	for _, m := range mistakes {
		t.Run(m.replacement, func(t *testing.T) {
			before, after, found := strings.Cut(string(original), m.old)
			require.True(t, found)
			require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte(before+m.replacement+after), 0o600))
			l, err := load.LessonFolder(folder)
			if err == nil {
				_, err = resolve(t, l)
			}
			if err == nil {
				_, err = l.PracticeVariants(l.Steps()[2])
			}
			require.Error(t, err)
			here := fmt.Sprintf("^00-sample/%s:%d", name, 1+strings.Count(before, "\n"))
			require.Regexp(t, strings.Replace(m.want, "HERE", here, 1), err.Error())
		})
	}
}
