package diagnosis

import (
	"path"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/core/zk"
)

// This file derives which topics a script deletes and which partitions it takes offline, for remedies and
// predictions alike.
//
// A copy is not quite the dumped cluster: loading it includes a failover, which carries out whatever the real
// controller has left undone, such as a reassignment plan or a topic deletion. A script that causes a failover is
// therefore compared with the dump, and any other with the copy as loaded. Pending deletions have more triggers.

func (h *history) hasFailedOver() bool { return h.latest.epoch != h.dumped.epoch }

// origin returns the state with which to compare the outcome of the script.
func (h *history) origin() *cluster {
	if h.hasFailedOver() {
		return h.dumped
	}
	return h.before
}

// resumedDeletions returns those of the marked topics of c whose deletion the script sets off. That takes a call of
// TopicDeletionManager.resumeDeletions, which goes through all queued topics. Its causes are:
//
//   - a failover, and a change under /admin/delete_topics
//   - the progress of another deletion, or the end of the reassignment that held it up
//   - the start of a broker that has a replica of any marked topic (KafkaController.onBrokerStartup)
//   - the failure of such a broker, which first makes its own topics ineligible (failReplicaDeletion)
func (h *history) resumedDeletions(c *cluster, topics []string) []string {
	switch hosts := c.markedHosts(); {
	case h.hasFailedOver(), h.hasChangedRequests, len(h.deleted) > 0, overlap(h.started, hosts):
		return topics
	case overlap(h.stopped, hosts):
		ineligible := topicsOf(filter(c.partitions, func(p *partition) bool { return overlap(p.Replicas, h.stopped) }))
		return filter(topics, func(topic string) bool { return !slices.Contains(ineligible, topic) })
	}
	return nil
}

// includeLoading adds the harm that loading did, as far as the script would bring it about.
func (h *history) includeLoading() {
	loading := &history{dumped: h.dumped, before: h.dumped, latest: h.dumped}
	loading.add(h.before)
	h.deleted = distinct(append(h.resumedDeletions(h.dumped, loading.deleted), h.deleted...))
	if h.hasFailedOver() || len(h.started) > 0 { // both retry the election of every offline partition
		h.unclean, h.discarded = append(loading.unclean, h.unclean...), append(loading.discarded, h.discarded...)
	}
}

// checkDeletions notes the topics that the change from previous to the latest state has deleted, even in part.
func (h *history) checkDeletions(previous *cluster) {
	now := h.latest
	for _, topic := range sortedKeys(previous.topics) {
		if now.nodes[zkdata.TopicPath(topic)] == nil || now.erased[topic] && !previous.erased[topic] {
			h.deleted = append(h.deleted, topic)
		}
	}
	before, after := previous.nodes[zkdata.DeleteTopicsPath], now.nodes[zkdata.DeleteTopicsPath]
	h.hasChangedRequests = h.hasChangedRequests || before != nil && after != nil && before.Creates != after.Creates
}

// lasting returns the problems that the script causes and leaves behind, in their worst forms.
func (h *history) lasting() []symptom {
	origin := h.origin()
	problems := filter(worstForms(newProblems(origin, h.latest)), func(s symptom) bool {
		// The symptoms of a marked topic do not say whether it has leaders, so losesLeader decides.
		return s.kind != offline || origin.partition(s.partition) == nil
	})
	for _, p := range filter(origin.partitions, h.losesLeader) {
		problems = append(problems, symptom{subject: subject{partition: p.id}, kind: offline})
	}
	return worstForms(problems)
}

// losesLeader reports whether the script leaves a partition of the origin without a leader, other than by deleting it.
func (h *history) losesLeader(p *partition) bool {
	switch now := h.latest.partition(p.id); {
	case now == nil, now.unknown, p.Leader == kafka.NoLeader, slices.Contains(h.deleted, p.id.Topic):
		return false
	case !h.origin().isLive(p.Leader):
		return now.Leader == kafka.NoLeader // a leader that has only lost its session may still have been serving
	default:
		// A new controller removes a marked topic from the brokers' metadata, even if its deletion has to wait.
		return !h.latest.isLive(now.Leader) || h.hasFailedOver() && h.latest.isBeingDeleted(now)
	}
}

// left returns the dumped partitions that have a lasting problem of the given kind.
func (h *history) left(kind kind) []*partition {
	lasting := conditionsOf(h.lasting())
	return filter(h.dumped.partitions, func(p *partition) bool {
		return lasting[condition{subject{partition: p.id}, kind}]
	})
}

// interrupted returns the partitions that have a leader in the dump and after the script, but not throughout.
func (h *history) interrupted() []*partition {
	seen := conditionsOf(h.problems)
	return filter(h.dumped.partitions, func(p *partition) bool {
		now := h.latest.partition(p.id)
		return seen[condition{subject{partition: p.id}, offline}] && h.dumped.isLive(p.Leader) &&
			now != nil && h.latest.isLive(now.Leader)
	})
}

// mayFallBelowMinISR reports whether a partition that keeps a leader may reject writes at some point of the script.
func (h *history) mayFallBelowMinISR() bool {
	return len(h.shrunkToOne) > 0 || slices.Contains(kindsOf(h.problems), belowMinISR)
}

// markedTopics returns the topics that are marked for deletion, sorted.
func (c *cluster) markedTopics() (topics []string) {
	for _, marker := range c.tree.Children(zkdata.DeleteTopicsPath) {
		if topic := path.Base(marker.Path); c.nodes[zkdata.TopicPath(topic)] != nil {
			topics = append(topics, topic)
		}
	}
	return topics
}

// markedHosts returns the brokers that have a replica of a topic that is marked for deletion.
func (c *cluster) markedHosts() []kafka.BrokerID {
	return replicasOf(filter(c.partitions, func(p *partition) bool { return p.deleting }))
}

// keepableTopics returns the marked topics whose deletion may not have begun, sorted. It begins by taking every
// live replica out of the ISR, which leaves no leader.
func (c *cluster) keepableTopics() []string {
	return topicsOf(filter(c.partitions, func(p *partition) bool {
		return p.deleting && (p.Leader != kafka.NoLeader || !c.isBeingDeleted(p))
	}))
}

// unnoticedDeletions returns the keepable topics whose deletion has nothing to wait for but a controller, sorted.
// A copy deletes them as soon as it has one.
func (c *cluster) unnoticedDeletions() (topics []string) {
	keepable := c.keepableTopics()
	waits := func(p *partition) bool { return p.IsReassigning() || len(c.dead(p.Replicas)) > 0 }
	for _, partitions := range byTopic(c.partitions) {
		first := partitions[0]
		if c.isBeingDeleted(first) && slices.Contains(keepable, first.id.Topic) &&
			!slices.ContainsFunc(partitions, waits) {
			topics = append(topics, first.id.Topic)
		}
	}
	return topics
}

// withdrawals describes the requests to the controller that a script removes from ZooKeeper.
type withdrawals struct {
	// source is the cluster to load. It lacks the unnoticed requests that the first commands remove, which a copy
	// would otherwise carry out before those commands could run.
	source     *cluster
	commands   []int // the indexes of those commands
	ofDeletion bool  // whether any command removes a deletion request
}

func (c *cluster) findWithdrawals(commands []*script.Line) withdrawals {
	unnoticed := deletionMarkers(c.unnoticedDeletions())
	if slices.ContainsFunc(c.partitions, c.awaitsPlan) {
		unnoticed = append(unnoticed, zkdata.ReassignPartitionsPath)
	}
	w, isAtStart, withdrawn := withdrawals{source: c}, true, map[string]bool{}
	for i, command := range commands {
		for _, words := range asShellCommands(command) {
			znode, isRecursive := words.Path(), words[0] == "deleteall" || words[0] == "rmr"
			removes := func(request string) bool {
				return words[0] == "delete" && request == znode || isRecursive && within(request, znode)
			}
			ofDeletion := removes(zkdata.DeleteTopicPath(path.Base(znode)))
			w.ofDeletion = w.ofDeletion || ofDeletion
			if isAtStart = isAtStart && (ofDeletion || removes(zkdata.ReassignPartitionsPath)); isAtStart {
				for _, request := range filter(unnoticed, removes) {
					withdrawn[request], w.commands = true, append(w.commands, i)
				}
			}
		}
	}
	if len(withdrawn) > 0 {
		isKept := func(node zk.SnapshotNode) bool { return !withdrawn[node.Path] }
		w.source = readCopy(filter(c.tree, isKept), c.settings)
	}
	return w
}

// asShellCommands puts the many ways to delete a znode into the words of the ZooKeeper shell. Other commands
// keep only their name.
func asShellCommands(line *script.Line) []tools.ShellCommand {
	switch {
	case line.Command == "zk delete":
		return []tools.ShellCommand{{"delete", line.Args[0].Text}}
	case tools.IsZooKeeperShell(line.Command):
		invocation, _ := scenario.Files{}.ToolCommand(line) // running the script reports the error
		return invocation.ShellCommands()
	}
	return []tools.ShellCommand{{line.Command}}
}

// assess fills in the harm that a remedy does. sampled is its proposal for the sample.
func (v *verifier) assess(sampled proposal, remedy *Remedy) {
	c := v.cluster
	if sampled.rehearsal() == "" && remedy.Precondition == "" {
		return // it changes nothing
	}
	var lossy []string
	unsimulated := c.markedTopics() // assume that they are deleted as soon as the controller looks at them
	if h, err := v.trial(sampled.rehearsal()); err == nil {
		remedy.Deletes, lossy = slices.Clone(h.deleted), slices.Concat(h.unclean, h.discarded)
		remedy.Offline, remedy.BelowMinISR = v.extrapolate(h.left(offline)), v.extrapolate(h.left(belowMinISR))
		remedy.Interrupts = v.extrapolate(h.interrupted())
		omitted := filter(unsimulated, func(topic string) bool { return !hasKey(v.sample.topics, topic) })
		unsimulated = h.resumedDeletions(c, omitted)
		if h.isLoadedWithoutRequest {
			remedy.Script = "" // a run that is loaded from the dump has already carried the request out
		}
		if remedy.Kind == "restart" && len(remedy.Interrupts) > 0 && v.sample == c && !h.mayFallBelowMinISR() {
			remedy.Risk = "" // the general risk would only describe the same partitions again
		}
	} else if c.controller != kafka.NoBroker && !c.electsController(sampled) &&
		!overlap(sampled.starts(), c.markedHosts()) {
		unsimulated = nil
	}
	if remedy.Kind == KeepTopic {
		keepable := c.keepableTopics()
		unsimulated = filter(unsimulated, func(topic string) bool { return !slices.Contains(keepable, topic) })
	}
	remedy.Deletes = append(remedy.Deletes, unsimulated...)
	slices.Sort(remedy.Deletes)
	if slices.Contains(lossyRemedies, remedy.Kind) {
		lossy = nil // its own risk says so
	}
	v.describeHarm(remedy, distinct(lossy))
}

// extrapolate returns the names of the partitions that some partitions of the sample stand for.
func (v *verifier) extrapolate(sampled []*partition) []string {
	if len(sampled) == 0 {
		return nil
	}
	if v.sample == v.cluster {
		return toStrings(sampled)
	}
	c, situations := v.cluster, map[string]bool{}
	for _, p := range sampled {
		situations[c.situation(c.partition(p.id))] = true
	}
	return toStrings(filter(c.partitions, func(p *partition) bool { return situations[c.situation(p)] }))
}

// describeHarm puts a remedy's harm before its general risk. lossy lists the partitions that may lose records.
func (d *diagnoser) describeHarm(remedy *Remedy, lossy []string) {
	about := func(key string, names []string) string {
		if len(names) == 0 {
			return ""
		}
		return d.text("harm."+key, "count", len(names), "names", d.abbreviate(names))
	}
	remedy.Precondition = d.sentences(about("deletes.if", remedy.Deletes), remedy.Precondition)
	remedy.Risk = d.sentences(about("deletes", remedy.Deletes), about("losesRecords", lossy),
		about("offline", remedy.Offline), about("belowMinISR", remedy.BelowMinISR),
		about("interrupts", remedy.Interrupts), remedy.Risk)
	remedy.LosesData = remedy.LosesData || len(remedy.Deletes)+len(lossy) > 0
}
