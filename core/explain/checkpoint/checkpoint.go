// Package checkpoint lets the readers of a trace, which only move forward, go back to an earlier event. When a
// run branches, they then read again only what follows the nearest checkpoint, however long the run is.
package checkpoint

import (
	"reflect"
	"slices"

	"github.com/huandu/go-clone"

	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

// Checkpoints are at least minInterval events apart. Saving a large cluster takes longer, so it happens less often.
const (
	minInterval    = 250
	leavesPerEvent = 4
)

// List holds the saved states of a reader. The older they are, the fewer it keeps, so their number grows with the
// logarithm of the trace's length, and going back costs in proportion to the distance. The zero value is empty.
type List[T any] struct{ saved []entry[T] }

type entry[T any] struct {
	events int // how many the reader had read
	next   int // see List.Next
	state  T
}

// Next returns the number of events from which another checkpoint is due.
func (l *List[T]) Next() int {
	if len(l.saved) == 0 {
		return 0
	}
	return l.saved[len(l.saved)-1].next
}

// Add saves the state after the given number of events, which must be at least Next. doc is the cluster
// at about that time.
func (l *List[T]) Add(events int, doc *trace.Document, state T) {
	l.saved = append(l.saved, entry[T]{events, events + max(minInterval, doc.Leaves()/leavesPerEvent), state})
	for i := len(l.saved) - 2; i > 0; i-- {
		if before, after := l.saved[i-1].events, l.saved[i+1].events; after-before <= events-after {
			l.saved = slices.Delete(l.saved, i, i+1)
		}
	}
}

// Rewind drops the states that have read more than the given number of events, and returns the latest of the rest.
func (l *List[T]) Rewind(events int) (state T, ok bool) {
	l.saved = slices.DeleteFunc(l.saved, func(e entry[T]) bool { return e.events > events })
	if len(l.saved) == 0 {
		return state, false
	}
	return l.saved[len(l.saved)-1].state, true
}

var allocator = newAllocator()

func newAllocator() *clone.Allocator {
	a := clone.FromHeap()
	a.MarkAsOpaquePointer(reflect.TypeFor[*trace.Event]())
	a.MarkAsOpaquePointer(reflect.TypeFor[*trace.Trace]())
	a.MarkAsOpaquePointer(reflect.TypeFor[*locale.Catalog]())
	a.SetCustomFunc(reflect.TypeFor[trace.Document](), func(_ *clone.Allocator, original, copied reflect.Value) {
		copied.Set(reflect.ValueOf(original.Addr().Interface().(*trace.Document).Copy()).Elem())
	})
	return a
}

// Copy returns a deep copy of a reader, in which pointers that were equal remain so. Traces, events and catalogs are
// shared, and state documents are copied on write.
//
// A slice that grows with the trace would make that slow, so tag it `clone:"shadowcopy"` if it is only ever appended
// to. Copies then share its array, and only one of them may go on reading. That overwrites what later checkpoints
// hold, but List.Rewind has dropped those.
func Copy[T any](reader *T) *T {
	return allocator.CloneSlowly(reflect.ValueOf(reader)).Interface().(*T)
}
