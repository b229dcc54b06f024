package diagnosis

import (
	"errors"
	"slices"

	"controllerscope/core/dump"
	"controllerscope/core/kafka"
	"controllerscope/core/scenario"
)

// This file predicts what script commands would do to a cluster.

// whatIfName locates errors in the script.
const whatIfName = "what-if"

// Prediction is the difference that some commands make.
type Prediction struct {
	Headline   string         `json:"headline"`
	Cluster    Summary        `json:"cluster"`    // as dumped
	Problems   []Effect       `json:"problems"`   // new or worse, after any of the commands
	Resolved   []Effect       `json:"resolved"`   // gone or milder
	Moves      []LeaderMove   `json:"moves"`      // excludes partitions that go offline
	Controller kafka.BrokerID `json:"controller"` // afterwards; -1 if there is none
	Changes    []string       `json:"changes"`    // sentences about the controller, topics and, last, Moves
	// Disruptive is set if there is a new problem other than under-replication, which stopping any
	// broker causes.
	Disruptive bool     `json:"disruptive"`
	Notes      []string `json:"notes"`
}

// LeaderMove is a change of leader from one broker to another.
type LeaderMove struct {
	Partition string         `json:"partition"`
	From      kafka.BrokerID `json:"from"`
	To        kafka.BrokerID `json:"to"`
}

// WhatIf runs a script on a copy of the whole cluster, which settles after each command. Followers
// that are out of the ISR in the dump stay out unless the script makes them catch up.
func WhatIf(source dump.Dump, script string, options Options) (*Prediction, error) {
	d, err := newDiagnoser(source, options)
	if err != nil {
		return nil, err
	}
	if d.cluster.incomplete() {
		return nil, errors.New(d.text("whatIf.incomplete"))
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
	s, err := d.cluster.simulate(script)
	if err != nil {
		return nil, err
	}
	defer s.Close()
	if err := s.settle(); err != nil {
		return nil, err
	}
	before := s.observe()
	after, unclean, interim := before, []string{}, []symptom{}
	for left := len(parsed.Commands()); left > 0; left-- {
		if err := s.playNext(left == 1); err != nil {
			return nil, err
		}
		previous := after
		after = s.observe()
		unclean = append(unclean, uncleanElections(previous, after)...)
		if left > 1 {
			interim = distinct(append(interim, newProblems(before, after)...))
		}
	}
	return d.compare(before, after, interim, distinct(unclean)), nil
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

// compare describes the outcome. interim holds the problems between commands: a restart that ends
// well can still be an outage.
func (d *diagnoser) compare(before, after *cluster, interim []symptom, unclean []string) *Prediction {
	lasting := newProblems(before, after)
	temporary := filter(interim, conditionsOf(lasting).lacks)
	caused := slices.Concat(lasting, temporary)
	p := &Prediction{
		Cluster:    d.summarize(),
		Problems:   append(d.effects("effect", lasting), d.effects("whatIf.temporary", temporary)...),
		Resolved:   d.effects("whatIf.resolved", newProblems(after, before)),
		Moves:      leaderMoves(before, after),
		Controller: after.controller,
		Disruptive: slices.ContainsFunc(caused, func(s symptom) bool { return s.kind != underReplicated }),
		Headline:   d.text("whatIf.safe"),
	}
	if len(unclean) > 0 {
		loss := Effect{"uncleanElection", d.text("whatIf.unclean", "names", d.list(unclean, MaxNames)), unclean}
		p.Problems, p.Disruptive = slices.Insert(p.Problems, 0, loss), true
	}
	if p.Disruptive {
		p.Headline = d.text("whatIf.disruptive")
	}
	if after.controller != before.controller && after.controller != kafka.NoBroker {
		p.Changes = append(p.Changes, d.text("whatIf.controller"))
	}
	if was, now := len(before.partitions), len(after.partitions); was != now {
		p.Changes = append(p.Changes, d.text("whatIf.partitions", "before", was, "after", now))
	}
	p.Changes = append(p.Changes, d.text("whatIf.moves", "count", len(p.Moves)))
	if len(newProblems(before, d.cluster)) > 0 {
		p.Notes = append(p.Notes, d.text("whatIf.afterFailover"))
	} else if slices.ContainsFunc(d.cluster.symptoms, isProblem) {
		p.Notes = append(p.Notes, d.text("whatIf.existing"))
	}
	after.symptoms = append(after.symptoms, temporary...) // they rest on the same assumptions
	p.Notes = append(p.Notes, d.notes(after, nil)...)
	return p
}

// newProblems returns the problems that after has and before does not.
func newProblems(before, after *cluster) []symptom {
	return filter(filter(after.symptoms, isProblem), conditionsOf(before.symptoms).lacks)
}

// uncleanElections returns the partitions that are left with only replicas that were out of sync.
func uncleanElections(before, after *cluster) []string {
	return toStrings(filter(after.partitions, func(p *partition) bool {
		old := before.partition(p.id)
		return old != nil && old.hasState && p.Leader != kafka.NoLeader &&
			!slices.ContainsFunc(p.ISR, func(id kafka.BrokerID) bool { return slices.Contains(old.ISR, id) }) &&
			len(kafka.Without(old.Replicas, p.Replicas)) == 0 // otherwise a reassignment replaced the ISR
	}))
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
