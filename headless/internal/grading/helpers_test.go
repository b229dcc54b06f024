package grading

// This file builds submissions for the course in testdata.

import (
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course"
	"controllerscope/core/course/exercise"
	"controllerscope/headless/internal/grading/lms"
	"controllerscope/lessons/load"
)

// Loading a course is slow, so the tests share these and must not change them.
var (
	loadTestCourse    = sync.OnceValues(func() (*course.Course, error) { return load.Course("testdata/course") })
	loadBuiltInCourse = sync.OnceValues(load.BuiltInCourse)
)

// testOptions returns options for the test course. The roster may be empty.
func testOptions(t *testing.T, roster string, matchColumns ...string) Options {
	c, err := loadTestCourse()
	require.NoError(t, err)
	options := Options{Course: c, Language: "en", Jobs: 4}
	if roster != "" {
		options.Roster, err = lms.ReadRoster(strings.NewReader(roster), lms.RosterOptions{MatchColumns: matchColumns})
		require.NoError(t, err)
	}
	return options
}

func solve(t testing.TB, c *course.Course, assignment, class, student string) *exercise.Submission {
	s := exercise.NewSubmission(student, class, assignment)
	for _, id := range c.Assignment(assignment).Exercises {
		var err error
		s.Work[id], err = c.Exercise(id).Variant(class, student).Solve()
		require.NoError(t, err)
	}
	return s
}

type edit func(*exercise.Submission)

// submit returns a solution of week 1, which is worth 3 points before the edits.
func submit(t *testing.T, student string, edits ...edit) lms.File {
	s := solve(t, testOptions(t, "").Course, "week-1", "fall", student)
	for _, apply := range edits {
		apply(s)
	}
	return lms.File{Path: student + ".json", Data: s.JSON()}
}

func commands(lines ...string) edit {
	return func(s *exercise.Submission) { s.Work["offline"].Parts["offline"][0].Commands = lines }
}

// onlyLeader answers the first move and leaves the second blank.
func onlyLeader(answer string) edit {
	return func(s *exercise.Submission) {
		s.Work["failover"].Parts["elect"][0].Answers = map[string]string{"leader orders-0": answer}
	}
}

func skipOffline(s *exercise.Submission) { s.Work["offline"].Parts["offline"] = nil }

func named(path string, file lms.File) lms.File {
	file.Path = path
	return file
}

func uploadedBy(owner string, file lms.File) lms.File {
	file.Path, file.Owner = owner+"/"+file.Path, &lms.Account{Person: lms.Person{Name: owner}, Key: "test:" + owner}
	return file
}

func grade(t *testing.T, options Options, files ...lms.File) *Results {
	t.Helper()
	results, err := Grade(files, options)
	require.NoError(t, err)
	return results
}

// outcomes returns each student's points, or "-", followed by the kinds of their problems.
func outcomes(r *Results) map[string]string {
	all := map[string]string{}
	for _, s := range r.Students {
		all[s.Label()] = "-"
		if s.Points != nil {
			all[s.Label()] = fmt.Sprint(*s.Points)
		}
	}
	for _, p := range r.Problems {
		all[p.Student] += " " + string(p.Kind)
	}
	return all
}
