package diagnosis

import (
	"errors"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario"
	"controllerscope/core/sim"
	"controllerscope/core/zk/zkmem"
	"controllerscope/core/zk/zktree"
)

// This file tries remedies on simulated copies of the cluster and compares them with doing nothing.

// waitScript outlasts a session timeout, an ISR shrink and a leader rebalance at their defaults.
const waitScript = "until idle\nwait 6m\nuntil idle\n"

// simulation is a running copy of a cluster. The caller must close it.
type simulation struct {
	*scenario.Run
	store    *zkmem.Store
	settings settings
	limit    int // actions per command
}

// simulate loads a copy of the cluster. Finish then runs the script.
func (c *cluster) simulate(script string) (*simulation, error) {
	store := zkmem.New(zkmem.Options{})
	// A malformed znode can send the brokers into an endless election loop, as it does in Kafka.
	limit := 50_000 + 5_000*len(c.brokers) + 200*len(c.partitions)
	run, err := scenario.Start(scenario.Inputs{Name: whatIfName, Tree: c.tree.String(), Props: c.props, Script: script},
		scenario.Options{Store: store, MaxActions: limit})
	return &simulation{run, store, c.settings, limit}, err
}

// observe examines the copy's znodes by the same rules as the dump's.
func (s *simulation) observe() *cluster {
	c := readCopy(zktree.FromWalk(s.store.Walk), s.settings)
	c.erased = map[string]bool{}
	for _, p := range filter(c.partitions, c.isBeingDeleted) {
		if slices.ContainsFunc(c.live(p.Replicas), func(id kafka.BrokerID) bool {
			return s.Simulation().Log(id, p.id) == nil
		}) {
			c.erased[p.id.Topic] = true
		}
	}
	return c
}

// baseline holds the symptoms of a cluster when no remedy is applied.
type baseline struct {
	dumped []symptom // in the dump
	loaded []symptom // right after loading, which includes a controller failover
	waited []symptom // after waitScript
}

func (c *cluster) baseline() (baseline, error) {
	s, err := c.simulate(waitScript)
	if err != nil {
		return baseline{}, err
	}
	defer s.Close()
	b := baseline{dumped: c.symptoms, loaded: s.observe().symptoms, waited: c.symptoms}
	if s.Finish() == nil { // a cluster that never settles has not recovered
		b.waited = s.observe().symptoms
	}
	return b, nil
}

// verify fills in the outlooks, the verdicts and the harm of remedies in a report, which has one finding for each
// incident.
func (d *diagnoser) verify(incidents []*incident, report *Report) {
	if len(incidents) == 0 || d.cluster.migration.KRaftInControl() {
		return
	}
	v := verifier{diagnoser: d, sample: d.cluster.sample(incidents), trials: map[string]trial{}}
	for i, in := range incidents {
		proposals := v.proposals(in)
		if sampled := in.within(v.sample); len(sampled.symptoms) > 0 {
			proposals = append(v.proposals(sampled), proposals...)
		}
		for j := range report.Findings[i].Remedies {
			remedy := &report.Findings[i].Remedies[j]
			matches := func(p proposal) bool { return family(p.kind) == family(remedy.Kind) }
			v.assess(proposals[slices.IndexFunc(proposals, matches)], remedy)
		}
	}
	if !slices.ContainsFunc(incidents, (*incident).isSimulated) || !d.cluster.canBeSimulated() {
		return
	}
	var err error
	if v.baseline, err = v.sample.baseline(); err != nil { // its message may quote znode data
		report.Notes = append(report.Notes, d.text("note.notLoaded"))
		return
	}
	if kept, all := len(v.sample.partitions), len(d.cluster.partitions); kept < all {
		report.Notes = append(report.Notes, d.text("note.sample", "kept", kept, "all", all))
	}
	for i, in := range incidents {
		if in.isSimulated() {
			v.verifyFinding(in.within(v.sample), &report.Findings[i])
		}
	}
}

func (c *cluster) canBeSimulated() bool { return !c.incomplete() && !c.migration.KRaftInControl() }

func (in *incident) isSimulated() bool {
	return !isUndecided(in.symptoms[0]) && !slices.Contains(unsimulated, in.cause)
}

// verifier runs the trials of one diagnosis.
type verifier struct {
	*diagnoser
	baseline
	sample *cluster
	trials map[string]trial // by script, since many findings propose the same failover
}

// trial is the outcome of a script on a copy of the sample.
type trial struct {
	history *history
	err     error
}

// trial plays a script and then waits, unless it has done so before.
func (v *verifier) trial(script string) (*history, error) {
	if !v.cluster.canBeSimulated() {
		return nil, errors.New("the dump is incomplete")
	}
	t, done := v.trials[script]
	if !done {
		t.history, t.err = v.sample.rehearse(script + waitScript)
		v.trials[script] = t
	}
	return t.history, t.err
}

// rehearse plays a script on a fresh copy. It looks at the copy at the end, and whenever it has reacted to a
// broker's stop or start, because the next such command may hide what happened.
func (c *cluster) rehearse(text string) (*history, error) {
	parsed, err := scenario.Parse(whatIfName, text)
	if err != nil {
		return nil, err
	}
	commands := parsed.Commands()
	withdrawn := c.findWithdrawals(commands)
	s, err := withdrawn.source.simulate(text)
	if err != nil {
		return nil, err
	}
	defer s.Close()
	loaded := s.observe()
	h := &history{dumped: c, before: loaded, latest: loaded}
	h.hasChangedRequests, h.isLoadedWithoutRequest = withdrawn.ofDeletion, withdrawn.source != c
	for i := range commands {
		if _, err := s.Advance(); err != nil {
			return nil, err
		}
		if i == len(commands)-1 || i > 0 && strings.HasPrefix(commands[i-1].Command, "broker ") {
			h.add(s.observe())
		}
	}
	h.includeLoading()
	return h, nil
}

func (v *verifier) verifyFinding(in *incident, finding *Finding) {
	switch {
	case len(in.symptoms) == 0, in.cause == leaderImbalance && v.sample != v.cluster:
		// The sample cannot stand in for the cluster.
	case in.cause == badEpoch && v.cluster.nodes[zkdata.ControllerEpochPath] == nil:
		// Loading makes up the missing value. So would a failover, but real brokers remember the old one.
	case len(v.remaining(in, v.waited)) == 0 && v.obstacle(in, nil, v.sample) != "":
		// The copy recovered by itself, which says nothing about the cluster.
	case len(v.remaining(in, v.loaded)) == 0: // loading runs the controller's failover procedure
		finding.Outlook = v.text("outlook.failover")
		if len(v.cluster.lostIDs) > 0 || v.cluster.isFailoverBlocked(in) {
			finding.Outlook = v.text("outlook.failoverLater")
		}
	case len(v.remaining(in, v.waited)) == 0:
		if v.cluster.stallSign() == "" { // a stalled controller does nothing by itself
			finding.Outlook = v.text("outlook.waiting")
		}
	default:
		for _, sampled := range v.remedies(in, v.proposals(in)) {
			matches := func(r Remedy) bool { return family(r.Kind) == family(sampled.Kind) }
			i := slices.IndexFunc(finding.Remedies, matches)
			if i >= 0 && sampled.Script != "" && isTestable(in.cause, sampled.Kind) {
				v.try(in, sampled.Script, &finding.Remedies[i])
			}
		}
	}
}

// isTestable reports whether a trial would prove anything. A dump does not say why a follower lags,
// so whether it catches up in the simulation is an assumption. Nor does it say whether a topic still has its records.
func isTestable(cause *cause, remedy string) bool {
	return remedy != "unthrottle" && remedy != KeepTopic && (cause != followerLags || remedy == "lowerMinISR")
}

// try plays a script on a fresh copy and records the verdict in remedy.
func (v *verifier) try(in *incident, script string, remedy *Remedy) {
	if h, err := v.trial(script); err == nil {
		v.judge(in, h.latest.symptoms, remedy)
		v.checkObstacles(in, script, h.latest, remedy)
	} else if errors.As(err, &sim.ActionLimitError{}) {
		remedy.Verdict, remedy.VerdictText = Failed, v.text("verdict.unsettled")
		remedy.Script = "" // playing it would not end either
	}
	if remedy.Verdict == Failed && v.cluster.isFailoverBlocked(in) {
		remedy.VerdictText = v.text("verdict.blocked", "verdict", remedy.VerdictText)
	}
}

// judge sets a remedy's verdict by comparing the symptoms after it with those after merely waiting.
func (v *verifier) judge(in *incident, after []symptom, remedy *Remedy) {
	left := v.remaining(in, after)
	switch {
	case len(left) == 0:
		remedy.Verdict = Worked
	case slices.ContainsFunc(v.remaining(in, v.waited), conditionsOf(left).lacks):
		remedy.Verdict = Partial
	default:
		remedy.Verdict = Failed
	}
	remedy.VerdictText = v.text("verdict."+string(remedy.Verdict), "left", v.listKinds(left))

	known := conditionsOf(slices.Concat(v.dumped, v.waited))
	caused := filter(filter(after, isProblem), known.lacks)
	if len(caused) > 0 {
		remedy.NewProblems = toStrings(kindsOf(caused))
	}
	if remedy.Verdict == Partial { // its text already names the kinds that are left
		named := kindsOf(left)
		caused = filter(worstForms(caused), func(s symptom) bool { return !slices.Contains(named, s.kind) })
	}
	if len(caused) > 0 {
		remedy.VerdictText = v.text("verdict.newProblems", "verdict", remedy.VerdictText, "caused", v.listKinds(caused))
	}
}

// checkObstacles withdraws a favorable verdict that may be due to something that the copy lacks.
func (v *verifier) checkObstacles(in *incident, script string, after *cluster, remedy *Remedy) {
	if remedy.Verdict == Failed {
		return
	}
	left := v.remaining(in, after.symptoms)
	reason := v.obstacle(in, left, after)
	if reason == "" {
		reason = v.catchUpObstacle(in, left, script, after)
	}
	if reason != "" {
		remedy.Verdict, remedy.Script = Inconclusive, "" // playing it would show a success
		remedy.VerdictText = v.text("verdict.inconclusive", "reason", v.text("obstacle."+string(reason)))
	}
}

// obstacle returns why the real cluster may keep a symptom that is not among those left in the copy,
// even if every replica catches up, or "".
func (v *verifier) obstacle(in *incident, left []symptom, after *cluster) obstacle {
	c := v.cluster
	if len(after.live(c.mayHaveReturned(in))) > 0 {
		return newBrokerID
	}
	mayBeStalled := after.epoch == c.epoch && c.stallSign() != "" // a failover replaces the controller
	for _, s := range filter(in.symptoms, conditionsOf(left).lacks) {
		dumped, now := c.partition(s.partition), after.partition(s.partition)
		if dumped == nil {
			continue
		}
		if reason := c.partitionObstacle(dumped); reason != "" {
			return reason
		}
		// A replica that is out of the ISR may be on the disk that makes its broker a suspect.
		if now != nil && !slices.Contains(dumped.ISR, now.Leader) && c.suspectBrokers[now.Leader] != "" {
			return c.suspectBrokers[now.Leader]
		}
		if mayBeStalled && needsController(dumped, now) {
			return stalledController
		}
		if c.firstOf(controllerMissing) != nil && needsController(dumped, now) {
			return missingController
		}
	}
	return ""
}

// catchUpObstacle repeats a trial without its doubtful catch-ups. If a symptom then stays that is not
// among those left, it returns the reason, and otherwise "".
func (v *verifier) catchUpObstacle(in *incident, left []symptom, script string, after *cluster) obstacle {
	// A remedy may take its time, so the amount of data to copy is no reason for doubt.
	held := v.cluster.doubtedCatchUps(v.sample, after).where(func(_ replica, reason obstacle) bool {
		return reason != unfinishedMove
	})
	if len(held) > 0 {
		var err error
		if after, err = v.sample.playHoldingBack(script+waitScript, held); err != nil {
			return held.obstacles()[0]
		}
	}
	// remaining leaves out lagging followers and moves in progress, but they may cause the same symptom.
	reported := conditionsOf(worstForms(in.symptoms))
	lagging := filter(after.symptoms, func(s symptom) bool { return s.cause == followerLags })
	shared := filter(append(lagging, v.cluster.heldUpMoves(after)...), func(s symptom) bool {
		return reported[condition{s.subject, s.kind}]
	})
	for _, s := range filter(append(v.remaining(in, after.symptoms), shared...), conditionsOf(left).lacks) {
		if reason := v.cluster.lastingObstacle(after, s.partition); reason != "" {
			return reason
		}
	}
	return ""
}

// playHoldingBack returns the state of a copy after a script during which some replicas never catch up.
func (c *cluster) playHoldingBack(script string, held doubtedReplicas) (*cluster, error) {
	s, err := c.simulate(script)
	if err != nil {
		return nil, err
	}
	defer s.Close()
	for more := true; more; {
		if more, err = s.advanceHoldingBack(held); err != nil {
			return nil, err
		}
	}
	return s.observe(), nil
}

func (v *verifier) listKinds(symptoms []symptom) string {
	var names []string
	for _, kind := range kindsOf(symptoms) {
		names = append(names, v.text("kind."+kind.String()))
	}
	return v.list(names, 2)
}

// remaining returns what is left of an incident in a later list of symptoms. Any problem with its
// partitions and znodes counts, even in a new form, unless another finding already reports it.
func (b baseline) remaining(in *incident, later []symptom) []symptom {
	fault := func(s symptom) symptom { return symptom{subject: s.subject, cause: s.cause, broker: s.broker} }
	subjects, foreign := map[subject]bool{}, map[symptom]bool{}
	for _, s := range b.dumped {
		foreign[fault(s)] = true
	}
	for _, s := range in.symptoms {
		subjects[s.subject], foreign[fault(s)] = true, false
	}
	dumped := conditionsOf(in.symptoms)
	return filter(later, func(s symptom) bool {
		if s.cause == followerLags && s.kind == underReplicated && dumped[condition{s.subject, offline}] {
			return false // it has a leader again; the simulator only assumes that the follower stays behind
		}
		return subjects[s.subject] && !foreign[fault(s)] && (isProblem(s) || s.cause == in.cause)
	})
}
