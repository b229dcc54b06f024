package zktest

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests check that a ZooKeeper test case cannot modify data outside its own subtree on a
// shared server.

// TestConfineRejectsOutsideWrites checks which steps may run on a real server, where a case must
// not modify anything outside its base znode.
func TestConfineRejectsOutsideWrites(t *testing.T) {
	for step, allowed := range map[string]bool{
		`"op":"get","args":{"path":"/a"}`:                          true,
		`"op":"create","args":{"path":"~/a"}`:                      true,
		`"op":"create","args":{"path":"~/","flags":2}`:             true,
		`"op":"create","args":{"path":"a"}`:                        true,
		`"op":"create","args":{"path":"/"}`:                        true,
		`"op":"delete","args":{"path":"/zookeeper"}`:               true,
		`"op":"multi","args":{"ops":[{"op":"check","path":"/a"}]}`: true,

		`"op":"set","args":{"path":"/"}`:                                        false,
		`"op":"set_acl","args":{"path":"/"}`:                                    false,
		`"op":"set_acl","args":{"path":"/zookeeper/config"}`:                    false,
		`"op":"delete","args":{"path":"/a"},"expect":{"error":"ErrNoNode"}`:     false,
		`"op":"create","args":{"path":"/a"}`:                                    false,
		`"op":"create","args":{"path":"~sibling"}`:                              false,
		`"op":"create","args":{"path":"~","flags":2}`:                           false,
		`"op":"create","args":{"path":"/","flags":2}`:                           false,
		`"op":"create_ttl","args":{"path":"/","flags":6}`:                       false,
		`"op":"fill","args":{"count":1}`:                                        false,
		`"op":"multi","args":{"ops":[{"op":"set","path":"/a"}]}`:                false,
		`"op":"multi","args":{"ops":[{"op":"set","path":"/zookeeper/config"}]}`: false,
		`"op":"multi","args":{"ops":[{"op":"create","path":"/","flags":3}]}`:    false,
	} {
		f, err := Read("f", caseFile(openStep+`{"session":"A",`+step+`}`))
		require.NoError(t, err, step)
		require.NoError(t, f.Cases[0].Err, step)
		_, err = f.Cases[0].Confine()
		assert.Equal(t, allowed, err == nil, step)
	}
}

func TestConfineMakesConfigWritesFail(t *testing.T) {
	c := Case{Steps: []Step{{Session: "A", Op: "set", Args: Args{Path: configPath}}}}
	confined, err := c.Confine()
	require.NoError(t, err)
	assert.Equal(t, new(impossibleVersion), confined.Steps[0].Args.Version)
	assert.Nil(t, c.Steps[0].Args.Version, "the original case must not change")
}

func TestRecordedAndRandomCasesAreConfined(t *testing.T) {
	cases := slices.Concat(Recorded().Cases, Regressions().Cases)
	for i := range 300 {
		cases = append(cases, Random(new(Seed(i)), "random", 100, true))
	}
	for _, c := range cases {
		_, err := c.Confine()
		assert.NoError(t, err)
	}
}
