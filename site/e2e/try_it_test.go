//go:build slow

package e2e

// These tests cover "Try it yourself", which opens the sandbox on a lesson's step.

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

func TestTryItBranchesFromTheStepAndReturns(t *testing.T) {
	t.Parallel()
	step := builtLesson(t, sampleLesson, "en").Steps[1]
	p := newPage(t, pageOptions{wasm: true})
	p.visitStep(sampleLesson, 2)
	p.click("[data-action=try]")
	p.waitFor(".suggestion")
	original := runNatively(t, p.requireMatchesNativeRun())

	p.chooseFromMenu("broker:2", "crash")
	branch := runNatively(t, p.requireMatchesNativeRun())
	crash := slices.IndexFunc(branch.Events, func(e *trace.Event) bool {
		return e.Data == events.CrashBroker{Broker: 2}
	})
	require.Greater(t, crash, step.To)
	require.Equal(t, original.Events[crash-1].Hash, branch.Events[crash-1].Hash)
	require.Equal(t, original.Events[step.To].TimeMS, branch.Events[crash].TimeMS)

	p.goTo(2)
	p.runCommand("broker start 2")
	require.Regexp(t, `(?s)broker crash 2\n.*broker start 2\nuntil idle\n$`, p.requireMatchesNativeRun().Script)

	left := p.inputs()
	require.True(t, p.asksBeforeLeaving())
	p.click("[data-action=leave]")
	p.press("u") // The sandbox's shortcuts no longer apply.
	require.Equal(t, step.Title, p.text("#headline"))
	require.False(t, p.exists(".tool-panel"))

	p.click("[data-action=try]")
	p.waitFor(".undo-hint")
	p.changeRun(func() { p.click(undoButton) })
	require.Equal(t, left, p.inputs())
}

func TestTryItMentionsHoldsAndBackReturnsToTheStep(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.visit("lessons/00-intro/")
	for id, held := range map[string]bool{"brokers": false, "stuck": true} {
		index := eval[int](p, "controllerscopePage.player.steps.value.findIndex((s) => s.step.id === "+quote(id)+")")
		p.goTo(index)
		p.click("[data-action=try]")
		p.waitFor(".suggestion")
		require.Equal(t, held, strings.Contains(p.text(".step-text"), "on hold"), id)
		p.execute("history.back()")
		p.waitFor("[data-action=try]")
		require.Equal(t, index, p.stepIndex())
	}
}

func TestTryItMentionsOnlyWhatTheStepHas(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ step, click string }{
		{"01-znodes/#s=watch", "Click a client to send a request, a message to delay it, or a value"},
		{"03-election/#s=overlap", "Click a broker to crash or restart it."}, // on a time axis
		{"11-leader-election/#s=force", "Click a broker"},                    // its held connection is idle
		{"14-reassignment/#s=empty-broker", "restart it, or a value"},        // its hold is staging
	} {
		p := newPage(t, pageOptions{})
		p.visit("lessons/" + test.step)
		p.click("[data-action=try]")
		p.waitFor("[data-action=leave]")
		assert.Contains(t, p.text(".step-text"), test.click, test.step)
		assert.Equal(t, strings.HasSuffix(test.step, "overlap"), strings.Contains(p.text(".step-text"), "on hold"))
	}
}
