package diagram

// This file chooses the steady producers that a scene draws, and the partition whose logs it draws.

import (
	"slices"

	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// maxProducers is the number of producers that fit side by side.
const maxProducers = 3

// steadyProducer is a producer that keeps writing to one partition, as it is at the end of a scene.
type steadyProducer struct {
	name, partition string
	isRunning       bool
	partitionExists bool
}

func steadyProducers(doc *trace.Document) (producers []steadyProducer) {
	for _, name := range state.Producers.Names(doc) {
		if tp, isSteady := state.Producer(name).Partition().Lookup(doc); isSteady {
			_, exists := view.StoredState(doc, tp.String())
			producers = append(producers, steadyProducer{
				name: name, partition: tp.String(),
				isRunning: state.Producer(name).Running().Get(doc), partitionExists: exists,
			})
		}
	}
	return producers
}

// selectProducers selects the producers of the scene's partitions. They take the place of the
// statements about what a producer would see.
func (s *selection) selectProducers(all []steadyProducer) {
	relevant := keep(all, func(p steadyProducer) bool {
		// No scene can select a partition that does not exist, but its producer still has a story.
		return slices.Contains(s.partitions, p.partition) || slices.Contains(s.writePartitions, p.partition) ||
			!p.partitionExists && p.isRunning
	})
	if s.hides("producer") || len(relevant) == 0 {
		return
	}
	slices.SortFunc(relevant, func(a, b steadyProducer) int { return slices.Compare(s.interest(b), s.interest(a)) })
	s.logPartition = relevant[0].partition
	if slices.Contains(s.partitions, s.logPartition) && !slices.Contains(s.drawn, s.logPartition) {
		s.drawn = append(slices.Clone(s.drawn), s.logPartition)
	}
	named := namedOnly(s.writePartitions, s.show.Writes, maxWriteStatuses)
	s.writePartitions = keep(named, func(partition string) bool {
		return !slices.ContainsFunc(relevant, func(p steadyProducer) bool { return p.partition == partition })
	})
	drawn := relevant[:min(len(relevant), maxProducers)]
	slices.SortStableFunc(drawn, func(a, b steadyProducer) int { return s.startOrder(a) - s.startOrder(b) })
	s.topRow = drawn[0].partition
	for _, p := range drawn {
		s.producers = append(s.producers, p.name)
	}
}

// interest ranks a producer by how much the log of its partition has to show: the partition is in the
// scene, the producer is running, it has ever lost a record, and it is new. These rarely change, so the
// log stays in place from one beat to the next.
func (s *selection) interest(p steadyProducer) []int {
	return []int{
		pick(slices.Contains(s.partitions, p.partition), 1, 0),
		pick(p.isRunning, 1, 0),
		pick(len(s.records.fates[p.name].upTo(s.to)) > 0, 1, 0),
		s.startOrder(p),
	}
}

func (x *index) startOrder(p steadyProducer) int { return slices.Index(x.records.producers, p.name) }
