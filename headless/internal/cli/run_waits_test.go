//go:build slow

package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestScriptIsToldToWaitOnlyIfThatHelps(t *testing.T) {
	t.Parallel()
	const (
		ready    = "broker start 0;until idle;topic create a [0];until idle;"
		pending  = "The script ended with work still pending. Add `until idle` to see what follows."
		refused  = "A command failed because earlier ones had not played out yet. Add `until idle` after each one."
		before   = "Earlier commands had not played out yet. Add `until idle` before this line."
		between  = "Earlier commands had not played out yet. Add `until idle` after each one."
		noAdvice = ""
	)
	for _, c := range []struct {
		script, advice string
		code           int
	}{
		{"broker start 0;broker start 1;topic create a 2x2;broker kill 0", pending, exitOK},
		{ready + "broker crash 0;clock 5s", pending, exitOK},
		{"broker start 0;expect zk[/controller]", before, exitFailed},
		{ready + "broker stop 0;broker start 0", before, exitUsage},
		{ready + "topic create b [0];topic delete b;until idle", refused, exitOK},
		{ready + "topic create b [0];topic delete b;until idle;expect not zk[/brokers/topics/b]", between, exitFailed},

		{ready, noAdvice, exitOK},
		{ready + "hold 0;topic create b [0];until idle", noAdvice, exitOK},
		{ready + "hold 0;topic create b [0];expect zk[/brokers/topics/b/partitions]", noAdvice, exitFailed},
		{ready + "producer start app a-0 every=100ms;clock 5s", noAdvice, exitOK},
		{ready + "topic create b [0];topic delete c;until idle", noAdvice, exitOK},
		{"broker start 0;broker start 0", noAdvice, exitUsage},
		{"broker start 0;expect zk[/nothing]", noAdvice, exitFailed},
		{"never zk[/controller];broker start 0;until idle", noAdvice, exitFailed},
	} {
		file := tempFile(t, "script.txt", strings.ReplaceAll(c.script, ";", "\n"))
		code, stdout, stderr := runCLI("run", "-f", file)
		out := singleSpaced(stdout + stderr)
		assert.Equal(t, c.code, code, "%s: %s", c.script, stderr)
		assert.True(t, strings.HasSuffix(out, c.advice), "%s: %s", c.script, out)
		assert.Equal(t, min(1, len(c.advice)), strings.Count(out, "`until idle`"), "%s: %s", c.script, out)
	}

	file := tempFile(t, "script.txt", "broker start 0")
	assert.Contains(t, mustRun(t, "run", "-f", file, "--lang", "zh"), "加上 `until idle` 即可看到后续过程。")
	_, stdout, stderr := runCLI("run", "-f", file, "--json")
	assert.NotContains(t, stdout, "until idle")
	assert.Equal(t, pending, singleSpaced(stderr))
	assert.NotContains(t, mustRun(t, "run", "-f", file, "--upto", "event.index = 0"), "until idle")
}
