package cli

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/lessons"
)

// These tests run the grade command on valid, mismatched, corrupt and malicious submissions.

func runGrade(dir string, flags ...string) (code int, stdout, stderr string) {
	return runCLI(append([]string{"grade", dir}, flags...)...)
}

// bounceSubmission returns a submission that bounces the right broker but answers no questions.
func bounceSubmission(class, student string) *exercise.Submission {
	l, _ := lessons.Embedded("10-bounce")
	variant := l.Exercise.Variant(exercise.Seed(class, student, "E10"))
	return &exercise.Submission{
		Schema:   1,
		Exercise: "E10",
		Version:  1,
		Student:  student,
		Variant:  exercise.FormatSeed(exercise.Seed(class, student, "E10")),
		Commands: map[string]string{"drive": variant.Fill("hold 0\nbroker kill {b}\nbroker start {b}\n" +
			"until broker[{b}].state = 3\nrelease 0\n")},
		Answers: map[string]string{},
	}
}

func TestGradeDirectory(t *testing.T) {
	dir := t.TempDir()
	writeFile(t, dir, "ada.kcl.json", bounceSubmission("", "ada").JSON())
	writeFile(t, dir, "grace.txt", []byte(bounceSubmission("", "grace").Line()+"\n"))
	writeFile(t, dir, "nothing.json", (&exercise.Submission{
		Schema:   1,
		Exercise: "E10",
		Version:  1,
		Student:  "=1+1",
		Variant:  exercise.FormatSeed(exercise.Seed("", "=1+1", "E10")),
	}).JSON())
	writeFile(t, dir, "broken.json", []byte(`{"schema":1,`))
	writeFile(t, dir, "other.json", []byte(`{"schema":1,"who":"x","exercise":"E99"}`))
	require.NoError(t, os.Mkdir(filepath.Join(dir, "folder"), 0o700))
	file := filepath.Join(t.TempDir(), "scores.csv")
	code, out, stderr := runGrade(dir, "--csv", file)
	assert.Equal(t, exitUsage, code)
	assert.Empty(t, out)
	assert.Equal(t, "skipped (not regular files): folder\n3 graded, 2 unreadable\n", stderr)
	assertGolden(t, "scores", string(readFile(t, file)))
}

// Files saved by earlier releases remain valid.
func TestGradeSavedSubmissions(t *testing.T) {
	assert.Equal(t, 2, strings.Count(mustRun(t, "grade", "testdata/submissions"), ",graded,"))
}

func TestGradeFlagsDuplicates(t *testing.T) {
	dir := t.TempDir()
	writeFile(t, dir, "a.json", bounceSubmission("", "ada").JSON())
	writeFile(t, dir, "b.txt", []byte(bounceSubmission("", "ada").Line()))
	writeFile(t, dir, "c.json", bounceSubmission("", "grace").JSON())
	code, out, stderr := runGrade(dir)
	require.Equal(t, exitOK, code, stderr)
	assert.Equal(t, 1, strings.Count(out, "this student also submitted the exercise as a.json"))
	_, out, _ = runGrade(dir, "--json")
	assert.Equal(t, 1, strings.Count(out, `"also":"a.json"`))
	assert.Contains(t, strings.Split(out, "\n")[1], `"file":"b.txt"`)
}

func TestGradeDoesNotScoreMismatchedSubmissions(t *testing.T) {
	type submission = exercise.Submission
	for _, c := range []struct {
		name, studentClass, graderClass string
		edit                            func(*submission)
		status, remark                  string
	}{
		{"class omitted", "fall", "", nil, "wrong-variant", `--class ""`},
		{"class mistyped", "fall", "Fall", nil, "wrong-variant", `--class "Fall"`},
		{"student omitted class", "", "fall", nil, "wrong-variant", "without --class"},
		{"copied", "fall", "fall", func(s *submission) { s.Student = "bob" }, "wrong-variant", `"bob"`},
		{"variant removed", "", "", func(s *submission) { s.Variant = "" }, "wrong-variant", `"ada"`},
		{"exercise edited", "", "", func(s *submission) { s.Exercise = "E3" }, "wrong-variant", `"ada"`},
		{"other version", "", "", func(s *submission) { s.Version = 99 }, "wrong-version", "version 99"},
	} {
		t.Run(c.name, func(t *testing.T) {
			dir := t.TempDir()
			s := bounceSubmission(c.studentClass, "ada")
			if c.edit != nil {
				c.edit(s)
			}
			writeFile(t, dir, "a.json", s.JSON())
			writeFile(t, dir, "b.json", bounceSubmission(c.graderClass, "grace").JSON())

			code, out, stderr := runGrade(dir, "--class", c.graderClass)
			assert.Equal(t, exitUsage, code)
			assert.Contains(t, stderr, "1 graded, 0 unreadable, 1 "+c.status)
			table, err := csv.NewReader(strings.NewReader(out)).ReadAll()
			require.NoError(t, err)
			assert.Equal(t, []string{"", "", c.status}, table[1][3:6])
			assert.Contains(t, table[1][6], c.remark)
			assert.Equal(t, []string{"6", "10", "graded"}, table[2][3:6])

			code, out, _ = runGrade(dir, "--class", c.graderClass, "--json", "--lang", "zh")
			assert.Equal(t, exitUsage, code)
			first, _, _ := strings.Cut(out, "\n")
			assert.Contains(t, first, `"status":"`+c.status+`"`)
			assert.NotContains(t, first, "points")
			assert.NotContains(t, first, "%!")
		})
	}
}

func TestGradeEscapesFormulas(t *testing.T) {
	for text, want := range map[string]string{
		"=1+1":          "'=1+1",
		" =1+1":         "' =1+1",
		"＝1+1":          "'＝1+1",
		"x;=1+1;":       "x;'=1+1;",
		`x;"=1+1";`:     `x;'"=1+1";`,
		"x;+1;-1; @A1":  "x;'+1;'-1;' @A1",
		"x\t\t=1":       "x\t\t'=1",
		"x\r\n=1":       "x\r\n'=1",
		"Anne-Marie; b": "Anne-Marie; b",
		"a@example.org": "a@example.org",
	} {
		row := csvRows([]gradeResult{{File: text, Student: text, Reason: text}}, "en")[1]
		assert.Equal(t, []string{want, want, want}, []string{row[0], row[1], row[6]})
	}
}

// Random submissions, some of them corrupt, produce the same output at any level of parallelism.
func TestGradeIsDeterministic(t *testing.T) {
	const seed = 7
	count := 40
	if os.Getenv("CONTROLLERSCOPE_TEST_ALL") != "" {
		count = 200
	}
	rng := rand.New(rand.NewPCG(seed, 0))
	dir := t.TempDir()
	commands := []string{"hold 0", "hold 1", "broker kill 1", "broker kill 2", "broker start 1",
		"broker start 2", "broker stop 2",
		"until broker[2].state = 3", "until idle", "release 0", "zk delete /controller", "hold zk.0",
		"deliver nothing", "until step.i > 1000000",
		"broker pause 0", "broker resume 0", "until count(zk) < 0", "'", "\x00"}
	for i := range count {
		submission := bounceSubmission("c", fmt.Sprintf("student %d", i))
		if i%4 > 0 {
			var ops []string
			for range rng.IntN(8) {
				ops = append(ops, commands[rng.IntN(len(commands))])
			}
			submission.Commands["drive"] = strings.Join(ops, "\n")
		}
		submission.Answers["first.case"] = []string{"bounced", "dead", "dead-new",
			strings.Repeat("9", 1000)}[rng.IntN(4)]
		submission.Answers["first.step"] = fmt.Sprint(rng.IntN(1 << 30))
		data := submission.JSON()
		if i%10 == 9 {
			data[rng.IntN(len(data))] ^= byte(1 + rng.IntN(255))
		}
		writeFile(t, dir, fmt.Sprintf("%03d", i), data)
	}
	first, out1, _ := runGrade(dir, "--class", "c", "--json", "-j", "1")
	second, out2, _ := runGrade(dir, "--class", "c", "--json", "-j", "8")
	assert.Equal(t, first, second, "seed %d", seed)
	assert.Equal(t, out1, out2, "seed %d", seed)
	assert.Equal(t, count, strings.Count(out1, "\n"))
	assert.NotContains(t, out1, "internal error")
}

func TestGradeIgnoresItsOwnCSV(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/submissions")))
	_, want, _ := runGrade(dir)
	file := dir + "/./scores.csv"
	for range 2 {
		runGrade(dir, "--csv", file)
		assert.Len(t, lines(string(readFile(t, file))), len(lines(want)))
	}
}
