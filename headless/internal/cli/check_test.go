//go:build slow

package cli

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/course/program"
)

func electionFile(name string) string {
	return filepath.Join(repositoryRoot, "core/course/modelcheck/testdata", name+".star")
}

func TestCheckStopsAtTheFirstStageThatFails(t *testing.T) {
	code, stdout, _ := runCLI("check", "write-election", electionFile("wrong-late-watch"))
	assert.Equal(t, 1, code)
	assert.Regexp(t, `(?s)^\[3/3\] .*No violation with 3 brokers and no faults.*\[0/5\] .*`+
		`3\. Fault: broker 0 crashes.*4\. Broker 1: exists.*5\. Violation: no controller[^[]*$`, stdout)
	mustRun(t, "check", "write-election/elect", electionFile("wrong-late-watch"))
}

func TestCheckNamesAMissingHandler(t *testing.T) {
	file := tempFile(t, "election.star", `def on_session(me):
    zk.exists("/controller", watch=True)
    if not zk.create("/controller", "", ephemeral=True).error:
        become_controller()
`)
	_, stdout, _ := runCLI("check", "write-election/crash", file)
	assert.Regexp(t, "`on_watch[^`]*`"+`\s+would\s+start`, stdout)
}

func TestCheckAcceptsCodeUpToTheLimit(t *testing.T) {
	solution := string(readFile(t, electionFile("wrong-late-watch")))
	longest := solution + strings.Repeat("#", program.MaxBytes-len(solution))
	mustRun(t, "check", "write-election/elect", tempFile(t, "longest.star", longest))
	code, stdout, _ := runCLI("check", "write-election/elect", tempFile(t, "longer.star", longest+"#"))
	assert.Equal(t, exitFailed, code)
	assert.Regexp(t, `16\s+Ki?B`, stdout)
}

func TestCheckReportsBadInput(t *testing.T) {
	empty := tempFile(t, "empty.star", "")
	code, stdout, _ := runCLI("check", "write-controller/purge", empty)
	assert.Equal(t, 1, code)
	assert.Contains(t, stdout, "must define the function should_purge")
	code, _, stderr := runCLI("check", "03-election", empty)
	assert.Equal(t, exitUsage, code)
	assert.Contains(t, stderr, "write-election/zombie")
}
