package diagnosis

import (
	"path"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario/script"
	"controllerscope/core/zk"
)

// This file derives which topics a script deletes and which partitions it takes offline, for remedies and
// predictions alike.
//
// A copy is not quite the dumped cluster: loading it includes a failover, which carries out whatever the real
// controller has left undone, such as a topic deletion. A script that would make the real controller do the same
// is therefore compared with the dump, and any other with the copy as loaded.

// wakesController reports whether the script has done something that makes a controller look at its pending
// work: an election, the start of a broker, or a change under /admin/delete_topics. Besides the progress of a
// deletion or a reassignment, nothing else calls TopicDeletionManager.resumeDeletions.
func (h *history) wakesController() bool {
	return h.latest.epoch != h.dumped.epoch || len(h.started) > 0 || h.hasChangedRequests
}

// origin returns the state with which to compare the outcome of the script.
func (h *history) origin() *cluster {
	if h.wakesController() {
		return h.dumped
	}
	return h.before
}

// includeLoading adds the harm that loading did, if the script would bring it about.
func (h *history) includeLoading() {
	if h.wakesController() {
		loading := &history{dumped: h.dumped, before: h.dumped, latest: h.dumped}
		loading.add(h.before)
		h.deleted = distinct(append(loading.deleted, h.deleted...))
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

// leftOffline returns the partitions that the script leaves offline, except those of deleted topics.
func (h *history) leftOffline() []*partition {
	origin, hasFailedOver := h.origin(), h.latest.epoch != h.dumped.epoch
	return filter(origin.partitions, func(p *partition) bool {
		switch now := h.latest.partition(p.id); {
		case now == nil, now.unknown, p.Leader == kafka.NoLeader, slices.Contains(h.deleted, p.id.Topic):
			return false
		case !origin.isLive(p.Leader):
			return now.Leader == kafka.NoLeader // a leader that has only lost its session may still have been serving
		default:
			// A new controller removes a marked topic from the brokers' metadata, even if its deletion has to wait.
			return !h.latest.isLive(now.Leader) || hasFailedOver && h.latest.isBeingDeleted(now)
		}
	})
}

// leftBelowMinISR returns the partitions that end up below min ISR, and were neither that nor offline before.
func (h *history) leftBelowMinISR() []*partition {
	caused := conditionsOf(worstForms(newProblems(h.origin(), h.latest)))
	return filter(h.dumped.partitions, func(p *partition) bool {
		return caused[condition{subject{partition: p.id}, belowMinISR}]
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

// markedTopics returns the topics that are marked for deletion, sorted.
func (c *cluster) markedTopics() (topics []string) {
	for _, marker := range c.tree.Children(zkdata.DeleteTopicsPath) {
		if topic := path.Base(marker.Path); c.nodes[zkdata.TopicPath(topic)] != nil {
			topics = append(topics, topic)
		}
	}
	return topics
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

// withdrawal is the part of a command that precedes the topic whose deletion request it removes.
const withdrawal = " delete " + zkdata.DeleteTopicsPath + "/"

// afterWithdrawals returns the cluster without the unnoticed deletion requests that the first commands withdraw,
// and the indexes of those commands. Otherwise a copy would delete the topics before the commands could run.
func (c *cluster) afterWithdrawals(commands []*script.Line) (*cluster, []int) {
	var indexes []int
	unnoticed, withdrawn := c.unnoticedDeletions(), map[string]bool{}
	for i, command := range commands {
		_, topic, ok := strings.Cut(command.String(), withdrawal)
		if !ok {
			break
		}
		if slices.Contains(unnoticed, topic) {
			withdrawn[zkdata.DeleteTopicPath(topic)], indexes = true, append(indexes, i)
		}
	}
	if len(indexes) == 0 {
		return c, nil
	}
	isKept := func(node zk.SnapshotNode) bool { return !withdrawn[node.Path] }
	return readCopy(filter(c.tree, isKept), c.settings), indexes
}

// assess fills in the harm that a remedy does. sampled is its proposal for the sample.
func (v *verifier) assess(sampled proposal, remedy *Remedy) {
	c := v.cluster
	if sampled.rehearsal() == "" && remedy.Precondition == "" {
		return // it changes nothing
	}
	var lossy []string
	wakes := c.electsController(sampled) || len(sampled.starts()) > 0 || c.controller == kafka.NoBroker
	unsimulated := c.markedTopics()
	if h, err := v.trial(sampled.rehearsal()); err == nil {
		remedy.Deletes, lossy = slices.Clone(h.deleted), slices.Concat(h.unclean, h.discarded)
		remedy.Offline, remedy.Interrupts = v.extrapolate(h.leftOffline()), v.extrapolate(h.interrupted())
		remedy.BelowMinISR, wakes = v.extrapolate(h.leftBelowMinISR()), h.wakesController()
		unsimulated = filter(unsimulated, func(topic string) bool { return !hasKey(v.sample.topics, topic) })
	}
	if remedy.Kind == "keepTopic" {
		keepable := c.keepableTopics()
		unsimulated = filter(unsimulated, func(topic string) bool { return !slices.Contains(keepable, topic) })
		if len(c.unnoticedDeletions()) > 0 {
			remedy.Script = "" // a run that is loaded from the dump has already deleted them
		}
	}
	if wakes { // where no simulation can tell, assume that a pending deletion goes ahead
		remedy.Deletes = append(remedy.Deletes, unsimulated...)
	}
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
