package sim

// This file has the limits that keep a simulation from running forever or exhausting memory.

import (
	"maps"

	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
)

// DefaultActionLimit is the number of actions after which a run loop gives up.
const DefaultActionLimit = 20_000_000

// ActionLimitError reports that a run needs more actions than its limit allows. That alone does not tell a long run
// from an endless one.
type ActionLimitError struct {
	Limit    int
	IsBusy   bool // whether the run was waiting for the simulation to become idle
	Estimate int  // of the actions needed, if the run has been given up before it reached the limit
}

func (e ActionLimitError) Error() string { return e.Text("en") }

// Text implements [locale.Translatable].
func (e ActionLimitError) Text(language string) string {
	switch {
	case e.Estimate > 0:
		return locale.NewMessage("sim.actionEstimate", "estimate", e.Estimate, "limit", e.Limit).Text(language)
	case e.IsBusy:
		return locale.NewMessage("sim.neverIdle", "limit", e.Limit).Text(language)
	}
	return locale.NewMessage("sim.actionLimit", "limit", e.Limit).Text(language)
}

// PartitionLimitError reports that a topic takes a run past Config.MaxPartitions.
type PartitionLimitError struct {
	Topic        string
	Total, Limit int
}

func (e PartitionLimitError) Error() string { return e.Text("en") }

// Text implements [locale.Translatable].
func (e PartitionLimitError) Text(language string) string {
	return locale.NewMessage("sim.partitionLimit",
		"topic", locale.Quoted(e.Topic), "total", e.Total, "limit", e.Limit).Text(language)
}

// PartitionBudget adds up the largest size that each topic has had. Deleting a topic frees nothing, because it
// remains in the trace.
type PartitionBudget struct {
	Limit int
	sizes map[string]int
	total int
}

// Size returns the most partitions that a topic has had.
func (b *PartitionBudget) Size(topic string) int { return b.sizes[topic] }

// Resize notes the number of a topic's partitions, unless that would exceed the limit.
func (b *PartitionBudget) Resize(topic string, size int) error {
	added := max(0, size-b.sizes[topic])
	if b.total+added > b.Limit {
		return PartitionLimitError{topic, b.total + added, b.Limit}
	}
	if b.sizes == nil {
		b.sizes = map[string]int{}
	}
	b.sizes[topic] += added
	b.total += added
	return nil
}

// PartitionBudget returns a copy of the simulation's budget, which is kept only under Config.MaxPartitions.
func (sim *Simulation) PartitionBudget() PartitionBudget {
	budget := sim.partitions
	budget.sizes = maps.Clone(budget.sizes)
	return budget
}

// limitPartitions stops the simulation if a topic's znode lists too many partitions. However a partition is made, it
// is written there first, and costs little until the controller reads it.
func (sim *Simulation) limitPartitions(topic string, data []byte) {
	if sim.partitions.Limit > 0 {
		assignment, _ := zkdata.DecodeTopic(topic, data) // the controller cannot read a corrupt one either
		sim.fail(sim.partitions.Resize(topic, len(assignment.Partitions)))
	}
}
