package grading

// These tests cover attempts, corrected names, and changes to the course after students have worked.

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course"
	"controllerscope/core/course/exercise"
	"controllerscope/core/course/program"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading/lms"
	"controllerscope/lessons/load"
)

// editedOptions returns options for a copy of the test course. In all of its files, each text is
// replaced by the one after it.
func editedOptions(t *testing.T, replacements ...string) Options {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/course")))
	files, err := filepath.Glob(filepath.Join(dir, "*/exercise.*"))
	require.NoError(t, err)
	for _, file := range append(files, filepath.Join(dir, "course.yaml")) {
		data, err := os.ReadFile(file)
		require.NoError(t, err)
		edited := strings.NewReplacer(replacements...).Replace(string(data))
		require.NoError(t, os.WriteFile(file, []byte(edited), 0o600))
	}
	options := testOptions(t, "")
	options.Course, err = load.Course(dir)
	require.NoError(t, err)
	return options
}

var renamePart = []string{"id: elect", "id: vote", "## elect", "## vote"}

func TestCourseChangesAreNeverSilent(t *testing.T) {
	for name, c := range map[string]struct {
		edit          []string
		want, message string
		maxPoints     int
	}{
		"reworded": {[]string{"Restore writes", "Fix it", "par: 1", "par: 2"}, "3", "", 3},
		"renamed goal": {[]string{"id: online", "id: up", "goal online", "goal up"},
			"3", "", 3},
		"other answer": {[]string{"kill {a}", "kill {b}"}, "3", "", 3},
		"more points":  {[]string{"id: online", "id: online\n        points: 4"}, "6", "", 6},
		"renamed part": {renamePart, "- ungraded", "failover/elect, which may have been renamed to failover/vote", 3},
		"removed exercise": {[]string{"fall, exercises: [offline, ", "fall, exercises: ["},
			"2 changed", "offline, which is no longer", 2},
		"withdrawn": {[]string{"assignments:", "withdrawn: [failover/elect/leader orders-0]\nassignments:"},
			"2", "failover/elect/leader orders-0. This lowers the maximum from 3 to 2 points", 2},
		"fewer attempts": {[]string{"class: fall", "class: fall, attempts: 1"}, "3 attempts", "--attempts 3", 3},
	} {
		t.Run(name, func(t *testing.T) {
			options := editedOptions(t, c.edit...)
			options.Earlier = []*course.Course{testOptions(t, "").Course}
			results := grade(t, options, submit(t, "Ada"))
			assert.Equal(t, map[string]string{"Ada": c.want}, outcomes(results))
			assert.Equal(t, c.maxPoints, results.MaxPoints)
			output := format(t, results)
			for _, file := range []string{reportFile, "feedback/ada.txt", "gradescope/ada/results.json"} {
				assert.Contains(t, string(output[file]), c.message, file)
			}
		})
	}
}

func TestWorkOnAMissingVersionIsUngraded(t *testing.T) {
	options := editedOptions(t, "kill {a}", "kill {b}")
	options.Roster = testOptions(t, "Name\nAda\nBob\n").Roster
	ada := submit(t, "Ada", func(s *exercise.Submission) { s.Work["failover"].Parts["elect"][0].Release = "v1.2.3" })
	bob := lms.File{Path: "Bob.json", Data: solve(t, options.Course, "week-1", "fall", "Bob").JSON()}
	results := grade(t, options, ada, bob)
	assert.Equal(t, map[string]string{"Ada": "- ungraded", "Bob": "3"}, outcomes(results))
	output := format(t, results)
	assert.Equal(t, "Name,Week 1\nAda,\nBob,3\n", string(output[gradebookFile]))
	assert.Contains(t, string(output[scoresFile]), "Ada,,ungraded,3,,,")
	assert.NotContains(t, string(output["gradescope/ada/results.json"]), `"score"`)
	for _, file := range []string{problemsFile, reportFile, "feedback/ada.txt", "gradescope/ada/results.json"} {
		assert.Regexp(t, `failover/elect .* --earlier`, string(output[file]), file)
		assert.NotContains(t, string(output[file]), "v1.2.3", "the release does not help to find the folder")
	}

	options.Earlier = []*course.Course{testOptions(t, "").Course}
	assert.Contains(t, string(format(t, grade(t, options, ada))["feedback/ada.txt"]), "It counts as 2/2.")
}

func TestMissingBuiltInVersionNamesItsRelease(t *testing.T) {
	c, err := loadBuiltInCourse()
	require.NoError(t, err)
	s := exercise.NewSubmission("Ada", "", "")
	s.Work["15-config"] = c.Exercise("15-config").Variant("", "Ada").EmptyWork()
	s.Work["15-config"].Parts["overrides"] = []exercise.PartWork{
		{Hash: "earlier", Release: "v1.2.3", Commands: []string{"until idle"}},
	}
	results := grade(t, Options{Course: c, Language: "en"}, lms.File{Path: "Ada.json", Data: s.JSON()})
	assert.Regexp(t, `--earlier .* lessons folder .* v1\.2\.3\.$`, results.Problems[0].Message)
}

func TestRenamedWorkIsNeverZero(t *testing.T) {
	options := editedOptions(t, renamePart...)
	vote := func(attempts ...exercise.PartWork) edit {
		return func(s *exercise.Submission) { s.Work["failover"].Parts["vote"] = attempts }
	}
	redone := solve(t, options.Course, "week-1", "fall", "Redone").Work["failover"].Parts["vote"]
	tried := exercise.PartWork{Hash: redone[0].Hash, Answers: map[string]string{"leader orders-0": "x"}}
	half := solve(t, options.Course, "week-1", "fall", "Improved").Work["failover"].Parts["vote"][0]
	half.Answers = map[string]string{"leader orders-0": half.Answers["leader orders-0"]}
	files := []lms.File{
		submit(t, "Before"),
		submit(t, "Tried", vote(tried)),
		submit(t, "Improved", vote(half), onlyLeader("0")),
		submit(t, "After", vote()),
		submit(t, "Redone", vote(redone...)),
		submit(t, "Unstarted", func(s *exercise.Submission) { s.Work["failover"].Parts["elect"] = nil }),
		submit(t, "Replaced", vote(), func(s *exercise.Submission) { s.Work["failover"].Parts["elect"][0].Hash = "x" }),
	}
	assert.Equal(t, map[string]string{
		"Before": "- ungraded", "After": "- ungraded", "Redone": "3 changed", "Unstarted": "1 changed",
		"Replaced": "1 changed", "Tried": "- ungraded", "Improved": "2 changed",
	}, outcomes(grade(t, options, files...)))
	options.Withdraw = []string{"failover/vote"}
	assert.Equal(t, map[string]string{"Before": "1 changed"}, outcomes(grade(t, options, files[0])))

	results := grade(t, testOptions(t, ""), submit(t, "Ada", func(s *exercise.Submission) {
		s.Work["old-folder"] = s.Work["failover"]
		delete(s.Work, "failover")
	}))
	assert.Equal(t, map[string]string{"Ada": "- ungraded"}, outcomes(results))
	assert.Contains(t, results.Problems[0].Message, "old-folder/elect, which may have been renamed to failover/elect")
}

func TestTryingARenamedExerciseForfeitsNothing(t *testing.T) {
	old, err := load.Exercise(os.DirFS("testdata/course/failover"), "old-folder")
	require.NoError(t, err)
	work, err := old.Variant("fall", "Ada").Solve()
	require.NoError(t, err)
	file := submit(t, "Ada", onlyLeader("x"), func(s *exercise.Submission) { s.Work[old.ID] = work })
	assert.Equal(t, map[string]string{"Ada": "- ungraded"}, outcomes(grade(t, testOptions(t, ""), file)))
}

func TestPointsLostToAnotherSimulatorAreUngraded(t *testing.T) {
	lost := func(s *exercise.Submission) {
		attempt := &s.Work["offline"].Parts["offline"][0]
		attempt.Commands = []string{"until idle"}
		attempt.Engine, attempt.Release, attempt.Shown = "0.0.1", "v0.9", &exercise.ShownScore{Solution: 1, Max: 1}
	}
	gainedElsewhere := func(s *exercise.Submission) {
		attempt := &s.Work["failover"].Parts["elect"][0]
		attempt.Engine, attempt.Shown = "0.0.1", &exercise.ShownScore{Answers: 1, Max: 2}
	}
	results := grade(t, testOptions(t, ""), submit(t, "Ada", lost), submit(t, "Bob", lost, gainedElsewhere))
	assert.Equal(t, map[string]string{"Ada": "- ungraded", "Bob": "- ungraded edited"}, outcomes(results))
	assert.Contains(t, results.Problems[0].Message, "v0.9, whose simulator")
	for file, text := range format(t, results) {
		assert.NotContains(t, string(text), "graded with version", file)
	}
}

func TestAnswersEditedAfterCheckAreListed(t *testing.T) {
	// Both answers are right, and worth a point each.
	shown := func(checked bool, answers, maxPoints int) edit {
		return func(s *exercise.Submission) {
			attempt := &s.Work["failover"].Parts["elect"][0]
			attempt.Checked, attempt.Shown = checked, &exercise.ShownScore{Answers: answers, Max: maxPoints}
		}
	}
	results := grade(t, testOptions(t, ""),
		submit(t, "Edited", shown(true, 1, 2)),
		submit(t, "Reopened", shown(false, 1, 2)),
		submit(t, "Honest", shown(true, 2, 2)),
		submit(t, "Unchecked", shown(false, 0, 2)),
		submit(t, "Withdrawn", shown(true, 1, 1)),
		submit(t, "Upgraded", shown(true, 1, 2), func(s *exercise.Submission) {
			s.Work["failover"].Parts["elect"][0].Engine = "0.0.1"
		}),
		submit(t, "Commands", func(s *exercise.Submission) {
			attempt := &s.Work["offline"].Parts["offline"][0]
			attempt.Checked, attempt.Shown = true, &exercise.ShownScore{Max: 1}
		}))
	assert.Equal(t, map[string]string{
		"Edited": "3 edited", "Reopened": "3 edited",
		"Honest": "3", "Unchecked": "3", "Withdrawn": "3",
		"Upgraded": "3 edited other-engine", "Commands": "3",
	}, outcomes(results))
	output := format(t, results)
	assert.Contains(t, string(output["problems.csv"]), "failover/elect earn more")
	for _, file := range []string{"feedback/edited.txt", "gradescope/edited/results.json"} {
		require.NotEmpty(t, output[file])
		assert.NotContains(t, string(output[file]), "earn more")
	}
}

func TestTimeoutOnCodeThatPassedIsUngraded(t *testing.T) {
	c, err := loadBuiltInCourse()
	require.NoError(t, err)
	e := c.Exercise("write-controller")
	file := func(student string, attempt exercise.PartWork) lms.File {
		s := exercise.NewSubmission(student, "", "")
		s.Work[e.ID], attempt.Hash = e.Variant("", student).EmptyWork(), e.Hash(e.Parts[0])
		s.Work[e.ID].Parts["leader"] = []exercise.PartWork{attempt}
		return lms.File{Path: student + ".json", Data: s.JSON()}
	}
	tooSlow := func(exercise.Suite) (exercise.Outcome, error) {
		return exercise.Outcome{Error: &program.Error{Kind: exercise.OutOfTime}}, nil
	}
	results := grade(t, Options{Course: c, Language: "en", Tester: tooSlow},
		file("Ada", exercise.PartWork{Kept: []exercise.Solution{{Code: "pass"}}}),
		file("Bob", exercise.PartWork{Code: "pass"}))
	assert.Equal(t, map[string]string{"Ada": "- ungraded", "Bob": "0 stopped"}, outcomes(results))
	assert.Regexp(t, `write-controller/leader passed .* again with --jobs 1`, results.Problems[0].Message)
	assert.NotContains(t, string(format(t, results)["gradescope/ada/results.json"]), `"score"`)
}

func TestAddedExerciseIsReported(t *testing.T) {
	results := grade(t, testOptions(t, ""),
		submit(t, "Ada", func(s *exercise.Submission) { delete(s.Work, "offline") }))
	assert.Equal(t, map[string]string{"Ada": "2 changed"}, outcomes(results))
}

func TestOtherEngineIsReportedOnlyIfTheScoreDiffers(t *testing.T) {
	// The goal is met, and worth a point. So is each of the two answers.
	earlier := func(goal, answers *exercise.ShownScore) edit {
		return func(s *exercise.Submission) {
			offline, elect := &s.Work["offline"].Parts["offline"][0], &s.Work["failover"].Parts["elect"][0]
			offline.Engine, offline.Shown, elect.Engine, elect.Shown = "0.0.1", goal, "0.0.1", answers
		}
	}
	met := &exercise.ShownScore{Solution: 1, Max: 1}
	results := grade(t, testOptions(t, ""),
		submit(t, "Same", earlier(met, &exercise.ShownScore{Answers: 2, Max: 2})),
		submit(t, "Unchecked", earlier(met, &exercise.ShownScore{Max: 2})),
		submit(t, "Withdrawn", earlier(met, &exercise.ShownScore{Answers: 1, Max: 1})),
		submit(t, "Unseen", earlier(nil, nil)),
		submit(t, "Gained", earlier(&exercise.ShownScore{Max: 1}, nil)))
	assert.Equal(t, map[string]string{
		"Same": "3", "Unchecked": "3", "Withdrawn": "3", "Unseen": "3", "Gained": "3 other-engine",
	}, outcomes(results))
	assert.Contains(t, results.Problems[0].Message, "offline/offline earns another score")
}

func TestWithdrawWhileGrading(t *testing.T) {
	options := testOptions(t, "")
	options.Withdraw = []string{"failover/elect"}
	results := grade(t, options, submit(t, "Ada", func(s *exercise.Submission) {
		s.Work["failover"].Parts["elect"][0].Hash = "earlier"
	}))
	assert.Equal(t, map[string]string{"Ada": "1"}, outcomes(results))
	assert.Equal(t, &Withdrawal{[]string{"failover/elect"}, 3}, results.Withdrawn)
	assert.Equal(t, 2, options.Course.Exercise("failover").Points(), "the caller's course is unchanged")

	for paths, want := range map[string]string{
		"failover/elekt":   `no part "elekt"; want one of ["elect"]`,
		"capstone":         `the assignment has no exercise "capstone"`,
		"failover,offline": "everything in the assignment has been withdrawn",
	} {
		options.Withdraw = strings.Split(paths, ",")
		_, err := Grade([]lms.File{submit(t, "Ada")}, options)
		assert.ErrorContains(t, err, want)
	}
}

func TestAttempts(t *testing.T) {
	options := testOptions(t, "")
	secondTry := func(s *exercise.Submission) {
		second, err := options.Course.Exercise("failover").Variant(s.Class, s.Student).SolveDraw("elect", 1)
		require.NoError(t, err)
		s.Work["failover"].Parts["elect"] = append(s.Work["failover"].Parts["elect"], second)
	}
	eve := submit(t, "Eve", onlyLeader("0"), secondTry)
	results := grade(t, options, eve)
	assert.Equal(t, map[string]string{"Eve": "3"}, outcomes(results))
	assert.Len(t, results.mostMissed(), 1, "the report counts first attempts")
	assert.Zero(t, results.summarizeExercises()[1].FirstMean)
	assert.Contains(t, string(format(t, results)["feedback/eve.txt"]), "Points per attempt: 0, 2.")

	// Eve has edited a link with attempts=1.
	ada := submit(t, "Ada", func(s *exercise.Submission) { s.Attempts = 1 })
	assert.Equal(t, map[string]string{"Ada": "3 attempts", "Eve": "3"}, outcomes(grade(t, options, ada, eve)),
		"the honest files show that --attempts was forgotten")
	options.Attempts = 1
	assert.Equal(t, map[string]string{"Ada": "3", "Eve": "1 attempts attempts"}, outcomes(grade(t, options, ada, eve)))
}

func TestCorrectedNames(t *testing.T) {
	renamed := func(original, name string) lms.File {
		return submit(t, original, func(s *exercise.Submission) { s.OriginalName, s.Student = original, name })
	}
	files := []lms.File{renamed("Adda", "Ada"), submit(t, "Bob"), renamed("bob", "Eve"), renamed("Zoe", "Mallory")}
	// Without a roster, Bob may be Eve's earlier name.
	assert.Equal(t,
		map[string]string{"Ada": "3 renamed", "Eve": "- renamed duplicate duplicate", "Mallory": "3 renamed"},
		outcomes(grade(t, testOptions(t, ""), files...)))
	assert.Equal(t,
		map[string]string{
			"Ada": "3 renamed", "Bob": "3", "Eve": "- wrong-student", "Mallory": "- wrong-student", "Zoe": "- missing",
		},
		outcomes(grade(t, testOptions(t, "Name\nAda\nBob\nEve\nMallory\nZoe\n"), files...)))

	options := testOptions(t, "")
	options.Autograder = true
	for original, want := range map[string]string{"Hopper Grace": "3 renamed", "Bob": "- ungraded"} {
		file := uploadedBy("Grace Hopper", renamed(original, "Grace Hopper"))
		assert.Equal(t, map[string]string{"Grace Hopper": want}, outcomes(grade(t, options, file)))
	}
	// The upload also has a file from before the correction.
	results := grade(t, options,
		uploadedBy("Grace", renamed("Graze", "Grace")), uploadedBy("Grace", submit(t, "Graze")))
	assert.Equal(t, map[string]string{"Grace": "- ungraded wrong-student"}, outcomes(results))
	assert.True(t, results.HasUngraded())
	assert.NotContains(t, string(results.Gradescope()), `"score"`)
}

// The code of a stage also earns the points of the earlier ones, whether or not the file lists them.
func TestMissingPartIsReportedOnlyIfItScoresNothing(t *testing.T) {
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	e := &exercise.Exercise{ID: "project", Parts: []exercise.Part{{ID: "earned"}, {ID: "missed"}}}
	j := job{&Student{}, &upload{submission: &exercise.Submission{Work: map[string]exercise.Work{e.ID: {}}}}}
	(&Results{catalog: catalog}).reportChanges(j, e, Score{parts: []exercise.PartFeedback{{Points: 5}, {}}})
	require.Len(t, j.student.problems, 1)
	assert.Contains(t, j.student.problems[0].Message, "project/missed is not in the file")
}
