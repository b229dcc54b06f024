//go:build slow

package e2e

// These tests play runs forward and backward in the browser and check at every event that the page
// has the cluster state that the native engine computed.

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
)

// hashEveryState yields the SHA-256 of the state after each event, going forward and then back.
const hashEveryState = `(() => {
  const { player, length, dump } = controllerscopePage;
  const events = [...Array(length()).keys()];
  return Promise.all([...events, ...[...events].reverse()].map((event) => {
    player.goToEvent(event);
    return e2e.sha256(dump());
  }));
})()`

func TestLessonEventsMatchEngine(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	for _, id := range sample(load.LessonIDs(), 20, 1) {
		source, run := loadLesson(t, id), -1
		for i, step := range builtLesson(t, id, "en").Steps {
			if step.Run != run {
				run = step.Run
				p.visitStep(id, i+1)
				p.waitUntil("controllerscopePage.length() > 0")
				p.requireEveryStateMatches(source.Inputs(source.Runs[run]))
			}
		}
	}
}

func TestRandomScriptsMatchEngine(t *testing.T) {
	t.Parallel()
	generator := fuzz.Generator{Commands: 2}
	if testsize.IsExhaustive() {
		generator.Commands = 6
	}
	for _, seed := range sample([]uint64{1, 2, 3}, 3, 0) {
		p := newPage(t, pageOptions{}) // a used tab would restore its previous run
		script, err := generator.Script(seed, zkmem.New(zkmem.Options{}))
		require.NoError(t, err)
		// Entering the commands separately makes the page assemble the trace from pieces.
		cluster, commands, _ := strings.Cut(script, "until idle\n")
		p.openSandbox("sandbox/")
		p.runCommand(cluster + "until idle")
		p.runCommand(commands)
		p.requireEveryStateMatches(p.requireMatchesNativeRun())

		p.execute("controllerscopePage.player.goToEvent(60)")
		p.runCommand("zk create /branch")
		p.requireEveryStateMatches(p.requireMatchesNativeRun())
	}
}

func (p *page) requireEveryStateMatches(inputs scenario.Inputs) {
	p.t.Helper()
	native := runNatively(p.t, inputs)
	hashes := eval[[]string](p, hashEveryState)
	require.Len(p.t, hashes, 2*len(native.Events))
	cursor := trace.NewCursor(native)
	for i := range native.Events {
		cursor.Seek(i)
		want := fmt.Sprintf("%x", sha256.Sum256([]byte(dumpState(cursor.Doc()))))
		require.Equal(p.t, want, hashes[i], "event %d of:\n%s", i, inputs.Script)
		require.Equal(p.t, want, hashes[len(hashes)-1-i], "rewound to event %d of:\n%s", i, inputs.Script)
	}
}
