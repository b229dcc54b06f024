package diagram

// This file lists what happens in a scene of the time view. Where a lane takes a new value, the site starts a bar and
// the terminal prints a sentence. The catalog has none for values that a call, a write or a decision already reports.

import (
	"slices"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// timedChanges merges the changes of a scene's lanes with its other changes, and gives each its time. The values
// from which the lanes start come first: all of them if the scene begins its run, or else those of its subjects.
func (b *Builder) timedChanges(s *selection, others []Change) []Change {
	p := b.planTime(s)
	b.findSpans(p)
	changes := slices.Concat(others, p.shutdownChanges(), s.epochChanges())
	var initial []Change
	for _, row := range p.rows {
		for _, lane := range keep(row.lanes, func(lane *laneSource) bool { return lane.sample != nil }) {
			changes = append(changes, p.laneChanges(row, lane)...)
			first := lane.at(s.from)
			if s.from < 0 || slices.Contains(s.show.Subjects, lane.ID) {
				initial = append(initial, p.sentence(row, lane, "initially."+first.key, first, 0)...)
			}
		}
	}
	sortChanges(changes)
	view := p.axis.view(p.timeAt(s.to), p.wording)
	for i, change := range changes {
		if atMS := p.timeAt(change.event); atMS >= view.ZeroMS {
			changes[i].Time = p.when(atMS, view)
		}
	}
	return slices.Concat(initial, changes)
}

// laneChanges lists the values of a lane that end or begin in the scene.
func (p *timePlan) laneChanges(row *rowSource, lane *laneSource) (changes []Change) {
	for i, next := range lane.spans {
		if i == 0 || next.event <= p.from {
			continue
		}
		ended := lane.spans[i-1]
		ended.event = next.event
		changes = append(changes, p.sentence(row, lane, "ends."+ended.key, ended, next.fromMS-ended.fromMS)...)
		// A record that is produced just before the scene ends is not known to be held up.
		if next.key != "waits" || i+1 < len(lane.spans) || p.timeAt(p.to)-next.fromMS >= lane.minMS {
			changes = append(changes, p.sentence(row, lane, "begins."+next.key, next, 0)...)
		}
	}
	return changes
}

// sentence returns the change that the catalog has for a value of a lane, if it has one.
func (p *timePlan) sentence(row *rowSource, lane *laneSource, key string, value span, lengthMS int64) []Change {
	if key = "change." + key; !p.text.Has(key) {
		return nil
	}
	text := p.text.Format(key, "name", lane.subject, "value", value.arg, "time", p.roughly(lengthMS))
	return []Change{{Actor: row.Title, Text: text, event: value.event}}
}

// shutdownChanges lists the brokers that are asked to stop. Their lanes change only when they exit, which is after
// what their shutdown causes.
func (p *timePlan) shutdownChanges() (changes []Change) {
	for _, broker := range keep(p.nodes, isBrokerID) {
		for _, event := range p.lifecycle[broker].between(p.from, p.to) {
			if events.Is[events.StopBroker](event.Data) {
				text := p.text.Format("change.shutsDown")
				changes = append(changes, Change{Actor: p.title(processID(broker)), Text: text, event: event.Index})
			}
		}
	}
	return changes
}

var anyControllerEpoch = state.Broker(state.Any).ControllerEpoch()

// epochChanges lists the brokers that learn of a new controller epoch, if the scene follows that epoch.
func (s *selection) epochChanges() (changes []Change) {
	if !s.followsSeenEpochs() {
		return nil
	}
	for _, event := range s.events() {
		for _, diff := range event.Diff {
			if epoch := plain(diff.After); anyControllerEpoch.Matches(diff.Path) && isControllerEpoch(epoch) {
				broker := processID(anyControllerEpoch.Keys(diff.Path)[0])
				text := s.text.Format("change.hearsEpoch", "epoch", epoch)
				changes = append(changes, Change{Actor: s.title(broker), Text: text, event: event.Index})
			}
		}
	}
	return changes
}
