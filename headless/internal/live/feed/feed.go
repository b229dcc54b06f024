// Package feed narrates a running cluster for the terminal log and the browser.
//
// A Feed follows a live.Recorder. It turns each burst of trace events into entries at once, diagrams
// included, so that readers only copy them and the events can be dropped. Readers pull entries by
// sequence number and cannot hold anything up.
package feed

import (
	"context"
	"fmt"
	"time"

	"controllerscope/core/locale"
	"controllerscope/core/trace"
	"controllerscope/headless/internal/live"
)

// Narrated events are dropped once there are minWindow of them and the cluster has settled, because
// the step that sums up an incident looks back at its events. At maxWindow they are dropped anyway.
const (
	minWindow = 2000
	maxWindow = 100_000
)

// Options selects what a feed produces.
type Options struct {
	Languages []string // "en", "zh" or both
	Scenes    bool     // whether entries have diagrams
}

// Feed is the narration of one cluster. Read may be called at any time, by any number of goroutines.
type Feed struct {
	scenes   bool
	editions map[string]*edition // by language
	started  time.Time
	window   trace.Window
}

var _ live.Follower = (*Feed)(nil)

// New returns a feed that has yet to be passed to live.Recorder.SetFollower.
func New(options Options) (*Feed, error) {
	f := &Feed{scenes: options.Scenes, editions: map[string]*edition{}}
	for _, language := range options.Languages {
		text, err := locale.Load(language)
		if err != nil {
			return nil, err
		}
		f.editions[language] = &edition{text: text, history: newHistory()}
	}
	return f, nil
}

// Read returns the entries whose sequence number is greater than after, waiting until there is one.
// If the reader has fallen behind, they start with the oldest that is still kept. Once the feed is
// closed and has no more entries, Read returns io.EOF.
func (f *Feed) Read(ctx context.Context, language string, after int) ([]Entry, error) {
	e := f.editions[language]
	if e == nil {
		return nil, fmt.Errorf("no narration in language %q", language)
	}
	return e.history.read(ctx, after)
}

// Close ends the feed. Anything that is recorded afterward is ignored.
func (f *Feed) Close() {
	for _, e := range f.editions {
		e.history.close()
	}
}

// Begin implements live.Follower.
func (f *Feed) Begin(header *trace.Trace, started time.Time) {
	f.window, f.started = trace.Window{Trace: header}, started
	for _, e := range f.editions {
		e.begin(header, f.scenes)
	}
}

// Append implements live.Follower.
func (f *Feed) Append(events []*trace.Event) {
	f.window.Append(events)
	full := len(f.window.Events) >= minWindow
	for _, e := range f.editions {
		e.narrate(f.window.Trace, f.started)
		full = full && e.narrator.Settled()
	}
	if full || len(f.window.Events) >= maxWindow {
		f.slide()
	}
}

func (f *Feed) slide() {
	f.window.Slide()
	for _, e := range f.editions {
		e.slide(f.window.Trace)
	}
}

// End implements live.Follower.
func (f *Feed) End() {
	f.window = trace.Window{}
	for _, e := range f.editions {
		e.narrator, e.scenes = nil, nil
	}
}

// Notify implements live.Follower.
func (f *Feed) Notify(notice live.Notice) {
	for _, e := range f.editions {
		e.notify(notice)
	}
}
