package diagnosis

import (
	"errors"
	"slices"

	"controllerscope/core/dump"
	"controllerscope/core/kafka"
	"controllerscope/core/scenario"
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
// up. If the dump is incomplete or a KRaft controller has taken over, nothing is simulated and the
// status is CannotTell.
func WhatIf(source dump.Dump, script string, options Options) (*Prediction, error) {
	d, err := newDiagnoser(source, options)
	if err != nil {
		return nil, err
	}
	parsed, err := scenario.Parse(whatIfName, script)
	if err != nil {
		return nil, err
	}
	if len(parsed.Commands()) == 0 {
		return nil, errors.New(d.text("whatIf.empty"))
	}
	for _, line := range parsed.Commands() {
		if line.Command == "broker bounce" { // its outage is over before the cluster is examined
			return nil, errors.New(d.text("whatIf.bounce"))
		}
	}
	if !d.cluster.canBeSimulated() {
		return d.refuse(), nil
	}
	s, err := d.cluster.simulate(script)
	if err != nil {
		return nil, err
	}
	defer s.Close()
	if err := s.settle(); err != nil {
		return nil, err
	}
	before := s.observe()
	h := &history{dumped: d.cluster, before: before, latest: before}
	for left := len(parsed.Commands()); left > 0; left-- {
		if err := s.playNext(left == 1); err != nil {
			return nil, err
		}
		h.add(s.observe())
	}
	return d.predict(h), nil
}

func (s *simulation) settle() error { return s.Simulation().RunToIdle(s.limit, nil) }

// playNext runs one command and lets the cluster react. After the last one it waits a minute, which
// lets leaders shrink their ISRs but is too short for an unrelated leader rebalance.
func (s *simulation) playNext(last bool) error {
	if _, err := s.Advance(); err != nil {
		return err
	}
	if err := s.settle(); err != nil {
		return err
	}
	// A rejected command changes nothing, which must not be mistaken for being harmless.
	if refusal := s.Simulation().Refusal(); refusal != "" && refusal != kafka.ELECTION_NOT_NEEDED.Error() {
		return errors.New(whatIfName + ": the cluster would reject a command: " + refusal)
	}
	if last {
		return s.Append("wait 1m")
	}
	return nil
}

// history accumulates what happens between commands: a restart that ends well can still be an outage.
type history struct {
	dumped, before, latest *cluster // before is the copy as loaded

	problems           []symptom
	started            []kafka.BrokerID
	unclean, discarded []string // partitions that may have lost records
	// Partitions for which the simulation relied on an assumption; see doubts.go.
	shrunk, reliant, suspect []string
}

// add records the state of the copy after a command.
func (h *history) add(now *cluster) {
	previous := h.latest
	h.latest, h.problems = now, distinct(append(h.problems, newProblems(h.before, now)...))
	h.started = append(h.started, previous.dead(sortedKeys(now.brokers))...)
	for _, p := range now.partitions {
		old := previous.partition(p.id)
		if old == nil || now.isBeingDeleted(p) {
			continue
		}
		switch {
		case previous.onlyAddedInSync(old) && !overlap(old.ISR, p.Replicas):
			h.discarded = append(h.discarded, p.String())
		case old.hasState && p.Leader != kafka.NoLeader && !overlap(old.ISR, p.ISR) &&
			len(kafka.Without(old.Replicas, p.Replicas)) == 0: // otherwise a reassignment replaced the ISR
			h.unclean = append(h.unclean, p.String())
		}
		h.checkAssumptions(previous, old, p)
	}
}

func overlap(a, b []kafka.BrokerID) bool { return len(kafka.Without(a, b)) < len(a) }

func (d *diagnoser) newPrediction() *Prediction {
	return &Prediction{
		Cluster: d.summarize(), Controller: d.cluster.controller, Problems: []Effect{}, Doubts: []Doubt{},
		Warnings: []string{}, Resolved: []Effect{}, Moves: []LeaderMove{}, Changes: []string{}, Notes: []string{},
	}
}

// predict describes the outcome of a script.
func (d *diagnoser) predict(h *history) *Prediction {
	p, before, after := d.newPrediction(), h.before, h.latest
	lasting := newProblems(before, after)
	temporary := filter(h.problems, conditionsOf(lasting).lacks)
	damage := d.damage(h)
	p.Problems = slices.Concat(damage, d.effects("effect", lasting), d.effects("whatIf.temporary", temporary))
	p.Doubts = append(p.Doubts, d.doubts(h)...)
	p.Resolved = d.effects("whatIf.resolved", newProblems(after, before))
	p.Moves, p.Controller = leaderMoves(before, after), after.controller
	isDisruptive := func(s symptom) bool { return s.kind != underReplicated }
	p.Status = statusOf(len(damage) > 0 || slices.ContainsFunc(h.problems, isDisruptive), len(p.Doubts) > 0)
	p.Headline = d.text("whatIf." + string(p.Status))
	if warning := d.emptyDiskWarning(h.started); warning != "" {
		p.Warnings = append(p.Warnings, warning)
	}
	if len(d.cluster.lostIDs) > 0 {
		p.Warnings = append(p.Warnings, d.sentences(
			d.text("whatIf.lostID", "topics", d.abbreviate(sortedKeys(d.cluster.lostIDs))), d.text("warning.lostID")))
	}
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

// damage lists the harm that no znode of the copy shows.
func (d *diagnoser) damage(h *history) (effects []Effect) {
	add := func(kind string, partitions []string) {
		if partitions = distinct(partitions); len(partitions) > 0 {
			text := d.text("whatIf."+kind, "names", d.abbreviate(partitions))
			effects = append(effects, Effect{kind, text, partitions})
		}
	}
	add("uncleanElection", h.unclean)
	add("discardedReplicas", h.discarded)
	if h.latest.epoch != h.before.epoch {
		add("newTopicID", toStrings(filter(h.dumped.partitions, func(p *partition) bool {
			return h.dumped.lostIDs[p.id.Topic]
		})))
	}
	return effects
}

func (d *diagnoser) predictionNotes(h *history) (notes []string) {
	if slices.ContainsFunc(d.cluster.symptoms, isProblem) {
		notes = append(notes, d.text("whatIf.existing"))
	}
	if len(h.started) > 0 {
		notes = append(notes, d.text("whatIf.catchUp"))
		if topics := d.cluster.throttledTopics(d.cluster.partitions); len(topics) > 0 {
			notes = append(notes, d.text("whatIf.throttled", "topics", d.abbreviate(topics)))
		}
	}
	if len(h.shrunk) == 0 && slices.ContainsFunc(h.problems, h.latest.mayBeCritical) {
		notes = append(notes, d.text("note.minISR"))
	}
	return append(notes, d.simulationNotes()...)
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
