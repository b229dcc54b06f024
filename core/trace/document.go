package trace

import (
	"cmp"
	"slices"

	"controllerscope/core/kafka/state"
)

// This file implements the state document, a tree that holds all observable state of a cluster
// (znodes, sessions, caches, requests) as values addressed by path.

// Document is the state document: a tree with string path segments and values at its leaves. Use
// NewDocument to create one.
//
// Values and returned paths are shared rather than copied, so callers must not modify them.
type Document struct {
	root   node
	owner  *owner // marks the nodes that it may modify
	hash   Hash
	leaves int
	writer int // index of the event that changes are attributed to, or noEvent

	discarded []Diff // a buffer for the diffs that nobody asks for
}

// owner is compared by address, which takes a size other than zero.
type owner struct{ _ byte }

// Diff is a change to one leaf. Before is nil if the leaf was added and After if it was removed.
type Diff struct {
	Path   state.Path
	Before any
	After  any
}

// NewDocument returns an empty document with the given changes applied.
func NewDocument(changes ...state.Change) *Document {
	d := &Document{owner: new(owner), writer: noEvent}
	d.root = node{owner: d.owner, pathHash: fnvOffset, lastWriter: noEvent}
	for _, change := range changes {
		d.Set(change.After, change.Path...)
	}
	return d
}

// fork returns a copy-on-write copy of d, which must not change afterward. A large cluster has tens
// of thousands of leaves, and most of them stay the same for a whole trace.
func (d *Document) fork() *Document {
	forked := &Document{owner: new(owner), hash: d.hash, leaves: d.leaves, writer: noEvent}
	forked.root = *d.root.copyFor(forked.owner)
	return forked
}

// Copy returns an independent document with the same leaves, in constant time. The two share their nodes until
// either changes them. d must not be a Recorder's, which would forget the writers of removed paths.
func (d *Document) Copy() *Document {
	copied := d.fork()
	*d = *d.fork()
	return copied
}

// Tree implements state.TreeReader.
func (d *Document) Tree() state.Tree { return &d.root }

// Get returns the value at path, or nil if path is not a leaf.
func (d *Document) Get(path ...string) any {
	if n := d.root.find(path); n != nil {
		return n.value
	}
	return nil
}

// Has reports whether there is a leaf at or below path.
func (d *Document) Has(path ...string) bool {
	n := d.root.find(path)
	return n != nil && !n.isEmpty()
}

// Names returns the sorted names of the children of path.
func (d *Document) Names(path ...string) []string {
	if n := d.root.find(path); n != nil {
		return n.names()
	}
	return nil
}

// Count returns the number of children of path.
func (d *Document) Count(path ...string) int {
	if n := d.root.find(path); n != nil {
		return len(n.children)
	}
	return 0
}

// Leaves returns the number of leaves in the document.
func (d *Document) Leaves() int { return d.leaves }

// Hash returns the hash of the document's current contents.
func (d *Document) Hash() Hash { return d.hash }

// Walk calls visit for each leaf at or below prefix, in path order, until visit returns false.
// The paths remain valid after the call.
func (d *Document) Walk(visit func(path state.Path, value any) bool, prefix ...string) {
	if n := d.root.find(prefix); n != nil {
		n.walk(visit)
	}
}

// Set stores value at path. A nil value removes path and everything below it. The path is not retained.
func (d *Document) Set(value any, path ...string) {
	d.Redo(Diff{Path: sanitizePath(slices.Clone(path)), After: sanitize(value, path)})
}

// Redo makes a change that another document has reported, and shares its path and value.
func (d *Document) Redo(diff Diff) {
	d.discarded = d.update(&d.root, diff.Path, diff.After, d.discarded[:0])
}

// Change applies change and appends one entry to diffs for each leaf that actually changed. Storing
// a value first removes any subtree at its path and any leaf above it. Invalid UTF-8 is replaced
// with U+FFFD, and a value of an unsupported type causes a panic. The path must not be modified afterward.
func (d *Document) Change(change state.Change, diffs []Diff) []Diff {
	return d.update(&d.root, sanitizePath(change.Path), sanitize(change.After, change.Path), diffs)
}

// update implements Change for a path at or below n.
func (d *Document) update(n *node, path state.Path, value any, diffs []Diff) []Diff {
	depth := len(n.path)
	if len(path) == depth {
		return d.replace(n, value, diffs)
	}
	name := path[depth]
	child := n.children[name]
	if child == nil {
		if value == nil {
			return diffs
		}
		if n.value != nil {
			diffs = d.replace(n, nil, diffs)
		}
		child = n.addChild(slices.Clip(path[:depth+1]))
	}
	if child.owner != d.owner {
		child = child.copyFor(d.owner)
		n.children[name] = child
	}
	updated := d.update(child, path, value, diffs)
	if len(updated) > len(diffs) {
		n.lastWriter = d.writer
	}
	if child.isEmpty() {
		n.removeChild(name, d.writer != noEvent)
	}
	return updated
}

// replace removes the children of n and sets its value, which may be nil.
func (d *Document) replace(n *node, value any, diffs []Diff) []Diff {
	for _, name := range n.names() {
		diffs = d.update(n, n.children[name].path, nil, diffs)
	}
	if equal(n.value, value) {
		return diffs
	}
	diffs = append(diffs, Diff{Path: n.path, Before: n.value, After: value})
	if n.value != nil {
		d.hash -= n.leafHash
		d.leaves--
	}
	if value != nil {
		n.leafHash = hashLeaf(n.pathHash, value)
		d.hash += n.leafHash
		d.leaves++
	}
	n.value, n.lastWriter = value, d.writer
	return diffs
}

// Compact frees the memory of paths that were removed before the event with the given index. The
// contents and hash are unaffected, but Recorder.LastWriter forgets those removals.
func (d *Document) Compact(before int) { d.root.compact(before) }

// Apply makes the changes of event. The document must be in the state just before it.
func (d *Document) Apply(event *Event) {
	for _, diff := range event.Diff {
		d.Redo(diff)
	}
}

// Revert undoes the changes of event. The document must be in the state just after it.
func (d *Document) Revert(event *Event) {
	for _, diff := range slices.Backward(event.Diff) {
		d.Redo(Diff{Path: diff.Path, After: diff.Before})
	}
}

// Equal reports whether two documents have the same leaves.
func (d *Document) Equal(other *Document) bool { return d.root.equal(&other.root) }

// FirstDifference returns the first leaf, in path order, at which two documents differ. Before is
// the value in d and After the value in other. It returns false if the documents are equal.
func (d *Document) FirstDifference(other *Document) (Diff, bool) {
	return firstDifference(nil, &d.root, &other.root)
}

func firstDifference(path state.Path, a, b *node) (Diff, bool) {
	if a.equal(b) {
		return Diff{}, false
	}
	if !equal(a.value, b.value) {
		return Diff{Path: path, Before: a.value, After: b.value}, true
	}
	names := append(a.names(), b.names()...)
	slices.Sort(names)
	absent := &node{}
	for _, name := range slices.Compact(names) {
		childA, childB := cmp.Or(a.children[name], absent), cmp.Or(b.children[name], absent)
		if diff, found := firstDifference(append(path, name), childA, childB); found {
			return diff, true
		}
	}
	return Diff{}, false
}
