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

// lossyRemedies are the kinds of remedy that can lose records in any cluster. See also needTheirData.
var lossyRemedies = []string{
	"electUnclean", "startThenElect", "replaceEmpty", "resetConfig", "removeConfig", "rewrite", "finishRemoval",
}

// proposal is a remedy before it is put into words. Without steps, it does not apply.
type proposal struct {
	kind  string
	steps []step
}

// proposals returns those of an incident's proposals that apply, one of each kind.
func (d *diagnoser) proposals(in *incident) (proposals []proposal) {
	for _, p := range filter(d.withKeepTopic(in, d.propose(in)), func(p proposal) bool { return len(p.steps) > 0 }) {
		p = d.cluster.withhold(in, p)
		if !slices.ContainsFunc(proposals, func(other proposal) bool { return other.kind == p.kind }) {
			proposals = append(proposals, p)
		}
	}
	return proposals
}

func (d *diagnoser) remedies(in *incident, proposals []proposal) []Remedy {
	remedies := []Remedy{}
	for _, p := range proposals {
		remedies = append(remedies, d.remedy(in, p))
	}
	return remedies
}

func (d *diagnoser) remedy(in *incident, p proposal) Remedy {
	key, brokers := "remedy."+p.kind, p.starts()
	for _, step := range p.steps {
		brokers = append(brokers, step.inspects...)
	}
	if len(brokers) == 0 {
		brokers = in.brokers()
	}
	remedy := Remedy{
		Kind:      p.kind,
		Action:    d.textAbout(key, brokers, "topics", d.abbreviate(d.cluster.keepableTopics())),
		Commands:  []string{},
		LosesData: slices.Contains(lossyRemedies, p.kind),
		Verdict:   Untested, VerdictText: d.text("verdict.untested"),
	}
	if d.catalog.Has("diagnosis." + key + ".if") {
		remedy.Precondition = d.textAbout(key+".if", brokers)
	}
	if d.catalog.Has("diagnosis." + key + ".risk") {
		remedy.Risk = d.text(key + ".risk")
	}
	if p.kind == "restart" && len(d.cluster.suspectIDs) == 0 { // otherwise a warning says so
		remedy.Precondition = d.sentences(d.text("newID.if"), remedy.Precondition)
	}
	if d.cluster.controller == kafka.NoBroker && len(d.cluster.brokers) > 0 && !d.cluster.electsController(p) &&
		slices.ContainsFunc(p.steps, func(s step) bool { return s.viaController }) {
		remedy.Precondition = d.sentences(d.text("controller.if"), remedy.Precondition)
	}
	if brokers := d.cluster.needTheirData(p.starts()); len(brokers) > 0 { // a warning gives the reason
		remedy.Precondition = d.sentences(d.textAbout("emptyDisk.if", brokers), remedy.Precondition)
		remedy.LosesData = true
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
	commands := strings.Join(remedy.Commands, "\n")
	for _, placeholder := range []string{zooKeeperVariable, bootstrapVariable, clientConfigFile} {
		if strings.Contains(commands, placeholder) {
			remedy.Placeholders = append(remedy.Placeholders, d.text("note."+strings.Trim(placeholder, `"$`)))
		}
	}
	return remedy
}

// propose lists the remedies of an incident, in the order in which to consider them.
func (d *diagnoser) propose(in *incident) []proposal {
	c := d.cluster
	switch {
	case isUndecided(in.symptoms[0]), in.cause == notDescribed, in.cause == copyIsBehind:
		return nil
	case c.migration.KRaftInControl():
		return []proposal{{"checkBrokers", manual}}
	}
	partitions, failover := c.affected(in), proposal{"failover", d.failover()}
	switch in.cause {
	case brokerDown:
		return d.proposeForOutage(in)
	case noBrokers:
		return append([]proposal{{"startAll", start(c.startOrder(in))}}, d.proposeForLostDisks(in)...)
	case controllerStalled, notificationBacklog:
		return []proposal{failover}
	case notElected:
		return append([]proposal{
			{"checkDisks", d.inspectDisks(in.brokers())}, {"failoverIfIntact", d.failover()},
			{"restartIntact", withoutScript(restart(in.brokers()))},
		}, d.proposeForLostDisks(in)...)
	case followerLags:
		return []proposal{
			d.proposeForNewIDs(c.mayHaveNewID(partitions)), {"unthrottle", d.unthrottle(in)},
			d.proposeForLag(in), failover, {"lowerMinISR", d.lowerMinISR(in, c.inSync)},
		}
	case noEligibleLeader:
		election := proposal{"electUnclean", d.elect("unclean", partitions)}
		if !slices.ContainsFunc(partitions, func(p *partition) bool { return len(p.ISR) > 0 }) {
			return []proposal{election} // no replica list would have a member of the ISR
		}
		return []proposal{{"restoreReplicas", manualFailover}, election}
	case assignmentEdited:
		return []proposal{{"restoreReplicas", manualFailover}}
	case leaderNotInISR:
		var describe []step
		for _, topic := range topicsOf(partitions) {
			describe = append(describe, d.describeTopic(topic)...)
		}
		return []proposal{{"rewrite", describe}}
	case nonReplicaInISR:
		return []proposal{{"removeNonReplicas", d.removeNonReplicas(c.affected(in, invalidISR))}}
	case minISRTooHigh:
		return []proposal{{"matchMinISR", d.lowerMinISR(in, (*partition).Origin)}}
	case awaitingAddedReplicas:
		return []proposal{
			{"lowerMinISR", d.lowerMinISR(in, c.inSync)}, {"unthrottle", d.unthrottle(in)},
			{"watch", d.inspect("kafka-reassign-partitions", "--list")},
		}
	case deletionDisabled:
		return nil // see withKeepTopic
	case deletionPending:
		// A broker that holds a replica offline rejects StopReplica until it restarts, but the dump does not name it.
		return []proposal{failover, {"checkReplicas", []step{{inspects: replicasOf(partitions)}}}}
	case deletionBlocked:
		return []proposal{{"unblockDeletion", d.unblockDeletion(partitions)}}
	case planPending:
		return []proposal{failover, {"dropPlan", d.deleteZnodes(zkdata.ReassignPartitionsPath)}}
	case reassignment:
		return []proposal{
			{"watch", d.inspect("kafka-reassign-partitions", "--list")}, {"unthrottle", d.unthrottle(in)},
			{"cancel", d.cancel(filter(partitions, c.canCancel))},
		}
	case leaderImbalance:
		// The replicas of a topic with a new ID would reject the change.
		movable := filter(partitions, func(p *partition) bool { return !c.suspectIDs[p.id.Topic] })
		return []proposal{{"electPreferred", d.elect("preferred", movable)}}
	}
	return d.proposeForZnodes(in)
}

// withKeepTopic adds the withdrawal of deletion requests to the proposals of an incident that holds one up. It
// withdraws all that it can, because the failover that makes the controller forget them would carry out the rest.
func (d *diagnoser) withKeepTopic(in *incident, proposals []proposal) []proposal {
	keepable := d.cluster.keepableTopics()
	isKeepable := func(topic string) bool { return slices.Contains(keepable, topic) }
	if !slices.ContainsFunc(topicsOf(d.cluster.affected(in, stuckDeletion)), isKeepable) {
		return proposals
	}
	keep := proposal{KeepTopic, append(d.deleteZnodes(deletionMarkers(keepable)...), d.failover()...)}
	return append([]proposal{keep}, proposals...) // the others may delete the topic, so it comes first
}

// proposeForLag restarts a broker only if the dump singles it out, and no change of a topic ID could explain the lag.
func (d *diagnoser) proposeForLag(in *incident) proposal {
	c := d.cluster
	if suspect := c.commonBroker(in); len(suspect) > 0 && len(c.mayHaveNewID(c.affected(in))) == 0 {
		return proposal{"restart", append(d.inspectDisks(suspect), restart(suspect)...)}
	}
	involved := in.brokers()
	for _, p := range c.affected(in) {
		involved = append(involved, p.Leader)
	}
	involved = slices.Sorted(slices.Values(distinct(involved)))
	return proposal{"checkReplication", append(d.inspectDisks(involved), step{inspects: involved})}
}

// Actions that have neither a command nor a script. A proposal needs a step to apply at all.
var (
	manual         = []step{{}}
	manualFailover = []step{{standIn: "zk delete " + zkdata.ControllerPath + "\nuntil idle", failover: true}}
)

func (d *diagnoser) proposeForZnodes(in *incident) []proposal {
	znodes, emptyConfig := in.znodes(), string(zkdata.EncodeConfig(nil))
	switch in.cause {
	case controllerMissing:
		return []proposal{{"awaitElection", d.failover()}}
	case controllerMalformed, controllerPersistent, controllerUnregistered:
		return []proposal{{"failover", d.failover()}}
	case badEpoch, staleEpoch:
		raise := d.writeZnodes(fmt.Sprint(d.cluster.safeEpoch()), znodes...)
		return []proposal{{"raiseEpoch", append(raise, d.failover()...)}}
	case badBroker, persistentBroker:
		return []proposal{{"deregister", d.deregister(in)}}
	case badBrokerName, badConfigName, badNotification, staleDeletion, staleElection:
		return []proposal{{"deleteZnode", d.deleteZnodes(znodes...)}}
	case badPlan:
		return []proposal{{"dropPlan", d.deleteZnodes(znodes...)}}
	case badTopic, duplicateTopicID, badState:
		return d.proposeForTopicZnodes(znodes)
	case missingTopicID:
		return d.proposeForLostIDs()
	case topicRemoved:
		return []proposal{{"finishRemoval", append(byHand(restart(sortedKeys(d.cluster.brokers))), manualFailover...)}}
	case staleMigration:
		return []proposal{{"finishRollback", withoutScript(d.deleteZnodes(znodes...))}}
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
	}
	return []proposal{{"restore", manual}}
}

func (d *diagnoser) proposeForOutage(in *incident) []proposal {
	c := d.cluster
	stuck := c.affected(in, stuckReassignment)
	movable := filter(c.affected(in, belowMinISR, underReplicated), c.canMove)
	proposals := []proposal{
		{"restoreBrokerID", restoreBrokerIDs(c.mayHaveReturned(in))},
		{c.startKind(in), start(c.startOrder(in))}, {"cancel", d.cancel(filter(stuck, c.canCancel))},
	}
	if slices.ContainsFunc(stuck, func(p *partition) bool { return !p.IsReassigning() }) {
		proposals = append(proposals, proposal{"dropPlan", d.deleteZnodes(zkdata.ReassignPartitionsPath)})
	}
	proposals = append(proposals,
		proposal{"move", d.reassign("--execute --additional", movable, c.replacer())},
		proposal{"lowerMinISR", d.lowerMinISR(in, c.inSync)})
	return append(proposals, d.proposeForLostDisks(in)...)
}

// proposeForLostDisks covers the offline partitions whose last in-sync replica may have lost its
// data. Kafka elects that replica when it returns, however empty, and the others then truncate their
// logs to match. So another replica must lead first, and only an unclean election can choose it.
func (d *diagnoser) proposeForLostDisks(in *incident) (proposals []proposal) {
	c := d.cluster
	leaderless := c.affected(in, offline)
	recoverable := filter(leaderless, (*partition).hasOtherCopy)
	lacksLiveCopy := func(p *partition) bool { return len(kafka.Without(c.live(p.Replicas), p.ISR)) == 0 }
	switch election := d.elect("unclean", recoverable); {
	case slices.ContainsFunc(recoverable, lacksLiveCopy):
		others := byHand(start(kafka.Without(c.dead(replicasOf(recoverable)), c.lastInSync(in))))
		proposals = append(proposals, proposal{"startThenElect", append(others, withoutScript(election)...)})
	case in.cause == notElected: // in the simulation, the disk is fine and its replica leads
		proposals = append(proposals, proposal{"electUnclean", withoutScript(election)})
	default:
		proposals = append(proposals, proposal{"electUnclean", election})
	}
	if len(recoverable) < len(leaderless) {
		proposals = append(proposals, proposal{"replaceEmpty", byHand(start(c.lastInSync(in)))})
	}
	return proposals
}

// canMove reports whether a partition has dead replicas, and both a leader and the brokers to replace them.
func (c *cluster) canMove(p *partition) bool {
	return c.isLive(p.Leader) && len(c.dead(p.Target())) > 0 && len(p.Target()) <= len(c.brokers)
}

// canCancel reports whether an original replica is in sync. Canceling deletes the new ones.
func (c *cluster) canCancel(p *partition) bool { return len(kafka.Without(c.inSync(p), p.Adding)) > 0 }

// startKind chooses how to start dead brokers. The simulation cannot, because its logs are empty
// and so it never loses data.
func (c *cluster) startKind(in *incident) string {
	order, leaderless := c.startOrder(in), c.affected(in, offline)
	for _, p := range leaderless {
		first := slices.IndexFunc(order, func(id kafka.BrokerID) bool { return slices.Contains(p.Replicas, id) })
		if p.hasState && first >= 0 && !slices.Contains(p.ISR, order[first]) {
			return "startCleanly"
		}
	}
	if len(c.needTheirData(order)) > 0 {
		return "startWithData"
	}
	return "start"
}

// family maps the results of startKind to one kind, because a sample may need other precautions
// than the whole cluster.
func family(kind string) string {
	if kind == "startCleanly" || kind == "startWithData" {
		return "start"
	}
	return kind
}

// startOrder returns the brokers at fault, starting with those that offline partitions wait for.
func (c *cluster) startOrder(in *incident) []kafka.BrokerID {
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

func (d *diagnoser) inspectDisks(brokers []kafka.BrokerID) []step {
	return d.inspect("kafka-log-dirs", "--describe --broker-list "+joinIDs(brokers))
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
			describe = append(describe, d.describeTopic(topic)...)
		}
	}
	if len(unused) > 0 {
		proposals = append(proposals, proposal{"deleteZnode", d.deleteZnodes(unused...)})
	}
	sameCommand := func(a, b step) bool { return a.command == b.command }
	return append(proposals, proposal{"rewrite", slices.CompactFunc(describe, sameCommand)})
}

func (d *diagnoser) describeTopic(topic string) []step {
	return d.inspect("kafka-topics", "--describe --topic "+topicPattern(topic))
}

// topicPattern returns the argument of kafka-topics --topic, which is a regular expression. The dot
// is the only special character that a topic name can contain.
func topicPattern(topic string) string { return shellQuote(strings.ReplaceAll(topic, ".", `\.`)) }

// deregister deletes registrations. A running broker registers again only when it restarts.
func (d *diagnoser) deregister(in *incident) []step {
	znodes := in.znodes()
	running := filter(sortedKeys(d.cluster.brokers), func(id kafka.BrokerID) bool {
		return slices.Contains(znodes, zkdata.BrokerIDPath(id))
	})
	return slices.Concat(d.deleteZnodes(znodes...), restart(running), start(d.cluster.dead(in.brokers())))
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

func deletionMarkers(topics []string) (znodes []string) {
	for _, topic := range topics {
		znodes = append(znodes, zkdata.DeleteTopicPath(topic))
	}
	return znodes
}

// unblockDeletion cancels the reassignments of topics that are being deleted. The controller refuses
// that while a deletion is queued, and only a failover makes it forget one.
func (d *diagnoser) unblockDeletion(partitions []*partition) []step {
	markers := deletionMarkers(topicsOf(partitions))
	steps := slices.Concat(d.deleteZnodes(markers...), d.failover(), d.cancel(partitions))
	for _, marker := range markers {
		steps = append(steps, d.tool("kafka-topics", "--delete --topic "+topicPattern(path.Base(marker)))...)
	}
	return steps
}
