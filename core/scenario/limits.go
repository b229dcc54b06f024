package scenario

// This file enforces the limits in Options. Reaching one takes much time and memory, so a run that is bound to exceed
// it is refused as soon as that can be foreseen.

import (
	"errors"
	"math"
	"regexp"
	"slices"
	"strconv"

	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
)

// RecordedActionLimit is the default number of actions that one command may run while recording,
// which amounts to about 1 GB of trace events. A limit is needed because corrupt znodes can send
// controllers into an endless election loop, as they do in real Kafka.
const RecordedActionLimit = 400_000

// EventLimitError ends a run whose trace has grown beyond Options.MaxEvents, which is its value.
type EventLimitError int

func (e EventLimitError) Error() string { return e.Text("en") }

// Text implements [locale.Translatable].
func (e EventLimitError) Text(language string) string {
	return locale.NewMessage("command.eventLimit", "limit", int(e)).Text(language)
}

// isOverLimit reports whether err is about one of the limits.
func isOverLimit(err error) bool {
	return errors.As(err, new(sim.ActionLimitError)) || errors.As(err, new(sim.PartitionLimitError)) ||
		errors.As(err, new(EventLimitError))
}

// actionLimit returns the number of actions that one command may run. Zero selects the simulation's
// default.
func (r *Run) actionLimit() int {
	if r.options.MaxActions == 0 && r.recorder != nil {
		return RecordedActionLimit
	}
	return r.options.MaxActions
}

// checkLength returns an error if the run has exceeded MaxEvents or MaxTotalActions.
func (r *Run) checkLength() error {
	if limit := r.options.MaxEvents; limit > 0 && r.EventCount() > limit {
		return EventLimitError(limit)
	}
	if limit := r.options.MaxTotalActions; limit > 0 && r.simulation.ActionCount() > limit {
		return sim.ActionLimitError{Limit: limit, IsBusy: r.simulation.Busy()}
	}
	return nil
}

const (
	// sampleActions is how many actions a forecast takes to measure their rate.
	sampleActions = 20_000
	// maxBusyActions is how many of them may leave the simulation busy, as a periodic task does for a moment.
	maxBusyActions = sampleActions / 20
)

// forecast estimates the actions that a run needs to reach a given time. It measures their rate only while the
// simulation is idle, since the periodic tasks, retries and steady producers that remain then keep their pace.
type forecast struct {
	simulation *sim.Simulation
	endMS      int64
	limit      int
	err        error

	sampleStart   int // action count
	sampleStartMS int64
	busyActions   int
}

// forecastFor returns the forecast for a line that runs the clock for a fixed time. Consecutive ones share it.
func (r *Run) forecastFor(line *script.Line) *forecast {
	if r.forecast == nil || r.simulation.Now() >= r.forecast.endMS {
		endMS := r.simulation.Now() + line.Int("TIME") - r.elapsedMS()
		for _, next := range r.remaining {
			if !AdvancesTime(next) || next.Expr != nil || next.Int("TIME") <= 0 {
				break
			}
			endMS += next.Int("TIME")
		}
		r.forecast = &forecast{simulation: r.simulation, endMS: endMS, limit: r.options.MaxTotalActions}
		r.forecast.startSample()
	}
	return r.forecast
}

func (f *forecast) startSample() {
	f.sampleStart, f.sampleStartMS, f.busyActions = f.simulation.ActionCount(), f.simulation.Now(), 0
}

// exceedsLimit reports whether the limit is clearly too low, and then sets f.err. Call it between any two actions.
func (f *forecast) exceedsLimit() bool {
	count, now := f.simulation.ActionCount(), f.simulation.Now()
	switch {
	case f.limit == 0:
	case f.simulation.Busy():
		f.busyActions++
		if f.busyActions > maxBusyActions {
			f.startSample()
		}
	case count-f.sampleStart >= sampleActions && now > f.sampleStartMS:
		remaining := float64(count-f.sampleStart) * float64(f.endMS-now) / float64(now-f.sampleStartMS)
		estimate := min(float64(count)+remaining, math.MaxInt/2)
		if estimate > 1.1*float64(f.limit) { // a close call is left to the limit itself
			f.err = sim.ActionLimitError{Limit: f.limit, Estimate: int(estimate) / 1000 * 1000}
		}
		f.startSample()
	}
	return f.err != nil
}

var (
	topicOption    = regexp.MustCompile(`--topic[= ](\S+)`)
	topicZnodeData = regexp.MustCompile(zkdata.TopicsPath + `/([^/\s]+)\s+'?(\{.*\})`)
)

// checkPartitions refuses lines that ask for more than Options.MaxPartitions, before any of them has run. What their
// text does not show, such as the topics that a pattern matches, is left to the simulation's own check.
func (r *Run) checkPartitions(lines []*script.Line) error {
	budget := sim.PartitionBudget{Limit: r.options.MaxPartitions}
	if budget.Limit == 0 {
		return nil
	} else if r.simulation != nil {
		budget = r.simulation.PartitionBudget()
	}
	defaultSize, _ := strconv.Atoi(r.inputs.Props["num.partitions"])
	for _, line := range lines {
		topic, size := line.Text("T"), min(RequestedPartitions(line), math.MaxInt32)
		switch line.Command {
		case "topic create":
		case "topic add-partitions":
			size += budget.Size(topic)
		case "kafka-topics":
			if match := topicOption.FindStringSubmatch(line.String()); match != nil {
				topic = match[1]
			}
			if size == 0 && slices.Contains(line.Shell.Args, "--create") {
				size = defaultSize
			}
		case "cluster":
			defaultSize = size
			continue
		default:
			match := topicZnodeData.FindStringSubmatch(line.String())
			if match == nil {
				continue
			}
			assignment, _ := zkdata.DecodeTopic(match[1], []byte(match[2]))
			topic, size = match[1], len(assignment.Partitions)
		}
		if err := budget.Resize(topic, size); err != nil {
			return withPosition(line, err)
		}
	}
	return nil
}
