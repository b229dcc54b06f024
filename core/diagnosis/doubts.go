package diagnosis

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario/script"
	"controllerscope/core/zk"
)

// This file checks whether a prediction depends on a guess. If so, it does not approve the change.

// Doubt is a question that a prediction cannot answer.
type Doubt struct {
	Kind       string   `json:"kind"` // an identifier, such as "assumedMinISR"
	Text       string   `json:"text"`
	Check      string   `json:"check"` // how to answer it
	Partitions []string `json:"partitions"`
}

func (d *diagnoser) doubt(kind string, partitions []string, args ...any) Doubt {
	partitions = distinct(partitions)
	text := d.text("doubt."+kind, append(args, "names", d.abbreviate(partitions))...)
	return Doubt{kind, text, d.text("doubt." + kind + ".check"), partitions}
}

// refuse returns the prediction for a cluster that cannot be simulated.
func (d *diagnoser) refuse() *Prediction {
	kind := "incomplete"
	if d.cluster.migration.KRaftInControl() {
		kind = "kraft"
	}
	p := d.newPrediction()
	p.Status, p.Headline, p.Doubts = CannotTell, d.text("whatIf.cannotTell"), []Doubt{d.doubt(kind, nil)}
	return p
}

// checkAssumptions notes whether the change of a partition from old to p is harmless only in the
// simulation.
func (h *history) checkAssumptions(previous *cluster, old, p *partition) {
	now := h.latest
	if h.dumped.suspectIDs[p.id.Topic] &&
		(p.LeaderEpoch != old.LeaderEpoch || !sameBrokers(previous.live(old.Replicas), now.live(p.Replicas))) {
		h.hasSuspectID = append(h.hasSuspectID, p.String())
	}
	if !now.isLive(p.Leader) {
		return
	}
	inSync := now.inSync(p)
	if len(inSync) == 1 && len(previous.inSync(old)) > 1 && now.assumesMinISR(p) {
		h.shrunkToOne = append(h.shrunkToOne, p.String())
	}
	// After a failover, the script no longer relies on the dumped controller.
	if now.epoch == h.before.epoch && needsController(old, p) {
		h.needsController = append(h.needsController, p.String())
	}
	// A broker that has restarted must catch up again, which runSlowly doubts.
	failed := kafka.Without(h.dumped.reportedDisks, h.stopped)
	spare := now.spareReplicas(p, failed)
	if overlap(inSync, failed) && spare < 0 && spare < previous.spareReplicas(old, failed) {
		h.needsFailedDisk = append(h.needsFailedDisk, p.String())
	}
}

// spareReplicas returns how many more in-sync replicas a partition has than acks=all writes may need, not
// counting those on the excluded brokers. It is negative if there are too few.
func (c *cluster) spareReplicas(p *partition, excluded []kafka.BrokerID) int {
	needed := c.minISR(p)
	if c.assumesMinISR(p) {
		needed = 2 // as for shrunkToOne
	}
	return len(kafka.Without(c.inSync(p), excluded)) - needed
}

// catchUpCommand is the script's way to suppose that a follower catches up, so that is not doubted.
const catchUpCommand = "catch-up"

// slowRun is a run of a script in which no replica with an obstacle catches up.
type slowRun struct {
	*history
	held   doubtedReplicas // all that were held back at some point
	failed bool            // the script could not run to its end
}

// runSlowly runs a script again, with the doubted replicas held back. If the first run had no doubtful
// catch-up and the dump no pending reassignment plan, it returns that run instead. A pending plan is left
// out of the copy altogether, since the real controller may never act on it.
func (d *diagnoser) runSlowly(text string, commands []*script.Line, first *history) *slowRun {
	source, pending := d.cluster.withoutPendingPlan()
	slow := &slowRun{history: first, held: pending}
	hasDoubt := func(replicas doubtedReplicas) bool { return len(replicas) > 0 }
	if source == d.cluster && !slices.ContainsFunc(first.catchUps, hasDoubt) {
		return slow
	}
	for _, doubted := range first.catchUps {
		maps.Copy(slow.held, doubted)
	}
	s, h, err := d.load(source, text)
	if err != nil {
		slow.failed = true
		return slow
	}
	defer s.Close()
	slow.history = h
	outOfSync := func(p *partition) []kafka.BrokerID { return kafka.Without(p.Replicas, p.ISR) }
	for i, command := range commands {
		// The first run knows which replicas this command adds, and whether it throttles them.
		held := d.cluster.doubted(h.latest, outOfSync)
		maps.Copy(held, first.catchUps[i])
		if command.Command == catchUpCommand {
			held = nil
		}
		maps.Copy(slow.held, held)
		now, err := d.playSlowly(s, held, i == len(commands)-1)
		if slow.failed = err != nil; slow.failed {
			break
		}
		h.add(now)
	}
	return slow
}

// playSlowly runs one command while some replicas are held back, and returns the state afterward. The
// cluster may reject the command for lack of such a replica, which does no harm.
func (d *diagnoser) playSlowly(s *simulation, held doubtedReplicas, last bool) (*cluster, error) {
	if _, err := s.advanceHoldingBack(held); err != nil {
		return nil, err
	}
	if err := s.settle(); err != nil {
		return nil, err
	}
	now := s.observe()
	s.setLagging(held.where(func(r replica, _ obstacle) bool { // the command may have removed a throttle
		p := now.partition(r.partition)
		return p != nil && d.cluster.catchUpObstacle(now, p, r.broker) == ""
	}), false)
	err := s.react(last)
	return s.observe(), err
}

// withoutPendingPlan returns the cluster without a plan that its controller has not acted on, and the
// replicas that the plan would add. Loading a copy would carry the plan out before the first command.
func (c *cluster) withoutPendingPlan() (*cluster, doubtedReplicas) {
	added := doubtedReplicas{}
	for _, s := range c.symptoms {
		if s.cause == planPending {
			for _, id := range kafka.Without(c.plan[s.partition], c.partition(s.partition).ISR) {
				added[replica{s.partition, id}] = unfinishedMove
			}
		}
	}
	if c.firstOf(planPending) == nil {
		return c, added
	}
	isKept := func(node zk.SnapshotNode) bool { return node.Path != zkdata.ReassignPartitionsPath }
	return readCopy(filter(c.tree, isKept), c.settings), added
}

// compareRuns returns doubts about the replicas that must catch up for the script to be safe, and
// warnings about the other replicas that may end up out of sync.
func (d *diagnoser) compareRuns(h *history, slow *slowRun) (doubts []Doubt, warnings []string) {
	harmed := map[string]bool{}
	for _, s := range filter(filter(slow.problems, isDisruptive), conditionsOf(h.problems).lacks) {
		harmed[s.partition.String()] = true
	}
	known := map[string]bool{}
	for _, name := range h.endangered() {
		known[name] = true
	}
	for _, name := range slow.endangered() {
		harmed[name] = harmed[name] || !known[name]
	}
	for _, reason := range slow.held.obstacles() {
		held := slow.held.where(func(_ replica, other obstacle) bool { return other == reason })
		isNeeded := func(r replica, _ obstacle) bool { return slow.failed || harmed[r.partition.String()] }
		if text, partitions := d.textAboutReplicas("doubt.catchUp", held.where(isNeeded), reason); text != "" {
			check := d.sentences(d.text("obstacle."+string(reason)+".check"), d.text("doubt.catchUp.check"))
			doubts = append(doubts, Doubt{string(reason), text, check, partitions})
		}
		if reason == newBrokerID {
			continue // it has its own warning
		}
		behind := held.where(func(r replica, _ obstacle) bool {
			return !isNeeded(r, reason) && h.latest.isInSync(r) && !slow.latest.isInSync(r)
		})
		if text, _ := d.textAboutReplicas("whatIf.mayStayBehind", behind, reason); text != "" {
			warnings = append(warnings, text)
		}
	}
	return doubts, warnings
}

// endangered returns the partitions that may come to harm although no symptom shows it.
func (h *history) endangered() []string { return slices.Concat(h.unclean, h.discarded, h.shrunkToOne) }

func (c *cluster) isInSync(r replica) bool {
	p := c.partition(r.partition)
	return p != nil && slices.Contains(p.ISR, r.broker)
}

// textAboutReplicas formats a template with {brokers}, {names} and {reason}, and returns the partitions
// too. Without replicas, the text is empty.
func (d *diagnoser) textAboutReplicas(key string, replicas doubtedReplicas, reason obstacle) (string, []string) {
	if len(replicas) == 0 {
		return "", nil
	}
	byBroker := replicas.byBroker()
	all := slices.Concat(slices.Collect(maps.Values(byBroker))...)
	slices.SortFunc(all, kafka.ComparePartitions)
	partitions := toStrings(slices.Compact(all))
	return d.text(key, "count", len(byBroker), "brokers", d.list(toStrings(sortedKeys(byBroker)), maxBrokers),
		"names", d.abbreviate(partitions), "reason", d.text("obstacle."+string(reason))), partitions
}

func (d *diagnoser) doubts(h *history, slow *slowRun) (doubts []Doubt) {
	add := func(kind string, partitions []string, args ...any) {
		if len(partitions) > 0 {
			doubts = append(doubts, d.doubt(kind, partitions, args...))
		}
	}
	add("assumedMinISR", h.shrunkToOne)
	add("cappedMinISR", h.grownFromOne)
	add("suspectID", h.hasSuspectID)
	add("reportedDisk", h.needsFailedDisk)
	if sign := h.dumped.stallSign(); sign != "" {
		// Only the slow run still has the replicas that a pending plan would remove.
		add(string(stalledController), slices.Concat(h.needsController, slow.needsController), "sign", d.text(sign))
	}

	// Loading has deleted these topics, so the copy cannot show what the script does to them.
	omitted := filter(h.dumped.unnoticedDeletions(), func(topic string) bool {
		return !hasKey(h.before.topics, topic) && !slices.Contains(h.deleted, topic)
	})
	add("unnoticedDeletion", h.dumped.partitionsOf(omitted), "topics", d.abbreviate(omitted))

	// Loading the copy includes a failover, which can end an outage that the real cluster still has.
	isCritical := func(s symptom) bool { return s.kind.severity() == Critical }
	if slices.ContainsFunc(newProblems(h.before, h.dumped), isCritical) {
		doubts = append(doubts, d.doubt("outage", nil))
	}
	// An unknown version matters only where the script itself raises min ISR or removes replicas.
	open := slices.Concat(
		filter(h.dumped.symptoms, func(s symptom) bool { return isUndecided(s) && s.cause != minISRMayBeCapped }),
		filter(filter(h.latest.symptoms, isUndecided), conditionsOf(h.before.symptoms).lacks))
	for _, in := range d.cluster.groupByCause(open) {
		check := d.text("cause." + in.cause.name + ".check")
		doubts = append(doubts, Doubt{in.cause.name, d.title(in), check, toStrings(in.partitionIDs())})
	}
	return doubts
}
