package diagram

// This file attaches a scene's messages and flows to the boxes that its frames contain, and numbers them.

import (
	"slices"
	"strconv"

	"controllerscope/core/kafka/request"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// addMessages gives a scheduled scene the messages for its arrows, and returns the arrow of each. end is the state
// at its end.
func (d *draft) addMessages(scene *Scene, end *trace.Document) (arrows []*arrow) {
	requests := map[*exchange]string{} // IDs
	for _, a := range d.arrows {
		message := d.message(a, scene.framesFrom(a.motion.Legs[0].StartMS), end)
		if len(message.To) == 0 {
			continue
		}
		message.ID = MessagePrefix + strconv.Itoa(len(scene.Messages)+1)
		if a.to == zooKeeperProcess {
			requests[a.exchange] = message.ID
		} else if message.Request = requests[a.exchange]; message.Request == "" && a.verb == "read" {
			message.Text = d.labeled(d.text.Format("part.zk.read", "count", 1), message.Text)
		}
		scene.Messages, arrows = append(scene.Messages, message), append(arrows, a)
		if message.Outcome == "pending" {
			for _, trip := range message.Trips {
				scene.InFlight = append(scene.InFlight, trip.Key)
			}
		}
	}
	d.addOperator(scene, d.arrows)
	return arrows
}

// addFlows gives a scheduled scene its flows, and numbers them along with its messages, which have these arrows.
func (d *draft) addFlows(scene *Scene, arrows []*arrow) {
	for _, f := range d.flows {
		f.Kept = !d.isContinuous && (f.Kind == "metadata" || f.Kind == "rejection")
		scene.Flows = append(scene.Flows, f.Flow)
	}
	numberArrivals(scene, arrows, d.flows)
	for i, f := range scene.Flows {
		if f.Number > 0 {
			scene.Flows[i].Text, scene.Flows[i].Kept = d.flowText(f), f.Kept || d.hasDetail("write-path")
		}
	}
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

func (s *selection) message(a *arrow, frames []Frame, end *trace.Document) Message {
	message := Message{Motion: a.motion, Kind: a.kind, Text: a.label, Outcome: s.outcome(a.transfer), Event: a.arrives}
	if message.Outcome == "pending" {
		key := pick(view.IsCutOff(end, a.from, a.to), "message.blocked", "message.pending")
		message.Text = s.format(key, "label", a.label)
	}
	if a.from == zooKeeperProcess || a.arrives == never {
		message.Event = max(a.sent, 0)
	}
	isElsewhere := func(t *transfer) bool { return s.drawnZnode(t.znode) != s.drawnZnode(a.znode) }
	if znode := s.drawnZnode(a.znode); znode != "" && !slices.ContainsFunc(a.batch, isElsewhere) {
		message.Znode = ZnodePrefix + znode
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
		message.Part = PartPrefix + part
		fromController = fromController || a.to == zooKeeperProcess
		toController = toController || a.from == zooKeeperProcess
		if a.client() == operatorProcess {
			fromController, toController = a.kind == "response", a.kind == "request"
		}
	}
	endpoint := func(process string, isController bool) string {
		if isController && (keepsEnds || process == s.openBroker || hasControllerBox(process, frames)) {
			return ControllerPrefix + process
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

// addOperator adds the operator to every frame if a message involves it. A client that only
// produces records is called the producer.
func (s *selection) addOperator(scene *Scene, arrows []*arrow) {
	title := "title.producer"
	for _, t := range arrows {
		if t.outside {
			title = "title.outside"
		} else if t.client() == operatorProcess && t.verb != request.ProduceAPI {
			title = "title.operator"
		}
	}
	for _, message := range scene.Messages {
		if message.From == OperatorID || message.To[0] == OperatorID {
			scene.Start.Operator = s.format(title)
		}
	}
	for i := range scene.Stages {
		scene.Stages[i].Frame.Operator = scene.Start.Operator
	}
}

func (m Motion) arrivalMS() int { return m.Legs[len(m.Legs)-1].EndMS }

// countedArrivals returns the time by which each arrow is numbered. A request that takes several arrows has one
// number, so it counts when it has reached its last receiver, and the responses to it count only after that.
func countedArrivals(arrows []*arrow) []int {
	times, requested := make([]int, len(arrows)), map[*exchange]int{}
	for i, a := range arrows {
		times[i] = a.motion.arrivalMS()
		for rest := a.rest; rest != nil; rest = rest.rest {
			if rest.label == a.label && slices.Contains(arrows, rest) {
				times[i] = max(times[i], rest.motion.arrivalMS())
			}
		}
		if ms, isResponse := requested[a.exchange]; isResponse {
			times[i] = max(times[i], ms+1)
		} else if a.isControl() {
			for _, t := range a.batch {
				requested[t.exchange] = times[i]
			}
		}
	}
	return times
}

// numberArrivals numbers the messages that arrive, the flows that are kept, and those of the last journey if
// that follows all messages.
func numberArrivals(scene *Scene, arrows []*arrow, flows []*flow) {
	var numbered []*Motion
	var times []int
	add := func(m *Motion, ms int) { numbered, times = append(numbered, m), append(times, ms) }
	latestMS := 0
	for i, ms := range countedArrivals(arrows) {
		if m := &scene.Messages[i]; m.Outcome != "pending" && m.Request == "" {
			add(&m.Motion, ms)
			latestMS = max(latestMS, m.arrivalMS())
		}
	}
	journey := 0
	for _, f := range flows {
		journey = max(journey, f.journey)
	}
	for i, f := range flows {
		if m := &scene.Flows[i].Motion; f.Kept || f.journey == journey && journey > 0 && m.arrivalMS() >= latestMS {
			add(m, m.arrivalMS())
		}
	}
	order := slices.Compact(slices.Sorted(slices.Values(times)))
	for i, m := range numbered {
		if len(order) > 1 {
			m.Number = slices.Index(order, times[i]) + 1
		}
	}
}
