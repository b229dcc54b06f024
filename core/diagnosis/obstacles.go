package diagnosis

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
)

// This file lists what a dump hints at but a simulated copy lacks. The copy has sound disks, a perfect
// network and no records, so each of its replicas catches up at once. If an obstacle could change
// a result, the result is reported as uncertain. To find out whether a result needs a doubtful replica
// to catch up, the script runs a second time with that replica held back.

// obstacle is a reason that the real cluster may not do what its copy does. It is also a catalog key.
type obstacle string

const (
	// These may keep a replica from catching up.
	throttle        obstacle = "throttle"
	failedDisk      obstacle = "failedDisk"
	laggingFollower obstacle = "laggingFollower" // its disk, its fetcher or the network may be at fault
	unfinishedMove  obstacle = "unfinishedMove"
	newBrokerID     obstacle = "newBrokerID" // the broker may never return under its old ID

	// These may defeat a remedy in other ways.
	newTopicID        obstacle = "newTopicID"
	staleView         obstacle = "staleView"
	stalledController obstacle = "stalledController" // the copy's controller is freshly loaded
	missingController obstacle = "missingController" // nothing keeps the copy's brokers from electing one
)

// findSuspectBrokers notes the live brokers on which any replica may be in trouble. A dump does not
// show which replicas share a disk or a fetcher.
func (c *cluster) findSuspectBrokers() {
	for _, s := range c.symptoms {
		switch {
		case s.cause == notElected:
			c.suspectBrokers[s.broker] = failedDisk
		case s.cause != followerLags, c.suspectBrokers[s.broker] != "":
		case !c.suspectIDs[s.partition.Topic] && !c.throttles(c.partition(s.partition), s.broker):
			c.suspectBrokers[s.broker] = laggingFollower // nothing about the topic explains it
		}
	}
	for _, node := range c.tree.Children(zkdata.LogDirEventNotificationPath) {
		if id, ok, _ := zkdata.DecodeLogDirEvent("", node.Data); ok {
			c.suspectBrokers[id], c.reportedDisks = failedDisk, append(c.reportedDisks, id)
		}
	}
}

// deadInISR is the sign of a stalled controller that is not a finding of its own. A responsive controller
// removes a broker from the ISRs as soon as its session ends (KafkaController.onBrokerFailure).
const deadInISR = "deadInISR"

// stallSign returns what suggests that the controller is stalled, as a catalog key, or "".
func (c *cluster) stallSign() string {
	if c.controller == kafka.NoBroker {
		return ""
	}
	if undone := c.firstOf(undoneWork...); undone != nil {
		return "cause." + undone.name
	}
	if slices.ContainsFunc(c.partitions, func(p *partition) bool {
		return c.isLive(p.Leader) && !c.isBeingDeleted(p) && overlap(c.dead(p.Replicas), p.ISR)
	}) {
		return deadInISR
	}
	return ""
}

// needsController reports whether it takes a controller to change a partition from old to p, which is nil
// if the partition was deleted.
func needsController(old, p *partition) bool {
	return p == nil || p.LeaderEpoch != old.LeaderEpoch ||
		!sameBrokers(p.ISR, old.ISR) || !sameBrokers(p.Replicas, old.Replicas)
}

// catchUpObstacle returns what may keep a broker from catching up on p, or "". c is the dumped cluster,
// and p belongs to now, which may be a later state in which a script has changed the throttles.
func (c *cluster) catchUpObstacle(now *cluster, p *partition, id kafka.BrokerID) obstacle {
	switch dumped := c.partition(p.id); {
	case c.suspectBrokers[id] == failedDisk:
		return failedDisk
	case hasKey(c.successors, id) && now.isLive(id):
		return newBrokerID
	case now.throttles(p, id), c.newlyThrottled[p.id.Topic]:
		return throttle
	case dumped != nil && dumped.IsAdding(id) && now.throttles(dumped, id): // by a leader that the move removes
		return throttle
	case c.suspectBrokers[id] != "":
		return c.suspectBrokers[id]
	case dumped == nil, slices.Contains(dumped.ISR, id):
		return ""
	case dumped.IsAdding(id):
		return unfinishedMove
	case c.isLive(id) && c.isLive(dumped.Leader) && slices.Contains(dumped.Replicas, id):
		return laggingFollower
	}
	return ""
}

// lastingObstacle returns what may keep a replica that is out of sync in now from ever catching up, or "".
// The amount of data to copy is no such reason.
func (c *cluster) lastingObstacle(now *cluster, id kafka.TopicPartition) obstacle {
	if p := now.partition(id); p != nil {
		for _, broker := range kafka.Without(p.Replicas, p.ISR) {
			if reason := c.catchUpObstacle(now, p, broker); reason != "" && reason != unfinishedMove {
				return reason
			}
		}
	}
	return ""
}

// heldUpMoves returns the reassignments of now that may never finish, as stuck ones. Their brokers are
// all running, so the znodes alone show them as merely in progress.
func (c *cluster) heldUpMoves(now *cluster) (stuck []symptom) {
	for _, s := range now.symptoms {
		if s.kind == reassigning && c.lastingObstacle(now, s.partition) != "" {
			s.kind = stuckReassignment
			stuck = append(stuck, s)
		}
	}
	return stuck
}

// partitionObstacle returns what may keep a dumped partition from reacting as its copy does, whether or
// not its followers catch up, or "".
func (c *cluster) partitionObstacle(p *partition) obstacle {
	var needed []kafka.BrokerID
	switch {
	case c.suspectIDs[p.id.Topic]:
		return newTopicID
	case hasKey(c.disputes, p.id):
		return staleView
	case p.deleting:
		needed = p.Replicas
	case !c.isLive(p.Leader):
		needed = c.inSync(p) // loading the copy elects one of them
	}
	for _, id := range needed {
		if c.suspectBrokers[id] == failedDisk {
			return failedDisk
		}
	}
	return ""
}

// replica is a partition on one broker.
type replica struct {
	partition kafka.TopicPartition
	broker    kafka.BrokerID
}

// doubtedReplicas holds replicas that may not catch up, each with the reason.
type doubtedReplicas map[replica]obstacle

// doubtedCatchUps returns the replicas that joined an ISR between two states despite an obstacle.
func (c *cluster) doubtedCatchUps(previous, now *cluster) doubtedReplicas {
	return c.doubted(now, func(p *partition) []kafka.BrokerID {
		if old := previous.partition(p.id); old != nil && old.hasState {
			return kafka.Without(p.ISR, old.ISR)
		}
		return nil
	})
}

// doubted returns those of the candidates for each partition of now that have an obstacle.
func (c *cluster) doubted(now *cluster, candidates func(*partition) []kafka.BrokerID) doubtedReplicas {
	doubted := doubtedReplicas{}
	for _, p := range now.partitions {
		for _, id := range candidates(p) {
			if reason := c.catchUpObstacle(now, p, id); reason != "" {
				doubted[replica{p.id, id}] = reason
			}
		}
	}
	return doubted
}

// obstacles returns the distinct reasons, sorted.
func (doubted doubtedReplicas) obstacles() []obstacle {
	return slices.Compact(slices.Sorted(maps.Values(doubted)))
}

// where returns the replicas that keep accepts.
func (doubted doubtedReplicas) where(keep func(replica, obstacle) bool) doubtedReplicas {
	kept := maps.Clone(doubted)
	maps.DeleteFunc(kept, func(r replica, reason obstacle) bool { return !keep(r, reason) })
	return kept
}

// byBroker returns the partitions of each broker, sorted.
func (doubted doubtedReplicas) byBroker() map[kafka.BrokerID][]kafka.TopicPartition {
	partitions := map[kafka.BrokerID][]kafka.TopicPartition{}
	for r := range doubted {
		partitions[r.broker] = append(partitions[r.broker], r.partition)
	}
	for _, list := range partitions {
		slices.SortFunc(list, kafka.ComparePartitions)
	}
	return partitions
}

// setLagging suspends or resumes the fetching of those replicas whose brokers are running.
func (s *simulation) setLagging(replicas doubtedReplicas, on bool) {
	partitions := replicas.byBroker()
	for _, id := range sortedKeys(partitions) {
		if server := s.Simulation().Server(id); server != nil {
			server.Broker().SetLagging(partitions[id], on)
		}
	}
}

// advanceHoldingBack is like Advance, but keeps some replicas from catching up.
func (s *simulation) advanceHoldingBack(replicas doubtedReplicas) (more bool, err error) {
	s.setLagging(replicas, true)
	more, err = s.Advance()
	s.setLagging(replicas, true) // the command may have started a broker, which has yet to fetch
	return more, err
}
