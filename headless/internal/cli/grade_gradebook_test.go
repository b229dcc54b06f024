package cli

// These tests take the exports of each LMS through the grade command to the files that it imports.

import (
	"archive/zip"
	"cmp"
	"io/fs"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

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
	code, stdout, gradebook := gradeExport(t, header+"Ada,11,s1,EX\nBob,12,s2,\nLate,13,s3,4.00\n")
	assert.Equal(t, exitFailed, code)
	assert.Equal(t, header+"Ada,11,s1,EX\nBob,12,s2,10\nLate,13,s3,10\n", gradebook)
	assert.Contains(t, stdout, "excused: Ada (11)\n    The gradebook has “EX”")
	assert.Contains(t, stdout, "late: export/bob_LATE_12_501_a.json")
	assert.Contains(t, stdout, "3 of 3 graded, 2 problems")
}

func TestGradeReportsColumnAndScale(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "export/a.json", solvedSubmission(t, "Ada Lovelace"))
	const (
		canvas      = "Student,ID,SIS User ID,Homework 2 (7)\nPoints Possible,,,30\nAda Lovelace,11,s1,\n"
		moodle      = "First name,Last name,Assignment: Week 1 (Real)\nAda,Lovelace,-\n"
		brightspace = "Last Name,First Name,HW Points Grade <Numeric MaxPoints:10>\nLovelace,Ada,\n"
	)
	for name, test := range map[string]struct {
		roster, flags, cell, summary string
		unknownScale                 bool
	}{
		"other title":  {canvas, "", "1", "a new column, “Week 1”, as points out of 3. To use an existing", false},
		"named column": {canvas, "--column=homework 2", "10", "“Homework 2 (7)”, scaled from 3 points to 30.", false},
		"no maximum":   {moodle, "", "1", "“Assignment: Week 1 (Real)”, as points out of 3.", true},
		"--out-of":     {moodle, "--out-of=7.5", "2.5", "(Real)”, scaled from 3 points to 7.5.", false},
		"Brightspace":  {brightspace, "--column=HW", "3.33", "scaled from 3 points to 10.", false},
		"zero maximum": {strings.Replace(canvas, "30", "0", 1), "--column=Homework 2", "1", "out of 3.", true},
	} {
		t.Run(name, func(t *testing.T) {
			code, stdout, gradebook := gradeExport(t, test.roster, cmp.Or(test.flags, "--lang=en"))
			assert.True(t, strings.HasSuffix(gradebook, ","+test.cell+"\n"), gradebook)
			assert.Contains(t, stdout, test.summary)
			assert.Contains(t, string(readFile(t, "out/report.html")), test.summary)
			assert.Equal(t, test.unknownScale, code == exitFailed)
			assert.Equal(t, test.unknownScale, strings.Contains(string(readFile(t, "out/problems.csv")), "--out-of"))
		})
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
		"Bewertung": worksheet(`"0,00"`, "Week 1: 0/3 (from an earlier run)"),
	} {
		_, stdout, gradebook := gradeExport(t, roster, "--column", column)
		assert.Equal(t, want, gradebook)
		assert.Contains(t, stdout, "“Bewertung”, scaled from 3 points to 10.")
		assert.Contains(t, stdout, "late: Jörg Groß (jg@x.de)")
		assert.Contains(t, stdout, "2 of 2 graded, 1 problem")
	}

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
	writeFile(t, ".", "export/Lab_ada_attempt_2026-09-30-23-00-00_z.json",
		exercise.NewSubmission("ada", "fall", "week-1").JSON())
	writeFile(t, ".", "export/Lab_ada_attempt_2026-10-01-08-00-00_a.json", solvedSubmission(t, "ada"))
	writeFile(t, ".", "export/Lab_bob_attempt_2026-09-01-08-00-00_a.json", solvedSubmission(t, "bob"))
	const header = "Username,Week 1 [Total Pts: 6 Score] |8\n"
	const roster = header + "ada,Needs Grading\nbob,Needs Grading\n"

	code, stdout, gradebook := gradeExport(t, roster)
	assert.Equal(t, exitFailed, code)
	assert.Contains(t, stdout, "add --latest")
	assert.Equal(t, header+"ada,Needs Grading\nbob,2\n", gradebook)

	code, _, gradebook = gradeExport(t, roster, "--latest")
	assert.Zero(t, code)
	assert.Equal(t, header+"ada,2\nbob,2\n", gradebook)
}
