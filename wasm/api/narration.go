package api

import (
	"fmt"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/narration"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

// This file implements the API methods that present a run or a trace file ("open") as narrated
// steps ("narrate") and animated diagrams ("scene").

// presentation is a trace in one language. It is kept between calls and grows with the run, because
// narrating and indexing read the whole trace.
type presentation struct {
	source sourceRequest
	trace  *trace.Trace
	steps  *narration.Transcript
	scenes *diagram.Builder
}

func (a *API) open(request openRequest) (any, error) {
	file, err := trace.Read("trace", []byte(request.Text))
	if err != nil {
		return nil, err
	}
	a.file, a.presented = file, nil
	return struct{}{}, nil
}

func (a *API) narrate(request narrateRequest) (any, error) {
	p, err := a.present(request.sourceRequest, request.From, request.From)
	if err != nil {
		return nil, err
	}
	return p.steps.Update(p.trace, request.From), nil
}

func (a *API) scene(request sceneRequest) (any, error) {
	p, err := a.present(request.sourceRequest, request.From, request.To)
	if err != nil {
		return nil, err
	}
	return p.scenes.Scene(request.From, request.To, request.Show), nil
}

// present returns the presentation of source, which must contain the given range of events.
func (a *API) present(source sourceRequest, from, to int) (*presentation, error) {
	if a.presented == nil || a.presented.source != source {
		p, err := a.newPresentation(source)
		if err != nil {
			return nil, err
		}
		a.presented = p
	}
	p := a.presented
	if !source.File && a.current.EventCount() > len(p.trace.Events) {
		p.trace = a.current.Trace()
		p.scenes.Extend(p.trace)
	}
	if count := len(p.trace.Events); from < -1 || from > to || to >= count {
		return nil, fmt.Errorf("invalid event range %d to %d; the run has %d events", from, to, count)
	}
	return p, nil
}

func (a *API) newPresentation(source sourceRequest) (*presentation, error) {
	text, err := locale.Load(source.Language)
	if err != nil {
		return nil, err
	}
	p := &presentation{source: source, steps: narration.NewTranscript(text)}
	switch {
	case source.File && a.file != nil:
		p.trace = a.file
	case !source.File && a.current != nil:
		p.trace = a.current.Trace()
	default:
		return nil, errNoRun
	}
	p.scenes = diagram.NewBuilder(p.trace, text)
	return p, nil
}
