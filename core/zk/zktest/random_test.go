package zktest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// This test checks that random sequences of ZooKeeper operations have only one correct outcome.

// TestRandomHistoriesArePortable checks that the generator avoids sequences whose results
// could differ between two correct servers.
func TestRandomHistoriesArePortable(t *testing.T) {
	for i := range 300 {
		seed := Seed(i)
		c := Random(&seed, "random", 100, true)
		containers := map[string]bool{}
		for at, s := range c.Steps {
			if s.Op == "cut" {
				before := c.Steps[at-1]
				require.Equal(t, []string{s.Session, "events"}, []string{before.Session, before.Op},
					"seed %d, step %d: events must be drained before a cut", i, at+1)
			}
			if s.Args.ACL != nil {
				require.Contains(t, s.Args.ACL, worldReadable, "seed %d, step %d", i, at+1)
			}
			if s.Op == "create_container" {
				containers[s.Args.Path] = true
			}
			for _, o := range append(s.Args.Ops, SubOp{Op: s.Op, Path: s.Args.Path, Flags: s.Args.Flags}) {
				if o.Op != "create" {
					continue
				}
				require.False(t, o.Flags >= 2 && (o.Path == "~" || o.Path == ""),
					"seed %d, step %d: sequential create outside the base znode", i, at+1)
				require.NotContains(t, containers, o.Path[:max(0, strings.LastIndexByte(o.Path, '/'))],
					"seed %d, step %d: containers must not get children", i, at+1)
			}
		}
	}
}
