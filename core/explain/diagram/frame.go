package diagram

// This file draws one frame. Each kind of box has its own frame_*.go file, and the open controller has parts.go.

import (
	"controllerscope/core/explain/availability"
	"controllerscope/core/explain/incident"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// snapshot is the cluster after one event of a scene, from which it draws what the selection shows. It can read
// any event through the index, but the state after only this one. What it needs of earlier states is in past.
type snapshot struct {
	*selection
	event int             // the index of the last event that has happened
	nowMS int64           // the virtual time, which is later than that event's at the end of a wait
	doc   *trace.Document // the state after that event, until the next call of Builder.stateAt
	past  past

	availability *availability.History
	stall        func(producer string, event int) incident.Link

	values itemValues // a second result of frame
}

// past is what a frame shows of earlier states.
type past struct {
	// startValues lets a changed value read "0 → 1". It is nil for the start frame.
	startValues itemValues
	// logs lets removed records stay in sight. Each frame updates it with the logs that it draws, by replica ID.
	logs map[string]Log

	// These are for the open controller.
	election    *Table              // the latest leader election, with the facts as they were then
	listing     *listing            // the latest list of brokers or topics that it has read
	moveReasons map[int]string      // why each state transition of a partition or replica happened, by event
	edgeLabels  map[string][]string // as in Machine.Labels
}

// frame draws everything but the caption.
func (s *snapshot) frame() Frame {
	frame := Frame{Writes: s.writeStatuses(), Panels: s.panels()}
	for _, name := range s.producers {
		frame.Producers = append(frame.Producers, s.producer(name))
	}
	if !s.hides("zookeeper") {
		frame.ZooKeeper = s.zooKeeper()
	}
	for _, name := range s.nodes {
		frame.Nodes = append(frame.Nodes, s.node(name))
	}
	if s.isControllerOpen() {
		frame.Inside = s.inside()
	}
	return frame
}

// isUp reports whether a node's process is running.
func (s *snapshot) isUp(node string) bool { return view.IsUp(s.doc, node) }

// eventsSoFar returns the events of the scene that have happened.
func (s *snapshot) eventsSoFar() []*trace.Event { return s.eventsUpTo(s.event) }
