package diagram

// This file makes a scene of the time view. Each lane follows one thing through the trace, and finds the spans in
// which it stays the same (time_rows.go, time_notifications.go). The starts of those spans and the arrivals of the
// arrows (time_arrows.go) divide the scene into stages, with a wait wherever the axis can show one.

import (
	"cmp"
	"slices"
	"sort"
)

// Durations of the time view at full pace, in milliseconds.
const (
	wholeAxisMS = 6000 // for the present to cross the whole axis
	timeArrowMS = 700
)

// laneValue is what a lane shows for as long as it stays the same. The zero value is nothing.
type laneValue struct {
	key     string // of a text in the catalog, whose KEY.stop labels the change; see wording.texts
	arg     string
	style   string // as in a Bar
	emptyMS int64  // as in a Bar
}

// span is a time in which a lane has one value.
type span struct {
	laneValue
	event  int // the first at which it has that value
	fromMS int64
}

// laneSource follows one thing through a trace, and draws it as a Lane.
type laneSource struct {
	Lane // without contents; one without a Kind is not drawn, but its changes still get stages
	// subject is the znode or the broker that a lane of ZooKeeper or the controller is about.
	subject string
	// sample returns the value after an event. It is nil for a lane whose contents need no stage of their own.
	sample func(*snapshot) laneValue
	// minMS is the shortest span that is worth a bar.
	minMS int64
	// finish adds the contents other than the bars of the spans. It may be nil.
	finish func(*snapshot, *Lane)

	spans []span
}

// rowSource draws a Row.
type rowSource struct {
	Row    // without contents
	lanes  []*laneSource
	finish func(*snapshot, *Row) // adds the subtitle and the facts; may be nil
}

// timePlan is the order of a scene of the time view.
type timePlan struct {
	*selection
	axis   axis
	rows   []*rowSource
	arrows []*timeArrow
}

// timePhase is a planned stage. It is a wait, or else an arrow's arrival or a change with what follows at once.
type timePhase struct {
	event  int // the last that its frame shows
	nowMS  int64
	isWait bool
	arrow  *timeArrow
	label  string // for the bar that scrubs the scene
	rank   int    // of that label
}

func (b *Builder) planTime(s *selection) *timePlan {
	p := &timePlan{selection: s, axis: s.newAxis(b.stateAt(s.to))}
	p.rows = p.newRows()
	p.arrows = p.newArrows()
	return p
}

// animateTime is the counterpart of animate for a Show that has rows.
func (b *Builder) animateTime(s *selection, isContinuous bool) Scene {
	p := b.planTime(s)
	b.findSpans(p)

	earlier := past{logs: map[string]Log{}}
	start := b.snapshot(s, s.from, earlier)
	scene, phases := Scene{Start: p.frame(start)}, p.phases()
	earlier.startValues = start.values
	var frames []Frame
	for _, phase := range phases {
		now := b.snapshot(s, phase.event, earlier)
		now.nowMS = phase.nowMS
		frame := p.frame(now)
		frame.Time.IsWait, frames = phase.isWait, append(frames, frame)
	}
	for _, pace := range pick(isContinuous, []pace{fastestPace}, paces) {
		p.schedule(&scene, phases, frames, pace)
		if scene.DurationMS <= MaxDurationMS {
			break
		}
	}
	if isContinuous {
		scene.Moments = nil
	}
	scene.Subjects = resolveSubjects(s.show.Subjects, scene.ids())
	scene.Description = p.describeTime(scene.Still().Time)
	return scene
}

// findSpans samples every lane after every event that changes the state.
func (b *Builder) findSpans(p *timePlan) {
	// Bars show the whole run so far. A view of the notifications has none, and may be of a very long run.
	first := pick(p.axis.followsPresent, p.from, -1)
	lanes := keep(p.lanes(), func(lane *laneSource) bool { return lane.sample != nil })
	for event := first; event <= p.to; event++ {
		if event > first && len(p.trace.Events[event].Diff) == 0 && !p.isFinding(event) {
			continue
		}
		now := b.snapshot(p.selection, event, past{})
		for _, lane := range lanes {
			value := lane.sample(now)
			if event == first {
				lane.spans = []span{{value, event, min(now.nowMS, p.axis.zeroMS+p.axis.fromMS)}}
			} else {
				lane.add(span{value, event, now.nowMS})
			}
		}
	}
}

// add continues a lane with a span. If that cuts the previous one too short for a bar, it takes its place.
func (l *laneSource) add(next span) {
	last := l.spans[len(l.spans)-1]
	if next.laneValue == last.laneValue {
		return
	}
	if len(l.spans) > 1 && next.fromMS-last.fromMS < l.minMS {
		l.spans, next.fromMS = l.spans[:len(l.spans)-1], last.fromMS
	}
	if next.laneValue != l.spans[len(l.spans)-1].laneValue {
		l.spans = append(l.spans, next)
	}
}

// at returns the span that holds an event. For an event before the first sample, it returns the first span.
func (l *laneSource) at(event int) span {
	next := sort.Search(len(l.spans), func(i int) bool { return l.spans[i].event > event })
	return l.spans[max(0, next-1)]
}

func (p *timePlan) lanes() (lanes []*laneSource) {
	for _, row := range p.rows {
		lanes = append(lanes, row.lanes...)
	}
	return lanes
}

// phases returns the stages of the scene. A change joins the phase before it, unless the axis can tell them apart
// or a command lies between them.
func (p *timePlan) phases() (phases []timePhase) {
	nowMS, latest := p.timeAt(p.from), p.from
	for _, next := range p.changes() {
		isAtOnce := next.nowMS-nowMS < p.axis.resolutionMS() && len(p.commands.between(latest, next.event)) == 0
		if last := len(phases) - 1; last >= 0 && (isAtOnce && next.arrow == nil || next.event == latest) {
			phases[last].event, phases[last].nowMS = next.event, next.nowMS
			if next.rank < phases[last].rank {
				phases[last].label, phases[last].rank = next.label, next.rank
			}
		} else {
			phases = append(append(phases, p.waits(nowMS, next.nowMS, latest, next.event-1)...), next)
		}
		nowMS, latest = next.nowMS, next.event
	}
	phases = append(phases, p.waits(nowMS, p.timeAt(p.to), latest, p.to)...)
	if last := len(phases) - 1; last >= 0 {
		phases[last].event, phases[last].nowMS = p.to, p.timeAt(p.to)
	}
	return phases
}

// changes returns a phase for each arrow, each new span and each new mark in the scene, in order.
func (p *timePlan) changes() (changes []timePhase) {
	for _, a := range keep(p.arrows, func(a *timeArrow) bool { return a.event > p.from }) {
		changes = append(changes, timePhase{event: a.event, arrow: a, label: a.Text, rank: messageRank})
	}
	for _, row := range p.rows {
		for _, lane := range row.lanes {
			for _, span := range keep(lane.spans, func(s span) bool { return s.event > p.from }) {
				change := timePhase{event: span.event, rank: noRank}
				if key := "time." + span.key + ".stop"; p.has(key) {
					change.label = p.format(key, "name", row.Title, "value", span.arg)
					change.rank = pick(span.style == "changed" || span.style == "problem", decisionRank, changeRank)
				}
				changes = append(changes, change)
			}
		}
	}
	for _, event := range keep(p.events(), p.isMarked) {
		changes = append(changes, timePhase{event: event.Index, rank: noRank})
	}
	for i := range changes {
		changes[i].nowMS = p.timeAt(changes[i].event)
	}
	slices.SortStableFunc(changes, func(a, b timePhase) int { return cmp.Compare(a.event, b.event) })
	return changes
}

// waits returns the phases in which time passes between two events, if the axis can show that. Where the axis
// follows the present, there are several, so that the ages on the cards count up.
func (p *timePlan) waits(fromMS, toMS int64, first, last int) (phases []timePhase) {
	const maxCount = 8
	if toMS-fromMS < p.axis.resolutionMS() {
		return nil
	}
	count := pick(p.axis.followsPresent, max(1, min((toMS-fromMS)/minuteMS, maxCount)), 1)
	for i := range count {
		wait := timePhase{event: first, nowMS: fromMS + (toMS-fromMS)*(i+1)/count, isWait: true, rank: noRank}
		if i == count-1 {
			wait.event, wait.label, wait.rank = last, p.timeCaption(toMS-fromMS), routineRank
		}
		phases = append(phases, wait)
	}
	return phases
}

// frame draws the rows as they are at a snapshot, which is within the scene.
func (p *timePlan) frame(s *snapshot) Frame {
	view := p.axis.view(s.nowMS, p.wording)
	for _, source := range p.rows {
		row := source.Row
		for _, lane := range source.lanes {
			if lane.Kind != "" {
				row.Lanes = append(row.Lanes, lane.draw(s))
			}
		}
		if source.finish != nil {
			source.finish(s, &row)
		}
		view.Rows = append(view.Rows, row)
	}
	for _, a := range keep(p.arrows, func(a *timeArrow) bool { return a.event <= s.event }) {
		view.Arrows = append(view.Arrows, a.drawOn(view, s))
	}
	return Frame{Time: view}
}

func (l *laneSource) draw(s *snapshot) Lane {
	lane := l.Lane
	lane.Bars = l.bars(s)
	if l.finish != nil {
		l.finish(s, &lane)
	}
	return lane
}

// bars returns the spans so far that are long enough to draw.
func (l *laneSource) bars(s *snapshot) (bars []Bar) {
	spans := keep(l.spans, func(span span) bool { return span.event <= s.event })
	for i, span := range spans {
		bar := Bar{FromMS: span.fromMS, ToMS: s.nowMS, Style: span.style, EmptyMS: span.emptyMS}
		if bar.IsOngoing = i+1 == len(spans); !bar.IsOngoing {
			bar.ToMS = spans[i+1].fromMS
		}
		if span.style != "" && bar.ToMS-bar.FromMS >= l.minMS {
			bar.Texts = s.texts(span.key, "value", span.arg, "time", s.roughly(bar.ToMS-bar.FromMS))
			bar.Growing = s.texts(span.key + ".growing")
			bars = append(bars, bar)
		}
	}
	return bars
}

// texts returns the versions of a text of the time view, from the longest, or nil if there is none.
func (w wording) texts(key string, args ...any) (texts []string) {
	for _, suffix := range []string{"", ".short", ".shortest"} {
		if key := "time." + key + suffix; w.has(key) {
			texts = append(texts, w.format(key, args...))
		}
	}
	return texts
}

// roughly formats a duration as precisely as a bar can show it.
func (w wording) roughly(ms int64) string {
	if ms < 950 {
		return w.format("time.seconds", "value", "0."+plain(max(1, (ms+50)/100)))
	}
	return w.text.Duration((ms + 500) / secondMS * secondMS)
}

// schedule sets a scene's stages and moments. While a stage waits for its frame, the site moves the present or
// draws the arrow that the frame adds.
func (p *timePlan) schedule(scene *Scene, phases []timePhase, frames []Frame, pace pace) {
	scene.Stages = nil
	var moments []*rankedMoment
	previous, first, now := scene.Start, p.from+1, 0
	for i, phase := range phases {
		stage := Stage{StartMS: now, Frame: frames[i], First: first, Last: phase.event}
		beforeMS, afterMS := pick(i == 0, restMS, 0), restMS
		switch lengthMS := p.axis.toMS - p.axis.fromMS; {
		case phase.isWait:
			visibleMS := min(phase.nowMS, previous.Time.ToMS) - previous.Time.NowMS
			if p.axis.followsPresent {
				visibleMS = min(phase.nowMS-previous.Time.NowMS, lengthMS)
			}
			beforeMS, afterMS = int(max(visibleMS, p.axis.resolutionMS())*wholeAxisMS/lengthMS), 0
		case phase.arrow != nil:
			beforeMS = timeArrowMS
		}
		stage.AtMS = now + pace.scale(beforeMS)
		stage.MoveMS, stage.EndMS = stage.AtMS, stage.AtMS+pace.scale(afterMS)
		parts := changedParts(previous, stage.Frame)
		moment := Moment{StartMS: now, EndMS: stage.EndMS, Parts: parts, Stop: phase.label}
		scene.Stages, moments = append(scene.Stages, stage), append(moments, &rankedMoment{moment, phase.rank})
		previous, first, now = stage.Frame, phase.event+1, stage.EndMS
	}
	scene.DurationMS, scene.Moments = now, chooseStops(moments)
}

// Measure is a number that a scene's last frame shows, such as the records lost.
type Measure struct {
	Label string
	Value int
}

// Measures returns the numbers of a scene with a time view. They have the same labels for any run with the same rows.
func (s Scene) Measures() (measures []Measure) {
	for _, row := range s.Still().Time.Rows {
		for _, lane := range row.Lanes {
			measures = append(measures, lane.Measures...)
		}
	}
	return measures
}

// AddContrast adds the last row of another run's scene, which must have the same axis, to a scene of the time view.
// If title is "", the row keeps its own.
func (b *Builder) AddContrast(scene *Scene, other Scene, title string) {
	from := other.Still().Time
	row := from.Rows[len(from.Rows)-1]
	shiftMS := scene.Start.Time.ZeroMS - from.ZeroMS
	row = Row{ID: "contrast", Kind: "contrast", Title: cmp.Or(title, row.Title), Lanes: slices.Clone(row.Lanes)}
	for i := range row.Lanes {
		lane := &row.Lanes[i]
		lane.ID, lane.Measures = "contrast:"+lane.ID, nil
		lane.Bars, lane.Marks = slices.Clone(lane.Bars), slices.Clone(lane.Marks)
		for j := range lane.Bars {
			lane.Bars[j].FromMS += shiftMS
			lane.Bars[j].ToMS += shiftMS
		}
		for j := range lane.Marks {
			lane.Marks[j].AtMS += shiftMS
		}
	}
	scene.Start.Time.Rows = append(scene.Start.Time.Rows, row)
	for _, stage := range scene.Stages {
		stage.Frame.Time.Rows = append(stage.Frame.Time.Rows, row)
	}
	scene.Description = b.describeTime(scene.Still().Time)
}
