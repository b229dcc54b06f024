// Package zktree reads and writes ZooKeeper snapshots in a text format that is easy to edit and
// diff. Each line describes one znode:
//
//	zktree/1
//	# a comment
//	/brokers version=0 creates=3
//	/brokers/ids version=0 creates=7 data=
//	/brokers/ids/1 version=1 creates=0 owner=0x10000b3c4d50001 data={"version":5,"port":9092}
//	"/a path" version=0 creates=0 quoted="two\nlines"
//
// Parents precede their children. The creates field counts the children ever created, which is also
// the next sequence number. The owner field is the session ID of an ephemeral znode. The data field
// extends to the end of the line; if it is absent, the data is null. Data that is unprintable or
// starts or ends with a space, and paths containing spaces, are written as Go string literals. ACLs
// and the remaining Stat fields are not stored.
package zktree

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"controllerscope/core/zk"
)

// Format is the header line of a zktree file.
const Format = "zktree/1"

// Tree is a list of znodes in depth-first order.
type Tree []zk.SnapshotNode

// Sort sorts the znodes depth first, with siblings in name order.
func (t Tree) Sort() {
	slices.SortFunc(t, func(a, b zk.SnapshotNode) int { return ComparePaths(a.Path, b.Path) })
}

// Find returns the znode at path and whether there is one.
func (t Tree) Find(path string) (zk.SnapshotNode, bool) {
	i, found := slices.BinarySearchFunc(t, path, func(n zk.SnapshotNode, path string) int {
		return ComparePaths(n.Path, path)
	})
	if !found {
		return zk.SnapshotNode{}, false
	}
	return t[i], true
}

// Children returns the child znodes of parent. It scans the whole tree.
func (t Tree) Children(parent string) (children []zk.SnapshotNode) {
	prefix := strings.TrimSuffix(parent, "/") + "/"
	for _, node := range t {
		if name, ok := strings.CutPrefix(node.Path, prefix); ok && name != "" && !strings.Contains(name, "/") {
			children = append(children, node)
		}
	}
	return children
}

// ComparePaths sorts the slash before every other character, so that a znode's descendants
// immediately follow it.
func ComparePaths(a, b string) int {
	for i := range min(len(a), len(b)) {
		switch {
		case a[i] == b[i]:
		case a[i] == '/':
			return -1
		case b[i] == '/':
			return 1
		default:
			return cmp.Compare(a[i], b[i])
		}
	}
	return cmp.Compare(len(a), len(b))
}

// FromWalk builds a Tree from a store's Walk method, omitting the /zookeeper subtree.
func FromWalk(walk func(visit func(path string, data []byte, stat zk.Stat))) Tree {
	var t Tree
	walk(func(path string, data []byte, stat zk.Stat) {
		if !zk.IsSystemPath(path) {
			t = append(t, Node(path, data, stat))
		}
	})
	t.Sort()
	return t
}

// Node converts a znode to its snapshot form. It recovers the create count from Stat.Cversion,
// which a server reports as 2*creates - children.
func Node(path string, data []byte, stat zk.Stat) zk.SnapshotNode {
	return zk.SnapshotNode{
		Path:    path,
		Data:    data,
		Version: stat.Version,
		Creates: int32(uint32(stat.Cversion+stat.NumChildren) / 2),
		Owner:   stat.EphemeralOwner,
	}
}

// String formats the tree in the zktree format.
func (t Tree) String() string {
	var b strings.Builder
	b.WriteString(Format + "\n")
	for i := range t {
		b.WriteString(formatNode(&t[i]) + "\n")
	}
	return b.String()
}

func formatNode(n *zk.SnapshotNode) string {
	path := n.Path
	if strings.ContainsAny(path, " \"#") || !isPlainText(path) {
		path = strconv.Quote(path)
	}
	line := path + " version=" + strconv.Itoa(int(n.Version)) + " creates=" + strconv.Itoa(int(n.Creates))
	if n.Owner != 0 {
		line += " owner=0x" + strconv.FormatUint(uint64(n.Owner), 16)
	}
	switch text := string(n.Data); {
	case n.Data == nil:
		return line
	case isPlainText(text):
		return line + " data=" + text
	default:
		return line + " quoted=" + strconv.Quote(text)
	}
}

// isPlainText reports whether text can be written without quotes and read back unchanged.
func isPlainText(text string) bool {
	return utf8.ValidString(text) && strings.TrimSpace(text) == text &&
		!strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) })
}
