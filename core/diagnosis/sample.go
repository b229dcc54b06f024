package diagnosis

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk/zktree"
)

// This file reduces a large cluster to a copy that is small enough to simulate in a browser.
//
// The controller decides about each partition from its replicas, ISR and topic config and from the
// live brokers, so partitions in the same situation react alike. The copy keeps one partition for
// every situation, healthy ones included, and all znodes that do not belong to a dropped partition.
// The exception is the automatic leader rebalance, which depends on ratios.

// maxUnsampled is the number of partitions up to which the whole cluster is simulated.
const maxUnsampled = 1000

// sample returns the cluster itself if it is small, and otherwise a reduced copy.
func (c *cluster) sample(incidents []*incident) *cluster {
	if len(c.partitions) <= maxUnsampled {
		return c
	}
	kept := c.representatives(incidents)
	var tree zktree.Tree
	for _, node := range c.tree {
		topic, number := splitTopicPath(node.Path)
		partitions, decoded := kept[topic]
		switch {
		case !decoded:
		case len(partitions) == 0, number != "" && partitions[number] == nil:
			continue
		case node.Path == zkdata.TopicPath(topic):
			original, _ := zkdata.DecodeTopic(topic, node.Data)
			assignments := map[int32]kafka.ReplicaAssignment{}
			for _, p := range partitions {
				assignments[p.id.Partition] = p.ReplicaAssignment
			}
			node.Data = zkdata.EncodeTopic(original.ID, assignments)
		}
		if node.Path == zkdata.ReassignPartitionsPath && c.firstOf(badPlan) == nil {
			entries, _ := zkdata.DecodePartitionReassignment(node.Data)
			node.Data = zkdata.EncodePartitionReassignment(filter(entries, func(e zkdata.PartitionReplicas) bool {
				return kept[e.Topic][fmt.Sprint(e.Partition)] != nil
			}))
		}
		tree = append(tree, node)
	}
	return readSample(tree, c.settings)
}

// representatives picks the partitions to keep, by topic and number. Every decoded topic has an entry.
func (c *cluster) representatives(incidents []*incident) map[string]map[string]*partition {
	faults := map[kafka.TopicPartition]string{}
	topicFaults := map[string][]string{}
	for i, in := range incidents {
		for _, s := range in.symptoms {
			if s.znode == "" {
				faults[s.partition] += fmt.Sprint(i, s.kind, ";")
				continue
			}
			topic, _ := splitTopicPath(s.znode)
			if s.cause == duplicateTopicID {
				topicFaults[topic] = append(topicFaults[topic], topic) // it takes both topics
			} else if !slices.Contains(topicFaults[topic], s.cause.name) {
				topicFaults[topic] = append(topicFaults[topic], s.cause.name)
			}
		}
	}
	kept, seen := map[string]map[string]*partition{}, map[string]bool{}
	for _, topic := range byTopic(c.partitions) {
		name := topic[0].id.Topic
		kept[name] = map[string]*partition{}
		for _, p := range topic {
			keys := []string{fmt.Sprint(faults[p.id], topicFaults[name], c.situation(p))}
			// The diagram points at the dead brokers, so each of them must appear in the copy.
			for _, id := range c.dead(p.Replicas) {
				keys = append(keys, faults[p.id]+id.String())
			}
			for _, key := range keys {
				if !seen[key] {
					seen[key], kept[name][fmt.Sprint(p.id.Partition)] = true, p
				}
			}
		}
		if topic[0].deleting && len(kept[name]) > 0 {
			c.keepDeletionBlockers(topic, kept[name])
		}
	}
	return kept
}

// keepDeletionBlockers adds a partition for each reason that the deletion of a whole topic waits.
func (c *cluster) keepDeletionBlockers(topic []*partition, kept map[string]*partition) {
	hasDeadReplica := func(p *partition) bool { return len(c.dead(p.Replicas)) > 0 }
	for _, blocks := range []func(*partition) bool{hasDeadReplica, (*partition).IsReassigning} {
		if i := slices.IndexFunc(topic, blocks); i >= 0 {
			kept[fmt.Sprint(topic[i].id.Partition)] = topic[i]
		}
	}
}

// situation describes everything about a partition that the controller acts on, except broker IDs.
// Only a sole in-sync replica is named, because restarting its broker takes the partition offline.
func (c *cluster) situation(p *partition) string {
	var roles []byte
	for _, id := range p.Replicas {
		for _, has := range []bool{
			c.isLive(id), id == p.Leader, slices.Contains(p.ISR, id), slices.Contains(p.Adding, id),
			slices.Contains(p.Removing, id),
		} {
			roles = strconv.AppendBool(roles, has)
		}
	}
	if inSync := c.inSync(p); len(inSync) == 1 {
		roles = append(roles, inSync[0].String()...)
	}
	minISR, _ := c.configuredMinISR(p)
	config := c.configs[topicConfigPath(p.id.Topic)]
	return fmt.Sprintln(string(roles), len(p.ISR), p.hasState, p.unknown, p.ControllerEpoch == c.highestEpoch,
		p.deleting, len(c.plan[p.id]), minISR, config[dynconfig.UncleanLeaderElection])
}

// splitTopicPath returns the topic and the partition that a znode belongs to. Either may be empty.
func splitTopicPath(znode string) (topic, number string) {
	for _, parent := range []string{zkdata.TopicsPath + "/", zkdata.DeleteTopicsPath + "/", "/config/topics/"} {
		if rest, ok := strings.CutPrefix(znode, parent); ok {
			topic, rest, _ = strings.Cut(rest, "/")
			_, rest, _ = strings.Cut(rest, "/")
			number, _, _ = strings.Cut(rest, "/")
		}
	}
	return topic, number
}

// within returns the part of an incident that a sample shows.
func (in *incident) within(sample *cluster) *incident {
	shown := conditionsOf(sample.symptoms)
	return &incident{in.cause, slices.DeleteFunc(slices.Clone(in.symptoms), shown.lacks)}
}

// readSample decodes a sample of a cluster, and lists its symptoms.
func readSample(tree zktree.Tree, original settings) *cluster {
	c := decodeCluster(tree, nil)
	c.settings = original
	c.checkPartitions()
	return c
}
