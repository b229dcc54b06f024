package trace

// This file replaces values in a stream of events, which remains a valid trace.

// Rewriter replaces the values that events write. It must be given every event from the first one that it changes.
type Rewriter struct {
	// These have only the leaves that differ. A document's hash is a sum over its leaves, so that is enough to
	// correct it.
	original, rewritten *Document
}

// NewRewriter returns a rewriter that has not replaced anything yet.
func NewRewriter() *Rewriter { return &Rewriter{NewDocument(), NewDocument()} }

// Rewrite returns a copy of the next event in which each leaf is set to replace(diff) instead of diff.After. The
// function must return nil exactly if diff.After is nil.
func (r *Rewriter) Rewrite(event *Event, replace func(Diff) any) *Event {
	out := *event
	out.Diff = nil
	for _, diff := range event.Diff {
		before, after := diff.Before, replace(diff)
		if rewritten := r.rewritten.Get(diff.Path...); rewritten != nil {
			before = rewritten
			r.original.Set(nil, diff.Path...)
			r.rewritten.Set(nil, diff.Path...)
		}
		if !equal(after, diff.After) {
			r.original.Set(diff.After, diff.Path...)
			r.rewritten.Set(after, diff.Path...)
		}
		out.Diff = append(out.Diff, Diff{Path: diff.Path, Before: before, After: after})
	}
	out.Hash += r.rewritten.Hash() - r.original.Hash()
	return &out
}
