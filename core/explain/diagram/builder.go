// Package diagram turns a range of trace events into a [Scene] for the site's animated cluster diagram, given a
// [Show] that lists what to include. It decides what is drawn, how it is worded and when it moves; the site
// decides only where it goes.
//
// A [Builder] indexes a trace once, which recovers the messages that the processes exchanged (index*.go).
// It then makes each scene in four steps:
//
//  1. The selection resolves the Show to znodes, partitions, producers and messages (selection*.go).
//  2. The plan puts everything that happens in order, as a list of phases (plan*.go).
//  3. The draft has a frame for each phase (draft.go), drawn from a snapshot of the cluster (frame*.go, part*.go).
//  4. The schedule sets the times (schedule.go), and the arrows are attached to the frames (messages.go).
//
// A Show with rows asks for the [TimeView] instead of the cluster. It has the same selection and snapshots, and a
// simpler plan and schedule (time*.go).
//
// For a terminal, changes*.go list the same facts as text. Package motiontest checks the result against the trace.
//
// # Terms
//
//   - A transfer is one request, response or watch event. An arrow is a group of similar transfers that is drawn as
//     one [Message]. A [Flow] is a producer's record on its way. A movement is an arrow or a flow.
//   - A phase is a set of things that happen together. If its frame differs from the previous one, it becomes a
//     [Stage] of the scene.
//   - The controller is open if it is drawn as a large box with its five [Parts]. At most one is expanded.
//
// # The state of the cluster
//
// There is one state document, which a trace.Cursor updates in place. Only the Builder seeks that cursor.
// A selection and a plan have no document. A snapshot borrows the document, so whatever it needs from an earlier
// event is copied into a past before the snapshot is taken.
//
// # Adding to the picture
//
// For a new fact about a broker, add a case to snapshot.brokerField. For a new lane of the time view, write a function
// that samples its value, and call it from timePlan.newRows. A new kind of box needs:
//
//   - a type in scene.go, an entry of Show that asks for it (and check.go accepts), and text in the scene catalogs;
//   - a frame_*.go file that draws it, called from snapshot.frame or snapshot.node;
//   - an ID and an entry of Frame.elements in ids.go, a sentence in describe.go, and a line in text.go;
//   - a place among the candidates in bystanders.go and in the site's abridge.ts, if a phone may leave it out;
//   - a case in planner.minorChange, if it changes without a message and should get a frame for that;
//   - its layout in site/src/views/cluster, around a closed controller and around an open one.
package diagram

import (
	"controllerscope/core/explain/availability"
	"controllerscope/core/explain/stall"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

// Builder builds the scenes of one trace in one language. It is not safe for concurrent use.
type Builder struct {
	*index
	wording
	indexer      *indexer // adds events to the index
	cursor       *trace.Cursor
	availability *availability.History
	stalls       *stall.Log     // nil until a frame asks
	sharedStalls Stalls         // see ReadStalls
	moveCauses   map[int]string // by event
}

// NewBuilder returns a builder for t.
func NewBuilder(t *trace.Trace, text *locale.Catalog) *Builder {
	b := &Builder{wording: wording{text}, availability: availability.Measure(t)}
	b.reset(t)
	b.addEvents(t)
	return b
}

// Extend adds the events that have been appended to the builder's trace.
func (b *Builder) Extend(t *trace.Trace) {
	b.addEvents(t)
	b.availability.Extend(t)
}

// Slide continues in a trace.Window that has dropped its events. The builder must have seen them all. It forgets
// them too, except for how each node last started or exited, which the state does not record.
func (b *Builder) Slide(t *trace.Trace) {
	lifecycle := b.lifecycle
	b.reset(t)
	b.addEvents(t)
	for node, history := range lifecycle { // map order does not affect the result
		b.lifecycle[node] = eventLog{{Index: -1, Data: history[len(history)-1].Data}}
	}
	b.availability.Slide(t)
}

// reset forgets everything but the initial state of t.
func (b *Builder) reset(t *trace.Trace) {
	b.cursor, b.stalls, b.moveCauses = trace.NewCursor(t), nil, map[int]string{}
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
	return b.scene(b.selection(from, to, show), false)
}

// Beat is like Scene for continuous playback, in which one scene follows another without a pause for
// reading. It plays faster, and shows a wait in proportion to its length.
func (b *Builder) Beat(from, to int, show Show) Scene {
	return b.scene(b.selection(from, to, show), true)
}

func (b *Builder) scene(s *selection, isContinuous bool) Scene {
	if len(s.show.Rows) > 0 {
		return b.animateTime(s, isContinuous)
	}
	scene, _ := b.animate(s, isContinuous)
	return scene
}

// selection resolves a Show for a range of events, which it clamps to the trace.
func (b *Builder) selection(from, to int, show Show) *selection {
	to = max(-1, min(to, len(b.trace.Events)-1))
	s := &selection{index: b.index, wording: b.wording, from: max(-1, min(from, to)), to: to, show: show}
	end := b.readEndState(b.stateAt(s.to)) // before the document goes back to the start
	s.resolve(b.stateAt(s.from), end)
	return s
}

// animate plans, draws and schedules a selection. It also returns the draft, whose values Changes compares.
func (b *Builder) animate(s *selection, isContinuous bool) (scene Scene, d *draft) {
	planner := newPlanner(s)
	if isContinuous {
		d = b.draw(s, planner.newPlan(brief), isContinuous)
		scene = d.schedule(fastestPace)
	} else {
		d = b.draw(s, planner.newPlan(detailed), isContinuous)
		scene = d.fit(fastestDetailedPace)
		if scene.DurationMS > MaxDurationMS { // show less of what the author did not ask for
			d = b.draw(s, planner.newPlan(brief), isContinuous)
			scene = d.fit(fastestPace)
		}
	}
	arrows := d.addMessages(&scene, b.stateAt(s.to))
	d.addFlows(&scene, arrows)

	if s.hides("elapsed-time") {
		scene.OmitElapsedTime()
	}
	scene.Subjects = resolveSubjects(s.show.Subjects, scene.ids())
	scene.Description = s.describe(scene)
	if !isContinuous {
		scene.Moments, scene.Decision = s.moments(scene), s.decision()
	}
	if len(scene.Messages) == 0 && !s.isControllerOpen() { // otherwise there is no room
		scene.HeartbeatLabel = s.format("legend.heartbeat")
	}
	return scene, d
}

// stateAt returns the state after an event. The document is valid until the next call.
func (b *Builder) stateAt(event int) *trace.Document {
	b.cursor.Seek(event)
	return b.cursor.Doc()
}

// snapshot returns the cluster after an event. Like its document, it is valid until the next call of stateAt.
// Only a snapshot that draws a frame needs a past.
func (b *Builder) snapshot(s *selection, event int, past past) *snapshot {
	return &snapshot{
		selection: s, event: event, nowMS: s.timeAt(event), doc: b.stateAt(event), past: past,
		availability: b.availability, stall: b.stall, values: itemValues{},
	}
}
