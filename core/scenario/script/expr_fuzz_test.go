package script

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// This file has a fuzz test for the parser of script expressions and a benchmark for their
// evaluation.

// FuzzExpr checks that the expression parser never panics, and that formatting an expression
// preserves its meaning.
func FuzzExpr(f *testing.F) {
	for _, text := range []string{
		"context[0].epoch = 2 and not zk[/controller]", "count(zk[/a]) >= 1 or exists(event.args.isr)",
		`"a" in [1,"b",[none]]`,
		"before.context[0].epoch != after.context[0].epoch", "event.name = ZkCreate",
		`zk[/a\]b].data.x.0 contains é`, "not (1 < 2.5)",
		"brokerConfig[0].log.cleaner.threads.value", "zk[/config/topics/t].data.config.a.b", "t-0 in writes",
		"event.args.partitions.0.x in event.args.to",
	} {
		f.Add(text)
	}
	m := testScope()
	f.Fuzz(func(t *testing.T, in string) {
		e, err := ParseExpr(in)
		if err != nil {
			assert.NotEmpty(t, err.Error())
			return
		}
		again, err := ParseExpr(e.String())
		if assert.NoError(t, err, "%q from %q", e.String(), in) {
			assert.Equal(t, e.String(), again.String())
			assert.Equal(t, e.True(m), again.True(m))
			assert.Equal(t, e.Explain(m), again.Explain(m))
		}
	})
}

func BenchmarkTrue(b *testing.B) {
	e, err := ParseExpr("context[0].epoch = 2 and zk[/controller].data.brokerid = 2 and event.name = ZkCreate")
	require.NoError(b, err)
	m := testScope()
	for b.Loop() {
		e.True(m)
	}
}
