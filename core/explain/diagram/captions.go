package diagram

// This file words the outside causes in a scene: script commands and the passing of time.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// maxCaptions is the number of recent causes that a caption lists.
const maxCaptions = 3

// MarkNewRun captions a scene that starts over after event from, and names the safeguards that are
// off. Otherwise the cluster would seem to have changed by itself since the previous scene.
func (b *Builder) MarkNewRun(scene *Scene, from int) {
	b.cursor.Seek(from)
	caption := b.format("caption.newRun")
	for _, name := range state.Guards.Names(b.doc) {
		caption += separator + b.format("caption.SetGuard.false", "name", name)
	}
	scene.Start.Caption = caption
	for i := range scene.Stages {
		frame := &scene.Stages[i].Frame
		frame.Caption = joinNonEmpty(separator, caption, frame.Caption)
	}
}

// captioner accumulates the caption of a scene from frame to frame.
type captioner struct {
	*scope
	done    int // the last event that the entries cover
	entries []string

	// The last entry grows if the same thing happens again.
	lastKey   string
	brokers   []string
	elapsedMS int64
}

// at returns the caption after an event.
func (c *captioner) at(event int) string {
	for ; c.done < event; c.done++ {
		next := c.trace.Events[c.done+1]
		if key := c.captionKey(next); key != "" {
			c.addCommand(key, next)
		}
	}
	return strings.Join(c.entries[max(0, len(c.entries)-maxCaptions):], separator)
}

// pass records that time has passed.
func (c *captioner) pass(ms int64) {
	c.begin("caption.later", true)
	c.elapsedMS += ms
	key := pick(len(c.entries) > 0, "caption.then", "caption.later")
	c.entries = append(c.entries, c.format(key, "time", c.text.Duration(c.elapsedMS)))
}

// begin prepares for a new entry, which replaces the last one if it can include it.
func (c *captioner) begin(key string, cumulative bool) {
	if cumulative && key == c.lastKey {
		c.entries = c.entries[:len(c.entries)-1]
	} else {
		c.lastKey, c.brokers, c.elapsedMS = key, nil, 0
	}
}

func (c *captioner) addCommand(key string, event *trace.Event) {
	c.begin(key, c.has(key+".many"))
	subject, count := "", int64(0)
	switch e := event.Data.(type) {
	case events.StartBroker, events.KillBroker, events.CrashBroker:
		subject = lifecycleNode(e)
	case events.Hold, events.Release:
		_, subject = holdTarget(event.Entity)
	case events.AppendRecords:
		count = e.Records
	}
	if c.brokers = append(c.brokers, subject); len(c.brokers) > 1 {
		key += ".many"
	}
	args := []any{
		"brokers", c.list(c.brokers), "time", c.text.Duration(events.Duration(event.Data)),
		"target", subject, "count", count,
	}
	for _, arg := range events.Args(event.Data) {
		args = append(args, arg.Name, plain(arg.Value))
	}
	c.entries = slices.Compact(append(c.entries[max(0, len(c.entries)-maxCaptions):], c.format(key, args...)))
}

// captionKey returns the catalog key of an event's caption. It is "" for most events, including
// the commands that appear as messages.
func (s *scope) captionKey(event *trace.Event) string {
	if !event.IsCommand() {
		return ""
	}
	key := "caption." + event.Name()
	switch e := event.Data.(type) {
	case events.UseClient:
		key += "." + string(e.Action)
	case events.SetGuard:
		key += "." + plain(e.On)
	case events.SetFix:
		key += "." + plain(e.On)
	case events.SkewClock:
		if e.MS < 0 {
			key += ".behind"
		}
	case events.Hold, events.Release:
		kind, target := holdTarget(event.Entity)
		// Scripts also hold threads to line up a race, which is not part of the story.
		if kind == "controller" && !s.activeHolds[event.Index] || target == "" {
			return ""
		}
		key += "." + kind
	}
	if !s.has(key) {
		return ""
	}
	return key
}

// holdTarget splits the argument of a hold command into the kind of thing held and the broker that
// is affected: "0.controller" is ("controller", "0") and "net.0>2#3" is ("net", "2").
func holdTarget(what string) (kind, broker string) {
	first, rest, _ := strings.Cut(what, ".")
	if isBrokerID(first) {
		return rest, first
	}
	rest = rest[strings.IndexByte(rest, '>')+1:]
	return first, strings.TrimSuffix(rest, strings.TrimLeft(rest, "0123456789"))
}
