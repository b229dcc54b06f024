package diagnosis

import (
	"slices"

	"controllerscope/core/kafka"
)

// This file warns against the obvious reactions to an incident that would make it worse.
//
// No warning depends on unclean.leader.election.enable. The value that counts is that of whichever broker
// is the controller at the time, and an operator can also request an unclean election.

// warnings returns the warnings of an incident. The result is never nil.
func (d *diagnoser) warnings(in *incident) []string {
	c, partitions := d.cluster, d.cluster.affected(in)
	warnings := []string{d.restartWarning(in)}
	if isProblem(in.symptoms[0]) || in.cause == reassignment {
		leaderless := c.affected(in, offline)
		warnings = append(warnings, d.diskWarnings(in)...)
		warnings = append(warnings,
			d.warningAbout("unclean", toStrings(filter(leaderless, c.wouldElectUncleanly))),
			d.warningAbout("partialCopy", toStrings(filter(leaderless, c.wouldElectPartialCopy))),
			d.warningAbout("cancel", toStrings(filter(partitions, c.onlyAddedInSync))),
			d.warningAbout("deletion", topicsOf(filter(partitions, c.awaitsDeletion))),
			d.suspectLeaderWarning(in))
	}
	return slices.DeleteFunc(warnings, func(warning string) bool { return warning == "" })
}

// warningAbout returns a warning about some topics or partitions, or "" if there are none.
func (d *diagnoser) warningAbout(key string, names []string) string {
	if len(names) == 0 {
		return ""
	}
	return d.text("warning."+key, "names", d.abbreviate(names))
}

// restartWarning covers the damaged znodes that a cluster survives until a restart or a failover.
func (d *diagnoser) restartWarning(in *incident) string {
	switch c := d.cluster; {
	case in.cause == missingTopicID:
		return d.text("warning.lostID")
	case in.cause == topicRemoved:
		return d.text("warning.removedTopic")
	case in.cause == topicIDDiffers:
		return d.warningAbout("newID", in.topics())
	case in.cause == followerLags:
		return d.warningAbout("newID", c.mayHaveNewID(c.affected(in)))
	case slices.Contains(failoverBlockers, in.cause) && c.controller != kafka.NoBroker:
		return d.text("warning.failover")
	}
	return ""
}

// lastInSyncWarning warns against stopping a broker that has the only complete copy of a replicated partition.
func (d *diagnoser) lastInSyncWarning() string {
	c, brokers := d.cluster, map[kafka.BrokerID]bool{}
	var names []string
	for _, p := range c.partitions {
		inSync := c.inSync(p)
		if c.hasEditedAssignment(p) {
			inSync = c.live(p.ISR) // they still have the records, whatever the assignment says
		}
		if len(inSync) == 1 && len(kafka.Without(p.Replicas, inSync)) > 0 && p.Leader != kafka.NoLeader {
			brokers[inSync[0]], names = true, append(names, p.String())
		}
	}
	if len(names) == 0 {
		return ""
	}
	all := d.list(toStrings(sortedKeys(brokers)), len(brokers)) // one that is left out might be stopped
	return d.text("warning.lastInSync", "count", len(brokers), "brokers", all, "names", d.abbreviate(names))
}

// suspectLeaderWarning warns against moving leaders to a broker that has lost all live followers of a partition,
// and so may be unreachable. It stays in the other leaders' ISRs for as long as its own connections work.
func (d *diagnoser) suspectLeaderWarning(in *incident) string {
	if in.cause != followerLags {
		return ""
	}
	c, leadsAlone, couldTakeOver := d.cluster, map[kafka.BrokerID]bool{}, map[kafka.BrokerID]bool{}
	for _, p := range c.affected(in) {
		leadsAlone[p.Leader] = leadsAlone[p.Leader] || slices.Equal(c.inSync(p), []kafka.BrokerID{p.Leader})
	}
	for _, p := range c.partitions {
		for _, id := range c.inSync(p) {
			if leadsAlone[id] && id != p.Leader {
				couldTakeOver[id] = true
			}
		}
	}
	if len(couldTakeOver) == 0 {
		return ""
	}
	return d.textAbout("warning.suspectLeader", sortedKeys(couldTakeOver))
}

// diskWarnings warns against replacing the disks of an incident's brokers. That affects all of their
// partitions, not only those of the incident.
func (d *diagnoser) diskWarnings(in *incident) []string {
	c := d.cluster
	warning, warned := d.emptyDiskWarning(in.brokers())
	warnings := []string{warning}
	failed := filter(in.brokers(), func(id kafka.BrokerID) bool { return !c.isLive(id) || in.cause == notElected })
	if others := kafka.Without(c.couldLeadEmpty(failed), warned); len(others) > 0 {
		warnings = append(warnings, d.textAbout("warning.emptyLeader", others))
	}
	if holders, names := c.mayHoldLastCopy(failed); len(holders) > 0 {
		warnings = append(warnings, d.textAbout("warning.lastCopy", holders, "names", d.abbreviate(names)))
	}
	return warnings
}

// couldLeadEmpty returns those of the brokers that could be elected leader after starting with an
// empty disk. Kafka never removes the last member of an ISR, and does not check its log.
func (c *cluster) couldLeadEmpty(brokers []kafka.BrokerID) []kafka.BrokerID {
	return filter(brokers, func(id kafka.BrokerID) bool { return c.unknownISRs || len(c.keptInISR(id)) > 0 })
}

// mayHoldLastCopy returns those of the brokers that are down and have an out-of-sync replica of a partition
// whose in-sync replicas may all be lost, and those partitions.
func (c *cluster) mayHoldLastCopy(brokers []kafka.BrokerID) (holders []kafka.BrokerID, names []string) {
	for _, p := range c.partitions {
		if !c.wouldElectUncleanly(p) {
			continue
		}
		for _, id := range c.dead(kafka.Without(p.Replicas, p.ISR)) {
			if slices.Contains(brokers, id) {
				holders, names = append(holders, id), append(names, p.String())
			}
		}
	}
	return slices.Sorted(slices.Values(distinct(holders))), distinct(names)
}

// keptInISR returns the partitions in whose ISR a broker is, or would remain, while it is down.
func (c *cluster) keptInISR(broker kafka.BrokerID) []*partition {
	if c.keptByBroker == nil {
		c.keptByBroker = map[kafka.BrokerID][]*partition{}
		for _, p := range c.partitions {
			for _, id := range p.Replicas {
				isMember := !p.hasState || slices.Contains(p.ISR, id) // any replica can become the first ISR
				if isMember && !c.isBeingDeleted(p) && (!c.isLive(id) || len(c.inSync(p)) == 1) {
					c.keptByBroker[id] = append(c.keptByBroker[id], p)
				}
			}
		}
	}
	return c.keptByBroker[broker]
}

// emptyDiskWarning returns a warning about those of the brokers that are the last in-sync replica of an
// offline partition that has another copy, or "" if none is.
func (d *diagnoser) emptyDiskWarning(brokers []kafka.BrokerID) (warning string, last []kafka.BrokerID) {
	c := d.cluster
	var names []string
	for _, id := range brokers {
		waiting := filter(c.keptInISR(id), func(p *partition) bool {
			return !c.isLive(p.Leader) && p.hasOtherCopy() && len(kafka.Without(c.inSync(p), []kafka.BrokerID{id})) == 0
		})
		if len(waiting) > 0 {
			last, names = append(last, id), append(names, toStrings(waiting)...)
		}
	}
	if len(last) == 0 {
		return "", nil
	}
	return d.textAbout("warning.emptyDisk", last, "names", d.abbreviate(distinct(names))), last
}

// hasOtherCopy reports whether records may survive the loss of one replica's disk.
func (p *partition) hasOtherCopy() bool { return p.hasState && len(p.Replicas) > 1 }

// wouldElectUncleanly reports whether a partition has an out-of-sync replica, but no in-sync one that is known
// to be usable. A live member of the ISR that the controller has passed over may have a failed disk.
func (c *cluster) wouldElectUncleanly(p *partition) bool {
	isUsable := c.isLive(p.Leader) || p.Leader != kafka.NoLeader && len(c.inSync(p)) > 0
	return p.hasState && !isUsable && !c.isBeingDeleted(p) && len(kafka.Without(p.Replicas, p.ISR)) > 0
}

// wouldElectPartialCopy reports whether an unclean election would prefer a replica that is still
// being added to an original one. It takes the first live replica, and a reassignment lists its
// target first (PartitionLeaderElectionAlgorithms.offlinePartitionLeaderElection).
func (c *cluster) wouldElectPartialCopy(p *partition) bool {
	candidates := kafka.Without(c.live(p.Replicas), p.ISR)
	return len(candidates) > 0 && p.IsAdding(candidates[0]) && len(kafka.Without(p.Origin(), p.ISR)) > 0
}

// onlyAddedInSync reports whether canceling the partition's reassignment would delete every replica
// in its ISR. Kafka does not check that (KafkaController.onPartitionReassignment).
func (c *cluster) onlyAddedInSync(p *partition) bool {
	return !c.isBeingDeleted(p) && len(p.ISR) > 0 && len(kafka.Without(p.ISR, p.Adding)) == 0
}

// awaitsDeletion reports whether a partition is marked for deletion but may still be in use. A deletion begins
// by taking every live replica out of the ISR, which leaves no leader.
func (c *cluster) awaitsDeletion(p *partition) bool {
	return c.isBeingDeleted(p) && p.Leader != kafka.NoLeader
}
