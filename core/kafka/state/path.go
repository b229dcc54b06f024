// Package state declares the state document, the tree of values that describes a cluster at one
// point in a trace, and gives typed access to it.
//
// The tree is declared once, by the structs in schema.go. Generated from them ("make generate") are
// the path types of this package, the site's TypeScript types and the reference in
// headless/docs/events-and-state.md. Script expressions are checked against the same structs through [Schema].
//
// A path is built with method calls, and can then be read or written:
//
//	role := state.Broker("1").Replica("orders-0").Role() // broker[1].replica[orders-0].role
//	isLeader := role.Get(doc) == state.RoleLeader
//	change := role.Set(state.RoleFollower)
package state

import "slices"

// Path addresses a value or subtree of the state document.
type Path []string

// Change sets the value at Path to After, or removes the subtree at Path if After is nil.
type Change struct {
	Path  Path
	After any
}

// Changes accumulates changes to the state document.
type Changes []Change

// Add appends changes.
func (c *Changes) Add(changes ...Change) { *c = append(*c, changes...) }

// Reader is read access to a state document, such as a *trace.Document.
type Reader interface {
	Get(path ...string) any        // the value, or nil if path is not a leaf
	Has(path ...string) bool       // whether there is a leaf at or below path
	Names(path ...string) []string // the sorted names of the children
	Count(path ...string) int      // the number of children
}

// TreeReader is a Reader that can be read one name at a time. Passing a whole path to an interface moves it to the
// heap, and explaining a large run takes millions of reads.
type TreeReader interface{ Tree() Tree }

// Tree is a subtree of a state document.
type Tree interface {
	Child(name string) Tree // nil if there is no leaf at or below it
	Value() any             // nil unless it is a leaf
}

// Node is a position in the state document. Every path type embeds it.
type Node struct{ Path Path }

func (n Node) child(name string) Node {
	// With a constant capacity, the paths on the way to a leaf stay on the stack. Few leaves are deeper.
	const usualDepth = 5
	return Node{slices.Clip(append(append(make(Path, 0, usualDepth), n.Path...), name))}
}

// Exists reports whether doc has a value at or below the node.
func (n Node) Exists(doc Reader) bool {
	if d, ok := doc.(TreeReader); ok && len(n.Path) > 0 {
		return n.in(d.Tree()) != nil
	}
	return doc.Has(slices.Clone(n.Path)...)
}

func (n Node) value(doc Reader) any {
	d, ok := doc.(TreeReader)
	if !ok {
		return doc.Get(slices.Clone(n.Path)...)
	}
	if leaf := n.in(d.Tree()); leaf != nil {
		return leaf.Value()
	}
	return nil
}

func (n Node) in(tree Tree) Tree {
	for i := 0; i < len(n.Path) && tree != nil; i++ {
		tree = tree.Child(n.Path[i])
	}
	return tree
}

// Unset returns a change that removes the node and everything below it.
func (n Node) Unset() Change { return Change{Path: n.Path} }

// Any is a map key that stands for every key in [Node.Matches].
const Any = "*"

// Matches reports whether path is at or below the node.
func (n Node) Matches(path Path) bool {
	if len(path) < len(n.Path) {
		return false
	}
	for i, name := range n.Path {
		if name != Any && name != path[i] {
			return false
		}
	}
	return true
}

// MatchesAny reports whether path is at or below one of the nodes.
func MatchesAny(nodes []Node, path Path) bool {
	return slices.ContainsFunc(nodes, func(node Node) bool { return node.Matches(path) })
}

// Keys returns the segments of a matching path for which the node has [Any].
func (n Node) Keys(path Path) []string {
	var keys []string
	for i, name := range n.Path {
		if name == Any {
			keys = append(keys, path[i])
		}
	}
	return keys
}

// Leaf is the path of a value of type T.
type Leaf[T any] struct{ Node }

// Get returns the value in doc, or the zero value if there is none.
func (l Leaf[T]) Get(doc Reader) T { return l.Decode(l.value(doc)) }

// Lookup is like Get, but also reports whether there is a value.
func (l Leaf[T]) Lookup(doc Reader) (value T, ok bool) { return Decode[T](l.value(doc)) }

// Decode converts a value that belongs at this leaf, such as the old value in a trace.Diff.
func (Leaf[T]) Decode(value any) T {
	decoded, _ := Decode[T](value)
	return decoded
}

// Set returns a change that stores value.
func (l Leaf[T]) Set(value T) Change { return Change{l.Path, Encode(value)} }

// SetIf is like Set if present is true, and otherwise like Unset.
func (l Leaf[T]) SetIf(present bool, value T) Change {
	if present {
		return l.Set(value)
	}
	return l.Unset()
}

// Map is the path of a subtree whose children have arbitrary names and paths of type P.
type Map[P ~struct{ Node }] struct{ Node }

// At returns the path of a child.
func (m Map[P]) At(key string) P { return P{m.child(key)} }

// Has reports whether doc has the given child.
func (m Map[P]) Has(doc Reader, key string) bool { return m.child(key).Exists(doc) }

// Names returns the keys of the children in doc, sorted as text.
func (m Map[P]) Names(doc Reader) []string { return doc.Names(m.Path...) }

// Count returns the number of children in doc.
func (m Map[P]) Count(doc Reader) int { return doc.Count(m.Path...) }

// ProcessExit returns the changes that remove the memory of a broker's process from the document.
// Its logs, its exit reason and its requests remain. crashed says whether a fault has ended it.
func ProcessExit(broker string, crashed bool) Changes {
	var changes Changes
	local := Broker(broker)
	for _, node := range []Node{
		Controller(broker).Node, QueuedEvents.At(broker).Node, Context(broker).Node, Metrics.At(broker).Node,
		Batches.At(broker).Node, Channels.At(broker).Node, Handlers.At(broker).Node, Configs.At(broker).Node,
		NotificationListeners.At(broker).Node, BrokerConfigs.At(broker).Node, Timers.At(broker).Node,
		local.Replicas().Node, local.Metadata().Node, local.MinISR().Node, local.Epoch().Node,
		local.ControllerEpoch().Node, local.Lagging().Node, Hold(broker).Node,
	} {
		changes.Add(node.Unset())
	}
	return append(changes, local.State().Set(0), local.Up().Set(false), local.Crashed().SetIf(crashed, true))
}

// ThreadRoute returns the route of a broker's thread, such as "controller".
func ThreadRoute(broker, thread string) Route {
	return Route{Kind: ToThread, Process: broker, Purpose: thread}
}

// SessionRoute returns the route of a process's requests to ZooKeeper.
func SessionRoute(process string) Route { return Route{Kind: ToZooKeeper, Process: process} }

// RequestRoute returns the route of a process's requests to a broker. The purpose is that of a request.Conn.
func RequestRoute(from, to, purpose string) Route {
	return Route{Kind: ToBroker, Process: from, Peer: to, Purpose: purpose}
}
