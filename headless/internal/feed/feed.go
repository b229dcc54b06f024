// Package feed narrates a running cluster for the terminal log and the browser.
package feed

import (
	"context"
	"fmt"
)

// Options selects what a feed produces.
type Options struct {
	Languages []string // "en", "zh" or both
	Scenes    bool     // whether entries have diagrams
}

// Feed is the narration of one cluster. It is safe for concurrent use.
type Feed struct {
	histories map[string]*history
}

// New starts a feed. Call Close to stop it.
func New(options Options) (*Feed, error) {
	f := &Feed{histories: map[string]*history{}}
	for _, language := range options.Languages {
		f.histories[language] = newHistory()
	}
	return f, nil
}

// Read returns the entries whose sequence number is greater than after, waiting until there is one.
// If the reader has fallen behind, they start with the oldest that is still kept. Once the feed is
// closed and has no more entries, Read returns io.EOF.
func (f *Feed) Read(ctx context.Context, language string, after int) ([]Entry, error) {
	h := f.histories[language]
	if h == nil {
		return nil, fmt.Errorf("no narration in language %q", language)
	}
	return h.read(ctx, after)
}

// Close narrates the remaining events and ends the feed.
func (f *Feed) Close() {
	for _, h := range f.histories {
		h.close()
	}
}
