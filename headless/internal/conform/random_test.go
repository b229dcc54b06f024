package conform

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/zk/zktest"
)

// These tests use fake servers to check how the randomized comparison of the emulator with real
// ZooKeeper reports each kind of failure.

// fakeCompare replaces zkplay.Compare. Calls are numbered from 1.
type fakeCompare func(call int, history *zktest.Case) (*zktest.Difference, error)

// runFailing runs a comparison from seed 5, checks that it does not pass, and returns its output.
func runFailing(ctx context.Context, t *testing.T, operations int, compare fakeCompare) (string, error) {
	var out strings.Builder
	calls := 0
	c := &comparison{
		RandomOptions: RandomOptions{Operations: operations, Seed: 5, Stdout: &out, Stderr: t.Output()},
		compare: func(history *zktest.Case) (*zktest.Difference, error) {
			calls++
			return compare(calls, history)
		},
		record: func(history *zktest.Case) error {
			for i := range history.Steps {
				history.Steps[i].Expect = map[string]any{"error": "recorded"}
			}
			return nil
		},
	}
	passed, err := c.run(ctx)
	assert.False(t, passed)
	return out.String(), err
}

func TestReproducibleDifferenceIsMinimized(t *testing.T) {
	out, err := runFailing(t.Context(), t, 1000, func(call int, c *zktest.Case) (*zktest.Difference, error) {
		for i, s := range c.Steps {
			if s.Op == "multi" && call > 1 { // the first history agrees
				return &zktest.Difference{Case: c.Name, Step: i + 1, Op: s.Op, Field: "error", Want: "a", Got: "b"}, nil
			}
		}
		return nil, nil
	})
	assert.NoError(t, err)
	assert.Regexp(t,
		`^seed 6: case random-6, step \d+ \(multi\), error: want "a", got "b"\n  \{"name":"random-6",`+
			`\n[^\n]*\n[^\n]*\n   "steps":\[\n[^\n]*"op":"multi"[^\n]*"expect":\{"error":"recorded"\}\}\n   \]\}\n`+
			`\d+ operations in 1 histories from seed 5, \d+ sessions expired, `+
			`\S+, \d+ operations a second: a difference at seed 6\n$`, out)
}

func TestUnreproducibleDifferenceFails(t *testing.T) {
	out, err := runFailing(t.Context(), t, 400, func(call int, c *zktest.Case) (*zktest.Difference, error) {
		if call == 1 {
			return &zktest.Difference{Case: c.Name, Step: 3, Op: "get", Field: "data", Want: 1, Got: 2}, nil
		}
		return nil, nil
	})
	assert.NoError(t, err)
	assert.Regexp(t, `^seed 5, not reproducible: case random-5, step 3 \(get\), data: want 1, got 2\n`+
		`\d+ operations in 2 histories from seed 5, .*: 1 differences that could not be reproduced\n$`, out)
}

func TestUnfinishedComparisonCanBeResumed(t *testing.T) {
	out, err := runFailing(t.Context(), t, 1000, func(call int, c *zktest.Case) (*zktest.Difference, error) {
		if call == 3 {
			return nil, errors.New("no session")
		}
		return nil, nil
	})
	assert.EqualError(t, err, "seed 7: no session")
	assert.Regexp(t,
		`^\d+ operations in 2 histories from seed 5, .*: not finished; resume with --seed 7 --random \d+\n$`, out)

	ctx, stop := context.WithCancel(t.Context())
	out, err = runFailing(ctx, t, 1000, func(call int, c *zktest.Case) (*zktest.Difference, error) {
		stop()
		return nil, nil
	})
	assert.NoError(t, err)
	assert.Regexp(t,
		`^\d+ operations in 1 histories from seed 5, .*: stopped; resume with --seed 6 --random \d+\n$`, out)
}
