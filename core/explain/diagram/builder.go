// Package diagram turns a range of trace events into a Scene for the site's animated cluster
// diagram. It decides what is shown, how it is worded and when it moves; the site decides only where it goes.
//
// A Builder indexes a trace once, which recovers the messages that the processes exchanged (index*.go).
// It then makes each scene in four steps, which [Builder.animate] lists:
//
//  1. The selection resolves a Show to the znodes, partitions and messages of the scene (selection*.go).
//  2. The plan merges those messages into arrows, and orders everything that happens into phases (plan*.go).
//  3. The draft has a frame for each phase (draft.go), drawn from a snapshot of the cluster (frame*.go, and
//     part*.go for the inside of the controller).
//  4. The schedule sets the times (schedule.go), and the arrows are attached to the frames (messages.go).
//
// The state of the cluster is a single document, which a trace.Cursor updates in place. Only the Builder
// moves it, apart from the comparison panel, which puts it back. A selection and a plan have no state
// document, and a snapshot has only that of its own event.
//
// To show a new fact about a broker, add a case to snapshot.brokerField. A new kind of box needs a type in
// scene.go, a frame_*.go file that snapshot.frame calls, and lines in describe.go and text.go. If it changes
// without a message and deserves a frame of its own for that, planner.minorChange must name the change.
//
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
	wording
	indexer      *indexer
	cursor       *trace.Cursor
	availability *availability.History
	stalls       stallLogs
}

// NewBuilder returns a builder for t.
func NewBuilder(t *trace.Trace, text *locale.Catalog) *Builder {
	b := &Builder{wording: wording{text}, availability: availability.Measure(t)}
	b.startOver(t)
	b.addEvents(t)
	return b
}

// Extend adds the events that have been appended to the builder's trace.
func (b *Builder) Extend(t *trace.Trace) {
	b.addEvents(t)
	b.availability.Extend(t)
}

// Slide continues in a trace.Window that has dropped its events, all of which have been added.
func (b *Builder) Slide(t *trace.Trace) {
	lifecycle := b.lifecycle
	b.startOver(t)
	b.addEvents(t)
	for node, history := range lifecycle { // order is irrelevant
		b.lifecycle[node] = eventLog{{Index: -1, Data: history[len(history)-1].Data}}
	}
	b.availability.Slide(t)
}

// startOver forgets everything but the initial state of t.
func (b *Builder) startOver(t *trace.Trace) {
	b.cursor, b.stalls = trace.NewCursor(t), stallLogs{}
	b.indexer = newIndexer(t, b.cursor.Doc())
	b.index = b.indexer.index
}

// addEvents indexes the events of t that are new.
func (b *Builder) addEvents(t *trace.Trace) {
	b.trace = t
	b.cursor.Extend(t)
	for _, event := range t.Events[b.indexer.indexed:] {
		b.cursor.Seek(b.indexer.indexed)
		b.indexer.addEvent(event)
	}
	b.indexer.listNames()
}

// Scene animates the events after index from, up to and including index to. The index -1 is the
// initial state. If from equals to, the scene has no stages.
func (b *Builder) Scene(from, to int, show Show) Scene {
	scene, _ := b.animate(b.selection(from, to, show), false)
	return scene
}

// Beat is like Scene for continuous playback, in which one scene follows another without a pause for
// reading. It is quicker, and shows a wait in proportion to its length.
func (b *Builder) Beat(from, to int, show Show) Scene {
	scene, _ := b.animate(b.selection(from, to, show), true)
	return scene
}

// selection resolves a Show for a range of events, which it clamps to the trace.
func (b *Builder) selection(from, to int, show Show) *selection {
	to = max(-1, min(to, len(b.trace.Events)-1))
	s := &selection{index: b.index, wording: b.wording, from: max(-1, min(from, to)), to: to, show: show}
	end := b.readEnding(b.stateAt(s.to))
	s.resolve(b.stateAt(s.from), end)
	return s
}

// animate plans, draws and schedules a selection. It also returns the draft behind the scene.
func (b *Builder) animate(s *selection, isContinuous bool) (scene Scene, d *draft) {
	if planner := newPlanner(s); isContinuous {
		d = b.draw(s, planner.plan(brief), isContinuous)
		scene = d.schedule(briskPace)
	} else {
		d = b.draw(s, planner.plan(detailed), isContinuous)
		scene = d.fit(hurriedPace)
		if scene.DurationMS > MaxDurationMS { // show less of what the author did not ask for
			d = b.draw(s, planner.plan(brief), isContinuous)
			scene = d.fit(briskPace)
		}
	}
	d.addMessages(&scene, b.stateAt(s.to))
	d.addFlows(&scene)

	if s.hides("elapsed-time") {
		scene.OmitElapsedTime()
	}
	scene.Subjects = resolveSubjects(s.show.Subjects, scene.ids())
	scene.Description = s.describe(scene)
	if !isContinuous {
		scene.Moments = s.moments(scene)
	}
	if len(scene.Messages) == 0 && !s.isOpen() {
		scene.Legend = &Legend{s.format("legend.heartbeat"), s.format("legend.highWatermark")}
	}
	return scene, d
}

// stateAt returns the state after an event. The document is valid until the next call.
func (b *Builder) stateAt(event int) *trace.Document {
	b.cursor.Seek(event)
	return b.cursor.Doc()
}

// snapshot returns the cluster after an event. Like its document, it is valid until the next call of stateAt.
func (b *Builder) snapshot(s *selection, event int) *snapshot {
	return &snapshot{
		selection: s, event: event, nowMS: s.timeAt(event), doc: b.stateAt(event),
		availability: b.availability, stalls: b.stalls, values: itemValues{},
	}
}

// MarkNewRun captions a scene that starts over, and names the safeguards that are off at its last
// event. Otherwise the cluster would seem to have changed by itself since the previous scene.
func (b *Builder) MarkNewRun(scene *Scene, last int) {
	caption := b.format("caption.newRun")
	for _, name := range state.Guards.Names(b.stateAt(last)) {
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
