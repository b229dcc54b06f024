//go:build slow

package cli

import (
	"bytes"
	"encoding/json"
	"errors"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/lessons/load"
)

// These tests cover what all commands share: help, completion, version and output handling.

func TestEveryCommandHasHelp(t *testing.T) {
	t.Parallel()
	for _, cmd := range allCommands() {
		words := strings.Fields(cmd.CommandPath())[1:]
		want := mustRun(t, append([]string{"help"}, words...)...)
		assert.Contains(t, want, "Usage:\n  "+cmd.CommandPath())
		for _, flag := range []string{"-h", "--help", "-help"} {
			assert.Equal(t, want, mustRun(t, append(words, flag)...))
		}
		if cmd.GroupID != "" {
			assert.Contains(t, want, "Examples:")
		}
		code, _, _ := runCLI(append(words, "--no-such-flag")...)
		assert.Equal(t, exitUsage, code, words)
	}
	assertGolden(t, "help", mustRun(t, "help"))
	assert.Contains(t, mustRun(t, "help", "script"), strings.TrimSpace(scenario.Help()))
}

func TestMissingSubcommandPrintsUsage(t *testing.T) {
	t.Parallel()
	for _, args := range [][]string{nil, {"course"}} {
		code, out, stderr := runCLI(args...)
		assert.Equal(t, exitUsage, code)
		assert.Empty(t, out)
		assert.Contains(t, stderr, "Usage:")
	}
}

func TestVersion(t *testing.T) {
	t.Parallel()
	version = "v1.2.3"
	defer func() { version = "" }()
	for _, arg := range []string{"version", "--version", "-version"} {
		assert.Contains(t, mustRun(t, arg), "controllerscope v1.2.3 (")
	}
	assert.Contains(t, mustRun(t, "version", "--json"), `"version":"v1.2.3"`)
}

func TestLessonsAreListedAndCompleted(t *testing.T) {
	t.Parallel()
	var summaries []lessonSummary
	require.NoError(t, json.Unmarshal([]byte(mustRun(t, "run", "--json")), &summaries))
	table, completions := lines(mustRun(t, "run")), lines(mustRun(t, "__complete", "run", ""))
	require.Len(t, summaries, len(load.LessonIDs()))
	for i, name := range load.LessonIDs() {
		assert.Equal(t, name, summaries[i].ID)
		assert.Regexp(t, "^"+name+".* "+regexp.QuoteMeta(summaries[i].Title)+"$", table[i])
		assert.Contains(t, completions, name)
	}
	assert.Contains(t, table[len(table)-1], "controllerscope run "+load.LessonIDs()[0])
	assert.Contains(t, mustRun(t, "completion", "zsh"), "#compdef controllerscope")
}

func TestBinaryLinksNoDevelopmentPackages(t *testing.T) {
	t.Parallel()
	out, err := exec.Command("go", "list", "-deps", "../..").Output()
	require.NoError(t, err)
	require.Contains(t, string(out), "github.com/spf13/cobra")
	for _, dependency := range lines(string(out)) {
		// testing/fstest is allowed: it has the only in-memory file system in the standard library.
		assert.NotRegexp(t, `chromedp|/pprof$|google/pprof|^testing$|/(tools|testkit|verify)/|/zktest`, dependency)
	}
}

// limitedDisk is a writer that fails after the given number of bytes.
type limitedDisk int

func (d *limitedDisk) Write(p []byte) (int, error) {
	n := min(len(p), int(*d))
	*d -= limitedDisk(n)
	if n < len(p) {
		return n, errors.New("no space left on device")
	}
	return n, nil
}

func TestTruncatedOutputFails(t *testing.T) {
	t.Parallel()
	for disk, want := range map[limitedDisk]int{100: exitEnvironment, 1 << 20: exitOK} {
		var stderr bytes.Buffer
		assert.Equal(t, want, execute(t.Context(), []string{"run", "lessons/10-bounce"}, &disk, &stderr))
		if want == exitOK {
			assert.Empty(t, stderr.String())
		} else {
			assert.Equal(t, "controllerscope: output is incomplete: no space left on device\n",
				stderr.String())
		}
	}
}

func TestControlCharactersAreEscaped(t *testing.T) {
	t.Parallel()
	script := tempFile(t, "script.txt", startScript+"zk create /a \x1b[2J\x00\nuntil idle\n")
	for want, args := range map[string][]string{
		`\x1b[31mred`:            {"run", "-f", "\x1b[31mred"},
		`unknown command "\x00"`: {"\x00"},
		`unknown flag: --\x07`:   {"run", "--\x07"},
		`zk[/\x00]`:              {"run", "-f", script, "--why", "zk[/\x00]"},
	} {
		code, out, stderr := runCLI(args...)
		assert.Equal(t, exitUsage, code, args)
		assert.Contains(t, stderr, want)
		assert.NotRegexp(t, `[^\n\t\P{Cc}]`, out+stderr)
	}
	out := mustRun(t, "run", "-f", script, "--upto", "zk[/a]")
	assert.Contains(t, out, `zk[/a].data = "\u001b[2J\u0000"`)
	assert.NotContains(t, out, "\x1b")
}
