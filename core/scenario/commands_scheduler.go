package scenario

import (
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
)

// schedulerCommands are the script commands that override the order in which the simulation runs
// its pending actions, so that a script can reproduce a specific race or message loss.
var schedulerCommands = []command{
	{
		name:   "hold",
		params: []script.Param{targetParam},
		help: "Suspends a thread, a connection or a pending action. A bare broker ID means that " +
			"broker's controller thread.",
		run: onWord(targetParam, (*sim.Simulation).Hold),
	},
	{
		name:   "release",
		params: []script.Param{targetParam},
		help:   "Undoes hold or stage.",
		run:    onWord(targetParam, (*sim.Simulation).Release),
	},
	{
		name:   "stage",
		params: []script.Param{targetParam},
		help: "Like hold, but only sets the pace. The state does not show it, the narration does not mention it, " +
			"and the sandbox ends it before your next command.",
		run: onWord(targetParam, (*sim.Simulation).Stage),
	},
	{
		name: "unstage",
		help: "Releases everything that stage has suspended.",
		run: func(r *Run, _ *script.Line) error {
			r.simulation.Unstage()
			return nil
		},
	},
	{
		name:   "deliver",
		params: []script.Param{actionParam},
		help:   "Runs the given pending action next.",
		run:    onWord(actionParam, (*sim.Simulation).Deliver),
	},
	{
		name:   "drop",
		params: []script.Param{actionParam},
		help:   "Drops an in-flight request or ZooKeeper response.",
		run:    onWord(actionParam, (*sim.Simulation).DropAction),
	},
	{
		name:   "delay",
		params: []script.Param{actionParam, timeParam},
		help:   "Postpones a pending action.",
		run: func(r *Run, line *script.Line) error {
			return r.simulation.DelayAction(line.Text("ID"), line.Int("TIME"))
		},
	},
	{
		name:   "latency",
		params: []script.Param{brokerParam, one("ZK-TIME", script.Duration), one("NET-TIME", script.Duration)},
		help: "Adds ZK-TIME to each message between broker N and ZooKeeper, and NET-TIME to each Kafka request " +
			"and response that it sends or receives. Each is at most 20ms.",
		run: func(r *Run, line *script.Line) error {
			return r.simulation.SetLatency(brokerOf(line), line.Int("ZK-TIME"), line.Int("NET-TIME"))
		},
	},
	{
		name:   "duplicate",
		params: []script.Param{actionParam},
		help:   "Delivers an in-flight request twice.",
		run:    onWord(actionParam, (*sim.Simulation).DuplicateAction),
	},
}
