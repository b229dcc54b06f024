package grading

// These tests check that writing the output never destroys anything.

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// contentsOf returns the files in a folder, with "/" as the contents of an empty folder.
func contentsOf(t *testing.T, dir string) map[string]string {
	contents, folder := map[string]string{}, os.DirFS(dir)
	require.NoError(t, fs.WalkDir(folder, ".", func(name string, _ fs.DirEntry, err error) error {
		if data, err := fs.ReadFile(folder, name); err == nil {
			contents[name] = string(data)
		} else if children, _ := fs.ReadDir(folder, name); len(children) == 0 {
			contents[name] = "/"
		}
		return err
	}))
	return contents
}

func outputFor(student string) Output {
	return Output{reportFile: []byte(generatorTag), "feedback/" + student: nil, gradebookFile: []byte(student)}
}

func TestEarlierOutputMovesAsideWhole(t *testing.T) {
	dir := t.TempDir()
	write := func(student string) string {
		require.NoError(t, CheckOutput(dir, nil))
		previous, err := outputFor(student).Write(t.Context(), dir, "")
		require.NoError(t, err)
		return previous
	}
	edit := func(name string) { require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("mine"), 0o600)) }
	edit("notes.txt")
	assert.Empty(t, write("ada"))
	edit("feedback/appeal")
	assert.Empty(t, write("ada"), "an identical run")
	edit(gradebookFile)
	assert.Equal(t, filepath.Join(dir, "previous/1"), write("ada"))
	require.NoError(t, os.Rename(filepath.Join(dir, "previous/1"), filepath.Join(dir, "previous/9")))
	assert.Equal(t, filepath.Join(dir, "previous/10"), write("bob"))
	reportOn := func(student string) string {
		return generatorTag + string(checksumTag(gradebookFile, []byte(student)))
	}
	assert.Equal(t, map[string]string{
		"notes.txt": "mine", reportFile: reportOn("bob"), gradebookFile: "bob", "feedback/bob": "",

		"previous/9/report.html": reportOn("ada"), "previous/9/gradebook.csv": "mine",
		"previous/9/feedback/ada": "", "previous/9/feedback/appeal": "mine",

		"previous/10/report.html": reportOn("ada"), "previous/10/gradebook.csv": "ada", "previous/10/feedback/ada": "",
	}, contentsOf(t, dir))

	require.NoError(t, os.Remove(filepath.Join(dir, reportFile)))
	assert.ErrorContains(t, CheckOutput(dir, nil), "would overwrite")
}

func TestOnlyWrittenFilesAreOutput(t *testing.T) {
	dir, submission := t.TempDir(), submit(t, "Eve")
	written := format(t, grade(t, testOptions(t, ""), uploadedBy("Ada", submit(t, "Ada")), submission))
	theirs := Output{
		"previous/1/a.json": submission.Data, "previous/2/scores.csv": nil, workbookFile: nil,
		"feedback/bob.txt": submission.Data, "feedback/appeal.pdf": nil,
		"feedback/Lab_bob_attempt_2026-09-01-08-00-00.txt": nil,
		"gradescope/bob/results.json":                      submission.Data,
	}
	save := func(folder string, files Output) {
		for name, data := range files {
			file := filepath.Join(dir, folder, name)
			require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o700))
			require.NoError(t, os.WriteFile(file, data, 0o600))
		}
	}
	save(".", written)
	save("previous/3", written)
	save(".", theirs)
	for name := range contentsOf(t, dir) {
		_, isTheirs := theirs[name]
		assert.Equal(t, !isTheirs, IsOutput(filepath.Join(dir, name)), name)
	}
	for _, folder := range []string{previousFolder, feedbackFolder, gradescopeFolder} {
		assert.False(t, IsOutput(filepath.Join(dir, folder)), folder)
	}
}

func TestWorkbookMovesOnlyIfItWasWritten(t *testing.T) {
	dir := t.TempDir()
	plain, withWorkbook, workbook := outputFor("ada"), outputFor("ada"), filepath.Join(dir, workbookFile)
	withWorkbook[workbookFile] = []byte("scores")
	write := func(o Output) string {
		require.NoError(t, CheckOutput(dir, o))
		previous, err := o.Write(t.Context(), dir, "")
		require.NoError(t, err)
		return previous
	}
	assert.Empty(t, write(withWorkbook))
	assert.Empty(t, write(withWorkbook), "an identical run")
	assert.True(t, IsGradebook(workbook))
	assert.Equal(t, filepath.Join(dir, "previous/1"), write(plain))
	assert.NoFileExists(t, workbook)
	assert.Equal(t, "scores", contentsOf(t, dir)["previous/1/gradebook.xlsx"])

	require.NoError(t, os.WriteFile(workbook, []byte("mine"), 0o600))
	assert.False(t, IsGradebook(workbook))
	assert.Equal(t, filepath.Join(dir, "previous/2"), write(outputFor("bob")))
	assert.Equal(t, "mine", contentsOf(t, dir)[workbookFile])
	assert.ErrorContains(t, CheckOutput(dir, withWorkbook), "would overwrite "+workbook)
}

func TestFailedWriteChangesNothing(t *testing.T) {
	dir := t.TempDir()
	_, err := outputFor("ada").Write(t.Context(), dir, "")
	require.NoError(t, err)
	before := contentsOf(t, dir)

	_, err = outputFor("\x00").Write(t.Context(), dir, "")
	require.Error(t, err)
	assert.Equal(t, before, contentsOf(t, dir))

	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	_, err = outputFor("bob").Write(interrupted, dir, "")
	require.ErrorIs(t, err, context.Canceled)
	assert.Equal(t, before, contentsOf(t, dir))

	require.Error(t, moveAllOrNone(append(movesBetween(dir, t.TempDir()), move{"missing", "too"})))
	assert.Equal(t, before, contentsOf(t, dir))
}
