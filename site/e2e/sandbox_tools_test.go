//go:build slow

package e2e

// These tests cover the entries of the sandbox's Tools menu.

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario/fuzz"
)

func TestSandboxCommandLine(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.tryCommand("broker kil 1")
	p.waitForText(".command-output", "did you mean broker kill?")
	require.NotContains(t, p.text(".command-output"), "script:")
	p.waitUntil(query(commandInput) + ".value === 'broker kil 1'")
	p.typeInto(commandInput, 0, "broker kil")
	p.waitForText(".completions", "kill")

	p.runCommand(`kafka-reassign-partitions --bootstrap-server localhost:9092 --execute \
		--reassignment-json-file '{"version": 1,
			"partitions": [{"topic": "orders", "partition": 0, "replicas": [2, 1]}]}'
		zk get /controller`)
	require.Regexp(t, `(?s)Successfully started partition reassignment.*"brokerid":0`, p.text(".command-output"))

	p.runCommand("$ cat > f <<EOF\n# it's short\nretention.ms=1\nEOF\n" +
		"$ bin/kafka-configs.sh --bootstrap-server x --alter --topic orders --add-config-file f\n" +
		"$ bin/kafka-topics.sh --bootstrap-server x --describe --topic orders")
	p.waitForText(".command-output", "Configs: retention.ms=1")

	p.runCommand("[zk: localhost:2181(CONNECTED) 0] ls /brokers/topics\n[pasted]\nzk ls /missing")
	p.waitForText(".command-output", "Node does not exist: /missing")
	require.Contains(t, p.text(".command-output"), "[orders]")

	for command, want := range map[string]string{
		"help": "broker crash 0", "help skew": "skew N TIME", "help all": "topic delete", "help x": "No available",
	} {
		p.tryCommand(command)
		require.Contains(t, p.text(".command-output"), want)
	}

	const script = "cluster brokers=7\nbroker start 7\nuntil idle\n"
	p.runCommand(script)
	require.Equal(t, script, p.requireMatchesNativeRun().Script)
}

func TestSandboxOperationExamplesRun(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	for _, name := range []string{
		"topic create", "reassign", "elect preferred", "config set", "produce", "clock", "skew", "topic delete",
		"zk delete", "hold",
	} {
		p.openTool("operations")
		p.commitValue(".modal[open] select", name)
		require.NotContains(t, p.text(".modal[open]"), "sandbox.", "a label is not translated")
		p.changeRun(func() { p.click(".modal[open] .primary") })
		require.Contains(t, p.text(".last-command"), name)
	}
}

func TestHelpAndFormsAreInChinese(t *testing.T) {
	t.Parallel()
	const description = "让 Broker N 宕机"
	p := newPage(t, pageOptions{})
	p.openSandbox("zh/sandbox/")
	p.submitText(commandInput, "help broker crash")
	p.waitForText("main", description)
	p.openTool("operations")
	p.commitValue(".modal[open] select", "broker crash")
	p.waitForText(".modal[open]", description)
	require.Contains(t, p.text(".modal[open]"), "Broker ID")
}

func TestSandboxManualScheduling(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.openTool("scheduler")
	p.chooseFromMenu("broker:1", "stop")
	p.changeRun(func() { p.clickButton(".pending-actions button", "Deliver") })
	p.changeRun(func() { p.clickButton(".suggestion", "Let the cluster run") })
	require.Regexp(t, `broker stop 1\ndeliver \S+\nuntil idle\n$`, p.requireMatchesNativeRun().Script)

	p.tryCommand("broker stpo 0")
	require.Contains(t, p.text(".command-output"), "stpo")
	p.changeRun(func() { p.click("[data-action=undo]") })
	require.False(t, p.exists(".command-output"), "Undo clears the error")

	p.click(".tool-panel > button")
	entries := eval[int](p, "controllerscopePage.ops()")
	p.click("[data-action=play]")
	p.waitUntil(fmt.Sprintf("controllerscopePage.ops() > %d", entries)) // The clock extends the run.
}

func TestSandboxFaultsBecomeScriptCommands(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.openTool("faults")
	p.click("[data-item=heavy]")
	p.waitForHistory(4)
	require.Regexp(t, `(.+\nwait 3ms\n){2}.+\nuntil idle\n$`, p.requireMatchesNativeRun().Script)
}

func TestSandboxStartsFromASizeOrAZnodeTree(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.openTool("cluster")
	p.commitValue("select[name=brokers]", "2")
	require.Equal(t, []string{"1", "2"}, p.texts("select[name=replicas] option"))
	require.Equal(t, []string{"1", "3"}, p.texts("select[name=servers] option"))
	p.changeRun(func() { p.click("[data-source=size] .primary") })
	require.Contains(t, p.requireMatchesNativeRun().Setup, "topic create orders 3x2\n")
}

func TestSandboxPlaysAScriptFromTheFuzzer(t *testing.T) {
	t.Parallel()
	isWanted := func(d fuzz.Defect) bool { return d.Fix == env.FixClearIneligible }
	defect := fuzz.Defects[slices.IndexFunc(fuzz.Defects, isWanted)]
	script := fuzz.Result{Script: defect.Script, Violations: defect.Breaks}.Reproducer()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.openTool("cluster")
	p.click("[data-source=script] summary")
	p.changeRun(func() { p.submitText("[data-source=script] textarea", script) })
	p.waitForText("#app p:has(.details-warning)", "A topic's deletion did not finish")
}

// TestSandboxPurgesThousandNotifications also checks that the preset's repetitive setup compresses
// to a short link.
func TestSandboxPurgesThousandNotifications(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.openPreset("notifications")
	notifications := func() int {
		czxid := regexp.MustCompile(`(?m)^\["zk","/config/changes/[^"]+","czxid"\]`)
		return len(czxid.FindAllString(eval[string](p, "controllerscopePage.dump()"), -1))
	}
	require.Equal(t, 1000, notifications())
	inputs := p.requireMatchesNativeRun()
	require.Equal(t, 1000, strings.Count(inputs.Setup, "config set topics/orders retention.ms=60000\n"))
	require.Less(t, eval[int](p, "controllerscopePage.link().then(l => l.length)"), 600)
	p.runCommand("clock 16m")
	p.runCommand("config set topics/orders retention.ms=90000")
	require.Equal(t, 1, notifications(), "only the new notification survives the purge")
}
