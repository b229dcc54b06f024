package diagram

// This file attaches a scene's messages to the boxes that its frames contain, and numbers them.

import (
	"path"
	"slices"
	"strconv"

	"controllerscope/core/kafka/request"
	"controllerscope/core/trace/view"
)

// addMessages gives each stage the messages for its arrows.
func (s *scope) addMessages(start Frame, stages []Stage, arrows [][]*arrow) {
	previous, count, number := start, 0, 0
	for i := range stages {
		stage := &stages[i]
		// A message is drawn while it travels, when it arrives, and in the still frame.
		frames := []Frame{previous, stage.Frame, stages[len(stages)-1].Frame}
		for _, a := range arrows[i] {
			if message := s.message(a, frames); len(message.To) > 0 {
				count++
				message.ID, message.Number = "message:"+strconv.Itoa(count), number+1
				stage.Messages = append(stage.Messages, message)
			}
		}
		if previous = stage.Frame; len(stage.Messages) > 0 {
			number++
		}
	}
	if number == 1 {
		for _, stage := range stages {
			for i := range stage.Messages {
				stage.Messages[i].Number = 0
			}
		}
	}
}

func (s *scope) message(a *arrow, frames []Frame) Message {
	message := Message{Kind: a.kind, Text: a.label, Outcome: s.outcome(a.transfer), Event: a.arrives}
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
	toController := a.client() != operatorProcess &&
		(a.verb == request.AlterIsrAPI || a.verb == request.ControlledShutdownAPI)
	if a.kind == "response" {
		fromController, toController = toController, fromController
	}
	message.From = endpoint(a.from, fromController, frames)
	for _, receiver := range a.receivers {
		if id := endpoint(receiver, toController, frames); id != message.From {
			message.To = append(message.To, id)
		}
	}
	return message
}

// endpoint returns the ID of a process or, if wanted and present in all frames, of its controller.
func endpoint(process string, controller bool, frames []Frame) string {
	id := processID(process)
	for _, frame := range frames {
		controller = controller && slices.ContainsFunc(frame.Nodes, func(node Node) bool {
			return node.ID == id && node.Controller != nil
		})
	}
	if controller {
		return "controller:" + process
	}
	return id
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

// addOperator adds the operator to every frame if a message involves it. A client that only
// produces records is called the producer.
func (s *scope) addOperator(scene *Scene) {
	title := "title.producer"
	for _, t := range s.selected() {
		if t.outside {
			title = "title.outside"
		} else if t.client() == operatorProcess && t.verb != request.ProduceAPI {
			title = "title.operator"
		}
	}
	for _, stage := range scene.Stages {
		for _, message := range stage.Messages {
			if message.From == "operator" || message.To[0] == "operator" {
				scene.Start.Operator = s.format(title)
			}
		}
	}
	for i := range scene.Stages {
		scene.Stages[i].Frame.Operator = scene.Start.Operator
	}
}

// drawnZnode returns a znode if the scene draws it, or else its parent if that is drawn, or else "".
func (s *scope) drawnZnode(znode string) string {
	for _, candidate := range []string{znode, path.Dir(znode)} {
		if slices.Contains(s.znodes, znodeSlot{path: candidate}) {
			return candidate
		}
	}
	return ""
}
