package cli

// These tests take the exports of each LMS through the grade command to the files that it imports.

import (
	"archive/zip"
	"cmp"
	"io/fs"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"controllerscope/core/course/exercise"
)

// gradeExport grades the folder "export", and returns the exit code, the output and the gradebook.
func gradeExport(t *testing.T, roster string, flags ...string) (code int, stdout, gradebook string) {
	t.Helper()
	writeFile(t, ".", "roster.csv", []byte(roster))
	args := []string{"grade", "export", "--course", gradingCourse, "--roster", "roster.csv", "-o", "out"}
	code, stdout, stderr := runCLI(append(args, flags...)...)
	require.Contains(t, stderr, "Wrote")
	return code, stdout, string(readFile(t, "out/gradebook.csv"))
}

func TestGradeKeepsExcusedAndReportsLate(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/ada_11_500_a.json", solvedSubmission(t, "Ada"))
	writeFile(t, ".", "export/bob_LATE_12_501_a.json", solvedSubmission(t, "Bob"))
	writeFile(t, ".", "export/late_13_502_LATE_a.json", solvedSubmission(t, "Late"))
	const header = "Student,ID,SIS User ID,Week 1 (7)\nPoints Possible,,,30\n"
	code, stdout, gradebook := gradeExport(t, header+"Ada,11,s1,EX\nBob,12,s2,\nLate,13,s3,10.00\n")
	assert.Equal(t, exitFailed, code)
	assert.Equal(t, header+"Ada,11,s1,EX\nBob,12,s2,10\nLate,13,s3,10\n", gradebook)
	assert.Contains(t, stdout, "excused: Ada (11)\n    The gradebook has “EX”")
	assert.Contains(t, stdout, "late: export/bob_LATE_12_501_a.json")
	assert.Contains(t, stdout, "2 of 3 students have a score in the gradebook, 2 problems")
}

func TestGradeKeepsAScoreThatWasEnteredByHand(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/ada.json", solvedSubmission(t, "Ada"))
	writeFile(t, ".", "export/bob.json", solvedSubmission(t, "Bob"))
	const header = "Student,ID,SIS User ID,Week 1 (7)\nPoints Possible,,,30\n"
	const roster = header + "Ada,11,s1,8.50\nBob,12,s2,EX\n"
	code, stdout, gradebook := gradeExport(t, roster)
	assert.Equal(t, exitFailed, code)
	assert.Equal(t, roster, gradebook)
	assert.Contains(t, stdout,
		"other-score: Ada (11)\n    The gradebook has 8.50, which was kept, but the work earns 10.")
	assert.NotContains(t, string(readFile(t, "out/feedback/ada-11.txt")), "8.50")

	_, stdout, gradebook = gradeExport(t, roster, "--overwrite")
	assert.Equal(t, header+"Ada,11,s1,10\nBob,12,s2,EX\n", gradebook)
	assert.NotContains(t, stdout, "other-score")
	assert.Contains(t, stdout, "--overwrite replaced 8.50 with 10 for Ada (11).")
	assert.Equal(t, roster, string(readFile(t, "out/previous/1/gradebook.csv")))

	_, stdout, gradebook = gradeExport(t, header+"Ada,11,s1,N/A\nBob,12,s2,N/A\n", "--overwrite")
	assert.Regexp(t, `(?s)hidden-grades: .* until they are posted.* 1 problem`, stdout)
	assert.Equal(t, 2, strings.Count(gradebook, "N/A"))

	// No output is read as input, even by a run that writes elsewhere.
	assert.Contains(t, mustRun(t, "grade", ".", "--course", gradingCourse), "2 of 2 graded, 0 problems")
}

func TestGradeCanvasNamesWithoutItsGradebook(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/hw_LATE_1_20270002_x.json", solvedSubmission(t, "Ada"))
	code, stdout, gradebook := gradeExport(t, "Name,ID\nBob,1\nAda,2\n")
	assert.Equal(t, exitFailed, code)
	assert.Equal(t, "Name,ID,Week 1\nBob,1,\nAda,2,1\n", gradebook)
	assert.Regexp(t, `neither the uploader nor lateness is checked\.\s+1 of 2 students have a score`, stdout)
}

func TestGradeCanvasAccountThatLeftTheCourse(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/ada_11_500_a.json", solvedSubmission(t, "Ada"))
	writeFile(t, ".", "export/eve_LATE_13_501_a.json", solvedSubmission(t, "Bob"))
	_, stdout, gradebook := gradeExport(t, "Student,ID,SIS User ID\nAda,11,s1\nBob,12,s2\n")
	assert.Equal(t, "Student,ID,SIS User ID,Week 1\nAda,11,s1,1\nBob,12,s2,\n", gradebook)
	assert.Regexp(t, `(?s)eve \(13\)  not-on-roster.*missing: Bob.*not-on-roster: export/eve_LATE`, stdout)
}

func TestGradeWorkbook(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/a.json", solvedSubmission(t, "Addie"))
	book := excelize.NewFile()
	for cell, row := range map[string][]any{
		"A1": {"Name", "Prof. King"}, "A2": {"Term", "Fall"},
		"A3": {"Name", "Alias", "Quiz"}, "A4": {"Ada", "Addie", 7},
	} {
		require.NoError(t, book.SetSheetRow("Sheet1", cell, &row))
	}
	require.NoError(t, book.SaveAs("class.xlsx"))
	args := []string{"grade", ".", "--course", gradingCourse, "--match-column", "Alias", "-o", "out", "--roster"}
	code, _, stderr := runCLI(append(args, "class.xlsx")...)
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, stderr, "cannot tell whether row 1 or row 3 has the headings")

	stdout := mustRun(t, append(args, "class.xlsx", "--header-row=3")...)
	assert.Contains(t, stdout, "Roster: 1 student in the sheet “Sheet1”, below the headings in row 3.\n"+
		"Columns that identify students: “Name”, “Alias”\nSkipped row 1: Name, Prof. King\nSkipped row 2: Term, Fall\n")
	assert.Equal(t, "\ufeffName,Alias,Week 1\nAda,Addie,1\n", string(readFile(t, "out/gradebook.csv")))
	first := readFile(t, "out/gradebook.xlsx")

	mustRun(t, append(args, "out/gradebook.xlsx", "--header-row=3", "--out-of=6", "--overwrite")...)
	assert.Equal(t, first, readFile(t, "out/previous/1/gradebook.xlsx"))
	book, err := excelize.OpenFile("out/gradebook.xlsx")
	require.NoError(t, err)
	rows, err := book.GetRows("Sheet1")
	require.NoError(t, err)
	assert.Equal(t, [][]string{{"Name", "Alias", "Quiz", "Week 1"}, {"Ada", "Addie", "7", "2"}}, rows[2:])
}

func TestGradeSheetWithAFormula(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/a.json", solvedSubmission(t, "Ada"))
	writeFile(t, ".", "export/b.json", solvedSubmission(t, "Bob"))
	writeFile(t, ".", "class.csv", []byte("Name\nAda\n"))
	book := excelize.NewFile()
	_, err := book.NewSheet("Homework")
	require.NoError(t, err)
	require.NoError(t, book.SetSheetCol("Homework", "A1", &[]any{"Name", "Ada", "Bob"}))
	require.NoError(t, book.SetSheetRow("Homework", "B1", &[]any{"Score", "Score"}))
	require.NoError(t, book.SetCellFormula("Homework", "C3", "2*0.9"))
	require.NoError(t, book.SaveAs("class.xlsx"))
	args := []string{"grade", "export", "--course", gradingCourse, "-o", "out"}
	for flags, want := range map[string]string{
		"--sheet=Homework":                                    "--sheet requires --roster",
		"--roster=class.csv --sheet=Homework":                 "--sheet requires an .xlsx workbook",
		"--roster=class.xlsx":                                 `name it with --sheet: "Homework"`,
		"--roster=class.xlsx --sheet=Labs":                    `the sheets are "Sheet1", "Homework"`,
		"--roster=class.xlsx --sheet=Homework --column=Score": "--column B:B or --column C:C)\n",
	} {
		code, _, stderr := runCLI(append(args, strings.Fields(flags)...)...)
		assert.Equal(t, exitUsage, code)
		assert.Contains(t, stderr, want)
		assert.NoDirExists(t, "out")
	}

	code, stdout, _ := runCLI(append(args,
		"--roster=class.xlsx", "--sheet=homework", "--column=C:C", "--out-of=6", "--overwrite")...)
	assert.Equal(t, exitFailed, code)
	assert.Regexp(t, `other-score: Bob\s+The gradebook’s cell is calculated by a formula`, stdout)
	assert.NotContains(t, stdout, "--overwrite")
	assert.Contains(t, stdout, "“Sheet1”. To use one of them instead, name it with --sheet.")
	assert.Equal(t, "\ufeffName,Score\nAda,2\nBob,1.8\n", string(readFile(t, "out/gradebook.csv")))
	book, err = excelize.OpenFile("out/gradebook.xlsx")
	require.NoError(t, err)
	score, _ := book.GetCellValue("Homework", "C2")
	formula, _ := book.GetCellFormula("Homework", "C3")
	assert.Equal(t, []string{"2", "2*0.9"}, []string{score, formula})
}

func TestGradeMentionsF9OnlyWithAWorkbook(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/a.json", solvedSubmission(t, "Ada"))
	book := excelize.NewFile()
	require.NoError(t, book.SetSheetCol("Sheet1", "A1", &[]any{"Name", "Ada"}))
	require.NoError(t, book.SetCalcProps(&excelize.CalcPropsOptions{CalcMode: new("manual")}))
	require.NoError(t, book.SaveAs("class.xlsx"))
	args := []string{"grade", "export", "--course", gradingCourse, "--roster", "class.xlsx"}
	assert.NotContains(t, mustRun(t, args...), "F9")
	assert.Contains(t, mustRun(t, append(args, "-o", "out")...), "F9")
}

func TestGradeMoodleGroup(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/Team A_6_assignsubmission_file/a.json", solvedSubmission(t, "Ada"))
	const header = "Identifier,Full name,Status,Grade,Maximum grade\n"
	_, stdout, gradebook := gradeExport(t, header+"Participant 5,Ada,Draft (not submitted),,3\nParticipant 6,Bob,,,3\n")
	assert.Equal(t, header+"Participant 5,Ada,Draft (not submitted),1,3\nParticipant 6,Bob,,,3\n", gradebook)
	assert.Regexp(t, `(?s)draft: Ada.*named for groups`, stdout)
	archive, err := zip.OpenReader("out/feedback/moodle.zip")
	require.NoError(t, err)
	defer archive.Close()
	require.Len(t, archive.File, 1)
	assert.Equal(t, "Participant_5_assignsubmission_file_feedback.txt", archive.File[0].Name)
}

type closedPipe struct{}

func (closedPipe) Write([]byte) (int, error) { return 0, syscall.EPIPE }

func TestGradeWritesItsFilesAlthoughTheReaderHasLeft(t *testing.T) {
	t.Chdir(t.TempDir())
	for i, student := range []string{"Ada", "Bob"} {
		writeFile(t, ".", "a.json", solvedSubmission(t, student))
		args := []string{"grade", "a.json", "--course", gradingCourse, "-o", "out", []string{"--json", "-j1"}[i]}
		var stderr strings.Builder
		require.Zero(t, execute(t.Context(), args, closedPipe{}, &stderr), stderr.String())
		assert.Contains(t, string(readFile(t, "out/gradebook.csv")), student)
		assert.Equal(t, i == 1, strings.HasSuffix(stderr.String(), "; the earlier output is now in out/previous/1\n"))
	}
}

func TestGradeReportsColumnAndScale(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/a.json", solvedSubmission(t, "Ada Lovelace"))
	const (
		canvas      = "Student,ID,SIS User ID,Homework 2 (7)\nPoints Possible,,,30\nAda Lovelace,11,s1,\n"
		moodle      = "First name,Last name,Assignment: Week 1 (Real)\nAda,Lovelace,-\n"
		brightspace = "Last Name,First Name,HW Points Grade <Numeric MaxPoints:10>\nLovelace,Ada,\n"
	)
	for name, test := range map[string]struct{ roster, flags, cell, summary string }{
		"other title":   {canvas, "", "1", "a new column, “Week 1”, as points out of 3. To use an existing"},
		"named column":  {canvas, "--column=homework 2", "10", "“Homework 2 (7)”, scaled from 3 points to 30."},
		"--out-of":      {moodle, "--out-of=7.5", "2.5", "(Real)”, scaled from 3 points to 7.5."},
		"stated points": {"Name,HW 1 (6 pts)\nAda Lovelace,\n", "--column=HW1", "2", "scaled from 3 points to 6."},
		"Brightspace":   {brightspace, "--column=HW", "3.33", "scaled from 3 points to 10."},
	} {
		t.Run(name, func(t *testing.T) {
			code, stdout, gradebook := gradeExport(t, test.roster, cmp.Or(test.flags, "--lang=en"))
			assert.Zero(t, code)
			assert.True(t, strings.HasSuffix(gradebook, ","+test.cell+"\n"), gradebook)
			assert.Contains(t, stdout, test.summary)
			assert.Contains(t, string(readFile(t, "out/report.html")), test.summary)
		})
	}

	for _, roster := range []string{moodle, strings.NewReplacer("30", "0", "Homework 2", "Week 1").Replace(canvas)} {
		writeFile(t, ".", "roster.csv", []byte(roster))
		code, _, stderr := runCLI("grade", "export", "--course", gradingCourse, "--roster", "roster.csv", "-o", "new")
		assert.Equal(t, exitUsage, code)
		assert.Contains(t, stderr, "has no maximum; give it with --out-of")
		assert.NoDirExists(t, "new")
	}

	writeFile(t, ".", "roster.csv", []byte(canvas))
	for outOf, want := range map[string]string{"10": "is out of 30, not 10", "0": "positive", "NaN": "positive"} {
		code, _, stderr := runCLI("grade", "export", "--course", gradingCourse, "--roster", "roster.csv",
			"--column", "Homework 2", "--out-of", outOf)
		assert.Equal(t, exitUsage, code)
		assert.Contains(t, stderr, want)
	}
}

func TestGradeGermanMoodleWorksheet(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/Jörg Groß_5_assignsubmission_file/a.json", solvedSubmission(t, "Jörg Groß"))
	writeFile(t, ".", "export/Eva Late_6_assignsubmission_file/a.json", solvedSubmission(t, "eva@x.de"))
	worksheet := func(grade, comment string) string {
		return "\ufeffID,Vollständiger Name,E-Mail-Adresse,Status,Bewertung,Bestwertung," +
			"Bewertung kann geändert werden,Zuletzt geändert (Abgabe),Zuletzt geändert (Bewertung)," +
			"Feedback als Kommentar\n" +
			"Teilnehmer/in5,Jörg Groß,jg@x.de,Abgegeben - 2 Stunden zu spät," + grade + `,"10,00",Ja,-,-,` + comment +
			"\nTeilnehmer/in6,Eva Late,eva@x.de,Abgegeben," + grade + `,"10,00",Ja,-,-,Gut gemacht` + "\n"
	}
	want := worksheet(`"3,33"`, "Week 1: 1/3 (An offline partition 1/1 · Leader failover 0/2)")
	for column, roster := range map[string]string{
		"Week 1":    worksheet("", ""),
		"Bewertung": worksheet(`"0,00"`, "Week 1: 0/3 (An offline partition 0/1 · Leader failover 0/2)"),
	} {
		_, stdout, gradebook := gradeExport(t, roster, "--column", column, "--overwrite")
		assert.Equal(t, want, gradebook)
		assert.Contains(t, stdout, "“Bewertung”, scaled from 3 points to 10.")
		assert.Contains(t, stdout, "late: Jörg Groß (jg@x.de)")
		assert.Contains(t, stdout, "2 of 2 students have a score in the gradebook, 1 problem")
	}

	amended := strings.Replace(want, "0/2)", "0/2) Bitte melden", 1)
	_, _, gradebook := gradeExport(t, amended)
	assert.Equal(t, amended, gradebook)

	archive, err := zip.OpenReader("out/feedback/moodle.zip")
	require.NoError(t, err)
	defer archive.Close()
	require.Len(t, archive.File, 2)
	feedback, err := fs.ReadFile(archive, "Participant_6_assignsubmission_file_feedback.txt")
	require.NoError(t, err)
	assert.Contains(t, string(feedback), "Eva Late (eva@x.de)\nScore: 1/3")
}

func TestGradeLatestBlackboardAttempt(t *testing.T) {
	t.Chdir(t.TempDir())
	later, err := exercise.ParseSubmission(solvedSubmission(t, "ada"))
	require.NoError(t, err)
	later.Work["offline"].Parts["offline"][0].Commands = []string{"clock 1s"}
	writeFile(t, ".", "export/Lab_ada_attempt_2026-09-30-23-00-00_z.json", solvedSubmission(t, "ada"))
	writeFile(t, ".", "export/Lab_ada_attempt_2026-10-01-08-00-00_a.json", later.JSON())
	writeFile(t, ".", "export/Lab_bob_attempt_2026-09-01-08-00-00_a.json", solvedSubmission(t, "bob"))
	const header = "Username,Week 1 [Total Pts: 6 Score] |8\n"
	const roster = header + "ada,Needs Grading\nbob,Needs Grading\n"

	code, stdout, gradebook := gradeExport(t, roster)
	assert.Zero(t, code)
	assert.Contains(t, stdout, "2026-09-30-23-00-00_z.json counts with 1/3")
	assert.Equal(t, header+"ada,2\nbob,2\n", gradebook)

	code, _, gradebook = gradeExport(t, roster, "--latest")
	assert.Zero(t, code)
	assert.Equal(t, header+"ada,0\nbob,2\n", gradebook)
}
