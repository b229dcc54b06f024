package diagnosis

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
)

// This file chooses the remedies for each root cause.

// lossyRemedies are the kinds of remedy that can lose messages.
var lossyRemedies = []string{"electUnclean", "replaceEmpty", "resetConfig", "removeConfig"}

var throttleKeys = []string{"leader.replication.throttled.replicas", "follower.replication.throttled.replicas"}

// proposal is a remedy before it is put into words. Without steps, it does not apply.
type proposal struct {
	kind  string
	steps []step
}

func (d *diagnoser) remedies(in *incident) []Remedy {
	remedies := []Remedy{}
	for _, p := range filter(d.propose(in), func(p proposal) bool { return len(p.steps) > 0 }) {
		remedy := Remedy{
			Kind:      p.kind,
			Action:    d.textAbout("remedy."+p.kind, d.cluster.startOrder(in)),
			Commands:  []string{},
			Risk:      d.text("remedy." + p.kind + ".risk"),
			LosesData: slices.Contains(lossyRemedies, p.kind),
			Verdict:   Untested, VerdictText: d.text("verdict.untested"),
		}
		var script strings.Builder
		for _, step := range p.steps {
			if step.command != "" {
				remedy.Commands = append(remedy.Commands, step.command)
			}
			if step.script != "" {
				script.WriteString(step.script + "\n")
			}
		}
		remedy.Script = script.String()
		remedies = append(remedies, remedy)
	}
	return remedies
}

// propose lists the remedies of an incident, the safest first.
func (d *diagnoser) propose(in *incident) []proposal {
	c := d.cluster
	partitions := c.affected(in)
	switch in.cause {
	case brokerDown:
		return d.proposeForOutage(in)
	case noBrokers:
		return []proposal{{"startAll", onBrokers(c.startOrder(in), "start")}}
	case controllerStalled, deletionPending:
		return []proposal{d.proposeFailover()}
	case notElected:
		return []proposal{d.proposeFailover(), d.proposeRestart(in)}
	case followerLags:
		return []proposal{
			{"unthrottle", d.unthrottle(in)}, d.proposeRestart(in), d.proposeFailover(),
			{"lowerMinISR", d.lowerMinISR(in, c.inSync)},
		}
	case noEligibleLeader:
		return []proposal{{"restoreReplicas", manual}, {"electUnclean", d.elect("unclean", partitions)}}
	case assignmentEdited:
		return []proposal{{"restoreReplicas", manual}}
	case minISRTooHigh:
		return []proposal{{"matchMinISR", d.lowerMinISR(in, (*partition).Origin)}}
	case deletionDisabled:
		return []proposal{{"keepTopic", d.deleteZnodes(deletionMarkers(partitions)...)}, {"enableDeletion", manual}}
	case deletionBlocked:
		return []proposal{d.ifFailoverIsSafe(proposal{"unblockDeletion", d.unblockDeletion(partitions)})}
	case planPending:
		return []proposal{d.proposeFailover(), {"dropPlan", d.deleteZnodes(zkdata.ReassignPartitionsPath)}}
	case reassignment:
		return []proposal{
			{"watch", d.inspect("kafka-reassign-partitions", "--list")}, {"unthrottle", d.unthrottle(in)},
			{"cancel", d.cancel(filter(partitions, c.canCancel))},
		}
	case leaderImbalance:
		return []proposal{{"electPreferred", d.elect("preferred", partitions)}}
	}
	return d.proposeForZnodes(in)
}

// manual is an action that has neither a command nor a script.
var manual = []step{{}}

func (d *diagnoser) proposeForZnodes(in *incident) []proposal {
	znodes, emptyConfig := in.znodes(), string(zkdata.EncodeConfig(nil))
	switch in.cause {
	case controllerMissing:
		return []proposal{{"awaitElection", d.failover()}}
	case controllerMalformed, controllerPersistent, controllerUnregistered:
		return []proposal{{"failover", d.failover()}}
	case badEpoch, staleEpoch:
		raise := d.writeZnodes(fmt.Sprint(d.cluster.safeEpoch()), znodes...)
		return []proposal{d.ifFailoverIsSafe(proposal{"raiseEpoch", append(raise, d.failover()...)}, badEpoch)}
	case badBroker, persistentBroker:
		return []proposal{{"deregister", d.deregister(in)}}
	case badBrokerName, badConfigName, badNotification, staleDeletion, staleElection:
		return []proposal{{"deleteZnode", d.deleteZnodes(znodes...)}}
	case badPlan:
		return []proposal{{"dropPlan", d.deleteZnodes(znodes...)}}
	case badTopic, duplicateTopicID, missingTopicID, badState:
		return d.proposeForTopicZnodes(znodes)
	case badConfig:
		return []proposal{{"restore", manual}, {"resetConfig", d.writeZnodes(emptyConfig, znodes...)}}
	case badConfigValue:
		var steps []step
		for _, znode := range znodes {
			keys := strings.Join(invalidKeys(d.cluster.configs[znode]), ",")
			steps = append(steps, d.alterTopic(path.Base(znode), "--delete-config "+shellQuote(keys))...)
		}
		return []proposal{{"restore", manual}, {"removeConfig", steps}}
	case missingConfig:
		return []proposal{{"createConfig", d.writeZnodes(emptyConfig, znodes...)}}
	case hiddenZnode:
		return []proposal{{"dumpAgain", manual}}
	}
	return []proposal{{"restore", manual}}
}

func (d *diagnoser) proposeForOutage(in *incident) []proposal {
	c := d.cluster
	leaderless, stuck := c.affected(in, offline), c.affected(in, stuckReassignment)
	start := proposal{c.startKind(in), onBrokers(c.startOrder(in), "start")}
	movable := filter(c.affected(in, belowMinISR, underReplicated), func(p *partition) bool {
		return c.isLive(p.Leader) && len(c.dead(p.Target())) > 0 && len(p.Target()) <= len(c.brokers)
	})
	electable := filter(leaderless, func(p *partition) bool { return len(c.live(p.Replicas)) > 0 })

	proposals := []proposal{start, {"cancel", d.cancel(filter(stuck, c.canCancel))}}
	if slices.ContainsFunc(stuck, func(p *partition) bool { return !p.IsReassigning() }) {
		proposals = append(proposals, proposal{"dropPlan", d.deleteZnodes(zkdata.ReassignPartitionsPath)})
	}
	proposals = append(proposals,
		proposal{"move", d.reassign("--execute --additional", movable, c.replacer())},
		proposal{"lowerMinISR", d.lowerMinISR(in, c.inSync)},
		proposal{"electUnclean", d.elect("unclean", electable)})
	if len(electable) < len(leaderless) {
		proposals = append(proposals, proposal{"replaceEmpty", manual})
	}
	return proposals
}

// canCancel reports whether an original replica is in sync. Canceling deletes the new ones.
func (c *cluster) canCancel(p *partition) bool { return len(kafka.Without(c.inSync(p), p.Adding)) > 0 }

// startKind chooses the precautions for starting dead brokers. The simulation cannot, because its
// logs are empty and so it never loses data.
func (c *cluster) startKind(in *incident) string {
	order, leaderless := c.startOrder(in), c.affected(in, offline)
	for _, p := range leaderless {
		first := slices.IndexFunc(order, func(id kafka.BrokerID) bool { return slices.Contains(p.Replicas, id) })
		if p.hasState && first >= 0 && !slices.Contains(p.ISR, order[first]) {
			return "startCleanly"
		}
	}
	// An empty broker could become the leader wherever it is, or may be, still in the ISR.
	stillInISR := func(p *partition) bool { return !p.deleting && len(c.dead(p.ISR)) > 0 }
	if len(leaderless) > 0 || c.unknownISRs || slices.ContainsFunc(c.affected(in), stillInISR) {
		return "startWithData"
	}
	return "start"
}

// family maps the results of startKind to one kind, because a sample may need other precautions
// than the whole cluster.
func family(kind string) string {
	if strings.HasPrefix(kind, "start") {
		return "start"
	}
	return kind
}

// startOrder returns the brokers at fault, starting with those that offline partitions wait for.
func (c *cluster) startOrder(in *incident) []kafka.BrokerID {
	if in.cause != brokerDown && in.cause != noBrokers {
		return in.brokers()
	}
	return distinct(append(c.lastInSync(in), in.brokers()...))
}

// replacer returns a function that replaces a partition's dead replicas with live brokers, in
// unused racks if possible. The choice depends only on the partition, so it is the same in a sample.
func (c *cluster) replacer() func(*partition) []kafka.BrokerID {
	brokers := sortedKeys(c.brokers)
	return func(p *partition) []kafka.BrokerID {
		spread := int(p.id.Partition)
		for _, letter := range p.id.Topic {
			spread += int(letter)
		}
		target := c.live(p.Target())
		inUnusedRack := func(id kafka.BrokerID) bool {
			return !slices.ContainsFunc(target, func(used kafka.BrokerID) bool {
				return c.brokers[used].Rack == c.brokers[id].Rack
			})
		}
		for range c.dead(p.Target()) {
			candidates := kafka.Without(brokers, target)
			if better := filter(candidates, inUnusedRack); len(better) > 0 {
				candidates = better
			}
			target = append(target, candidates[spread%len(candidates)])
		}
		return target
	}
}

func (d *diagnoser) proposeFailover() proposal {
	return d.ifFailoverIsSafe(proposal{"failover", d.failover()})
}

// ifFailoverIsSafe withholds a proposal that gives up the controller if there may be no successor.
// repaired lists the causes that the proposal removes before its failover.
func (d *diagnoser) ifFailoverIsSafe(p proposal, repaired ...*cause) proposal {
	blockers := filter(failoverBlockers, func(c *cause) bool { return !slices.Contains(repaired, c) })
	if d.cluster.firstOf(blockers...) != nil {
		return proposal{"repairFirst", manual}
	}
	return p
}

func (d *diagnoser) proposeRestart(in *incident) proposal {
	check := d.inspect("kafka-log-dirs", "--describe --broker-list "+joinIDs(in.brokers()))
	return proposal{"restart", append(check, onBrokers(in.brokers(), "stop", "start")...)}
}

// proposeForTopicZnodes deletes a topic znode only if the topic never had a partition. Otherwise
// the brokers' metadata caches hold the last good copy.
func (d *diagnoser) proposeForTopicZnodes(znodes []string) (proposals []proposal) {
	var describe []step
	var unused []string
	for _, znode := range znodes {
		topic, _, _ := strings.Cut(strings.TrimPrefix(znode, zkdata.TopicsPath+"/"), "/")
		if d.cluster.nodes[zkdata.TopicPartitionsPath(topic)] == nil {
			unused = append(unused, znode)
		} else {
			describe = append(describe, d.inspect("kafka-topics", "--describe --topic "+shellQuote(topic))...)
		}
	}
	if len(unused) > 0 {
		proposals = append(proposals, proposal{"deleteZnode", d.deleteZnodes(unused...)})
	}
	return append(proposals, proposal{"rewrite", distinct(describe)})
}

// deregister deletes registrations. A running broker registers again only when it restarts.
func (d *diagnoser) deregister(in *incident) []step {
	znodes := in.znodes()
	running := filter(sortedKeys(d.cluster.brokers), func(id kafka.BrokerID) bool {
		return slices.Contains(znodes, zkdata.BrokerIDPath(id))
	})
	return slices.Concat(d.deleteZnodes(znodes...),
		onBrokers(running, "stop", "start"), onBrokers(d.cluster.dead(in.brokers()), "start"))
}

// safeEpoch returns the highest controller epoch that brokers are likely to have seen. Every
// election increments the version of /controller_epoch, even if it changes no partition.
func (c *cluster) safeEpoch() int32 {
	if node := c.nodes[zkdata.ControllerEpochPath]; node != nil {
		return max(c.highestEpoch, node.Version+1)
	}
	return max(c.highestEpoch, 1)
}

// lowerMinISR lowers each topic's min ISR to the fewest available replicas of its partitions.
func (d *diagnoser) lowerMinISR(in *incident, available func(*partition) []kafka.BrokerID) (steps []step) {
	for _, topic := range byTopic(d.cluster.affected(in, belowMinISR)) {
		fewest := len(available(topic[0]))
		for _, p := range topic {
			fewest = min(fewest, len(available(p)))
		}
		change := fmt.Sprint("--add-config ", minISRKey, "=", max(fewest, 1))
		steps = append(steps, d.alterTopic(topic[0].id.Topic, change)...)
	}
	return steps
}

// throttledTopics returns the throttle configs that are set on each of the incident's topics.
func (c *cluster) throttledTopics(in *incident) map[string][]string {
	topics := map[string][]string{}
	for _, p := range c.affected(in) {
		config := c.configs[zkdata.ConfigEntityPath(zkdata.ConfigTypeTopics, p.id.Topic)]
		if keys := filter(throttleKeys, func(key string) bool { return config[key] != "" }); len(keys) > 0 {
			topics[p.id.Topic] = keys
		}
	}
	return topics
}

func (d *diagnoser) unthrottle(in *incident) (steps []step) {
	topics := d.cluster.throttledTopics(in)
	for _, topic := range sortedKeys(topics) {
		steps = append(steps, d.alterTopic(topic, "--delete-config "+strings.Join(topics[topic], ","))...)
	}
	return steps
}

func deletionMarkers(partitions []*partition) (znodes []string) {
	for _, topic := range byTopic(partitions) {
		znodes = append(znodes, zkdata.DeleteTopicPath(topic[0].id.Topic))
	}
	return znodes
}

// unblockDeletion cancels the reassignments of topics that are being deleted. The controller refuses
// that while a deletion is queued, and only a failover makes it forget one.
func (d *diagnoser) unblockDeletion(partitions []*partition) []step {
	if d.cluster.migrating {
		return nil // see failover
	}
	markers := deletionMarkers(partitions)
	steps := slices.Concat(d.deleteZnodes(markers...), d.failover(), d.cancel(partitions))
	for _, marker := range markers {
		pattern := strings.ReplaceAll(path.Base(marker), ".", `\.`) // --topic is a regular expression
		steps = append(steps, d.tool("kafka-topics", "--delete --topic "+shellQuote(pattern))...)
	}
	return steps
}
