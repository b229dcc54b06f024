// Package diagram turns a range of trace events into a scene for the site's animated cluster
// diagram. It decides what is shown and how it is worded; the site decides only where it goes.
//
// A Builder indexes a trace once, which recovers the messages that the processes exchanged
// (index*.go). For each scene it then resolves what to show (scope.go), picks the messages and
// merges them into arrows (select.go, arrows.go), divides the range into stages (stages.go), and
// draws the state at the end of each stage (frame*.go).
package diagram

import (
	"slices"

	"controllerscope/core/explain/availability"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

// Builder builds the scenes of one trace in one language. It is not safe for concurrent use.
type Builder struct {
	*index
	indexer      *indexer
	text         *locale.Catalog
	availability *availability.History
}

// NewBuilder returns a builder for t.
func NewBuilder(t *trace.Trace, text *locale.Catalog) *Builder {
	x := newIndexer(t)
	return &Builder{index: x.index, indexer: x, text: text, availability: availability.Measure(t)}
}

// Extend adds the events that have been appended to the builder's trace.
func (b *Builder) Extend(t *trace.Trace) {
	b.indexer.extend(t)
	b.availability.Extend(t)
}

// Slide continues in a trace.Window that has dropped its events, all of which have been added.
func (b *Builder) Slide(t *trace.Trace) {
	x := newIndexer(t)
	for node, history := range b.lifecycle { // order is irrelevant
		x.lifecycle[node] = eventLog{{Index: -1, Data: history[len(history)-1].Data}}
	}
	b.index, b.indexer = x.index, x
	b.availability.Slide(t)
}

// Scene animates the events after index from, up to and including index to. The index -1 is the
// initial state. If from equals to, the scene has no stages.
func (b *Builder) Scene(from, to int, show Show) Scene {
	s := b.newScope(from, to, show)
	scene := Scene{Start: s.frame(s.from, s.timeAt(s.from))}
	if s.from < s.to {
		scene.Stages = s.stages(scene.Start)
	}
	s.addOperator(&scene)
	scene.Subjects = resolveSubjects(show.Subjects, scene.ids())
	scene.Description = s.describe(scene)
	if !slices.ContainsFunc(scene.Stages, func(stage Stage) bool { return len(stage.Messages) > 0 }) {
		scene.Legend = &Legend{b.format("legend.heartbeat"), b.format("legend.highWatermark")}
	}
	return scene
}

// format fills in a template of the scene catalog.
func (b *Builder) format(key string, args ...any) string {
	return b.text.Format("scene."+key, args...)
}

// has reports whether the scene catalog has a template.
func (b *Builder) has(key string) bool { return b.text.Has("scene." + key) }
