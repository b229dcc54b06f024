package cli

// These tests cover the flags and exit codes of the grade command. Package grading tests the rest.

import (
	"cmp"
	"encoding/json"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
)

var gradingCourse = filepath.Join(packageDir, "../grading/testdata/course")

// autograderArgs lacks only the name of the results file.
func autograderArgs(dir string) []string {
	return []string{"grade", dir, "--course", gradingCourse, "--assignment", "week-1", "--gradescope"}
}

// solvedSubmission returns a file that earns 1 of the 3 points of week 1.
func solvedSubmission(t *testing.T, student string) []byte {
	c, err := load.Course(gradingCourse)
	require.NoError(t, err)
	s := exercise.NewSubmission(student, "fall", "week-1")
	s.Work["failover"] = c.Exercise("failover").Variant(s.Class, student).EmptyWork()
	s.Work["offline"], err = c.Exercise("offline").Variant(s.Class, student).Solve()
	require.NoError(t, err)
	return s.JSON()
}

// writeExampleSubmission creates the files that a documented grade command in dir expects.
func writeExampleSubmission(t *testing.T, dir, command string) {
	flag := func(name string) string {
		if match := regexp.MustCompile(name + `[ =]['"]?([\w./-]+)`).FindStringSubmatch(command); match != nil {
			return match[1]
		}
		return ""
	}
	c, err := load.BuiltInCourse()
	if flag("--course") != "" {
		c, err = load.Course(filepath.Join(dir, flag("--course")))
	}
	require.NoError(t, err)
	s, ids := exercise.NewSubmission("Ada", flag("--class"), flag("--assignment")), []string{c.Exercises[0].ID}
	if assignment := c.Assignment(s.Assignment); assignment != nil {
		s.Class, ids = cmp.Or(s.Class, assignment.Class), assignment.Exercises
	}
	for _, id := range ids {
		s.Work[id] = c.Exercise(id).Variant(s.Class, s.Student).EmptyWork()
	}
	s.Work[ids[0]], err = c.Exercise(ids[0]).Variant(s.Class, s.Student).Solve() // a file without work is a problem
	require.NoError(t, err)
	writeFile(t, dir, "submissions/ada.json", s.JSON())
	writeFile(t, dir, "roster.csv", []byte("Name,ID\nAda,1\n"))
}

func TestGradeCanvasExport(t *testing.T) {
	t.Chdir(t.TempDir())
	const header = "Student,ID,SIS User ID,Lab (7)\nPoints Possible,,,30\n"
	writeFile(t, ".", "roster.csv", []byte(header+"王伟,11,s1,\n王伟,12,s2,\n"))
	writeFile(t, ".", "王伟_12_500_week-1.json", solvedSubmission(t, "王伟"))
	args := []string{"grade", ".", "--course", gradingCourse, "--roster", "roster.csv", "--column", "Lab", "-o", "out"}
	code, stdout, stderr := runCLI(args...)
	require.Equal(t, exitFailed, code, stderr)
	assert.Contains(t, stdout, "missing: 王伟 (11)")
	assert.Equal(t, header+"王伟,11,s1,\n王伟,12,s2,10\n", string(readFile(t, "out/gradebook.csv")))

	// The second run must not mistake the output of the first for submissions.
	writeFile(t, ".", "王伟_11_501_week-1.json", solvedSubmission(t, "s1"))
	var results struct{ Students []struct{ Points int } }
	require.NoError(t, json.Unmarshal([]byte(mustRun(t, append(args, "--json")...)), &results))
	assert.Equal(t, []struct{ Points int }{{1}, {1}}, results.Students)
}

func TestGradeWithAttemptsAndWithdrawals(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	writeFile(t, dir, "ada.json", solvedSubmission(t, "Ada"))
	args := []string{"grade", dir, "--course", gradingCourse}
	assert.Regexp(t, `from 3 to 1 points\.\s+1/1  Ada`, mustRun(t, append(args,
		"--withdraw", "failover/elect/leader orders-0", "--withdraw", "failover/elect/replica orders-0 {a}")...))
	code, stdout, _ := runCLI(append(args, "--attempts", "1")...)
	assert.Equal(t, exitFailed, code)
	assert.Contains(t, stdout, "attempts=3, but was graded with a limit of 1")
	_, _, stderr := runCLI(append(args, "--attempts", "0")...)
	assert.Contains(t, stderr, "--attempts: invalid number of attempts 0")
}

func TestGradeAfterAnEdit(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "submission/ada.json", solvedSubmission(t, "Ada"))
	require.NoError(t, os.CopyFS("edited", os.DirFS(gradingCourse)))
	const definition = "edited/offline/exercise.yaml"
	writeFile(t, ".", definition, []byte(strings.Replace(string(readFile(t, definition)), "0, 1, 2", "2, 0, 1", 1)))
	args := []string{"grade", "submission", "--course", "edited", "--assignment", "week-1"}

	code, stdout, _ := runCLI(append(args, "--json", "--gradescope", "results.json")...)
	assert.Equal(t, exitFailed, code)
	assert.Regexp(t, `"status": ?"ungraded",\s*"points": ?null`, stdout)
	assert.NotContains(t, string(readFile(t, "results.json")), `"score"`)

	assert.Contains(t, mustRun(t, append(args, "--earlier", "edited", "--earlier", gradingCourse)...), "1/3  Ada")
	_, _, stderr := runCLI(append(args, "--earlier", "submission")...)
	assert.Contains(t, stderr, "--earlier: submission: no course.yaml")
}

func TestGradeAsAutograder(t *testing.T) {
	for wantOutput, test := range map[string]struct {
		file  []byte
		score int
	}{
		"was accepted":              {solvedSubmission(t, "Ada Lovelace"), 1},
		"name in the file is “Eve”": {solvedSubmission(t, "Eve"), 0},
		"This is not a submission":  {[]byte("?"), 0},
		"does not include":          {nil, 0},
	} {
		t.Chdir(t.TempDir())
		require.NoError(t, os.Mkdir("submission", 0o700))
		writeFile(t, ".", "submission_metadata.json", []byte(`{"users": [{"name": "Ada Lovelace", "sid": null}]}`))
		if test.file != nil {
			writeFile(t, "submission", "a.json", test.file)
		}
		mustRun(t, append(autograderArgs("submission"), "results.json")...)
		var results struct {
			Score  int
			Output string
		}
		require.NoError(t, json.Unmarshal(readFile(t, "results.json"), &results))
		assert.Equal(t, test.score, results.Score)
		assert.Contains(t, results.Output, wantOutput)
	}
}

// documented returns the first group of a pattern's first match in one of the repository's guides.
func documented(t *testing.T, file, pattern string) string {
	match := regexp.MustCompile(pattern).FindSubmatch(readFile(t, filepath.Join(packageDir, repositoryRoot, file)))
	require.NotNil(t, match, "%s has no match for %s", file, pattern)
	return string(match[1])
}

// TestDocumentedAutograder runs the guide's run_autograder on work from the recommended link.
func TestDocumentedAutograder(t *testing.T) {
	testsize.SkipIfQuick(t, "solves and grades a whole assignment")
	t.Parallel()
	recipe := documented(t, "lessons/docs/teaching.md", "(?s)`run_autograder`:\\s+```bash\n(.*?)```")
	link, err := url.ParseQuery(documented(t, "README.md", "`exercises/\\?(.*?)`"))
	require.NoError(t, err)
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	s, fullScore := exercise.NewSubmission("Ada", link.Get("class"), link.Get("assignment")), 0
	for _, id := range c.Assignment(s.Assignment).Exercises {
		s.Work[id], err = c.Exercise(id).Variant(s.Class, s.Student).Solve()
		require.NoError(t, err)
		fullScore += c.Exercise(id).Points()
	}

	// run returns what Gradescope shows the instructor, and the path of results.json.
	run := func(script string) (log, resultsFile string, err error) {
		dir := t.TempDir()
		for _, name := range []string{"source", "submission", "results"} {
			require.NoError(t, os.Mkdir(filepath.Join(dir, name), 0o700))
		}
		linkBinary(t, filepath.Join(dir, "source"))
		writeFile(t, dir, "submission/ada.json", s.JSON())
		writeFile(t, dir, "submission_metadata.json", []byte(`{"users": [{"name": "Ada"}]}`))
		shell := exec.CommandContext(t.Context(), "sh", "-c", strings.ReplaceAll(script, "/autograder", "."))
		shell.Dir = dir
		output, err := shell.CombinedOutput()
		return string(output), filepath.Join(dir, "results/results.json"), err
	}
	var results struct {
		Score  int
		Output string
	}

	log, resultsFile, err := run(recipe)
	require.NoError(t, err, log)
	require.NoError(t, json.Unmarshal(readFile(t, resultsFile), &results))
	assert.Equal(t, fullScore, results.Score, results.Output)

	classFlag := "--class " + s.Class
	log, resultsFile, err = run(strings.Replace(recipe, classFlag, "", 1))
	assert.Error(t, err)
	assert.Contains(t, log, "requires --class")
	assert.NoFileExists(t, resultsFile, "a forgotten flag must not become a score")

	log, resultsFile, err = run(strings.Replace(recipe, classFlag, "--class typo", 1))
	require.NoError(t, err, log)
	require.NoError(t, json.Unmarshal(readFile(t, resultsFile), &results))
	assert.Zero(t, results.Score)
	for _, text := range []string{log, results.Output} {
		assert.Regexp(t, "“"+s.Class+"”.*“typo”.*correct --class", text)
	}
}

func TestGradeEmptyFolderWithRoster(t *testing.T) {
	t.Parallel()
	out := filepath.Join(t.TempDir(), "grades")
	roster := tempFile(t, "roster.csv", "name\nAda Lovelace\n")
	code, _, stderr := runCLI("grade", t.TempDir(), "--roster", roster, "-o", out)
	assert.Equal(t, 2, code)
	assert.Contains(t, stderr, "no submissions in")
	assert.NoDirExists(t, out)
}
