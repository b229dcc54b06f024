package diagram

// This file plans a scene: what travels, and in which order things happen. Planning reads only the events
// and the index, never the state of the cluster, and sets no times.

import (
	"cmp"
	"slices"
)

// plan is the order of a scene.
type plan struct {
	arrows []*arrow // the requests, responses and watch events, in order of arrival
	flows  []*flow  // the records that the scene follows
	phases []*phase // each has one frame, after the start frame
	// firstPart is the part of the open controller that the start frame expands, or "".
	firstPart string
}

// planner makes the plans for one selection.
type planner struct {
	*selection
	causes *causes
	arrows []*arrow
}

func newPlanner(s *selection) *planner {
	transfers := s.selectTransfers()
	p := &planner{selection: s, causes: newCauses(s.events(), transfers)}
	p.arrows = p.merge(transfers)
	return p
}

// detail is how much a plan has that the step's author did not ask for.
type detail bool

const (
	detailed detail = true // it follows several records, and gives minor changes phases of their own
	brief    detail = false
)

// plan puts the ends of the arrows and flows, and the changes that no message causes, in order.
func (p *planner) plan(level detail) plan {
	flows, points := p.journeys(level == detailed)
	var movements []*movement
	for _, a := range p.arrows {
		if a.fetched > 0 && a.kind == "response" { // the arrow already stands for these records
			flows = keep(flows, func(f *flow) bool { return f.Kind != "fetch" || f.To != processID(a.to) })
		}
		movements = append(movements, p.arrowMovement(a))
	}
	for _, f := range flows {
		movements = append(movements, &f.movement)
	}
	for _, m := range movements {
		points = append(points, point{position: m.leaves, leaving: m})
		if m.arrives.event <= p.to {
			points = append(points, point{position: m.arrives, arriving: m})
		}
	}
	phases := p.sequence(append(points, p.localChanges(level == detailed)...))
	for _, phase := range phases {
		phase.batches = keep(phase.batches, func(f *flow) bool { return f.records >= minBatch })
		flows = append(flows, phase.batches...)
	}
	return plan{arrows: p.arrows, flows: flows, phases: phases, firstPart: p.followWork(phases)}
}

// followWork sets the part of the open controller that each phase expands. It is the one that the phase
// changes, or else one that a message reaches or leaves. It returns the first to act, on which the scene opens.
func (p *planner) followWork(phases []*phase) (first string) {
	if !p.isOpen() {
		return ""
	}
	current := ""
	for _, phase := range phases {
		var acting []string
		for _, event := range p.trace.Events[phase.first : phase.last+1] {
			part, _ := p.partChange(event)
			acting = append(acting, part)
		}
		for _, m := range slices.Concat(phase.arriving, phase.leaving) {
			acting = append(acting, m.part)
		}
		if acting = keep(acting, func(part string) bool { return slices.Contains(p.parts, part) }); len(acting) > 0 {
			current = cmp.Or(phase.change.part, acting[0])
		}
		first, phase.expanded = cmp.Or(first, current), current
	}
	first = cmp.Or(first, p.parts[0])
	for _, phase := range phases {
		phase.expanded = cmp.Or(phase.expanded, first)
	}
	return first
}
