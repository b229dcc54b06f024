package diagnosis

import (
	"errors"
	"slices"

	"controllerscope/core/dump"
	"controllerscope/core/kafka"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
)

// This file predicts what script commands would do to a cluster. What the simulation cannot vouch
// for is in doubts.go.

// whatIfName locates errors in the script.
const whatIfName = "what-if"

// Prediction is the difference that some commands make.
type Prediction struct {
	// Status is HasProblems if there is a new problem other than under-replication, which stopping
	// any broker causes. Otherwise it is CannotTell if there are Doubts.
	Status     Status         `json:"status"`
	Headline   string         `json:"headline"`
	Cluster    Summary        `json:"cluster"`    // as dumped
	Problems   []Effect       `json:"problems"`   // new or worse, after any of the commands
	Doubts     []Doubt        `json:"doubts"`     // reasons that the real outcome could be worse
	Warnings   []string       `json:"warnings"`   // as in Finding
	Resolved   []Effect       `json:"resolved"`   // gone or milder
	Remaining  []Effect       `json:"remaining"`  // the milder problems that are left of worse ones
	Moves      []LeaderMove   `json:"moves"`      // excludes partitions that go offline
	Controller kafka.BrokerID `json:"controller"` // afterwards; -1 if there is none
	Changes    []string       `json:"changes"`    // sentences about the controller, topics and, last, Moves
	Notes      []string       `json:"notes"`
}

// LeaderMove is a change of leader from one broker to another.
type LeaderMove struct {
	Partition string         `json:"partition"`
	From      kafka.BrokerID `json:"from"`
	To        kafka.BrokerID `json:"to"`
}

// WhatIf runs a script on a copy of the whole cluster, which settles after each command. Followers
// that are out of the ISR in the dump stay out unless the script restarts them or makes them catch
// up. The status is CannotTell if the script is harmless only because a replica catches up that the dump
// gives a reason to doubt. It is also CannotTell, and nothing is simulated, if the dump is incomplete or
// a KRaft controller has taken over.
func WhatIf(source dump.Dump, text string, options Options) (*Prediction, error) {
	d, err := newDiagnoser(source, options)
	if err != nil {
		return nil, err
	}
	parsed, err := scenario.Parse(whatIfName, text)
	if err != nil {
		return nil, err
	}
	if len(parsed.Commands()) == 0 {
		return nil, errors.New(d.text("whatIf.empty"))
	}
	for _, line := range parsed.Commands() {
		switch line.Command {
		case "broker bounce": // its outage is over before the cluster is examined
			return nil, errors.New(d.text("whatIf.bounce"))
		case "zk expire": // the broker registers again just as quickly
			return nil, errors.New(d.text("whatIf.expire"))
		case "zk lose-quorum": // the znodes would stop changing, and so look healthy
			return nil, errors.New(d.text("whatIf.quorum"))
		case "broker config": // the copy ignores most static configs, and is examined under the original ones
			return nil, errors.New(d.text("whatIf.staticConfig"))
		case "broker isolate", "broker power-loss", "broker wipe", "net cut", "producer start":
			return nil, errors.New(d.text("whatIf.records", "command", line.Command))
		}
	}
	if !d.cluster.canBeSimulated() {
		return d.refuse(), nil
	}
	h, err := d.play(text, parsed.Commands())
	if err != nil {
		return nil, err
	}
	return d.predict(h, d.runSlowly(text, parsed.Commands(), h)), nil
}

// load returns a settled copy of a cluster, and a history that starts with it.
func (d *diagnoser) load(c *cluster, text string) (*simulation, *history, error) {
	s, err := c.simulate(text)
	if err != nil {
		return nil, nil, err
	}
	if err := s.settle(); err != nil {
		s.Close()
		return nil, nil, err
	}
	before := s.observe()
	return s, &history{dumped: d.cluster, before: before, latest: before}, nil
}

// play runs a script on a copy in which every replica that can fetch catches up at once.
func (d *diagnoser) play(text string, commands []*script.Line) (*history, error) {
	withdrawn := d.cluster.findWithdrawals(commands)
	s, h, err := d.load(withdrawn.source, text)
	if err != nil {
		return nil, err
	}
	defer s.Close()
	h.hasChangedRequests = withdrawn.ofDeletion
	var excused string
	for i, command := range commands {
		if _, err := s.Advance(); err != nil {
			return nil, err
		}
		if err := s.react(i == len(commands)-1); err != nil {
			return nil, err
		}
		// A rejected command changes nothing, which must not be mistaken for being harmless.
		refusal := s.Simulation().Refusal()
		if slices.Contains(withdrawn.commands, i) {
			excused = refusal // the copy was loaded without the request
		}
		if refusal != "" && refusal != excused && refusal != kafka.ELECTION_NOT_NEEDED.Error() {
			return nil, errors.New(whatIfName + ": the cluster would reject a command: " + refusal)
		}
		now, doubted := s.observe(), doubtedReplicas{}
		if keys := changedConnectionKeys(h.latest, now); len(keys) > 0 {
			return nil, errors.New(d.text("whatIf.connectionConfig", "keys", d.abbreviate(keys)))
		}
		if command.Command != catchUpCommand {
			doubted = d.cluster.doubtedCatchUps(h.latest, now)
		}
		h.catchUps = append(h.catchUps, doubted)
		h.add(now)
	}
	h.includeLoading()
	return h, nil
}

func (s *simulation) settle() error { return s.Simulation().RunToIdle(s.limit, nil) }

// react lets the cluster react to a command. After the last one it waits a minute, which lets leaders
// shrink their ISRs but is too short for an unrelated leader rebalance.
func (s *simulation) react(last bool) error {
	if err := s.settle(); err != nil || !last {
		return err
	}
	return s.Append("wait 1m")
}

// history accumulates what happens between commands: a restart that ends well can still be an outage.
type history struct {
	dumped, before, latest *cluster // before is the copy as loaded

	problems           []symptom
	started, stopped   []kafka.BrokerID
	unclean, discarded []string // partitions that may have lost records
	deleted            []string // topics
	starved            []string // partitions that would be below min ISR while replicas are added

	hasChangedRequests bool              // a topic deletion was requested or withdrawn
	hasCatchUp         bool              // a replica joined an ISR
	catchUps           []doubtedReplicas // for each command, those that joined an ISR despite an obstacle

	isLoadedWithoutRequest bool // see withdrawals

	// Partitions that are fine only under an assumption; see doubts.go.
	shrunkToOne     []string // the ISR shrank to one replica, and min ISR is unknown
	grownFromOne    []string // replicas were added to a single one, and min ISR is unknown
	hasSuspectID    []string // a replica changed its role, and the topic may have a new ID
	needsController []string // the dumped controller changed the leader, the ISR or the replicas
	needsFailedDisk []string // there are too few in-sync replicas without a broker that reported a disk failure
}

// add records the state of the copy after a command.
func (h *history) add(now *cluster) {
	previous := h.latest
	h.latest = now
	h.problems = distinct(append(h.problems, newProblems(h.origin(), now)...))
	h.started = append(h.started, previous.dead(sortedKeys(now.brokers))...)
	h.stopped = append(h.stopped, now.dead(sortedKeys(previous.brokers))...)
	h.checkDeletions(previous)
	for _, p := range now.partitions {
		if old := previous.partition(p.id); old != nil && !now.isBeingDeleted(p) {
			h.hasCatchUp = h.hasCatchUp || len(kafka.Without(p.ISR, old.ISR)) > 0
			h.checkRecords(previous, old, p)
			h.checkAddedReplicas(previous, old, p)
			h.checkAssumptions(previous, old, p)
		}
	}
}

// checkRecords notes whether the change of a partition from old to p dropped every in-sync replica.
func (h *history) checkRecords(previous *cluster, old, p *partition) {
	// A finished reassignment also replaces the ISR, but only by copying from a live member of it.
	wasCopied := len(kafka.Without(old.Replicas, p.Replicas)) > 0 && len(h.latest.live(old.ISR)) > 0
	switch {
	case previous.onlyAddedInSync(old) && !overlap(old.ISR, p.Replicas):
		h.discarded = append(h.discarded, p.String())
	case old.hasState && p.Leader != kafka.NoLeader && !overlap(old.ISR, p.ISR) && !wasCopied:
		h.unclean = append(h.unclean, p.String())
	}
}

// checkAddedReplicas looks for an outage that the copy skips, because it follows Kafka 2.8 and its
// empty replicas catch up at once. Since 3.7, min ISR is capped at the number of replicas, which
// rises as soon as a reassignment starts.
func (h *history) checkAddedReplicas(previous *cluster, old, p *partition) {
	inSync, assigned := len(previous.inSync(old)), len(old.Replicas)
	if previous.minISRCap == uncapped || inSync < assigned || len(kafka.Without(p.Replicas, old.Replicas)) == 0 {
		return
	}
	switch configured, _ := h.latest.configuredMinISR(p); {
	case configured > assigned:
		h.starved = append(h.starved, p.String())
	case configured == 0 && assigned == 1:
		h.grownFromOne = append(h.grownFromOne, p.String())
	}
}

func overlap(a, b []kafka.BrokerID) bool { return len(kafka.Without(a, b)) < len(a) }

func (d *diagnoser) newPrediction() *Prediction {
	return &Prediction{
		Cluster: d.summarize(), Controller: d.cluster.controller, Problems: []Effect{}, Doubts: []Doubt{},
		Warnings: []string{}, Resolved: []Effect{}, Remaining: []Effect{}, Moves: []LeaderMove{},
		Changes: []string{}, Notes: []string{},
	}
}

// predict describes the outcome of a script, given its two runs.
func (d *diagnoser) predict(h *history, slow *slowRun) *Prediction {
	p, before, after := d.newPrediction(), h.before, h.latest
	lasting := h.lasting()
	temporary := filter(h.problems, conditionsOf(slices.Concat(lasting, after.symptoms)).lacks)
	damage := d.damage(h)
	p.Problems = slices.Concat(damage, d.effects("whatIf.lasting", lasting), d.effects("whatIf.temporary", temporary))
	catchUpDoubts, catchUpWarnings := d.compareRuns(h, slow)
	p.Doubts = append(append(p.Doubts, catchUpDoubts...), d.doubts(h, slow)...)
	p.Resolved = d.effects("whatIf.resolved", h.resolved(slow))
	p.Remaining = d.effects("whatIf.remaining", h.eased())
	p.Moves, p.Controller = leaderMoves(before, after), after.controller
	p.Status = statusOf(len(damage) > 0 || slices.ContainsFunc(slices.Concat(lasting, temporary), isDisruptive),
		len(p.Doubts) > 0)
	p.Headline = d.text("whatIf." + string(p.Status))
	if p.Status == OK && slices.ContainsFunc(h.eased(), isDisruptive) {
		p.Headline = d.text("whatIf.stillFailing")
	}
	p.Warnings = append(append(p.Warnings, d.predictionWarnings(h)...), catchUpWarnings...)
	if after.controller != before.controller && after.controller != kafka.NoBroker {
		p.Changes = append(p.Changes, d.text("whatIf.controller"))
	}
	if was, now := len(before.partitions), len(after.partitions); was != now {
		p.Changes = append(p.Changes, d.text("whatIf.partitions", "before", was, "after", now))
	}
	p.Changes = append(p.Changes, d.text("whatIf.moves", "count", len(p.Moves)))
	p.Notes = d.predictionNotes(h)
	return p
}

// resolved returns the problems that the script clears or eases, unless that takes a doubtful catch-up or a
// broker that may now have another ID.
func (h *history) resolved(slow *slowRun) []symptom {
	cleared, renamed := newProblems(h.latest, h.before), h.mayHaveNewIDs()
	doubted := slices.Concat(slow.latest.symptoms, h.dumped.heldUpMoves(slow.latest),
		filter(cleared, func(s symptom) bool { return slices.Contains(renamed, s.broker) }))
	return filter(cleared, conditionsOf(doubted).lacks)
}

// eased returns the problems that the script leaves in place of worse ones, as when an offline partition
// gets a leader but too few followers.
func (h *history) eased() []symptom {
	return filter(worstForms(h.latest.symptoms), conditionsOf(h.before.symptoms).hasWorse)
}

// mayHaveNewIDs returns the brokers that the script starts although they may be running under a new ID.
func (h *history) mayHaveNewIDs() []kafka.BrokerID {
	return filter(distinct(h.started), func(id kafka.BrokerID) bool { return hasKey(h.dumped.successors, id) })
}

func isDisruptive(s symptom) bool { return s.kind != underReplicated }

// damage lists the harm that is no symptom of the copy.
func (d *diagnoser) damage(h *history) (effects []Effect) {
	add := func(kind string, partitions []string) {
		if partitions = distinct(partitions); len(partitions) > 0 {
			text := d.text("whatIf."+kind, "names", d.abbreviate(partitions))
			effects = append(effects, Effect{kind, text, partitions})
		}
	}
	if topics := distinct(h.deleted); len(topics) > 0 {
		text := d.text("whatIf.deletedTopic", "count", len(topics), "names", d.abbreviate(topics))
		effects = append(effects, Effect{"deletedTopic", text, d.cluster.partitionsOf(topics)})
	}
	add("uncleanElection", h.unclean)
	add("discardedReplicas", h.discarded)
	add("addedReplicas", h.starved)
	add("removedTopic", toStrings(filter(d.removedPartitions(), func(p *partition) bool {
		return overlap(p.ISR, h.stopped)
	})))
	if h.latest.epoch != h.before.epoch {
		add("newTopicID", toStrings(filter(h.dumped.partitions, func(p *partition) bool {
			return h.dumped.lostIDs[p.id.Topic]
		})))
	}
	return effects
}

func (d *diagnoser) predictionWarnings(h *history) (warnings []string) {
	c := d.cluster
	if warning, _ := d.emptyDiskWarning(h.started); warning != "" {
		warnings = append(warnings, warning)
	}
	if renamed := h.mayHaveNewIDs(); len(renamed) > 0 {
		warning := []string{d.textAbout("whatIf.newBrokerID", renamed)}
		warnings = append(warnings, d.sentences(append(warning, d.explainSuccessors(renamed)...)...))
	}
	if len(c.lostIDs) > 0 {
		lost := d.text("whatIf.lostID", "topics", d.abbreviate(sortedKeys(c.lostIDs)))
		warnings = append(warnings, d.sentences(lost, d.text("warning.lostID")))
	}
	if orphans := c.findOrphanConfigs(nil).topics; len(orphans) > 0 && len(h.stopped) > 0 &&
		d.options.Description == nil {
		warnings = append(warnings, d.text("whatIf.orphanConfig", "topics", d.abbreviate(orphans)))
	}
	for _, s := range c.symptoms {
		if s.cause == badConfigValue {
			keys := d.abbreviate(invalidKeys(c.configs[s.znode]))
			warnings = append(warnings, d.text("whatIf.invalidConfig", "znode", d.fullPath(s.znode), "keys", keys))
		}
	}
	return warnings
}

func (d *diagnoser) predictionNotes(h *history) (notes []string) {
	if slices.ContainsFunc(d.cluster.symptoms, isProblem) {
		notes = append(notes, d.text("whatIf.existing"))
	}
	if h.hasCatchUp || len(h.started) > 0 {
		notes = append(notes, d.text("whatIf.catchUp"))
	}
	if len(h.shrunkToOne) == 0 && slices.ContainsFunc(slices.Concat(h.problems, h.eased()), h.latest.mayBeCritical) {
		notes = append(notes, d.text("note.minISR"))
	}
	return append(notes, d.simulationLimits()...)
}

// newProblems returns the problems that after has and before does not.
func newProblems(before, after *cluster) []symptom {
	return filter(filter(after.symptoms, isProblem), conditionsOf(before.symptoms).lacks)
}

func leaderMoves(before, after *cluster) []LeaderMove {
	moves := []LeaderMove{}
	for _, p := range after.partitions {
		old := before.partition(p.id)
		if old != nil && old.Leader != p.Leader && old.Leader >= 0 && after.isLive(p.Leader) {
			moves = append(moves, LeaderMove{p.String(), old.Leader, p.Leader})
		}
	}
	return moves
}
