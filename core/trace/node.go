package trace

import (
	"maps"
	"slices"

	"controllerscope/core/kafka/state"
)

// This file implements the tree in which a Document stores a cluster's state and remembers which
// event last changed each value.

// node is a node of a Document's tree. It has a value or children, never both.
//
// While recording, a removed node is kept as an empty tombstone because absence has causes too: when the
// controller finds a znode missing, the event that deleted the znode is a cause of what it does next.
type node struct {
	owner      *owner     // of the only document that may modify this node; see Document.fork
	path       state.Path // shared by all diffs of this leaf
	value      any
	children   map[string]*node // never contains an empty node
	tombstones map[string]*node
	lastWriter int    // index of the last event that changed this subtree, or noEvent
	pathHash   uint64 // FNV state after hashing path
	leafHash   Hash   // contribution to the document's hash, if value is set
}

const noEvent = -1

func (n *node) isEmpty() bool { return n.value == nil && len(n.children) == 0 }

// find returns the node or tombstone at a path relative to n, or nil.
func (n *node) find(path state.Path) *node {
	for _, name := range path {
		if n = n.lookup(name); n == nil {
			return nil
		}
	}
	return n
}

// Child implements state.Tree.
func (n *node) Child(name string) state.Tree {
	if child := n.children[name]; child != nil {
		return child
	}
	return nil
}

// Value implements state.Tree.
func (n *node) Value() any { return n.value }

// lookup returns the named child or its tombstone, or nil.
func (n *node) lookup(name string) *node {
	if child := n.children[name]; child != nil {
		return child
	}
	return n.tombstones[name]
}

// addChild returns the child with the given path, restoring or creating it as needed. The caller must store a
// value at or below it.
func (n *node) addChild(path state.Path) *node {
	name := path[len(n.path)]
	child := n.lookup(name)
	if child == nil {
		child = &node{owner: n.owner, path: path, pathHash: hashString(n.pathHash, name)}
	}
	if n.children == nil {
		n.children = map[string]*node{}
	}
	n.children[name] = child
	delete(n.tombstones, name)
	return child
}

// copyFor returns a copy of n that belongs to owner and shares the nodes below it.
func (n *node) copyFor(owner *owner) *node {
	copied := *n
	copied.owner, copied.children, copied.tombstones = owner, maps.Clone(n.children), nil
	return &copied
}

// removeChild removes an empty child.
func (n *node) removeChild(name string, leavesTombstone bool) {
	if leavesTombstone {
		if n.tombstones == nil {
			n.tombstones = map[string]*node{}
		}
		n.tombstones[name] = n.children[name]
	}
	delete(n.children, name)
	if len(n.children) == 0 {
		n.children = nil
	}
}

// compact drops the tombstones below n that are older than the event with the given index.
func (n *node) compact(before int) {
	for _, child := range n.children {
		child.compact(before)
	}
	for name, tombstone := range n.tombstones {
		if tombstone.lastWriter < before {
			delete(n.tombstones, name)
		} else {
			tombstone.compact(before)
		}
	}
	if len(n.tombstones) == 0 {
		n.tombstones = nil // Go maps do not shrink
	}
}

// names returns the sorted names of the children.
func (n *node) names() []string {
	if len(n.children) == 0 {
		return nil
	}
	names := slices.AppendSeq(make([]string, 0, len(n.children)), maps.Keys(n.children))
	slices.Sort(names)
	return names
}

func (n *node) walk(visit func(state.Path, any) bool) bool {
	if n.value != nil {
		return visit(n.path, n.value)
	}
	for _, name := range n.names() {
		if !n.children[name].walk(visit) {
			return false
		}
	}
	return true
}

func (n *node) equal(other *node) bool {
	return equal(n.value, other.value) && maps.EqualFunc(n.children, other.children, (*node).equal)
}
