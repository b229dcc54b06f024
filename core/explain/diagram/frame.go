package diagram

// This file draws one frame. Each kind of box has its own frame_*.go file, and the open controller has parts.go.

import (
	"controllerscope/core/explain/availability"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// snapshot is the cluster after one event of a scene, from which it draws what the selection shows.
// It cannot look at the state after any other event: whatever it needs of that is in past.
type snapshot struct {
	*selection
	event int             // the index of the last event that has happened
	nowMS int64           // the virtual time, which is later than that event's at the end of a wait
	doc   *trace.Document // the state after that event, until the Builder takes another snapshot
	past  past

	availability *availability.History
	stalls       stallLogs

	values itemValues // filled in by withValue as the frame is drawn
}

// past is what a frame shows of earlier events. The Builder works it out before it takes the snapshot.
type past struct {
	opening itemValues     // of the first frame, so that a changed value can read "0 → 1"
	logs    map[string]Log // as last drawn, by replica ID, so that removed records can stay in sight

	// For the open controller:
	election *Table         // the latest election, as the controller saw it then
	listing  *listing       // the latest list of brokers or topics that it has read
	reasons  map[int]string // why each token has moved, by event
}

// frame draws everything but the panels and the caption, which the Builder adds.
func (s *snapshot) frame() Frame {
	frame := Frame{Writes: s.writeStatuses()}
	for _, name := range s.producers {
		frame.Producers = append(frame.Producers, s.producer(name))
	}
	if !s.hides("zookeeper") {
		frame.ZooKeeper = s.zooKeeper()
	}
	for _, name := range s.nodes {
		frame.Nodes = append(frame.Nodes, s.node(name))
	}
	if s.isOpen() {
		frame.Inside = s.inside()
	}
	return frame
}

// isUp reports whether a node's process is running.
func (s *snapshot) isUp(node string) bool { return view.IsUp(s.doc, node) }

// eventsSoFar returns the events of the scene that have happened.
func (s *snapshot) eventsSoFar() []*trace.Event { return s.eventsUpTo(s.event) }
