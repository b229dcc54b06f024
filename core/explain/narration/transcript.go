package narration

// This file keeps the narration of a run that grows and branches, so that a new command does not cost as much as
// all the earlier ones together.

import (
	"slices"

	"controllerscope/core/explain/checkpoint"
	"controllerscope/core/kafka/events"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

// Transcript holds the steps of a run to which commands may be appended, or which may branch.
type Transcript struct {
	text *locale.Catalog
	full bool // whether explanations are repeated
	progress
	ending ending // of the last event
	// saved has checkpoints at the ends of episodes. It is nil if there will be only one update.
	saved *checkpoint.List[*progress]
	read  int
}

// progress is the narration up to some event.
type progress struct {
	narrator *Narrator
	steps    []Step `clone:"shadowcopy"` // without the provisional outcome
}

// ending is what can change in the last event of a trace, when a later command finds the cluster idle.
type ending struct {
	violations int
	quiet      bool
}

// NewTranscript returns an empty transcript.
func NewTranscript(text *locale.Catalog) *Transcript {
	return &Transcript{text: text, saved: new(checkpoint.List[*progress])}
}

// EventsRead returns the number of events that all updates have read, counting repeats. It measures their work.
func (s *Transcript) EventsRead() int { return s.read }

// Rewind prepares for a trace that has only its first n events in common with that of the last update.
func (s *Transcript) Rewind(n int) {
	// A checkpoint also depends on the next event, which has ended its episode.
	s.saved.Rewind(n - 1)
	if s.narrator != nil && s.narrator.position >= n {
		s.narrator = nil
	}
}

// Update returns the same steps as Narrate. The trace must begin with that of the previous call, or with as much
// of it as Rewind was told.
func (s *Transcript) Update(t *trace.Trace, from int) []Step {
	if !s.canResume(t, from) {
		s.restart(t, from)
	}
	n, start := s.narrator, s.narrator.position
	for s.saved != nil && n.position+1 < len(t.Events) {
		if n.position+1 >= s.saved.Next() {
			s.saved.Add(n.position+1, n.cluster.Document, checkpoint.Copy(&s.progress))
		}
		s.steps = append(s.steps, n.Advance(t.Prefix(n.nextEpisode(t, s.saved.Next())))...)
	}
	s.steps = append(s.steps, n.Advance(t)...)
	s.ending, s.read = endingAt(t, n.position), s.read+n.position-start
	steps := slices.Clone(s.steps)
	switch {
	case n.playing && n.position > steps[len(steps)-1].To && !n.hasUntoldEnd():
		now := n.State()
		now.Title = n.text.format("state.now")
		now.IsRepeat = steps[len(steps)-1].Kind == "outcome" && n.repeatsOutcome(now)
		steps = append(steps, now)
	case n.reported.event < n.position:
		steps = append(steps, n.outcome())
	}
	return steps
}

// restart goes back to the latest checkpoint, or else to the event with index from.
func (s *Transcript) restart(t *trace.Trace, from int) {
	if s.saved != nil {
		if saved, ok := s.saved.Rewind(len(t.Events)); ok && saved.steps[0].From == from {
			s.progress = *checkpoint.Copy(saved)
			return
		}
		s.saved.Rewind(-1)
	}
	s.narrator, s.read = New(t.Prefix(from+1), from, s.text), s.read+from+1
	if s.full {
		s.narrator.explained = nil
	}
	s.steps = []Step{s.narrator.State()}
}

// nextEpisode returns the first index from earliest on at which an episode of a simulation starts, or else the
// length of t.
func (n *Narrator) nextEpisode(t *trace.Trace, earliest int) int {
	playing := n.playing
	for i := n.position + 1; i < len(t.Events); i++ {
		event := t.Events[i]
		if i >= earliest && (event.IsCommand() || playing && t.Events[i-1].IsQuiet()) {
			return i
		}
		if event.IsCommand() {
			playing = is[events.Play](event)
		}
	}
	return len(t.Events)
}

// canResume reports whether the steps so far still hold. They do not if their last episode goes on.
func (s *Transcript) canResume(t *trace.Trace, from int) bool {
	if s.narrator == nil || s.steps[0].From != from {
		return false
	}
	last := s.narrator.position
	return endingAt(t, last) == s.ending && (last+1 == len(t.Events) || t.Events[last+1].IsCommand() ||
		s.narrator.playing && s.ending.quiet)
}

func endingAt(t *trace.Trace, event int) ending {
	if event < 0 {
		return ending{}
	}
	return ending{len(t.Events[event].Violations), t.Events[event].IsQuiet()}
}
