// This file tests reading, writing and loading ZooKeeper snapshots in the zktree format.

package zktree

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

// sampleTree uses every kind of field and quoting in the zktree file format.
const sampleTree = `zktree/1
/ version=0 creates=2 data=
/a version=0 creates=12
/a/s-0000000011 version=3 creates=0 data={"version":1,"x":"é # y"}
/a/é version=0 creates=0 owner=0xf00000000000001 data=e
/a-b version=0 creates=1 data=
"/a-b/two words" version=1 creates=0 quoted="line\nand \xff"
`

func TestRoundTrip(t *testing.T) {
	tree, err := Read("small", sampleTree)
	require.NoError(t, err)
	assert.Equal(t, Tree{
		{Path: "/", Data: []byte{}, Creates: 2},
		{Path: "/a", Creates: 12},
		{Path: "/a/s-0000000011", Data: []byte(`{"version":1,"x":"é # y"}`), Version: 3},
		{Path: "/a/é", Data: []byte("e"), Owner: 0x0f00000000000001},
		{Path: "/a-b", Data: []byte{}, Creates: 1},
		{Path: "/a-b/two words", Data: []byte("line\nand \xff"), Version: 1},
	}, tree)
	assert.Equal(t, sampleTree, tree.String())
	// Windows editors may add CRLF line endings.
	crlf, err := Read("small", strings.ReplaceAll(sampleTree, "\n", "\r\n"))
	require.NoError(t, err)
	assert.Equal(t, tree, crlf)
	padded, err := Read("small", strings.ReplaceAll(sampleTree, "\n", " \n  \n"))
	require.NoError(t, err)
	assert.Equal(t, tree, padded)
}

// loadTree returns a new emulator that contains tree.
func loadTree(t *testing.T, tree Tree) *zkmem.Store {
	s := zkmem.New(zkmem.Options{})
	require.NoError(t, s.LoadSnapshot(1000, tree))
	return s
}

// TestLoadSnapshot checks that a loaded tree keeps its sequence counters, Cversions and ephemeral
// owners.
func TestLoadSnapshot(t *testing.T) {
	tree, err := Read("small", sampleTree)
	require.NoError(t, err)
	s := loadTree(t, tree)
	assert.Equal(t, sampleTree, FromWalk(s.Walk).String())
	_, stat, _ := s.Node("/a")
	assert.Equal(t, zk.Stat{Czxid: 1, Mzxid: 1, Pzxid: 3, Ctime: 1000, Mtime: 1000, Cversion: 22, NumChildren: 2}, stat)
	assert.Equal(t, []zkmem.Session{{ID: 0x0f00000000000001, TimeoutMS: 18000}}, s.Sessions())
	id, _, effects, err := s.Open(2000, 10_000)
	require.NoError(t, err)
	assert.EqualValues(t, 6, effects.Zxid)
	r, _, _ := s.Apply(2000, id, zk.Op{Kind: zk.Create, Path: "/a/s-", Mode: zk.PersistentSequential})
	assert.Equal(t, "/a/s-0000000012", r.Path)
	effects, err = s.Expire(3000, 0x0f00000000000001)
	require.NoError(t, err)
	assert.Equal(t, "/a/é", effects.Nodes[0].Path)
	assert.True(t, effects.Nodes[0].Deleted)
	assert.ErrorIs(t, s.LoadSnapshot(0, tree), zkmem.ErrLoadSnapshot)
}

func TestLoadSnapshotRejectsInvalidTrees(t *testing.T) {
	for name, nodes := range map[string]Tree{
		"no parent": {{Path: "/a/b"}}, "twice": {{Path: "/a"}, {Path: "/a"}}, "no path": {{Path: "a"}},
		"below an ephemeral": {{Path: "/a", Owner: 1, Creates: 1}, {Path: "/a/b"}},
		"creates":            {{Path: "/a"}, {Path: "/a/b"}},
	} {
		assert.ErrorIs(t, zkmem.New(zkmem.Options{}).LoadSnapshot(0, nodes), zkmem.ErrLoadSnapshot, name)
	}
}

func TestReadErrors(t *testing.T) {
	const header, fields = "zktree/1\n", " version=0 creates=0"
	const nodeA = header + "/a" + fields
	for _, tc := range []struct{ text, want string }{
		{"", "t:1: missing header (want zktree/1)"},
		{"# x\n/a\n", `t:2: invalid header (want zktree/1)`},
		{header + "a", "t:2: version=N and creates=N are required"},
		{header + "a" + fields, `t:2: invalid path: must start with a slash`},
		{header + "/a//b" + fields, `t:2: invalid path "/a//b": empty or relative component`},
		{header + `"/a\u0001"` + fields, `t:2: invalid path "/a\x01": character '\x01' is not allowed`},
		{header + `"/a` + fields, `t:2: invalid quoted path`},
		{header + "/a version=x creates=0", "t:2: version is not a number from 0 to 2147483647"},
		{header + "/a version=0 creates=-1", "t:2: creates is not a number from 0 to 1073741823"},
		{nodeA + " owner=me", "t:2: invalid owner (want a session ID such as 0x1001)"},
		{nodeA + " color=red", `t:2: invalid field (want version=, creates=, owner=, data= or quoted=)`},
		{nodeA + " quoted=x", `t:2: invalid quoted data`},
		{nodeA + "\n/a" + fields, "t:3: duplicate znode /a"},
		{nodeA + "\n/ version=0 creates=1", "t:3: the root znode must come first and cannot be ephemeral"},
		{header + "/a/b" + fields, "t:2: /a/b: parent /a must be listed first"},
		{
			header + "/a version=0 creates=1 owner=0x1\n/a/b" + fields,
			"t:3: /a/b: ephemeral znodes cannot have children",
		},
		{header + "# x\n/a" + fields + "\n/a/b" + fields, "t:3: /a: child count 1 exceeds creates=0"},
		{header + "/zookeeper/quota" + fields, "t:2: /zookeeper/quota: parent /zookeeper must be listed first"},
		{
			header + "/" + strings.Repeat("a", 80) + "/" + fields + " data=x y",
			`t:2: invalid path "/` + strings.Repeat("a", 59) + `…": empty or relative component`,
		},
	} {
		_, err := Read("t", tc.text)
		assert.EqualError(t, err, tc.want, tc.text)
	}
}

func TestSortIsDepthFirst(t *testing.T) {
	tree := Tree{
		{Path: "/a-b"},
		{Path: "/a/z"},
		{Path: "/a"},
		{Path: "/"},
		{Path: "/a.b"},
		{Path: "/a/b/c"},
		{Path: "/a/b"},
	}
	tree.Sort()
	var paths []string
	for _, n := range tree {
		paths = append(paths, n.Path)
	}
	assert.Equal(t, []string{"/", "/a", "/a/b", "/a/b/c", "/a/z", "/a-b", "/a.b"}, paths)
}

// FuzzRead checks that any input is either rejected with an *Error or survives a round trip through
// both the text format and the emulator.
func FuzzRead(f *testing.F) {
	f.Add(sampleTree)
	f.Add("zktree/1\n# creates=0")
	f.Add("zktree/1\n/zookeeper version=0 creates=0")
	f.Add("zktree/1\n\"/\\\"\" version=0 creates=0 quoted=\" \"\n/b version=1 creates=9 owner=1 data= x \n")
	f.Fuzz(func(t *testing.T, text string) {
		tree, err := Read("fuzzed", text)
		if err != nil {
			require.IsType(t, &Error{}, err)
			return
		}
		again, err := Read("again", tree.String())
		require.NoError(t, err)
		require.Equal(t, tree, again)
		dumped := FromWalk(loadTree(t, tree).Walk)
		if len(tree) > 0 && tree[0].Path != "/" || len(tree) == 0 {
			dumped = dumped[1:]
		}
		require.Equal(t, tree.String(), dumped.String())
	})
}
