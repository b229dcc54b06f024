package diagram

// This file draws the state of the cluster at one event, and marks what the scene has changed.

import (
	"slices"
	"strings"
)

// valuePart is one part of an item's value, such as "leader 2".
type valuePart struct {
	// key names the template "value.KEY". If the value changes, the part reads "leader 2 → 0".
	// Without a key, the value is literal text that is simply replaced.
	key   string
	value string
}

func literal(text string) []valuePart { return []valuePart{{value: text}} }

// openingItem is an item as the scene's first frame shows it.
type openingItem struct {
	parts []valuePart
	note  string
}

// frame returns the state after an event. The time may be later than the event's. The first call
// must be for the start of the scene.
func (s *scope) frame(event int, nowMS int64) Frame {
	s.cursor.Seek(event)
	frame := Frame{Writes: s.writesAt(event, nowMS)}
	for _, name := range s.producers {
		frame.Producers = append(frame.Producers, s.producer(name, nowMS))
	}
	if !s.hides("zookeeper") {
		frame.ZooKeeper = s.zooKeeper()
	}
	for _, name := range s.nodes {
		frame.Nodes = append(frame.Nodes, s.node(name, nowMS))
	}
	frame.Panels = buildPanels(s.trace, s.cursor, s.from, nowMS, keep(s.nodes, isBrokerID), s.show, s.text)
	if s.isOpen() {
		frame.Inside = s.inside()
	}
	return frame
}

// withValue completes an item by comparing it with the first frame.
func (s *scope) withValue(item Item, parts []valuePart) Item {
	if s.cursor.Index() == s.from {
		s.opening[item.ID] = openingItem{parts, item.Note}
	}
	before := s.opening[item.ID]
	item.Value = s.joinParts(parts, before.parts)
	item.Changed = !slices.Equal(parts, before.parts) || item.Note != before.note
	return item
}

// joinParts formats a value, including the earlier value of each part that has changed.
func (b *Builder) joinParts(parts, before []valuePart) string {
	texts := make([]string, len(parts))
	for i, part := range parts {
		texts[i] = part.value
		if part.key == "" {
			continue
		}
		if i < len(before) && before[i].key == part.key && before[i].value != part.value {
			texts[i] = changeText(before[i].value, part.value)
		}
		texts[i] = b.format("value."+part.key, "value", texts[i])
	}
	return strings.Join(texts, separator)
}

// changeText formats a change. Lists get brackets, without which "2, 0 → 1, 0" would read as if 0
// had become 1.
func changeText(before, after string) string {
	const digits = "0123456789"
	hasNumbers := strings.ContainsAny(before, digits) && strings.ContainsAny(after, digits)
	if hasNumbers && strings.ContainsAny(before+after, ",、") && !strings.HasPrefix(after, "[") {
		return "[" + before + "] → [" + after + "]"
	}
	return before + " → " + after
}

// limitParts replaces the end of a long value with a count.
func (b *Builder) limitParts(parts []valuePart, limit int) []valuePart {
	switch {
	case len(parts) == 0:
		return literal(b.text.Format("value.none"))
	case len(parts) > limit:
		return append(parts[:limit-1], valuePart{value: b.format("more", "count", len(parts)-limit+1)})
	}
	return parts
}
