package cli

// These tests cover what an output folder remembers of each assignment, whatever the roster.

import (
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"controllerscope/headless/internal/grading"
	"controllerscope/headless/testkit/testsize"
)

const (
	omitsFlags   = "was graded with flags that this run omits"
	canvasExport = "Student,ID,SIS User ID,Week 1 (7),Week 2 (8)\nPoints Possible,,,6,6\nAda,1,s1,,\nBob,2,s2,,\n"
)

// replaceRecord gives the report the record of an earlier release.
func replaceRecord(t *testing.T, record string) {
	parts := regexp.MustCompile(`(?s)<meta name="record".*?\n(.*</html>\n).*<!-- The flags.*?-->\n`)
	report := readFile(t, "out/report.html")
	require.Regexp(t, parts, string(report))
	writeFile(t, "out", "report.html", parts.ReplaceAll(report, []byte("${1}"+record)))
}

func TestRandomTermsStopForJustTheOmittedFlags(t *testing.T) {
	choices := map[string][]string{
		"week-1": {"--withdraw offline", "--attempts 1", "--latest"}, "week-2": {"--attempts 2", "--latest"},
	}
	rosters := [][]string{
		nil, {"--roster=roster.csv"}, {"--roster=canvas.csv"}, {"--roster=" + ownGradebook, "--overwrite"},
	}
	for seed := range testsize.Pick[uint64](2, 6, 50) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			startTerm(t)
			writeFile(t, ".", "canvas.csv", []byte(canvasExport))
			for week := range choices {
				addSubmission(t, week, "Ada", "offline")
				addSubmission(t, week, "Bob", "offline")
			}
			gradeWeek(t, "week-2", "--roster=roster.csv")
			random, used := rand.New(rand.NewPCG(seed, 0)), map[string][]string{}
			for range 12 {
				week, isNew := fmt.Sprint("week-", 1+random.IntN(2)), random.IntN(5) == 0
				isForgotten := func(string) bool { return random.IntN(3) == 0 }
				given := slices.DeleteFunc(slices.Clone(choices[week]), isForgotten)
				flags := slices.Concat(rosters[random.IntN(len(rosters))], strings.Fields(strings.Join(given, " ")))
				if isNew {
					flags = append(flags, "--new-rules")
				}
				isOmitted := func(flag string) bool { return !slices.Contains(given, flag) }
				omits := slices.ContainsFunc(used[week], isOmitted)
				_, _, stderr := runWeek(week, flags...)
				t.Log(week, flags, stderr)
				// A run can also stop for the sake of another week's scores.
				switch wrote := strings.Contains(stderr, "Wrote"); {
				case omits && !isNew:
					require.False(t, wrote)
				case wrote:
					used[week] = given
				default:
					require.NotContains(t, stderr, omitsFlags)
				}
			}
		})
	}
}

func TestFlagsOutlastTheirColumn(t *testing.T) {
	startTerm(t)
	writeFile(t, ".", "roster.csv", []byte(canvasExport))
	gradeFirstWeek(t, "--withdraw=offline")
	addSubmission(t, "week-2", "Ada", "offline")
	gradeWeek(t, "week-2", "--roster=roster.csv")
	for _, flags := range [][]string{nil, {"--roster=roster.csv"}, {"--roster=roster.csv", "--overwrite"}} {
		assert.Contains(t, requireStop(t, "week-1", flags...), "add --withdraw offline\n")
	}
	gradeWeek(t, "week-1", "--roster=roster.csv", "--class=spring")
	requireStop(t, "week-1", "--roster=roster.csv")
	gradeWeek(t, "week-1", "--roster=roster.csv", "--new-rules")
	gradeWeek(t, "week-1", "--roster=roster.csv")
}

func TestMatchColumnIsRememberedWhileARosterLacksIt(t *testing.T) {
	startTerm(t)
	writeFile(t, ".", "files.csv", []byte("Name,File\nAda,\nBob,b.json\n"))
	addSubmission(t, "week-1", "Ada", "offline")
	gradeWeek(t, "week-1", "--roster=files.csv", "--match-column=File")
	gradeWeek(t, "week-1", "--roster=roster.csv")
	assert.Contains(t, requireStop(t, "week-1", "--roster=files.csv"), "add --match-column File\n")
}

func TestOneStudentsAttemptsAreNotTheClasss(t *testing.T) {
	for _, roster := range []string{ownGradebook, "roster.csv"} {
		t.Run(roster, func(t *testing.T) {
			startTerm(t)
			gradeFirstWeek(t)
			gradeWeek(t, "week-1/Eve.json", "--roster", roster, "--attempts=5")
			gradeWeek(t, "week-1", "--roster", roster)
			gradeWeek(t, "week-1", "--roster", ownGradebook, "--attempts=5")
			assert.Contains(t, requireStop(t, "week-1", "--roster", ownGradebook), "add --attempts 5\n")
		})
	}
}

func TestSmallColumnHasItsOwnAttempts(t *testing.T) {
	startTerm(t)
	gradeFirstWeek(t)
	flags := []string{"--roster", ownGradebook, "--column=Strict"}
	gradeWeek(t, "week-1/Eve.json", append(flags, "--attempts=1")...)
	assert.Regexp(t, `(?s)in column "Strict".*add --attempts 1\n`, requireStop(t, "week-1", flags...))
}

func TestCopyOfTheGradebookIsCheckedAgainstTheRecord(t *testing.T) {
	startTerm(t)
	gradeFirstWeek(t, "--column=HW", "--out-of=30", "--latest")
	writeFile(t, ".", "copy.csv", readFile(t, ownGradebook))
	flags := []string{"--roster=copy.csv", "--column=HW"}
	assert.Contains(t, requireStop(t, "week-1", flags...), "out of 30, grade again with --latest --out-of 30\n")
	addSubmission(t, "week-2", "Eve", "offline")
	assert.Contains(t, requireStop(t, "week-2", append(flags, "--out-of=30")...), "has the scores of Week 1")
}

func TestOnlyScoreThatWasRaisedMayBeRescaled(t *testing.T) {
	startTerm(t)
	addSubmission(t, "week-1", "Ada", "failover")
	gradeWeek(t, "week-1", "--roster=roster.csv")
	editGradebook(t, "Name,Week 1\nAda,20\nBob,\nEve,\n")
	assert.Contains(t, requireStop(t, "week-1", "--roster", ownGradebook), "was out of 3")
}

func TestRecordIsReadOrTheRunStops(t *testing.T) {
	for name, c := range map[string]struct {
		change func(report string) string
		want   string
	}{
		"CRLF":          {func(r string) string { return strings.ReplaceAll(r, "\n", "\r\n") }, "add --latest\n"},
		"bad JSON":      {func(r string) string { return strings.Replace(r, `": true`, `": tru`, 1) }, "invalid"},
		"cut in record": {func(r string) string { return r[:strings.LastIndex(r, `"latest"`)] }, "unexpected end"},
		"cut in page":   {func(r string) string { return r[:strings.Index(r, "</html>")] }, "part of it is missing"},
		"cut off":       {func(r string) string { return r[:strings.Index(r, "<!-- The grade")] }, "is missing"},
		"emptied":       {func(string) string { return "" }, "no longer the report"},
		"edited start":  {func(r string) string { return strings.Replace(r, "The flags", "", 1) }, "is missing"},
	} {
		t.Run(name, func(t *testing.T) {
			startTerm(t)
			gradeFirstWeek(t, "--latest")
			writeFile(t, "out", "report.html", []byte(c.change(string(readFile(t, "out/report.html")))))
			assert.Contains(t, requireStop(t, "week-1", "--roster", ownGradebook), c.want)
		})
	}
}

func TestMissingReportIsNamed(t *testing.T) {
	startTerm(t)
	gradeFirstWeek(t)
	require.NoError(t, os.Remove("out/report.html"))
	code, _, stderr := runWeek("week-1", "--roster", ownGradebook)
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, stderr, "out/report.html is missing")
}

func TestGradebookSavedAsAWorkbookKeepsItsFlags(t *testing.T) {
	startTerm(t)
	gradeFirstWeek(t, "--latest")
	book := excelize.NewFile()
	for i, row := range [][]any{{"Name", "Week 1"}, {"Ada", 1}, {"Bob", 2}, {"Eve"}} {
		require.NoError(t, book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row))
	}
	require.NoError(t, book.SaveAs(ownWorkbook))
	assert.Contains(t, requireStop(t, "week-1", "--roster", ownWorkbook), "Move both that file and out/gradebook.csv")
	require.NoError(t, os.Rename(ownWorkbook, "class.xlsx"))
	require.NoError(t, os.Rename(ownGradebook, "class.csv"))
	assert.Contains(t, requireStop(t, "week-1", "--roster=class.xlsx"), "with --latest --out-of 3\n")
	gradeWeek(t, "week-1", "--roster=class.xlsx", "--latest", "--out-of=3")
	assertGradebook(t, "\ufeffName,Week 1\nAda,1\nBob,2\nEve,3\n")
}

// The folder is what commit 08ac772d writes for gradeFirstWeek with "--withdraw offline --latest --out-of 10".
// Never edit it.
func TestRecordWithOnlyColumnsKeepsWorking(t *testing.T) {
	released, err := filepath.Abs("testdata/released/08ac772d")
	require.NoError(t, err)
	startTerm(t)
	require.NoError(t, os.CopyFS("out", os.DirFS(released)))
	require.NoError(t, os.CopyFS("next", os.DirFS(released)))
	addSubmission(t, "week-1", "Eve", "failover")
	for _, roster := range []string{"roster.csv", ownGradebook} {
		assert.Contains(t, requireStop(t, "week-1", "--roster", roster), "add --withdraw offline --latest\n")
	}
	gradeWeek(t, "week-1", "--roster", ownGradebook, "--withdraw=offline", "--latest")
	assertGradebook(t, "Name,Week 1\nAda,0\nBob,10\nEve,10\n")
	gradeWeek(t, "week-1", "--roster=roster.csv", "--class=spring", "-o", "next")
}

func TestAdviceIsQuotedForAShell(t *testing.T) {
	for _, argument := range []string{"HW1", "Lab $1", `a "b" \c`, "it's `d`!", "作业 1", "~", "*", "", "a\tb"} {
		printed, err := exec.Command("sh", "-c", "printf %s "+grading.QuoteArgument(argument)).Output()
		require.NoError(t, err)
		assert.Equal(t, argument, string(printed))
	}
}
