package conform

// This file adapts ZooKeeper cases to sessions that are authenticated from the start. A server
// expands the ACL scheme "auth" to the session's identities, which the cases cannot know.

import (
	"fmt"
	"io"
	"slices"

	"controllerscope/core/zk/zktest"
)

// SkipAnonymousCases removes the cases that need an anonymous session, with a warning for each.
func SkipAnonymousCases(suite *zktest.File, warnings io.Writer) {
	suite.Cases = slices.DeleteFunc(suite.Cases, func(c zktest.Case) bool {
		skip := len(authEntries(&c)) > 0
		if skip {
			fmt.Fprintf(warnings, "warning: skipped %s, which needs an anonymous session\n", c.Name)
		}
		return skip
	})
}

// avoidAuthScheme grants the permissions of a history's "auth" entries to everyone instead.
func avoidAuthScheme(history *zktest.Case) {
	for _, entry := range authEntries(history) {
		entry.Scheme, entry.ID = "world", "anyone"
	}
}

func authEntries(c *zktest.Case) (entries []*zktest.ACLEntry) {
	collect := func(acl []zktest.ACLEntry) {
		for i := range acl {
			if acl[i].Scheme == "auth" {
				entries = append(entries, &acl[i])
			}
		}
	}
	for _, step := range c.Steps {
		collect(step.Args.ACL)
		for _, op := range step.Args.Ops {
			collect(op.ACL)
		}
	}
	return entries
}
