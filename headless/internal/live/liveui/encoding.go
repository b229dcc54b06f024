package liveui

// This file encodes server-sent events.

import (
	"encoding/json"
	"fmt"
	"sync"

	"controllerscope/headless/internal/live/feed"
)

func encodeEvent(name string, value any) []byte {
	data, _ := json.Marshal(value) // The protocol's types always encode.
	return fmt.Appendf(nil, "event: %s\ndata: %s\n\n", name, data)
}

// stepEncoder encodes each step of one language once. Doing so for every viewer in a large class
// would take processor time from the controller.
type stepEncoder struct {
	run    string
	mu     sync.Mutex
	recent [feed.HistoryLimit]struct {
		sequence int
		event    []byte
	}
}

func (s *stepEncoder) encode(e feed.Entry) []byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	slot := &s.recent[e.Sequence%len(s.recent)]
	if slot.sequence != e.Sequence {
		step := Step{
			Sequence: e.Sequence, Time: e.Time.UnixMilli(), Title: e.Title, Problems: e.Problems, Text: e.Text,
			Command: e.Kind == "command", Scene: e.Scene, OpenScene: e.OpenScene, Log: e.Log,
		}
		slot.sequence = e.Sequence
		slot.event = fmt.Appendf(nil, "id: %s-%d\n%s", s.run, e.Sequence, encodeEvent("step", step))
	}
	return slot.event
}
