package diagram

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/testkit/testsize"
)

// TestRestoreUndoesEverything fails if the index gains a field that Save does not know about.
func TestRestoreUndoesEverything(t *testing.T) {
	text, err := locale.Load("en")
	require.NoError(t, err)
	for seed := range testsize.Pick[uint64](1, 3, 3) {
		script, err := fuzz.Generator{Commands: 12}.Script(seed+1, zkmem.New(zkmem.Options{}))
		require.NoError(t, err)
		script += "\nproducer start saved t0-0 acks=all\nconfig set topics/t0 retention.ms=1\nplay 3s\n"
		run, err := scenario.Start(scenario.Inputs{Script: script, Seed: seed + 1}, scenario.Options{Record: true})
		require.NoError(t, err)
		_ = run.Finish() // a random cluster may refuse the last lines
		whole := run.Trace()
		require.NoError(t, run.Close())

		for n := 1; n < len(whole.Events); n += len(whole.Events) / 25 {
			prefix := whole.Prefix(n)
			b := NewBuilder(prefix, text)
			restore := b.Save()
			for range 2 {
				b.Extend(whole)
				restore()
			}
			got, want := *b.indexer, *NewBuilder(prefix, text).indexer
			require.True(t, got.doc.Equal(want.doc))
			got.doc = want.doc
			require.True(t, reflect.DeepEqual(got, want), "seed %d, after %d events", seed+1, n)
		}
	}
}
