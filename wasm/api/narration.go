package api

import (
	"fmt"

	"controllerscope/core/explain/checkpoint"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/narration"
	"controllerscope/core/explain/timeline"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// This file implements the API methods that present the current run as narrated steps ("narrate" and "why")
// and animated diagrams ("scene" and "beat").

// presentation is a trace in one language. It is kept between calls and follows the run as that grows and
// branches, because narrating and indexing read the whole trace.
type presentation struct {
	language string
	trace    *trace.Trace
	steps    *narration.Transcript
	scenes   *diagram.Builder
	timeline *timeline.Builder
	saved    checkpoint.List[func()] // each restores the trace and both builders
	indexed  int                     // the number of events that the builders have read, counting repeats
}

// extend adds the events that a run has gained.
func (p *presentation) extend(run *scenario.Run) {
	t := run.Trace()
	for len(p.trace.Events) < len(t.Events) {
		if count := len(p.trace.Events); count >= p.saved.Next() {
			saved, scenes, timeline := p.trace, p.scenes.Save(), p.timeline.Save()
			p.saved.Add(count, run.Doc(), func() { p.trace = saved; scenes(); timeline() })
		}
		next := t.Prefix(min(p.saved.Next(), len(t.Events)))
		p.trace, p.indexed = next, p.indexed+len(next.Events)-len(p.trace.Events)
		p.scenes.Extend(next)
		p.timeline.Extend(next)
	}
}

// rewind forgets the events that another run does not share, and reports whether that leaves anything.
func (p *presentation) rewind(t *trace.Trace) bool {
	shared := trace.SharedEvents(p.trace, t)
	restore, ok := p.saved.Rewind(shared)
	if !ok || shared == 0 {
		return false
	}
	restore()
	p.steps.Rewind(shared)
	return true
}

func (a *API) narrate(request narrateRequest) (any, error) {
	p, err := a.present(request.Language, request.From, request.From)
	if err != nil {
		return nil, err
	}
	var steps []narratedStep
	previous := request.From
	for _, step := range p.steps.Update(p.trace, request.From) {
		steps = append(steps, narratedStep{
			step, p.trace.TimeAt(step.MainEvent), p.timeline.Slot(previous, step.To),
			logReference().Logged(p.trace, step.From, step.To),
		})
		previous = step.To
	}
	return steps, nil
}

func (a *API) why(request whyRequest) (any, error) {
	text, err := a.catalog(request.Language)
	if err != nil {
		return nil, err
	}
	if a.current == nil {
		return nil, errNoRun
	}
	reasons, changed := narration.Reasons(a.current.Trace(), request.At, request.Sources, text)
	return whyResponse{changed, reasons}, nil
}

// minBeatMS is the shortest time for which a beat is shown. While nothing happens, the clock on the
// screen therefore runs at the speed of a real one.
const minBeatMS = 1000

func (a *API) beat(request beatRequest) (any, error) {
	p, err := a.present(request.Language, request.From, request.After)
	if err != nil {
		return nil, err
	}
	beat := narration.NextBeat(p.trace, p.steps.Update(p.trace, request.From), request.After, request.TimeMS)
	show := request.Show.Inherit(beat.Show)
	if show.Messages == nil {
		show.Messages = beat.Show.Messages
	}
	response := beatResponse{
		To: beat.To, TimeMS: p.trace.TimeAt(beat.To), SilenceMS: beat.SilenceMS,
		Scene: p.scenes.Beat(request.After, beat.To, show),
	}
	response.Scene.DurationMS = max(response.Scene.DurationMS, minBeatMS)
	if s := a.current.Simulation(); s != nil && beat.To == len(p.trace.Events)-1 {
		response.TimeMS = s.Now()
	}
	return response, nil
}

func (a *API) scene(request sceneRequest) (any, error) {
	p, err := a.present(request.Language, request.From, request.To)
	if err != nil {
		return nil, err
	}
	return p.scenes.Scene(request.From, request.To, request.Show), nil
}

// present returns the presentation of the current run, which must contain the given range of events.
func (a *API) present(language string, from, to int) (*presentation, error) {
	if a.presented == nil || a.presented.language != language {
		p, err := a.newPresentation(language)
		if err != nil {
			return nil, err
		}
		a.presented = p
	}
	p := a.presented
	p.extend(a.current)
	if count := len(p.trace.Events); from < -1 || from > to || to >= count {
		return nil, fmt.Errorf("invalid event range %d to %d; the run has %d events", from, to, count)
	}
	return p, nil
}

func (a *API) newPresentation(language string) (*presentation, error) {
	text, err := a.catalog(language)
	if err != nil {
		return nil, err
	}
	if a.current == nil {
		return nil, errNoRun
	}
	p := &presentation{language: language, trace: a.current.Trace().Prefix(0), steps: narration.NewTranscript(text)}
	p.scenes, p.timeline = diagram.NewBuilder(p.trace, text), timeline.NewBuilder(p.trace, text)
	p.scenes.ReadStalls(p.timeline)
	return p, nil
}
