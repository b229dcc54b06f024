package env

// Changes collects changes of the world document. After Clear its lists are used again: who gets
// them copies them.
type Changes struct {
	List  []Change
	words []string // of the paths
}

// path keeps a path until Clear.
func (c *Changes) path(words []string) Path {
	from := len(c.words)
	c.words = append(c.words, words...)
	return c.words[from:len(c.words):len(c.words)]
}

// Set says that the value at path is after from now on.
func (c *Changes) Set(after any, path ...string) {
	c.List = append(c.List, Change{c.path(path), after})
}

// Unset says that nothing is left at and below path.
func (c *Changes) Unset(path ...string) {
	c.List = append(c.List, Change{c.path(path), nil})
}

// Add takes over changes that somebody else spelt out.
func (c *Changes) Add(changes []Change) { c.List = append(c.List, changes...) }

// Clear begins anew.
func (c *Changes) Clear() { c.List, c.words = c.List[:0], c.words[:0] }

// TraceSink is where a journal's notes go; every Env is one.
type TraceSink interface {
	Tracing() bool
	Trace(TraceEvent)
}

// Tracer is how a station tells what it does: what changes a value of the world document calls Set
// or Unset, the next note carries these changes. Nothing may yield (ask ZooKeeper, wait, send)
// between a change and its note: the document would be behind the world. The lists of a note are
// the journal's own and used again after it.
type Tracer struct {
	Sink TraceSink
	Changes
	reads []Path
	args  []Field
}

// Enabled reports whether anything is recorded. Paths and values are built only if it is true.
func (j *Tracer) Enabled() bool { return j.Sink.Tracing() }

// Set is Changes.Set while anything is recorded.
func (j *Tracer) Set(after any, path ...string) {
	if j.Enabled() {
		j.Changes.Set(after, path...)
	}
}

// Unset is Changes.Unset while anything is recorded.
func (j *Tracer) Unset(path ...string) {
	if j.Enabled() {
		j.Changes.Unset(path...)
	}
}

// Pending reports whether there are changes that no note has carried yet.
func (j *Tracer) Pending() bool { return len(j.List) > 0 }

// Read says that the next note is about a decision that was made from what stands at path.
func (j *Tracer) Read(path ...string) { j.reads = append(j.reads, j.path(path)) }

// Emit records one thing that happened, with the changes made since the last note. reads are
// further facts that a decision was made from.
func (j *Tracer) Emit(kind Kind, entity, key string, ids IDs, reads []Path, args []Field) {
	if !j.Enabled() {
		return
	}
	for _, r := range reads {
		j.Read(r...)
	}
	j.args = append(j.args[:0], args...)
	j.Sink.Trace(TraceEvent{
		Kind:    kind,
		Entity:  entity,
		Msg:     key,
		Args:    j.args,
		Changes: j.List,
		Reads:   j.reads,
		IDs:     ids,
	})
	j.Clear()
	j.reads = j.reads[:0]
}
