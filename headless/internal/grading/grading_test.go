package grading

// These tests cover who gets which score, and which problems are reported.

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course"
	"controllerscope/core/course/exercise"
	"controllerscope/headless/internal/grading/lms"
	"controllerscope/headless/internal/terminal"
	"controllerscope/lessons/load"
)

func TestProblemsCostOnlyOneSubmission(t *testing.T) {
	for name, test := range map[string]struct {
		edit edit
		want string
	}{
		"equal answers":    {func(*exercise.Submission) {}, "3"},
		"skipped exercise": {skipOffline, "2"},
		"no work":          {func(s *exercise.Submission) { s.Work = nil }, "0 changed changed empty"},
		"class in caps":    {func(s *exercise.Submission) { s.Class = "FALL " }, "3"},
		"other class":      {func(s *exercise.Submission) { s.Class = "spring" }, "- wrong-variant"},
		"edited name":      {func(s *exercise.Submission) { s.Student = "Eve." }, "- wrong-variant"},
		"other assignment": {func(s *exercise.Submission) { s.Assignment = "x" }, "- wrong-assignment"},
		"practice":         {func(s *exercise.Submission) { s.Assignment = "" }, "- wrong-assignment"},
		"newer format":     {func(s *exercise.Submission) { s.Format++ }, "- unreadable"},
		"older format":     {func(s *exercise.Submission) { s.Format = 3 }, "- unreadable"},
		"endless wait":     {commands("until zk[/never]"), "2 stopped"},
		"endless clock":    {commands(slices.Repeat([]string{"clock 24h"}, 1000)...), "2 stopped"},
		"huge topic":       {commands("topic create big 10000x1"), "2 stopped"},
	} {
		t.Run(name, func(t *testing.T) {
			eve := uploadedBy("Eve", submit(t, "Eve", test.edit))
			results := grade(t, testOptions(t, ""), submit(t, "Ada"), eve, submit(t, "Zoe"))
			assert.Equal(t, map[string]string{"Ada": "3", "Eve": test.want, "Zoe": "3"}, outcomes(results))
		})
	}
}

func TestOldSubmissionIsExplained(t *testing.T) {
	old := submit(t, "Eve", func(s *exercise.Submission) { s.Format = 3 })
	for language, want := range map[string]string{"en": "another release", "zh": "其他版本"} {
		options := testOptions(t, "")
		options.Language = language
		problems := grade(t, options, submit(t, "Ada"), old).Problems
		require.Len(t, problems, 1)
		assert.Contains(t, fmt.Sprint(problems[0]), want)
	}
}

func TestOtherFileIsExplained(t *testing.T) {
	progress := lms.File{Path: "progress.json", Data: []byte(`{"format":"controllerscope/progress/1","kept":{}}`)}
	page := lms.File{Path: "page.json", Data: []byte("<!doctype html>")}
	problems := grade(t, testOptions(t, ""), submit(t, "Ada"), progress, page).Problems
	require.Len(t, problems, 2)
	for _, p := range problems {
		assert.Contains(t, p.Message, "not a submission. The right file is the one that Submit downloads")
	}
}

func TestSkippedFilesWithoutAnOwnerAreNamed(t *testing.T) {
	report := lms.File{Path: "report.pdf", Err: lms.ErrIgnored}
	results := grade(t, testOptions(t, ""), uploadedBy("Ada", submit(t, "Ada")), uploadedBy("Ada", report),
		lms.File{Path: ".vscode/a.json", Data: []byte("{}"), IsIncidental: true},
		lms.File{Path: "Ray.rar", Err: lms.ErrIgnored}, lms.File{Path: "submission_metadata.yml", Err: lms.ErrIgnored})
	var out strings.Builder
	results.Print(&out, terminal.Style{})
	assert.Contains(t, out.String(), "zip archives)\n  .vscode/a.json\n  Ray.rar\n\n1 of 1 graded, 0 problems\n")
}

func TestNameLikeAFormulaIsGradedAndEscaped(t *testing.T) {
	results := grade(t, testOptions(t, ""), submit(t, "@xiaoming"))
	assert.Contains(t, string(format(t, results)[scoresFile]), "\n'@xiaoming,,graded,3,3,")
}

func TestNamesAreCheckedAgainstUploaders(t *testing.T) {
	screenshot := lms.File{Path: "a.png", Err: lms.ErrIgnored}
	results := grade(t, testOptions(t, ""),
		uploadedBy("lovelaceada", submit(t, "Ada Lovelace")), uploadedBy("lovelaceada", screenshot),
		uploadedBy("Eve", submit(t, "Ada Lovelace")),
		uploadedBy("Grace M. Hopper", submit(t, "Grace Hopper")), uploadedBy("Mallory", submit(t, "Grace Hopper")),
		uploadedBy("Robert", submit(t, "Bob")),
		uploadedBy("Zoe", screenshot))
	assert.Equal(t, map[string]string{
		"lovelaceada":     "3",
		"Eve":             "- wrong-student",
		"Grace M. Hopper": "3",
		"Mallory":         "- wrong-student",
		"Robert":          "3 other-name",
		"Zoe":             "- unreadable",
	}, outcomes(results))
}

func TestAssignmentAndClassSelection(t *testing.T) {
	options := testOptions(t, "")
	week2 := func(student, class string) lms.File {
		return lms.File{Data: solve(t, options.Course, "week-2", class, student).JSON()}
	}
	ada, bob, eve := week2("Ada", "a"), week2("Bob", "A"), week2("Eve", "e")
	assert.Equal(t, "a", grade(t, options, ada, bob, eve, eve, eve).Class)

	_, err := Grade([]lms.File{ada, eve}, options)
	assert.EqualError(t, err, `the submissions disagree on the class; choose one of ["a" "e"] with --class`)
	_, err = Grade([]lms.File{ada, submit(t, "Bob")}, options)
	assert.ErrorContains(t, err, "with --assignment")

	practice := submit(t, "Ada", func(s *exercise.Submission) {
		s.Assignment = ""
		delete(s.Work, "offline")
	})
	assert.Equal(t, 2, grade(t, options, practice).MaxPoints)

	options.Autograder = true
	_, err = Grade([]lms.File{eve}, options)
	assert.ErrorContains(t, err, "requires --class")
	options.Class = new("")
	assert.Equal(t, map[string]string{"Eve": "- wrong-variant"}, outcomes(grade(t, options, eve)))
	options.Class = new("e")
	assert.Equal(t, map[string]string{"Eve": "1"}, outcomes(grade(t, options, eve)))

	options.Assignment = "week-4"
	_, err = Grade(nil, options)
	assert.ErrorContains(t, err, `unknown assignment "week-4" (the course has week-1, week-2, week-3;`)
}

func TestProgress(t *testing.T) {
	var calls [][2]int
	options := testOptions(t, "")
	options.Progress = func(done, total int) { calls = append(calls, [2]int{done, total}) }
	grade(t, options, submit(t, "Ada"), submit(t, "Bob"))
	assert.Equal(t, [][2]int{{1, 2}, {2, 2}}, calls)
}

// BenchmarkClass grades 300 students on every built-in exercise and writes the output, which should
// take less than a minute on two cores. With -short, there are 30 students.
func BenchmarkClass(b *testing.B) {
	c, err := load.BuiltInCourse()
	require.NoError(b, err)
	all := course.Assignment{ID: "all"}
	for _, e := range c.Exercises {
		all.Exercises = append(all.Exercises, e.ID)
	}
	c.Assignments = []course.Assignment{all}
	files := make([]lms.File, 300)
	if testing.Short() {
		files = files[:30]
	}
	for i := range files {
		files[i].Data = solve(b, c, all.ID, "fall", fmt.Sprint("Student ", i)).JSON()
	}
	for b.Loop() {
		results, err := Grade(files, Options{Course: c, Language: "en", Jobs: runtime.GOMAXPROCS(0)})
		require.NoError(b, err)
		require.Empty(b, results.Problems)
		require.Empty(b, results.mostMissed())
		output, err := results.Output()
		require.NoError(b, err)
		_, err = output.Write(b.Context(), b.TempDir(), "")
		require.NoError(b, err)
	}
	b.ReportMetric(float64(len(files)), "students")
	b.ReportMetric(float64(len(all.Exercises)), "exercises")
}
