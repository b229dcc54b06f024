package diagnosis

import (
	"cmp"
	"path"
	"slices"

	"controllerscope/core/kafka"
)

// This file groups symptoms by their root cause.

// incident holds the symptoms of one root cause, worst first. It is reported as a Finding.
type incident struct {
	cause    *cause
	symptoms []symptom
}

// groupByCause returns the incidents, worst first.
func (c *cluster) groupByCause(symptoms []symptom) (incidents []*incident) {
	type key struct {
		cause  *cause
		outage kafka.BrokerID
	}
	outageOf, byKey := c.findOutages(symptoms), map[key]*incident{}
	for _, s := range worstFirst(symptoms) {
		key := key{cause: s.cause}
		if s.cause == brokerDown {
			key.outage = outageOf(s.broker)
		}
		if byKey[key] == nil {
			byKey[key] = &incident{cause: s.cause}
			incidents = append(incidents, byKey[key])
		}
		byKey[key].symptoms = append(byKey[key].symptoms, s)
	}
	return incidents
}

func worstFirst(symptoms []symptom) []symptom {
	return slices.SortedStableFunc(slices.Values(symptoms), func(a, b symptom) int {
		return cmp.Compare(a.kind, b.kind)
	})
}

// findOutages joins dead brokers that hold up the same partition or deletion, because neither can
// clear it alone, and those that may have come back under new IDs, which is one question. It returns a
// function from a broker to its group's representative (union-find).
func (c *cluster) findOutages(symptoms []symptom) (find func(kafka.BrokerID) kafka.BrokerID) {
	parents := map[kafka.BrokerID]kafka.BrokerID{}
	returned := sortedKeys(c.successors)
	for _, id := range returned {
		parents[id] = returned[0]
	}
	find = func(id kafka.BrokerID) kafka.BrokerID {
		if parent, ok := parents[id]; ok && parent != id {
			parents[id] = find(parent)
			return parents[id]
		}
		return id
	}
	blamed := map[kafka.TopicPartition]kafka.BrokerID{}
	for _, s := range symptoms {
		if s.cause != brokerDown {
			continue
		}
		if s.kind == stuckDeletion {
			s.partition.Partition = 0 // a topic is deleted as a whole
		}
		if other, ok := blamed[s.partition]; ok {
			parents[find(s.broker)] = find(other)
		}
		blamed[s.partition] = s.broker
	}
	return find
}

// brokers returns the brokers at fault, sorted.
func (in *incident) brokers() []kafka.BrokerID {
	ids := map[kafka.BrokerID]bool{}
	for _, s := range in.symptoms {
		ids[s.broker] = true
	}
	return kafka.Without(sortedKeys(ids), []kafka.BrokerID{kafka.NoBroker})
}

// commonBroker returns the broker that is either the follower or the leader of every replica that lags in an
// incident, unless there are several or none. A follower also drops out of the ISR if its leader hangs or is cut off.
func (c *cluster) commonBroker(in *incident) []kafka.BrokerID {
	if in.cause != followerLags {
		return nil
	}
	common := sortedKeys(c.brokers)
	for _, s := range in.symptoms {
		leader := c.partition(s.partition).Leader
		common = filter(common, func(id kafka.BrokerID) bool { return id == s.broker || id == leader })
	}
	if len(common) > 1 {
		return nil
	}
	return common
}

// znodes returns the paths of the znodes at fault.
func (in *incident) znodes() (paths []string) {
	for _, s := range in.symptoms {
		if s.znode != "" && s.znode != wholeCluster && !s.indirect {
			paths = append(paths, s.znode)
		}
	}
	return distinct(paths)
}

// topics returns the topics whose znodes are at fault.
func (in *incident) topics() (names []string) {
	for _, znode := range in.znodes() {
		names = append(names, path.Base(znode))
	}
	return names
}

// partitionIDs returns the partitions that have a symptom of one of the kinds, or of any kind if
// none is given.
func (in *incident) partitionIDs(kinds ...kind) (ids []kafka.TopicPartition) {
	for _, s := range in.symptoms {
		if s.znode == "" && (len(kinds) == 0 || slices.Contains(kinds, s.kind)) {
			ids = append(ids, s.partition)
		}
	}
	return distinct(ids)
}

// affected looks up the result of partitionIDs.
func (c *cluster) affected(in *incident, kinds ...kind) (partitions []*partition) {
	for _, id := range in.partitionIDs(kinds...) {
		partitions = append(partitions, c.partition(id))
	}
	return partitions
}

// condition is a symptom without its cause.
type condition struct {
	subject
	kind kind
}

// conditions is a set of conditions.
type conditions map[condition]bool

func conditionsOf(symptoms []symptom) conditions {
	set := conditions{}
	for _, s := range symptoms {
		set[condition{s.subject, s.kind}] = true
	}
	return set
}

// hasWorse reports whether the set has a worse form of the symptom: an offline partition is also
// below min ISR, and one below min ISR is also under-replicated.
func (set conditions) hasWorse(s symptom) bool {
	return s.kind == underReplicated && set[condition{s.subject, belowMinISR}] ||
		(s.kind == underReplicated || s.kind == belowMinISR) && set[condition{s.subject, offline}]
}

// lacks reports whether the set has the symptom neither as it is nor in a worse form.
func (set conditions) lacks(s symptom) bool {
	return !set[condition{s.subject, s.kind}] && !set.hasWorse(s)
}

// worstForms sorts symptoms, worst first, and drops those that another one implies.
func worstForms(symptoms []symptom) []symptom {
	return slices.DeleteFunc(worstFirst(symptoms), conditionsOf(symptoms).hasWorse)
}

// kindsOf returns the kinds of the symptoms, worst first.
func kindsOf(symptoms []symptom) (kinds []kind) {
	for _, s := range worstForms(symptoms) {
		kinds = append(kinds, s.kind)
	}
	return slices.Compact(kinds)
}

func isProblem(s symptom) bool { return s.kind <= unusableZnode }

func isUndecided(s symptom) bool { return s.kind.severity() == Undecided }
