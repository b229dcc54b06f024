package cli

// These tests cover an instructor who types in the gradebook, and then grades again.

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"
)

func gradeArgs(flags ...string) []string {
	return append([]string{"grade", "export", "--course", gradingCourse, "-o", "out"}, flags...)
}

// mustStop returns the error of a run that must change nothing, and the flags that it advises.
func mustStop(t *testing.T, flags ...string) (stderr string, advice []string) {
	t.Helper()
	before := readFile(t, "out/report.html")
	code, stdout, stderr := runCLI(gradeArgs(flags...)...)
	require.Equal(t, exitUsage, code, stderr)
	assert.Empty(t, stdout)
	assert.Equal(t, before, readFile(t, "out/report.html"))
	return stderr, strings.Fields(regexp.MustCompile(`--roster out.*`).FindString(stderr))
}

func TestGradeKeepsAPenaltyInTheGradebook(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/a.json", solvedSubmission(t, "Ada"))
	gradeExport(t, "Name\nAda\nBob\nEve\n")
	writeFile(t, ".", "out/gradebook.csv", []byte("Name,Week 1\nAda,0.5\nBob,\nEve,\n"))
	writeFile(t, ".", "export/b.json", solvedSubmission(t, "Bob"))
	stderr, advice := mustStop(t, "--roster", "roster.csv", "--overwrite")
	assert.Contains(t, stderr, "row 2 (Ada, 0.5)")
	assert.Contains(t, stderr, "without --overwrite")

	_, stdout, _ := runCLI(gradeArgs(advice...)...)
	assert.Equal(t, "Name,Week 1\nAda,0.5\nBob,1\nEve,\n", string(readFile(t, "out/gradebook.csv")))
	assert.Contains(t, stdout, "2 of 3 students have a score in the gradebook (1 kept from the roster)")

	// The penalty is still not in the original roster.
	writeFile(t, ".", "export/e.json", solvedSubmission(t, "Eve"))
	mustStop(t, "--roster", "roster.csv")
	_, _, gradebook := gradeExport(t, "Name,Week 1\nAda,0.5\nBob,\nEve,\n", "--out-of=3")
	assert.Equal(t, "Name,Week 1\nAda,0.5\nBob,1\nEve,1\n", gradebook)

	_, _, gradebook = gradeExport(t, "Name\nAda\n", "--out-of=6")
	assert.Equal(t, "Name,Week 1\nAda,2\n", gradebook, "a gradebook that nobody has edited is replaced")
}

func TestGradeAdvisesTheGradebooksOwnScale(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/a.json", solvedSubmission(t, "Ada"))
	gradeExport(t, "Name\nAda\n", "--out-of=7.5")
	writeFile(t, ".", "out/gradebook.csv", []byte("Name,Week 1\nAda,2\n"))
	_, advice := mustStop(t, "--roster", "roster.csv")
	assert.Equal(t, []string{"--roster", "out/gradebook.csv"}, advice)
	_, advice = mustStop(t, "--roster", "roster.csv", "--out-of=10")
	assert.Equal(t, []string{"--roster", "out/gradebook.csv", "--out-of", "7.5"}, advice)
}

func TestGradeReplacesAGradebookThatWasOnlySaved(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/a.json", solvedSubmission(t, "Ada"))
	const roster = "Name,ID\nAda,01\nBob,02\n"
	gradeExport(t, roster, "--out-of=4.5")
	writeFile(t, ".", "out/gradebook.csv", []byte("\ufeffName;ID;Week 1\r\nBob;2;\r\nAda;1;1,50\r\n"))
	writeFile(t, ".", "export/b.json", solvedSubmission(t, "Bob"))
	_, _, gradebook := gradeExport(t, roster, "--out-of=4.5")
	assert.Equal(t, "Name,ID,Week 1\nAda,01,1.5\nBob,02,1.5\n", gradebook)
}

func TestGradeKeepsEditsWithoutARoster(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/a.json", solvedSubmission(t, "Ada"))
	mustRun(t, gradeArgs()...)
	edited := strings.Replace(string(readFile(t, "out/gradebook.csv")), "graded,3,1", "graded,3,0", 1)
	writeFile(t, ".", "out/gradebook.csv", []byte(edited))
	stderr, _ := mustStop(t)
	assert.Contains(t, stderr, "Move that file away")
	require.NoError(t, os.Rename("out/gradebook.csv", "mine.csv"))
	mustRun(t, gradeArgs()...)
}

func TestGradeKeepsAPenaltyInTheWorkbook(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/a.json", solvedSubmission(t, "Ada"))
	book := excelize.NewFile()
	require.NoError(t, book.SetSheetCol("Sheet1", "A1", &[]any{"Name", "Ada", "Bob"}))
	require.NoError(t, book.SaveAs("class.xlsx"))
	runCLI(gradeArgs("--roster", "class.xlsx")...)
	book, err := excelize.OpenFile("out/gradebook.xlsx")
	require.NoError(t, err)
	require.NoError(t, book.SetCellFormula("Sheet1", "B2", "1*0.8"))
	require.NoError(t, book.Save())
	writeFile(t, ".", "export/b.json", solvedSubmission(t, "Bob"))

	stderr, _ := mustStop(t, "--roster", "out/gradebook.csv", "--out-of=3")
	assert.Contains(t, stderr, "Copy the changes that you want to keep to out/gradebook.csv")
	_, advice := mustStop(t, "--roster", "class.xlsx")
	runCLI(gradeArgs(advice...)...)
	book, err = excelize.OpenFile("out/gradebook.xlsx")
	require.NoError(t, err)
	penalty, _ := book.GetCellFormula("Sheet1", "B2")
	late, _ := book.GetCellValue("Sheet1", "B3")
	assert.Equal(t, []string{"1*0.8", "1"}, []string{penalty, late})
}

func TestGradeKeepsANoteInTheWorkbook(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/a.json", solvedSubmission(t, "Ada"))
	book := excelize.NewFile()
	require.NoError(t, book.SetSheetCol("Sheet1", "A1", &[]any{"Name", "Ada", "Bob"}))
	require.NoError(t, book.AddComment("Sheet1", excelize.Comment{Cell: "B3", Text: "has an extension"}))
	require.NoError(t, book.SaveAs("class.xlsx"))
	runCLI(gradeArgs("--roster", "class.xlsx")...)
	editWorkbook(t, func(book *excelize.File) error { return book.SetColWidth("Sheet1", "A", "A", 30) })
	writeFile(t, ".", "export/b.json", solvedSubmission(t, "Bob"))
	mustRun(t, gradeArgs("--roster", "class.xlsx")...) // The roster has that note too.

	note := excelize.Comment{Cell: "B2", Paragraph: []excelize.RichTextRun{{Text: "ask about"}, {Text: "\npart 2"}}}
	editWorkbook(t, func(book *excelize.File) error { return book.AddComment("Sheet1", note) })
	stderr, advice := mustStop(t, "--roster", "class.xlsx")
	assert.Contains(t, stderr, "a note in its row 2 (ask about part 2)")
	mustRun(t, gradeArgs(advice...)...)
	book, err := excelize.OpenFile("out/gradebook.xlsx")
	require.NoError(t, err)
	notes, err := book.GetComments("Sheet1")
	require.NoError(t, err)
	assert.Len(t, notes, 2)
}

func TestGradeKeepsANoteThatAnotherRowHasToo(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/a.json", solvedSubmission(t, "Ada"))
	const thread = "[Threaded comment]\n\nYour version of Excel allows you to read this threaded comment; however, " +
		"any edits to it will get removed if the file is opened in a newer version of Excel. Learn more: " +
		"https://go.microsoft.com/fwlink/?linkid=870924\n\nComment:\n    Extension granted"
	book := excelize.NewFile()
	require.NoError(t, book.SetSheetCol("Sheet1", "A1", &[]any{"Name", "Ada", "Bob"}))
	require.NoError(t, book.AddComment("Sheet1", excelize.Comment{Cell: "A3", Text: thread}))
	require.NoError(t, book.SaveAs("class.xlsx"))
	runCLI(gradeArgs("--roster", "class.xlsx")...)
	editWorkbook(t, func(book *excelize.File) error {
		return book.AddComment("Sheet1", excelize.Comment{Cell: "A2", Text: thread})
	})
	stderr, _ := mustStop(t, "--roster", "class.xlsx")
	assert.Contains(t, stderr, "a note in its row 2 (Extension granted)")
}

func editWorkbook(t *testing.T, edit func(*excelize.File) error) {
	t.Helper()
	book, err := excelize.OpenFile("out/gradebook.xlsx")
	require.NoError(t, err)
	require.NoError(t, edit(book))
	require.NoError(t, book.Save())
}

func TestGradeAdvisesTheColumnsLetterInTheGradebook(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/a.json", solvedSubmission(t, "Ada"))
	const canvas = "Student,ID,SIS User ID,SIS Login ID,Section,Quiz (7),HW (8)\n" +
		"Points Possible,,,,,5,3\nAda,1,s,a,A,,\n"
	_, _, gradebook := gradeExport(t, canvas, "--column=G:G")
	writeFile(t, ".", "out/gradebook.csv", []byte(strings.Replace(gradebook, "A,1", "A,0.5", 1)))
	_, advice := mustStop(t, "--roster", "roster.csv", "--column=G:G")
	assert.Equal(t, []string{"--roster", "out/gradebook.csv", "--column", "F:F"}, advice)
}
