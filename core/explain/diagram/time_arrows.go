package diagram

// This file turns the messages that a Show selects into the few arrows of the time view.

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/kafka/zkdata"
)

// timeArrow is a TimeArrow with the transfers that it stands for.
type timeArrow struct {
	TimeArrow
	event     int // at which the first of them arrives
	transfers []*transfer
}

// arrowRange returns the events whose messages a scene can draw. On a fixed axis, arrows stay from step to step as the
// bars do, so that is the whole run so far.
func (s *selection) arrowRange() *selection {
	if !s.show.HasFixedAxis() {
		return s
	}
	whole := *s
	whole.from = -1
	return &whole
}

// arrivals returns the selected transfers that arrive in the range.
func (s *selection) arrivals() []*transfer {
	return keep(s.wanted(s.candidates()), func(t *transfer) bool { return s.from < t.arrives && t.arrives <= s.to })
}

func (t *transfer) hasFailed() bool { return t.lost || t.failure != "" }

// checkArrows reports an entry of Show.Messages that the time view cannot draw.
func (p *timePlan) checkArrows() error {
	scope := p.arrowRange()
	wanted := scope.wanted(scope.candidates())
	for _, entry := range p.show.Messages {
		selector, _ := parseSelector(entry)
		isDrawn := false
		for _, t := range keep(wanted, selector.matches) {
			if t.hasFailed() && isNotification(t.znode) {
				continue // a purge that comes too late is noted in its broker's window
			}
			a, isArrow := p.arrowOf(t)
			if !isArrow && !t.hasFailed() {
				continue // the call's other half stands for it
			}
			if obstacle := p.obstacleTo(t, a); obstacle != "" {
				return fmt.Errorf("messages: the time view cannot draw %s from %s to %s: %s "+
					"(fix that, select fewer messages than %q, or show them in a step with \"rows: []\")",
					joinNonEmpty(" ", t.verb, t.znode), processID(t.from), processID(t.to), obstacle, entry)
			}
			isDrawn = true
		}
		if !isDrawn {
			return fmt.Errorf("messages: the time view cannot draw %q: it draws a read as its response, "+
				"and any other call as its request", entry)
		}
	}
	return nil
}

// obstacleTo tells a lesson's author why the arrow for a transfer cannot be drawn. It returns "" if it can.
func (p *timePlan) obstacleTo(t *transfer, a TimeArrow) string {
	atMS := a.AtMS - p.axis.zeroMS
	switch {
	case t.hasFailed():
		return "it is rejected or lost"
	case t.arrives > p.to:
		return "it has not arrived by the end of the step"
	case a.From == "":
		return "its sender has no row"
	case a.To[0] == "":
		return "its receiver has no row"
	case a.From == a.To[0]:
		return "the controller has no row apart from its broker's"
	case !p.axis.followsPresent && (atMS < p.axis.fromMS || atMS > p.axis.toMS):
		return fmt.Sprintf("it arrives at %d ms, outside the axis", atMS)
	}
	return ""
}

// newArrows returns the arrows of a scene in order of arrival. A call is one arrow, in the direction in which its
// data goes. The same message to several receivers, or twice within the axis's resolution, is also one, and so is a
// watch event with the read that follows at once.
func (p *timePlan) newArrows() (arrows []*timeArrow) {
	var burst []*timeArrow // the latest arrows, which are too close in time to tell apart
	for _, t := range p.arrowRange().arrivals() {
		next, ok := p.arrowOf(t)
		if !ok || p.obstacleTo(t, next) != "" {
			continue
		}
		if len(burst) > 0 && next.AtMS-burst[len(burst)-1].AtMS >= p.axis.resolutionMS() {
			burst = nil
		}
		if last := len(burst) - 1; last >= 0 && burst[last].prompts(t, next) {
			burst[last].Text = p.format("time.arrow.watchAndRead")
			burst[last].transfers = append(burst[last].transfers, t)
			continue
		}
		i := slices.IndexFunc(burst, func(a *timeArrow) bool { return a.From == next.From && a.Text == next.Text })
		if i < 0 {
			i, burst = len(burst), append(burst, &timeArrow{TimeArrow: next, event: t.arrives})
			arrows = append(arrows, burst[i])
		} else if !slices.Contains(burst[i].To, next.To[0]) {
			burst[i].To = append(burst[i].To, next.To[0])
		}
		burst[i].transfers = append(burst[i].transfers, t)
		for j, a := range burst {
			a.Number = pick(len(burst) > 1, j+1, 0)
		}
	}
	return arrows
}

// prompts reports whether the arrow is a watch event, and a transfer with the arrow next is the read that it leads to.
func (a *timeArrow) prompts(t *transfer, next TimeArrow) bool {
	return a.Style == "watch" && t.verb == "read" && t.znode == a.transfers[0].znode && slices.Equal(a.To, next.To)
}

// arrowOf returns the arrow for a transfer. It reports false if that is the other half of a call.
// An end that has no row is "".
func (p *timePlan) arrowOf(t *transfer) (a TimeArrow, ok bool) {
	a = TimeArrow{AtMS: p.timeAt(min(t.arrives, p.to)), Text: t.verb, Style: "request"}
	byController := t.isControl() || t.queuesEvent || t.owner != ""
	var to string
	switch {
	case t.verb == "watch":
		a.From, to, a.Style = p.laneOf(t), p.rowOf(t.to, byController), "watch"
		a.Text = p.format("time.arrow.watch")
	case t.verb == "read" && t.kind == "response":
		a.From, to = p.laneOf(t), p.rowOf(t.to, byController)
		isEmpty := t.operation == "children" && len(t.result.children) == 0
		a.Text = p.format(pick(isEmpty, "time.arrow.readsNothing", "time.arrow.reads"))
	case t.verb == "write" && t.kind == "request":
		a.From, to = p.rowOf(t.from, byController), p.laneOf(t)
		a.Text = p.format("time.arrow." + t.operation)
	case !t.usesZooKeeper() && t.kind == "request":
		a.From, to = p.rowOf(t.from, byController), p.rowOf(t.to, t.isForController())
	default:
		return a, false
	}
	if p.axis.followsPresent && a.Style != "watch" { // because the arrow crosses the rows of other brokers
		a.Text = p.format("time.arrow.by", "name", t.client(), "action", a.Text)
	}
	a.To = []string{to}
	return a, true
}

// rowOf returns the ID of the row of a process or of the controller in it, or "" if there is none.
func (p *timePlan) rowOf(process string, isController bool) string {
	for _, id := range []string{pick(isController, "controller", ""), processID(process)} {
		if slices.ContainsFunc(p.rows, func(row *rowSource) bool { return row.ID == id }) {
			return id
		}
	}
	return ""
}

// laneOf returns the ID of the lane or the card that a ZooKeeper call is about, or "" if there is none.
func (p *timePlan) laneOf(t *transfer) string {
	if p.axis.followsPresent && t.verb == "write" && isNotification(t.znode) {
		return ZnodePrefix + t.znode
	}
	if p.axis.followsPresent && strings.HasPrefix(t.znode+"/", zkdata.ConfigChangesPath+"/") {
		return ZnodePrefix + zkdata.ConfigChangesPath
	}
	for _, id := range []string{pick(t.verb == "watch", watchRow, ZnodePrefix) + t.znode, ZnodePrefix + t.znode} {
		if p.hasRow(id) {
			return id
		}
	}
	for _, znode := range p.rowsOf(ZnodePrefix) {
		if t.concerns(znode) {
			return ZnodePrefix + znode
		}
	}
	return ""
}

// drawOn returns the arrow as it is in a view. Where it leads to notifications, it ends at their cards.
func (a *timeArrow) drawOn(view *TimeView, s *snapshot) TimeArrow {
	drawn := a.TimeArrow
	if first := a.transfers[0]; first.verb != "write" || !isNotification(first.znode) {
		return drawn
	}
	drawn.To = nil
	cards := view.Rows[0].Lanes[len(view.Rows[0].Lanes)-1].Marks
	for _, t := range a.transfers {
		// A card that stands for several notifications has the ID of the newest.
		i := slices.IndexFunc(cards, func(card Mark) bool { return card.ID >= ZnodePrefix+t.znode })
		if i >= 0 && !slices.Contains(drawn.To, cards[i].ID) {
			drawn.To = append(drawn.To, cards[i].ID)
		}
		if n := s.notificationsByPath[t.znode]; n != nil && n.deleted <= s.event && s.isUnreadByAny(n) {
			drawn.Style = "problem"
		}
	}
	return drawn
}
