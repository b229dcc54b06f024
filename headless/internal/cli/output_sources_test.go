package cli

// These tests check that no command's output takes the place of its input.

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// workingFiles returns the contents of everything below the working directory.
func workingFiles(t *testing.T) map[string]string {
	files := map[string]string{}
	require.NoError(t, fs.WalkDir(os.DirFS("."), ".", func(name string, _ fs.DirEntry, err error) error {
		data, _ := os.ReadFile(name) // a folder has none
		files[name] = string(data)
		return err
	}))
	return files
}

// assertRefused checks that a command, which ends with its output flag, names the input and changes nothing.
func assertRefused(t *testing.T, command, input string) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	cancel() // so that a cluster that does start also stops
	args, before := strings.Fields(command), workingFiles(t)
	code, _, stderr := runCLIContext(ctx, args...)
	assert.Equal(t, exitUsage, code, command)
	assert.Contains(t, stderr, strings.Join(args[len(args)-2:], " ")+": would replace or move an input ("+input+")")
	assert.True(t, assert.ObjectsAreEqual(before, workingFiles(t)), "%s changed files", command)
}

func redirect(t *testing.T, stream **os.File, name string) {
	file, err := os.OpenFile(name, os.O_RDWR, 0)
	require.NoError(t, err)
	original := *stream
	*stream = file
	t.Cleanup(func() { *stream = original; file.Close() })
}

func TestOutputFileIsNoInput(t *testing.T) {
	lesson := os.DirFS(packageDir + "/" + sampleLesson)
	t.Chdir(t.TempDir())
	require.NoError(t, os.CopyFS("00-sample", lesson))
	require.NoError(t, os.CopyFS("course", os.DirFS(gradingCourse)))
	for name, text := range map[string]string{
		"s.txt": startScript, "piped.txt": startScript, "tree.txt": "zktree/1\n", "login": "ada:secret",
		"server.properties": "num.partitions=2\n", "plan.json": "{}", "submission_metadata.json": "{}",
		"subs/ada.json": string(solvedSubmission(t, "Ada")),
		"tool.txt": "kafka-reassign-partitions --bootstrap-server localhost:9092 --verify " +
			"--reassignment-json-file plan.json\n",
	} {
		writeFile(t, ".", name, []byte(text))
	}
	require.NoError(t, os.Symlink("s.txt", "soft"))
	require.NoError(t, os.Link("s.txt", "hard"))
	mustRun(t, "run", "-f", "s.txt", "--record", "t.json")
	redirect(t, &os.Stdin, "piped.txt")

	const autograder = "grade subs --course course --assignment week-1 --gradescope "
	zk := " --zk " + serveTree(t, "zktree/1\n") + "/lab"
	for _, test := range [][2]string{
		{"run -f s.txt --record s.txt", "-f s.txt"},
		{"run -f s.txt --record subs/../s.txt", "-f s.txt"},
		{"run -f s.txt --record soft", "-f s.txt"},
		{"run -f soft --record s.txt", "-f soft"},
		{"run -f - --record piped.txt", "standard input"},
		{"run --trace t.json --record t.json", "--trace t.json"},
		{"run --load tree.txt --record tree.txt", "--load tree.txt"},
		{"run --load tree.txt --props server.properties --record server.properties", "--props server.properties"},
		{"run 00-sample --record 00-sample/en.md", "lesson 00-sample/en.md"},
		{"run -f s.txt" + zk + " --zk-key login --record login", "--zk-key login"},
		{"cluster -f s.txt --record hard", "-f s.txt"},
		{"cluster --record piped.txt", "standard input"},
		{"cluster -f tool.txt --record plan.json", "--reassignment-json-file plan.json"},
		{"cluster --props server.properties --record server.properties", "--props server.properties"},
		{"cluster" + zk + " --zk-sasl-file login --record login", "--zk-sasl-file login"},
		{"dump" + zk + " --zk-digest-file login -o login", "--zk-digest-file login"},
		{autograder + "subs/ada.json", "submission subs/ada.json"},
		{autograder + "course/course.yaml", "--course course/course.yaml"},
		{autograder + "submission_metadata.json", "metadata submission_metadata.json"},
	} {
		assertRefused(t, test[0], test[1])
	}

	for range 2 {
		mustRun(t, "run", "00-sample", "--record", "00-sample/trace.json")
		mustRun(t, strings.Fields(autograder+"subs/results.json")...)
	}
	mustRun(t, "run", "-f", os.DevNull, "--record", os.DevNull)
}

func TestGradeOutputFolderIsNoInput(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.CopyFS("course", os.DirFS(gradingCourse)))
	writeFile(t, ".", "subs/ada.json", solvedSubmission(t, "Ada"))
	writeFile(t, ".", "roster.csv", []byte("Name\nAda\n"))
	const grade = "grade --course course "
	mustRun(t, strings.Fields(grade+"subs --roster roster.csv -o out")...)
	mustRun(t, strings.Fields(grade+"subs --roster out/gradebook.csv --out-of 3 -o out")...)

	assertRefused(t, grade+"subs --roster out/scores.csv -o out", "--roster out/scores.csv")
	require.NoError(t, os.Mkdir("out/feedback/old", 0o700))
	assertRefused(t, grade+"subs --earlier out/feedback/old -o out", "--earlier out/feedback/old")

	writeFile(t, ".", "out/gradescope/export/bob.json", solvedSubmission(t, "Bob"))
	require.NoError(t, os.Symlink("out/gradescope/export", "link"))
	assertRefused(t, grade+"out/gradescope/export -o out", "submission out/gradescope/export")
	assertRefused(t, grade+"link -o out", "submission link")
	assertRefused(t, grade+". -o out", "submission out/gradescope/export/bob.json")
	assertRefused(t, grade+"subs -o out", "submission out/gradescope/export/bob.json")
	assert.Contains(t, mustRun(t, strings.Fields(grade+"subs out")...), "2 of 2 graded, 0 problems")

	redirect(t, &os.Stdout, "out/scores.csv")
	code, _, stderr := runCLI(strings.Fields(grade + "subs -o out")...)
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, stderr, "-o out: out/scores.csv is also the standard output")
}

func TestGradeReadsTheInstructorsPreviousFolder(t *testing.T) {
	for _, out := range []string{".", "grades"} {
		t.Chdir(t.TempDir())
		writeFile(t, out, "previous/1/ada.json", solvedSubmission(t, "Ada"))
		writeFile(t, out, "previous/bob.json", solvedSubmission(t, "Bob"))
		args := []string{"grade", ".", "--course", gradingCourse, "-o", out}
		first := mustRun(t, args...)
		assert.Contains(t, first, "2 of 2 graded, 0 problems")
		assert.Equal(t, first, mustRun(t, args...))
		assert.NoDirExists(t, out+"/previous/2")

		writeFile(t, ".", "eve.json", solvedSubmission(t, "Eve"))
		third := mustRun(t, args...)
		assert.Contains(t, third, "3 of 3 graded, 0 problems")
		assert.FileExists(t, out+"/previous/2/feedback/ada.txt")
		assert.Equal(t, third, mustRun(t, args[:4]...), "without -o")
	}
}

// The shell's * also matches the roster, and whatever the last run wrote.
func TestGradeEverythingIntoTheSameFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, ".", "ada.json", solvedSubmission(t, "Ada"))
	writeFile(t, ".", "roster.csv", []byte("Name\nAda\nBob\n"))
	grade := func(pattern string, flags ...string) (code int, stdout, stderr string) {
		names, err := filepath.Glob(pattern)
		require.NoError(t, err)
		common := []string{"grade", "--course", gradingCourse, "--roster", "roster.csv"}
		return runCLI(slices.Concat(common, names, flags)...)
	}
	wantCode, want, _ := grade("ada.json")
	for range 2 {
		code, stdout, stderr := grade("*", "-o", ".")
		require.Equal(t, wantCode, code, stderr)
		assert.Equal(t, want, stdout)
		assert.NoDirExists(t, "previous")
	}

	writeFile(t, ".", "bob.json", solvedSubmission(t, "Bob"))
	for _, flags := range [][]string{{"-o", "."}, {"-o", "."}, nil} {
		code, stdout, stderr := grade("*", flags...)
		require.Equal(t, exitOK, code, stderr)
		assert.Contains(t, stdout, "2 of 2 students have a score in the gradebook, 0 problems")
	}
	assert.FileExists(t, "previous/1/report.html")
	assert.NoDirExists(t, "previous/2")

	writeFile(t, ".", "feedback/eve.json", solvedSubmission(t, "Eve"))
	code, _, stderr := grade("*", "-o", ".")
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, stderr, "would replace or move an input (submission feedback)")
}

func TestRunLessonFromInsideItsFolder(t *testing.T) {
	lesson := os.DirFS(packageDir + "/" + sampleLesson)
	root := t.TempDir()
	t.Chdir(root)
	require.NoError(t, os.CopyFS("00-sample", lesson))
	require.NoError(t, os.Mkdir("00-sample/drafts", 0o700))
	require.NoError(t, os.Symlink("00-sample/drafts", "link"))
	want := mustRun(t, "run", "00-sample")
	for _, test := range []struct{ dir, name string }{
		{"00-sample/drafts", ".."}, {"link", ".."}, {"00-sample", "./"}, {"00-sample", "."},
	} {
		t.Chdir(filepath.Join(root, test.dir))
		assert.Equal(t, want, mustRun(t, "run", test.name), test)
	}
	assertRefused(t, "run . --record en.md", "lesson en.md")
}
