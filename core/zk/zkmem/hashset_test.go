package zkmem

import (
	"fmt"
	"slices"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zktest"
)

// These tests check that hashSet iterates in the same order as java.util.HashSet, an order that
// ZooKeeper exposes to its clients.

// modelSet is a naive model of java.util.HashSet, used to check the iteration order of hashSet. It
// stores the items in insertion order and the table size.
type modelSet struct {
	items []string
	table int
}

func bucket(item string, table int) int {
	var h uint32
	for _, unit := range utf16.Encode([]rune(item)) {
		h = 31*h + uint32(unit)
	}
	return int(h^h>>16) % table
}

func (s modelSet) with(item string) modelSet {
	s.items = append(slices.Clone(s.items), item)
	same := 0
	for _, other := range s.items {
		if bucket(other, s.table) == bucket(item, s.table) {
			same++
		}
	}
	if same > 8 && s.table < 64 {
		s.table *= 2
	}
	if 4*len(s.items) > 3*s.table {
		s.table *= 2
	}
	return s
}

func (s modelSet) without(item string) modelSet {
	s.items = slices.DeleteFunc(slices.Clone(s.items), func(i string) bool { return i == item })
	return s
}

func (s modelSet) inOrder() []string {
	out := append([]string{}, s.items...)
	slices.SortStableFunc(out, func(a, b string) int { return bucket(a, s.table) - bucket(b, s.table) })
	return out
}

// clone mirrors HashSet.clone, which uses the smallest table that fits.
func (s modelSet) clone() modelSet {
	c := modelSet{table: 1}
	for c.table < len(s.items)*4/3+1 {
		c.table *= 2
	}
	for _, item := range s.inOrder() {
		c = c.with(item)
	}
	return c
}

func TestJavaHash(t *testing.T) {
	for s, h := range map[string]uint32{
		"": 0, "a": 97, "ab": 31*97 + 98, "Aa": 2112, "BB": 2112,
		"é": 0xe9, "😀": 31*0xD83D + 0xDE00,
	} {
		assert.Equal(t, h^h>>16, javaHash(s), s)
	}
}

// TestOrderOfSmallSets uses hand-computed orders. "0" to "5" hash to 48 to 53, which are buckets 0
// to 5 of 8, and "8" (56) collides with "0". The seventh name doubles the table and separates them.
func TestOrderOfSmallSets(t *testing.T) {
	f := newFixture(t, Options{})
	f.create("/p", zk.Persistent)
	children := func() []string {
		r, _ := f.do(zk.Op{Kind: zk.Children, Path: "/p"})
		return r.Children
	}
	assert.Equal(t, []string{}, children())
	for _, name := range []string{"2", "0", "8", "1"} {
		f.create("/p/"+name, zk.Persistent)
	}
	assert.Equal(t, []string{"0", "8", "1", "2"}, children())
	for _, name := range []string{"5", "4", "3"} {
		f.create("/p/"+name, zk.Persistent)
	}
	assert.Equal(t, []string{"0", "1", "2", "3", "4", "5", "8"}, children())
	_, _ = f.do(zk.Op{Kind: zk.Delete, Path: "/p/0", Version: -1})
	f.create("/p/0", zk.Persistent)
	assert.Equal(t, []string{"0", "1", "2", "3", "4", "5", "8"}, children())
}

// TestHashSetMatchesModel applies random insertions and deletions, including colliding names.
func TestHashSetMatchesModel(t *testing.T) {
	for seed := range 30 {
		source := zktest.Seed(seed)
		n, parent := source.IntN(400), &node{path: "/"}
		s, plain, nodes := newHashSet(8), modelSet{table: 8}, []*node{}
		for i := range n {
			name := fmt.Sprintf("%c%d", 'a'+source.IntN(3), source.IntN(1_000_000))
			if seed%2 == 0 {
				name = string(rune(64*(i+1) + 0x3000)) // these collide in tables of up to 64 buckets
			}
			c := &node{path: "/" + name, parent: parent}
			s.add(&entry{hash: javaHash(name), node: c})
			plain, nodes = plain.with(name), append(nodes, c)
			require.Equal(t, plain.table, len(s.table), "after %d names", i+1)
			if source.IntN(3) == 0 {
				at := source.IntN(len(nodes))
				s.remove(javaHash(nodes[at].name()), nodes[at])
				plain = plain.without(nodes[at].name())
				nodes = append(nodes[:at], nodes[at+1:]...)
			}
		}
		got := []string{}
		for c := range s.all() {
			got = append(got, c.name())
		}
		require.Equal(t, plain.inOrder(), got)
	}
}

// TestEphemeralDeletionOrder checks that closing a session deletes its znodes in HashSet order.
// "/0" to "/9" hash to 1505 to 1514, which are buckets 1 to 10 of 16.
func TestEphemeralDeletionOrder(t *testing.T) {
	f := newFixture(t, Options{})
	for _, name := range []string{"/7", "/3", "/9", "/0", "/1", "/8", "/2", "/5", "/6", "/4"} {
		f.create(name, zk.Ephemeral)
	}
	want := []string{"/0", "/1", "/2", "/3", "/4", "/5", "/6", "/7", "/8", "/9"}
	assert.Equal(t, want, f.Ephemerals(f.session))
	effects, err := f.Close(0, f.session)
	require.NoError(t, err)
	var gone []string
	for _, n := range effects.Nodes {
		if n.Deleted {
			gone = append(gone, n.Path)
		}
	}
	assert.Equal(t, want, gone)
}
