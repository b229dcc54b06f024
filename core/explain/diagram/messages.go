package diagram

// This file attaches a scene's messages to the boxes that its frames contain.

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/request"
	"controllerscope/core/trace/view"
)

// addMessages gives a scene the messages for its arrows.
func (s *scope) addMessages(scene *Scene, arrows []*arrow) {
	for _, a := range arrows {
		message := s.message(a, scene.framesFrom(a.motion.Legs[0].StartMS))
		if len(message.To) == 0 {
			continue
		}
		message.ID = "message:" + strconv.Itoa(len(scene.Messages)+1)
		scene.Messages = append(scene.Messages, message)
		if message.Outcome == "pending" {
			for _, trip := range message.Trips {
				scene.InFlight = append(scene.InFlight, trip.Key)
			}
		}
	}
	s.addOperator(scene, arrows)
}

// framesFrom returns the frames that are on the screen at a time and after it.
func (s Scene) framesFrom(ms int) []Frame {
	frames := []Frame{s.Start}
	for _, stage := range s.Stages {
		if stage.AtMS <= ms {
			frames = frames[:0]
		}
		frames = append(frames, stage.Frame)
	}
	return frames
}

func (s *scope) message(a *arrow, frames []Frame) Message {
	message := Message{Motion: a.motion, Kind: a.kind, Text: a.label, Outcome: s.outcome(a.transfer), Event: a.arrives}
	if message.Outcome == "pending" {
		s.cursor.Seek(s.to)
		key := pick(view.IsCutOff(s.doc, a.from, a.to), "message.blocked", "message.pending")
		message.Text = s.format(key, "label", a.label)
	}
	if a.from == zooKeeperProcess || a.arrives == never {
		message.Event = max(a.sent, 0)
	}
	isElsewhere := func(t *transfer) bool { return s.drawnZnode(t.znode) != s.drawnZnode(a.znode) }
	if znode := s.drawnZnode(a.znode); znode != "" && !slices.ContainsFunc(a.batch, isElsewhere) {
		message.Znode = "znode:" + znode
	}
	fromController := a.isControl()
	toController := a.client() != operatorProcess && a.isForController()
	if a.kind == "response" {
		fromController, toController = toController, fromController
	}
	// A message between a broker and its own controller has no other way to go, so once it has been drawn,
	// it keeps its ends even if the controller's box disappears.
	keepsEnds := s.isCarried(a.transfer) && slices.Equal(a.receivers, []string{a.from})
	if part := s.partOf(a.transfer); part != "" {
		message.Part = "part:" + part
		fromController = fromController || a.to == zooKeeperProcess
		toController = toController || a.from == zooKeeperProcess
		if a.client() == operatorProcess {
			fromController, toController = a.kind == "response", a.kind == "request"
		}
	}
	endpoint := func(process string, isController bool) string {
		if isController && (keepsEnds || process == s.host || hasControllerBox(process, frames)) {
			return "controller:" + process
		}
		return processID(process)
	}
	message.From = endpoint(a.from, fromController)
	for _, receiver := range a.receivers {
		if id := endpoint(receiver, toController); id != message.From {
			message.To = append(message.To, id)
		}
	}
	return message
}

// hasControllerBox reports whether all frames draw a controller in a process.
func hasControllerBox(process string, frames []Frame) bool {
	hasBox := func(node Node) bool { return node.ID == processID(process) && node.Controller != nil }
	return !slices.ContainsFunc(frames, func(frame Frame) bool { return !slices.ContainsFunc(frame.Nodes, hasBox) })
}

func processID(process string) string {
	switch {
	case process == zooKeeperProcess:
		return "zookeeper"
	case process == operatorProcess:
		return "operator"
	case isBrokerID(process):
		return "broker:" + process
	}
	return "client:" + process
}

func isProducerID(id string) bool { return strings.HasPrefix(id, "producer") }

// addOperator adds the operator to every frame if a message involves it. A client that only
// produces records is called the producer.
func (s *scope) addOperator(scene *Scene, arrows []*arrow) {
	title := "title.producer"
	for _, t := range arrows {
		if t.outside {
			title = "title.outside"
		} else if t.client() == operatorProcess && t.verb != request.ProduceAPI {
			title = "title.operator"
		}
	}
	for _, message := range scene.Messages {
		if message.From == "operator" || message.To[0] == "operator" {
			scene.Start.Operator = s.format(title)
		}
	}
	for i := range scene.Stages {
		scene.Stages[i].Frame.Operator = scene.Start.Operator
	}
}

// drawnZnode returns a znode if the scene draws it, or else its parent if that is drawn, or else "".
func (s *scope) drawnZnode(znode string) string {
	for _, slot := range s.znodes {
		if slot.isAll && matchPath(slot.path, znode) {
			return slot.path
		}
	}
	for _, candidate := range []string{znode, path.Dir(znode)} {
		if slices.Contains(s.znodes, znodeSlot{path: candidate}) {
			return candidate
		}
	}
	return ""
}
