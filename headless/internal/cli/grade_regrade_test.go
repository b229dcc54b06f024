package cli

// These tests cover an instructor who grades again, and does not type what they did the first time.

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"
)

// requireStop returns the message of a run that must write nothing.
func requireStop(t *testing.T, assignment string, flags ...string) string {
	t.Helper()
	before := readFile(t, "out/report.html")
	code, stdout, stderr := runWeek(assignment, flags...)
	require.Equal(t, exitUsage, code, stderr)
	require.Empty(t, stdout)
	require.Equal(t, before, readFile(t, "out/report.html"))
	return stderr
}

func editGradebook(t *testing.T, text string) { writeFile(t, ".", ownGradebook, []byte(text)) }

// gradeFirstWeek gives Ada 1 point and Bob 2. Eve's file, which earns 3, arrives afterward.
func gradeFirstWeek(t *testing.T, flags ...string) {
	addSubmission(t, "week-1", "Ada", "offline")
	addSubmission(t, "week-1", "Bob", "failover")
	gradeWeek(t, "week-1", append([]string{"--roster", "roster.csv"}, flags...)...)
	addSubmission(t, "week-1", "Eve", "offline", "failover")
}

func TestRegradeFindsTheColumnWithItsScores(t *testing.T) {
	for name, c := range map[string]struct{ first, again, edited, want string }{
		"forgotten --column": {first: "--column=HW1",
			edited: "Name,HW1\nAda,1\nBob,2\nEve,\n", want: "Name,HW1\nAda,1\nBob,2\nEve,3\n"},
		"renamed, with a penalty": {
			edited: "Name,HW1\nAda,1\nBob,1.5\nEve,\n", want: "Name,HW1\nAda,1\nBob,1.5\nEve,3\n"},
		"renamed and moved": {
			edited: "Name,Team,HW1\nAda,A,1\nBob,B,2\nEve,,\n", want: "Name,Team,HW1\nAda,A,1\nBob,B,2\nEve,,3\n"},
		"renamed, and --column is repeated": {first: "--column=HW1", again: "--column=HW1",
			edited: "Name,Lab\nAda,1\nBob,2\nEve,\n", want: "Name,Lab\nAda,1\nBob,2\nEve,3\n"},
		"renamed, with a zero for a missing file": {
			edited: "Name,HW1\nAda,1\nBob,2\nEve,0\n", want: "Name,HW1\nAda,1\nBob,2\nEve,0\n"},
		"respelled": {first: "--column=HW1",
			edited: "Name,HW 1\nAda,1\nBob,2\nEve,\n", want: "Name,HW 1\nAda,1\nBob,2\nEve,3\n"},
		"second column on purpose": {first: "--latest", again: "--column=Retake --new-rules",
			edited: "Name,Week 1\nAda,1\nBob,2\nEve,\n", want: "Name,Week 1,Retake\nAda,1,1\nBob,2,2\nEve,,3\n"},
	} {
		t.Run(name, func(t *testing.T) {
			startTerm(t)
			gradeFirstWeek(t, strings.Fields(c.first)...)
			editGradebook(t, c.edited)
			for range 2 {
				gradeWeek(t, "week-1", append(strings.Fields(c.again), "--roster", ownGradebook)...)
				assertGradebook(t, c.want)
			}
		})
	}
}

func TestNeighborIsNotTakenForADeletedColumn(t *testing.T) {
	startTerm(t)
	writeFile(t, ".", "roster.csv", []byte("Name,Week 1,Quiz\nAda,,1\nBob,,2\nEve,,\n"))
	gradeFirstWeek(t, "--out-of=3")
	editGradebook(t, "Name,Quiz\nAda,1\nBob,2\nEve,\n")
	gradeWeek(t, "week-1", "--roster", ownGradebook)
	assertGradebook(t, "Name,Quiz,Week 1\nAda,1,1\nBob,2,2\nEve,,3\n")
}

func TestAnotherWeeksColumnIsNotOffered(t *testing.T) {
	startTerm(t)
	gradeFirstWeek(t, "--out-of=6")
	addSubmission(t, "week-2", "Ada", "offline")
	gradeWeek(t, "week-2", "--roster", ownGradebook)
	editGradebook(t, "Name,HW2\nAda,1\nBob,\nEve,\n")
	gradeWeek(t, "week-1", "--roster", ownGradebook)
	assertGradebook(t, "Name,HW2,Week 1\nAda,1,1\nBob,,2\nEve,,3\n")
}

func TestWrongColumnIsForgottenOnceTheRunIsUndone(t *testing.T) {
	for student, flags := range map[string][]string{"Eve": nil, "Bob": {"--overwrite"}} {
		t.Run(student, func(t *testing.T) {
			startTerm(t)
			gradeFirstWeek(t)
			addSubmission(t, "week-2", student, "offline")
			gradeWeek(t, "week-2", append(flags, "--roster", ownGradebook, "--column=Week 1", "--share-column")...)
			editGradebook(t, "Name,Week 1\nAda,1\nBob,2\nEve,\n")
			gradeWeek(t, "week-2", "--roster", ownGradebook)
			assert.Regexp(t, `^Name,Week 1,Week 2\nAda,1,\nBob,2,1?\nEve,,1?\n$`, string(readFile(t, ownGradebook)))
		})
	}
}

func TestClearedColumnTakesAnotherAssignmentOnItsScale(t *testing.T) {
	startTerm(t)
	gradeFirstWeek(t, "--column=HW")
	editGradebook(t, "Name,HW\nAda,\n")
	addSubmission(t, "week-2", "Ada", "offline")
	gradeWeek(t, "week-2", "--roster", ownGradebook, "--column=HW")
	assertGradebook(t, "Name,HW\nAda,3\n")
}

func TestCopyOfTheGradebookWithAClearedScoreCausesNoStop(t *testing.T) {
	startTerm(t)
	addSubmission(t, "week-1", "Bob", "offline")
	gradeTwoWeeks(t, "roster.csv", ownGradebook)
	const cleared = "Name,Week 1,Week 2\nAda,,1\nBob,1,\nEve,,\n"
	editGradebook(t, cleared)
	writeFile(t, ".", "copy.csv", []byte(cleared))
	addSubmission(t, "week-3", "Ada", "offline")
	gradeWeek(t, "week-3", "--roster", "copy.csv")
}

func TestColumnThatIsInDoubtIsAskedFor(t *testing.T) {
	t.Run("renamed and curved", func(t *testing.T) {
		startTerm(t)
		gradeFirstWeek(t, "--out-of=6")
		editGradebook(t, "Name,HW1\nAda,3\nBob,5\nEve,\n")
		addSubmission(t, "week-2", "Ada", "offline")
		gradeWeek(t, "week-2", "--roster", ownGradebook)
		assert.Contains(t, requireStop(t, "week-1", "--roster", ownGradebook),
			"with --column HW1 --out-of 6\nIf you have deleted them, or want a new column, "+
				"use --column D:D")
		assert.Contains(t, requireStop(t, "week-1", "--roster", ownGradebook, "--column=HW1"), "was out of 6")
		gradeWeek(t, "week-1", "--roster", ownGradebook, "--column=HW1", "--out-of=6")
		assertGradebook(t, "Name,HW1,Week 2\nAda,3,1\nBob,5,\nEve,6,\n")
	})
	for name, c := range map[string]struct{ edited, offered string }{
		"replaced by a similar one": {"Name,Quiz\nAda,3\nBob,2\nEve,\n", "with --column Quiz\n"},
		"replaced by a fuller one":  {"Name,Quiz\nAda,0.5\nBob,2\nEve,1\n", "with --column Quiz\n"},
		"copy in its place":         {"Name,Copy,HW1\nAda,1,2\nBob,2,3\nEve,,\n", "--column Copy or --column HW1"},
		"curved beside a copy":      {"Name,HW1,Copy\nAda,2,1\nBob,3,2\nEve,,\n", "HW1 --out-of 3 or --column Copy"},
	} {
		t.Run(name, func(t *testing.T) {
			startTerm(t)
			gradeFirstWeek(t)
			editGradebook(t, c.edited)
			assert.Contains(t, requireStop(t, "week-1", "--roster", ownGradebook), c.offered)
		})
	}
	t.Run("two columns", func(t *testing.T) {
		startTerm(t)
		gradeFirstWeek(t, "--column=HW1")
		gradeWeek(t, "week-1", "--roster", ownGradebook, "--column=Second try")
		assert.Contains(t, requireStop(t, "week-1", "--roster", ownGradebook), `--column HW1 or --column "Second try"`)
	})
}

func TestRescalingIsRememberedWhileOtherWeeksAreGraded(t *testing.T) {
	startTerm(t)
	writeFile(t, ".", "roster.csv", []byte("Name,HW1 (3 pts)\nAda,\nBob,\nEve,\n"))
	gradeFirstWeek(t, "--column=HW1 (3 pts)", "--out-of=6")
	editGradebook(t, "Name,HW1 (3 pts)\nAda,3\nBob,5\nEve,\n")
	addSubmission(t, "week-2", "Ada", "offline")
	gradeWeek(t, "week-2", "--roster", ownGradebook)
	assert.Contains(t, requireStop(t, "week-1", "--roster", ownGradebook), "was out of 6")
	assert.Contains(t, requireStop(t, "week-1", "--roster", ownGradebook, "--column=B:B"), "was out of 6")
}

func TestRegradeStopsForAnOmittedFlag(t *testing.T) {
	const leader = `--withdraw "failover/elect/leader orders-0"`
	split := func(flags string) (args []string) {
		for _, arg := range regexp.MustCompile(`"[^"]*"|\S+`).FindAllString(flags, -1) {
			args = append(args, strings.Trim(arg, `"`))
		}
		return args
	}
	for name, c := range map[string]struct{ first, again, omitted string }{
		"withdraw":      {leader, "", leader},
		"only one":      {"--latest --attempts 1", "--latest", "--attempts 1"},
		"several":       {"--match-column C:C --latest", "", "--latest --match-column File"},
		"another":       {"--withdraw offline", leader, "--withdraw offline"},
		"other order":   {"--latest --attempts 1", "--attempts 1 --latest", ""},
		"by its part":   {"--withdraw offline", "--withdraw offline/offline", ""},
		"by heading":    {"--match-column C:C", "--match-column file", ""},
		"further":       {"--withdraw offline", leader + " --withdraw offline", ""},
		"wider":         {leader, "--withdraw failover", ""},
		"other value":   {"--attempts 1", "--attempts 2", ""},
		"default value": {"--attempts 3", "", ""},
		"no effect":     {"--match-column Name --match-column Notes", "", ""},
		"overwrite":     {"--withdraw offline --latest", "--overwrite", "--withdraw offline --latest"},
		"new rules":     {"--withdraw offline --latest", "--new-rules", ""},
	} {
		t.Run(name, func(t *testing.T) {
			startTerm(t)
			writeFile(t, ".", "roster.csv", []byte("Name,ID,File,Notes\nAda,1,,\nBob,2,,\nEve,3,a.json,\n"))
			gradeFirstWeek(t, split(c.first)...)
			addSubmission(t, "week-2", "Ada", "offline")
			gradeWeek(t, "week-2", "--roster", ownGradebook) // which needs none of them
			again := append(split(c.again), "--roster", ownGradebook)
			if c.omitted != "" {
				assert.Contains(t, requireStop(t, "week-1", again...), "add "+c.omitted+"\n")
			}
			gradeWeek(t, "week-1", append(again, split(c.omitted)...)...)
		})
	}
}

func TestAdviceHasTheOmittedFlags(t *testing.T) {
	startTerm(t)
	gradeFirstWeek(t, "--withdraw=offline")
	editGradebook(t, "Name,Week 1\nAda,0\nBob,1.5\nEve,\n")
	assert.Contains(t, requireStop(t, "week-1", "--roster", "roster.csv"),
		"with --roster out/gradebook.csv --withdraw offline\n")
}

func TestFlagThatChangedNoScoreIsNotRequired(t *testing.T) {
	startTerm(t)
	addSubmission(t, "week-1", "Ada", "offline")
	gradeWeek(t, "week-1", "--roster", "roster.csv")
	assert.Contains(t, gradeWeek(t, "week-1", "--roster", ownGradebook, "--withdraw=offline"), "other-score")
	addSubmission(t, "week-1", "Bob", "offline")
	gradeWeek(t, "week-1", "--roster", ownGradebook)
	assertGradebook(t, "Name,Week 1\nAda,1\nBob,1\nEve,\n")
}

func TestClassmatesFileRaisesNoScoreOnceItsColumnIsGone(t *testing.T) {
	startTerm(t)
	addSubmission(t, "week-1", "Ada", "offline", "failover")
	require.NoError(t, os.Rename("week-1/Ada.json", "week-1/b-week-1.json"))
	writeFile(t, ".", "roster.csv", []byte("Name,File\nAda,\nBob,\nEve,week-1/b-week-1.json\n"))
	addSubmission(t, "week-1", "Ada", "offline")
	addSubmission(t, "week-1", "Bob", "offline")
	gradeWeek(t, "week-1", "--roster", "roster.csv", "--match-column=File")
	editGradebook(t, "Name,Week 1\nAda,1\nBob,1\nEve,3\n")
	addSubmission(t, "week-1", "Bob", "failover")
	for range 2 {
		gradeWeek(t, "week-1", "--roster", ownGradebook)
		assertGradebook(t, "Name,Week 1\nAda,1\nBob,2\nEve,3\n")
	}
}

func TestRegradeStopsForAnOmittedSheet(t *testing.T) {
	for firstSheetHas, isStopped := range map[string]bool{"Ada": true, "Bob": false} {
		t.Run(firstSheetHas, func(t *testing.T) {
			startTerm(t)
			book := excelize.NewFile()
			_, err := book.NewSheet("Labs")
			require.NoError(t, err)
			require.NoError(t, book.SetSheetCol("Sheet1", "A1", &[]any{"Name", firstSheetHas}))
			require.NoError(t, book.SetSheetCol("Labs", "A1", &[]any{"Name", "Ada"}))
			require.NoError(t, book.SaveAs("class.xlsx"))
			addSubmission(t, "week-1", "Ada", "offline")
			gradeWeek(t, "week-1", "--roster", "class.xlsx", "--sheet=Labs", "--latest")
			flags := []string{"--roster", ownWorkbook}
			if isStopped {
				assert.Contains(t, requireStop(t, "week-1", flags...), "add --latest --sheet Labs\n")
				flags = append(flags, "--sheet=Sheet1")
			}
			gradeWeek(t, "week-1", append(flags, "--latest")...)
		})
	}
}

func TestColumnOfAnotherAssignmentNeedsAConfirmation(t *testing.T) {
	startTerm(t)
	addSubmission(t, "week-2", "Ada")
	addSubmission(t, "week-3", "Ada", "offline")
	addSubmission(t, "week-3", "Bob", "offline")
	gradeWeek(t, "week-2", "--roster", "roster.csv", "--column=HW")
	flags := []string{"--roster", ownGradebook, "--column=HW"}
	assert.Contains(t, requireStop(t, "week-3", flags...), "has the scores of Week 2, not Week 3")
	requireStop(t, "week-3", append(flags, "--overwrite", "--out-of=1")...)

	// The two have the same rules and scale, but Ada's 0 is not for this assignment.
	gradeWeek(t, "week-3", append(flags, "--share-column")...)
	assertGradebook(t, "Name,HW\nAda,0\nBob,1\nEve,\n")
	for _, week := range []string{"week-2", "week-3"} {
		gradeWeek(t, week, "--roster", ownGradebook)
		assertGradebook(t, "Name,HW\nAda,0\nBob,1\nEve,\n")
	}
}

func TestCellThatARunHasSeenChangedIsNoLongerOurs(t *testing.T) {
	startTerm(t)
	gradeFirstWeek(t)
	editGradebook(t, "Name,Week 1\nAda,1\nBob,0\nEve,\n")
	addSubmission(t, "week-2", "Ada", "offline")
	gradeWeek(t, "week-2", "--roster", ownGradebook)
	editGradebook(t, "Name,Week 1,Week 2\nAda,1,1\nBob,2,\nEve,,\n")
	gradeWeek(t, "week-2", "--roster", ownGradebook)
	addSubmission(t, "week-1", "Ada", "offline", "failover")
	addSubmission(t, "week-1", "Bob", "offline", "failover")
	for range 2 {
		gradeWeek(t, "week-1", "--roster", ownGradebook)
		assertGradebook(t, "Name,Week 1,Week 2\nAda,3,1\nBob,2,\nEve,3,\n")
	}
}

func TestNamesakesScoreIsNeverOurs(t *testing.T) {
	startTerm(t)
	writeFile(t, ".", "roster.csv", []byte("Name,Alias\nTom,Ada\nTom,Bob\n"))
	gradeFirstWeek(t, "--match-column=Alias")
	editGradebook(t, "Name,Alias,Week 1\nTom,Ada,2\nTom,Bob,2\n") // the first 2 is typed
	addSubmission(t, "week-1", "Ada", "offline", "failover")
	gradeWeek(t, "week-1", "--roster", ownGradebook, "--match-column=Alias")
	assertGradebook(t, "Name,Alias,Week 1\nTom,Ada,2\nTom,Bob,2\n")
}

func TestRosterWithOnlySomeScoresOfAWeekCausesAStop(t *testing.T) {
	startTerm(t)
	writeFile(t, ".", "roster.csv", []byte("Name,Week 1 (3 pts),Week 2 (1 pts)\nAda,,\nBob,,1\n"))
	gradeTwoWeeks(t, "roster.csv", ownGradebook)
	assert.Contains(t, requireStop(t, "week-1", "--roster", "roster.csv"), "It has none for Ada.")
	writeFile(t, ".", "roster.csv", []byte("Name,Week 1 (3 pts),Week 2 (1 pts)\nAda,,EX\nBob,,1\n"))
	gradeWeek(t, "week-1", "--roster", "roster.csv")
}

func TestEditedImportFileIsAdvisedOnlyForItsOwnAssignment(t *testing.T) {
	const moodle = "Identifier,Full name,Status,Grade,Maximum Grade\nParticipant 1,Ada,Submitted,,6.00\n"
	for name, export := range map[string]string{
		"Canvas":     "Student,ID,SIS User ID,Week 1 (7),Week 2 (8)\nPoints Possible,,,6,6\nAda,1,s1,,\n",
		"Blackboard": "Name,Week 1 [Total Pts: 6 Score] |1,Week 2 [Total Pts: 6 Score] |2\nAda,,\n",
		"Moodle":     moodle,
	} {
		t.Run(name, func(t *testing.T) {
			startTerm(t)
			writeFile(t, ".", "roster.csv", []byte(export))
			addSubmission(t, "week-1", "Ada", "offline")
			addSubmission(t, "week-2", "Ada", "offline")
			gradeWeek(t, "week-1", "--roster", "roster.csv")
			editGradebook(t, strings.Replace(string(readFile(t, ownGradebook)), ",2", ",1.5", 1))
			assert.Contains(t, requireStop(t, "week-1", "--roster", "roster.csv"), "--roster out/gradebook.csv")

			stop := requireStop(t, "week-2", "--roster", "roster.csv")
			assert.Contains(t, stop, "Import it")
			assert.NotContains(t, stop, "--roster")
			require.NoError(t, os.Rename(ownGradebook, "imported.csv"))
			gradeWeek(t, "week-2", "--roster", "roster.csv")
			assert.Regexp(t, `Ada,(.*,)?6[,\n]`, string(readFile(t, ownGradebook)))
		})
	}
}

func TestRecordWithoutFlagsKeepsWorking(t *testing.T) {
	const leader = "failover/elect/leader orders-0"
	startTerm(t)
	gradeFirstWeek(t, "--column=HW1", "--out-of=10", "--attempts=2", "--withdraw=offline", "--withdraw="+leader)
	replaceRecord(t, releasedRecord)
	assert.Contains(t, requireStop(t, "week-1", "--roster", ownGradebook),
		`add --withdraw "`+leader+`" --withdraw offline/offline --attempts 2`)
	addSubmission(t, "week-1", "Ada", "failover")
	gradeWeek(t, "week-1", "--roster", ownGradebook, "--attempts=2", "--withdraw=offline", "--withdraw="+leader)
	assertGradebook(t, "Name,HW1\nAda,10\nBob,10\nEve,10\n")
}

// releasedRecord is what commit b6571076 writes for that test's first run. Never edit it.
const releasedRecord = `<!-- The gradebook's columns that grade has filled:
[
  {
    "assignment": "week-1",
    "title": "Week 1",
    "heading": "HW1",
    "letter": "B:B",
    "maximum": 10,
    "hasScores": true,
    "rules": {
      "maxPoints": 1,
      "attempts": 2,
      "withdrawn": "failover/elect/leader orders-0 offline/offline"
    },
    "written": {
      "Ada": 0,
      "Bob": 10
    }
  }
]
-->
`
