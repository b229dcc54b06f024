package api

import (
	"fmt"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/narration"
	"controllerscope/core/explain/timeline"
	"controllerscope/core/trace"
)

// This file implements the API methods that present the current run as narrated steps ("narrate")
// and animated diagrams ("scene" and "beat").

// presentation is a trace in one language. It is kept between calls and grows with the run, because
// narrating and indexing read the whole trace.
type presentation struct {
	language string
	trace    *trace.Trace
	steps    *narration.Transcript
	scenes   *diagram.Builder
	timeline *timeline.Builder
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
	if a.current.EventCount() > len(p.trace.Events) {
		p.trace = a.current.Trace()
		p.scenes.Extend(p.trace)
		p.timeline.Extend(p.trace)
	}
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
	p := &presentation{language: language, trace: a.current.Trace(), steps: narration.NewTranscript(text)}
	p.scenes, p.timeline = diagram.NewBuilder(p.trace, text), timeline.NewBuilder(p.trace, text)
	return p, nil
}
