package lessons

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests cover the loading of lesson.yaml files: error messages, field positions and
// prerequisites.

// Mistakes in lesson.yaml are reported by file, line and field, without Go type names. Each case
// makes one edit to a valid lesson.
func TestYAMLErrors(t *testing.T) {
	const wantInteger = "expected an integer from 0 to 2^63-1"
	lessons := strings.Join(Names(), ", ")
	for _, c := range []struct{ old, replacement, want string }{
		{"minutes: 12", "minutes: many", ":5: minutes: " + wantInteger},
		{"minutes: 12", "minutes: 1.5", ":5: minutes: " + wantInteger},
		{"minutes: 12", `minutes: "12"`, ":5: minutes: " + wantInteger},
		{"minutes: 12", "minutes: 99999999999999999999", ":5: minutes: " + wantInteger},
		{"minutes: 12", "minutes: [12]", ":5: minutes: " + wantInteger},
		{"minutes: 12", "minutes: -1", ":5: minutes: " + wantInteger},
		{"minutes: 12", "minuets: 12", `:5: unknown field "minuets"`},
		{"minutes: 12", "minutes: 12\nminutes: 13", `:6: mapping key "minutes" already defined at [5:1]`},
		{"seed: 1", "seed: x", ":21: runs[0].seed: " + wantInteger},
		{"seed: 1", "seed: -1", ":21: runs[0].seed: " + wantInteger},
		{"seed: 1", "seed: 9223372036854775808", ":21: runs[0].seed: " + wantInteger},
		{"seed: 1", "seed: 1\n    sead: 1", `:22: unknown field "sead"`},
		{"needs: [03-election]", "needs: 3", `:2: needs: int was used where sequence is expected`},
		{"needs: [03-election]", "needs: {a: b}", `:2: needs: mapping was used where sequence is expected`},
		{"needs: [03-election]", "needs: [3-election]",
			`:2: needs[0]: unknown lesson "3-election"; want one of ` + lessons},
		{"id: 10-bounce", "id: [a]", `:1: id: expected a string`},
		{"id: 10-bounce", "id: 10-bonce", `:1: id is "10-bonce", but the folder is 10-bounce`},
		{"id: 10-bounce", "id:", `: field id is missing; write id: 10-bounce, the name of the folder`},
		{"id: unseen\n    charts: closed", "id: unseen\n    charts: ajar",
			`:8: section unseen: charts: unknown value "ajar"; want one of closed, open, first, age`},
		{"- id: unseen\n", "- unseen\n  - id: unseen\n",
			`:7: acts[0]: string was used where mapping is expected`},
		{"acts:", "---\nacts:", `:7: unexpected second YAML document`},
		{"      broker stop 2", "      broker stopp 2",
			":34:14: expected start, stop, kill, crash, bounce, pause, resume, config or set-listener after broker\n" +
				"          broker stopp 2\n                 ^^^^^"},
		{"at: step.kind = hold and step.args.what = '0.controller'", "at: step.kind = = hold",
			":43: step busy: at: 1:13: expected a path, a value, 'not' or '('\n" +
				"    step.kind = = hold\n                ^"},
	} {
		t.Run(c.replacement, func(t *testing.T) {
			err := openEdited(t, c.old, c.replacement)
			require.EqualError(t, err, "10-bounce/lesson.yaml"+c.want)
		})
	}
	for _, whole := range []string{"", "\n\n", "# nothing\n"} {
		assert.EqualError(t, openEdited(t, "", whole),
			"10-bounce/lesson.yaml is empty; see lessons/README.md for the format")
	}
	assert.EqualError(t, openEdited(t, "", "hello"),
		"10-bounce/lesson.yaml:1: string was used where mapping is expected")
	assert.EqualError(t, openEdited(t, "", "- a\n"),
		"10-bounce/lesson.yaml:1: sequence was used where mapping is expected")
}

// openEdited opens a copy of 10-bounce after replacing old in its lesson.yaml. An empty old
// replaces the whole file.
func openEdited(t *testing.T, old, replacement string) error {
	t.Helper()
	folder := filepath.Join(t.TempDir(), "10-bounce")
	require.NoError(t, os.CopyFS(folder, os.DirFS("10-bounce")))
	file := filepath.Join(folder, "lesson.yaml")
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	if old != "" {
		require.Contains(t, string(data), old)
		replacement = strings.Replace(string(data), old, replacement, 1)
	}
	require.NoError(t, os.WriteFile(file, []byte(replacement), 0o600))
	_, err = Open(folder)
	return err
}

func TestPrerequisiteInSiblingFolder(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"10-bounce", "03-election"} {
		require.NoError(t, os.CopyFS(filepath.Join(dir, name), os.DirFS(name)))
	}
	require.NoError(t, os.Rename(filepath.Join(dir, "03-election"), filepath.Join(dir, "a-race")))
	file := filepath.Join(dir, "10-bounce", "lesson.yaml")
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t,
		os.WriteFile(file, []byte(strings.Replace(string(data), "needs: [03-election]", "needs: [a-race]", 1)), 0o600))
	_, err = Open(filepath.Join(dir, "10-bounce"))
	assert.NoError(t, err)
}

func TestFieldPositions(t *testing.T) {
	l, err := Open("10-bounce")
	require.NoError(t, err)
	for field, line := range map[string]int{
		"id":                  1,
		"needs[0]":            2,
		"acts[1].id":          9,
		"runs[0]":             20,
		"runs[0].seed":        21,
		"runs[0].setup":       23,
		"runs[0].stops[0].id": 41,
	} {
		assert.Equal(t, line, l.Positions[field].Line, field)
	}
	assert.Equal(t, 6, l.Positions["runs[0].setup"].Indent)
}
