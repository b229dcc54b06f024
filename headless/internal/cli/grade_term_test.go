package cli

// These tests cover an instructor who keeps one gradebook for a whole term.

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"controllerscope/core/course/exercise"
	"controllerscope/lessons/load"
)

const ownGradebook, ownWorkbook = "out/gradebook.csv", "out/gradebook.xlsx"

// startTerm changes to a folder with a roster, in which week 1 is worth 3 points and week 2 is worth 1.
func startTerm(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "roster.csv", []byte("Name\nAda\nBob\nEve\n"))
}

// addSubmission puts a file that solves some exercises in the assignment's folder.
// "offline" has 1 point, and "failover" 2.
func addSubmission(t *testing.T, assignment, student string, solved ...string) {
	c, err := load.Course(gradingCourse)
	require.NoError(t, err)
	s := exercise.NewSubmission(student, "fall", assignment)
	for _, id := range c.Assignment(assignment).Exercises {
		s.Work[id] = c.Exercise(id).Variant(s.Class, student).EmptyWork()
	}
	for _, id := range solved {
		s.Work[id], err = c.Exercise(id).Variant(s.Class, student).Solve()
		require.NoError(t, err)
	}
	writeFile(t, assignment, student+".json", s.JSON())
}

func runWeek(assignment string, flags ...string) (code int, stdout, stderr string) {
	return runCLI(append([]string{"grade", assignment, "--course", gradingCourse, "-o", "out"}, flags...)...)
}

// gradeWeek returns the output of a run that must write its gradebook.
func gradeWeek(t *testing.T, assignment string, flags ...string) string {
	t.Helper()
	_, stdout, stderr := runWeek(assignment, flags...)
	require.Contains(t, stderr, "Wrote")
	return stdout
}

// requireKeeps checks that a run stops for the sake of an assignment, and returns the flags that it advises.
func requireKeeps(t *testing.T, title, assignment string, flags ...string) []string {
	t.Helper()
	before := readFile(t, "out/report.html")
	code, _, stderr := runWeek(assignment, flags...)
	require.Equal(t, exitUsage, code, stderr)
	require.Contains(t, stderr, "would drop those of "+title+";")
	require.Equal(t, before, readFile(t, "out/report.html"))
	return append(flags, strings.Fields(regexp.MustCompile(`--roster out.*`).FindString(stderr))...)
}

func gradeTwoWeeks(t *testing.T, roster, gradebook string, flags ...string) {
	addSubmission(t, "week-1", "Ada", "offline")
	addSubmission(t, "week-2", "Ada", "offline")
	gradeWeek(t, "week-1", append(flags, "--roster", roster)...)
	gradeWeek(t, "week-2", "--roster", gradebook)
}

func assertGradebook(t *testing.T, want string) {
	t.Helper()
	assert.Equal(t, want, string(readFile(t, ownGradebook)))
}

func TestLateFileKeepsTheOtherWeeks(t *testing.T) {
	for name, adasScore := range map[string]string{"unedited": "10", "with a penalty": "8"} {
		t.Run(name, func(t *testing.T) {
			startTerm(t)
			gradeTwoWeeks(t, "roster.csv", ownGradebook, "--out-of=30")
			writeFile(t, ".", ownGradebook, []byte("Name,Week 1,Week 2\nAda,"+adasScore+",1\nBob,,\nEve,,\n"))
			addSubmission(t, "week-1", "Eve", "failover")
			requireKeeps(t, "Week 2", "week-1")
			gradeWeek(t, "week-1", requireKeeps(t, "Week 2", "week-1", "--roster", "roster.csv")...)
			want := "Name,Week 1,Week 2\nAda," + adasScore + ",1\nBob,,\nEve,20,\n"
			assertGradebook(t, want)

			gradeWeek(t, "week-2", "--roster", ownGradebook)
			assertGradebook(t, want)
			requireKeeps(t, "Week 1", "week-2", "--roster", "roster.csv")
			require.NoError(t, os.Rename(ownGradebook, "archived.csv"))
			gradeWeek(t, "week-2", "--roster", "roster.csv")
		})
	}
}

func TestLateFileKeepsTheOtherWeeksOfAWorkbook(t *testing.T) {
	startTerm(t)
	book := excelize.NewFile()
	for i, row := range [][]any{{"Name", "Week 1 (3 pts)", "Week 2 (1 pts)"}, {"Ada"}, {"Eve"}, {"Average", 0, 0}} {
		require.NoError(t, book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row))
	}
	require.NoError(t, book.SaveAs("class.xlsx"))
	gradeTwoWeeks(t, "class.xlsx", ownWorkbook)
	addSubmission(t, "week-1", "Eve", "failover")
	requireKeeps(t, "Week 1", "week-2", "--roster", ownGradebook) // which has only the latest column
	gradeWeek(t, "week-1", requireKeeps(t, "Week 2", "week-1", "--roster", "class.xlsx")...)
	book, err := excelize.OpenFile(ownWorkbook)
	require.NoError(t, err)
	rows, err := book.GetRows("Sheet1")
	require.NoError(t, err)
	assert.Equal(t, [][]string{{"Ada", "1", "1"}, {"Eve", "2"}}, rows[1:3])
}

func TestColumnsWithOneHeadingAreKeptApart(t *testing.T) {
	startTerm(t)
	writeFile(t, ".", "roster.csv", []byte("Name,Score,Score\nAda,,\n"))
	addSubmission(t, "week-1", "Ada", "offline")
	addSubmission(t, "week-2", "Ada", "offline")
	gradeWeek(t, "week-1", "--roster", "roster.csv", "--column=B:B", "--out-of=30")
	gradeWeek(t, "week-2", "--roster", ownGradebook, "--column=C:C", "--out-of=5")
	addSubmission(t, "week-1", "Ada", "failover")
	advice := requireKeeps(t, "Week 2", "week-1", "--roster", "roster.csv", "--column=B:B", "--out-of=30")
	gradeWeek(t, "week-1", advice...)
	assertGradebook(t, "Name,Score,Score\nAda,20,5\n")
}

func TestEachWeekMayStartFromANewRoster(t *testing.T) {
	const canvas = "Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (7),Week 2 (8)\nPoints Possible,,,,,3,1\n"
	for name, rosters := range map[string][2]string{
		"plain roster": {"Name\nAda\n", "Name\nAda\n"},
		"own export":   {"Name\nAda\n", "Name,Week 1\nAda,0.5\n"},
		"Canvas":       {canvas + "Ada,1,s1,ada,A,,\n", canvas + "Ada,1,s1,ada,A,1,\n"},
		"no roster":    {},
	} {
		t.Run(name, func(t *testing.T) {
			startTerm(t)
			for i, roster := range rosters {
				week := fmt.Sprint("week-", i+1)
				addSubmission(t, week, "Ada", "offline")
				if roster == "" {
					gradeWeek(t, week)
					continue
				}
				writeFile(t, ".", "roster.csv", []byte(roster))
				gradeWeek(t, week, "--roster", "roster.csv")
			}
		})
	}
}

func TestOnlyOurOwnScoreGivesWayToAHigherOne(t *testing.T) {
	startTerm(t)
	writeFile(t, ".", "roster.csv", []byte("Name,ID\nAda,01\nBob,02\nEve,03\n"))
	addSubmission(t, "week-1", "Ada", "offline")
	addSubmission(t, "week-1", "Bob", "offline")
	addSubmission(t, "week-1", "Eve", "offline", "failover")
	gradeWeek(t, "week-1", "--roster", "roster.csv")
	// A spreadsheet has sorted the rows and rewritten the numbers, and Bob has a penalty.
	writeFile(t, ".", ownGradebook, []byte("Name,ID,Week 1\nEve,3,3\nBob,2,0.5\nAda,1,1.00\n"))
	for _, student := range []string{"Ada", "Bob", "Eve"} {
		addSubmission(t, "week-1", student, "failover")
	}
	stdout := gradeWeek(t, "week-1", "--roster", ownGradebook)
	assertGradebook(t, "Name,ID,Week 1\nEve,3,3\nBob,2,0.5\nAda,1,2\n")
	assert.Contains(t, stdout, "The score of Ada (1) has risen from 1.00 to 2.")
	assert.Equal(t, 2, strings.Count(stdout, "other-score:"))

	// Another week in between forgets nothing.
	addSubmission(t, "week-2", "Ada", "offline")
	gradeWeek(t, "week-2", "--roster", ownGradebook)
	addSubmission(t, "week-1", "Ada", "offline", "failover")
	gradeWeek(t, "week-1", "--roster", ownGradebook)
	assertGradebook(t, "Name,ID,Week 1,Week 2\nEve,3,3,\nBob,2,0.5,\nAda,1,3,1\n")
}

func TestOtherRulesRaiseNoScore(t *testing.T) {
	for _, flag := range []string{"--withdraw=offline", "--attempts=5"} {
		t.Run(flag, func(t *testing.T) {
			startTerm(t)
			addSubmission(t, "week-1", "Ada", "offline")
			gradeWeek(t, "week-1", "--roster", "roster.csv", "--out-of=6")
			addSubmission(t, "week-1", "Ada", "failover")
			assert.Contains(t, gradeWeek(t, "week-1", "--roster", ownGradebook, flag), "other-score")
			assertGradebook(t, "Name,Week 1\nAda,2\nBob,\nEve,\n")
		})
	}
}

func TestScoreWithANoteStands(t *testing.T) {
	startTerm(t)
	book := excelize.NewFile()
	require.NoError(t, book.SetSheetCol("Sheet1", "A1", &[]any{"Name", "Ada", "Bob"}))
	require.NoError(t, book.SaveAs("class.xlsx"))
	addSubmission(t, "week-1", "Ada")
	addSubmission(t, "week-1", "Bob")
	gradeWeek(t, "week-1", "--roster", "class.xlsx")
	editWorkbook(t, func(book *excelize.File) error {
		return book.AddComment("Sheet1", excelize.Comment{Cell: "B2", Text: "copied"})
	})
	addSubmission(t, "week-1", "Ada", "offline")
	addSubmission(t, "week-1", "Bob", "offline")
	gradeWeek(t, "week-1", "--roster", ownWorkbook)
	assertGradebook(t, "\ufeffName,Week 1\nAda,0\nBob,1\n")
}

func TestScaleThatIsInDoubtIsAskedFor(t *testing.T) {
	for name, rescale := range map[string]func(*testing.T){
		"by a flag": func(t *testing.T) { gradeWeek(t, "week-1", "--roster", ownGradebook, "--out-of=30") },
		"by hand":   func(t *testing.T) { writeFile(t, ".", ownGradebook, []byte("Name,Week 1\nAda,10\nBob,20\n")) },
	} {
		t.Run(name, func(t *testing.T) {
			startTerm(t)
			addSubmission(t, "week-1", "Ada", "offline")
			addSubmission(t, "week-1", "Bob", "failover")
			gradeWeek(t, "week-1", "--roster", "roster.csv")
			rescale(t)
			_, _, stderr := runWeek("week-1", "--roster", ownGradebook)
			assert.Contains(t, stderr, "has no maximum")
		})
	}
}

func TestRosterThatHasTheScoresCausesNoStop(t *testing.T) {
	for name, roster := range map[string]string{
		"renamed column": "Name,Week 1,HW 2\nAda,1,1\n",
		"Canvas": "Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (7),Week 2 (8)\nPoints Possible,,,,,3,1\n" +
			"Ada,1,s1,ada,A,1,1\n",
	} {
		t.Run(name, func(t *testing.T) {
			startTerm(t)
			gradeTwoWeeks(t, "roster.csv", ownGradebook)
			writeFile(t, ".", "other.csv", []byte("Name,Week 1,Quiz\nAda,1,7\n"))
			requireKeeps(t, "Week 2", "week-1", "--roster", "other.csv", "--out-of=3")
			writeFile(t, ".", "other.csv", []byte(roster))
			gradeWeek(t, "week-1", "--roster", "other.csv", "--out-of=3")
		})
	}
}

func TestScoreInAnExportIsNeverOurs(t *testing.T) {
	startTerm(t)
	addSubmission(t, "week-1", "Ada", "offline")
	gradeWeek(t, "week-1", "--roster", "roster.csv")
	const export = "Name,Week 1\nAda,1\n"
	writeFile(t, ".", "export.csv", []byte(export))
	gradeWeek(t, "week-1", "--roster", "export.csv", "--out-of=3")
	addSubmission(t, "week-1", "Ada", "failover")
	for _, roster := range []string{ownGradebook, "export.csv"} {
		assert.Contains(t, gradeWeek(t, "week-1", "--roster", roster, "--out-of=3"), "other-score", roster)
		assertGradebook(t, export)
	}
}

func TestOutputFolderWithoutARecordKeepsItsScaleAndScores(t *testing.T) {
	startTerm(t)
	addSubmission(t, "week-1", "Ada", "offline")
	gradeWeek(t, "week-1", "--roster", "roster.csv", "--out-of=7.5")
	const scaleTag = "<!-- column 5765656b2031 out of 7.5 -->"
	replaceRecord(t, scaleTag)
	addSubmission(t, "week-1", "Ada", "failover")
	addSubmission(t, "week-1", "Bob", "failover")
	gradeWeek(t, "week-1", "--roster", ownGradebook)
	assertGradebook(t, "Name,Week 1\nAda,2.5\nBob,5\nEve,\n")
}
