// Package diagram turns a range of trace events into a scene for the site's animated cluster
// diagram. It decides what is shown and how it is worded; the site decides only where it goes.
//
// A Builder indexes a trace once, which recovers the messages that the processes exchanged
// (index*.go). For each scene it then resolves what to show (scope.go), picks the messages and
// merges them into arrows (select.go, arrows.go, flows.go), orders their departures and arrivals
// (movements.go, stages.go), draws the state between them (frame*.go, and part*.go for an open controller),
// and sets the times (schedule.go).
// For a terminal, changes.go lists the same events as text. Package motiontest checks the result against the trace.
package diagram

import (
	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

// Builder builds the scenes of one trace in one language. It is not safe for concurrent use.
type Builder struct {
	*index
	indexer      *indexer
	text         *locale.Catalog
	availability *availability.History
	stalls       map[string]*stallLog // by producer
}

// NewBuilder returns a builder for t.
func NewBuilder(t *trace.Trace, text *locale.Catalog) *Builder {
	x := newIndexer(t)
	return &Builder{
		index: x.index, indexer: x, text: text, availability: availability.Measure(t), stalls: map[string]*stallLog{},
	}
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
	clear(b.stalls)
}

// Scene animates the events after index from, up to and including index to. The index -1 is the
// initial state. If from equals to, the scene has no stages.
func (b *Builder) Scene(from, to int, show Show) Scene { return b.newScope(from, to, show).scene() }

// Beat is like Scene for continuous playback, in which one scene follows another without a pause for
// reading. It is quicker, and shows a wait in proportion to its length.
func (b *Builder) Beat(from, to int, show Show) Scene {
	s := b.newScope(from, to, show)
	s.isContinuous = true
	return s.scene()
}

func (s *scope) scene() (scene Scene) {
	s.animate(&scene)
	if s.hides("elapsed-time") {
		scene.OmitElapsedTime()
	}
	scene.Subjects = resolveSubjects(s.show.Subjects, scene.ids())
	scene.Description = s.describe(scene)
	if !s.isContinuous {
		scene.Moments = s.moments(scene)
	}
	if len(scene.Messages) == 0 && !s.isOpen() {
		scene.Legend = &Legend{s.format("legend.heartbeat"), s.format("legend.highWatermark")}
	}
	return scene
}

// MarkNewRun captions a scene that starts over, and names the safeguards that are off at its last
// event. Otherwise the cluster would seem to have changed by itself since the previous scene.
func (b *Builder) MarkNewRun(scene *Scene, last int) {
	b.cursor.Seek(last)
	caption := b.format("caption.newRun")
	for _, name := range state.Guards.Names(b.doc) {
		caption += separator + b.format("caption.guardOff", "name", name)
	}
	scene.Start.Caption = caption
	for i := range scene.Stages {
		stage := &scene.Stages[i]
		stage.Frame.Caption = joinNonEmpty(separator, caption, stage.Frame.Caption)
		for j, tick := range stage.Ticks {
			stage.Ticks[j] = caption + separator + tick
		}
	}
}

// OmitElapsedTime removes captions such as "15 s later", which mean nothing if no scene precedes this one.
func (s *Scene) OmitElapsedTime() {
	for i := range s.Stages {
		s.Stages[i].Frame.Caption, s.Stages[i].Ticks = "", nil
	}
}

// format fills in a template of the scene catalog.
func (b *Builder) format(key string, args ...any) string {
	return b.text.Format("scene."+key, args...)
}

// has reports whether the scene catalog has a template.
func (b *Builder) has(key string) bool { return b.text.Has("scene." + key) }
