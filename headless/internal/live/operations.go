package live

// This file offers the sandbox's broker menu for a real-time cluster.

import (
	"slices"

	"controllerscope/core/scenario"
)

// Operations returns the everyday operations that apply now to the brokers of this process.
func (c *Cluster) Operations() []scenario.Operation {
	var operations []scenario.Operation
	for _, b := range c.Status() {
		operations = append(operations, scenario.BrokerOperations(b.ID, scenario.BrokerCondition{
			Running:      b.Running,
			Paused:       b.Paused,
			Started:      b.Running,
			HasSession:   b.Running,
			Disconnected: b.Cut,
		})...)
	}
	return slices.DeleteFunc(operations, func(o scenario.Operation) bool { return o.Advanced })
}
