package scenario

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario/script"
)

// This file implements the script commands that select variations of Kafka's behavior.

// switchCommands are the script commands that toggle variations of Kafka's behavior: safeguards,
// bug fixes and iteration order.
var switchCommands = []command{
	{
		name:   "guard",
		params: []script.Param{nameAmong(env.Guards()), switchParam},
		dotted: true,
		help:   "Toggles a safeguard that Kafka 2.8.2 has. Guards are on by default.",
		run: func(r *Run, line *script.Line) error {
			return r.simulation.SetGuard(line.Text("NAME"), line.Int("on|off") == 1)
		},
	},
	{
		name:   "order",
		params: []script.Param{one("sorted|scala", script.Word)},
		help: "Sets the order in which brokers iterate over hash maps and sets, from their next " +
			"start: sorted, or as Scala's collections do.",
		run: (*Run).setOrder,
	},
	{
		name:   "fix",
		params: []script.Param{nameAmong(env.Fixes()), switchParam},
		dotted: true,
		help:   "Toggles the fix for a known defect of Kafka 2.8.2. Fixes are off by default.",
		run: func(r *Run, line *script.Line) error {
			return r.simulation.SetFix(line.Text("NAME"), line.Int("on|off") == 1)
		},
	},
}

// nameAmong returns a NAME parameter that accepts only the given names.
func nameAmong(names []string) script.Param {
	param := nameParam
	param.Choices = names
	return param
}

// setOrder sets scope.order on every broker. It takes effect at each broker's next start.
func (r *Run) setOrder(line *script.Line) error {
	name := line.Text("sorted|scala")
	if _, err := kafka.ParseOrder(name); err != nil {
		return err
	}
	for _, id := range r.simulation.Brokers() {
		if err := r.simulation.SetBrokerProps(id, map[string]string{"scope.order": name}); err != nil {
			return err
		}
	}
	return nil
}
