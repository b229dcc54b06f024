package incident_test

// These tests check incidents on random fault scripts, against evidence that the tracker does not use:
// the simulator's own counts, probe writes, and runs of the same script with commands left out.

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
	"controllerscope/headless/testkit/testsize"
)

var (
	firstSeed = flag.Uint64("incident.seed", 0, "the seed of the first random script")
	scripts   = flag.Uint64("incident.scripts", 0, "the number of random scripts; 0 leaves it to package testsize")
)

// The partition a-0 is on brokers 1 to 3, and the controller may be any of 0 to 3. Brokers 4 and 5 have
// nothing to do with it.
const setup = `cluster brokers=0,1,2,3,4,5 logdirs=2,2,2,2,2,2 auto.leader.rebalance.enable=false
broker start FIRST
until idle
broker start SECOND
broker start 2
broker start 3
broker start 4
broker start 5
until idle
topic create a REPLICAS config CONFIG
topic create b [4,5]
until idle
producer start app a-0 acks=ACKS
clock +3s`

// faults holds commands, and those that undo them. B and C stand for different brokers, and R for a replica.
var faults = [][2]string{
	{"broker crash B", "broker start B"}, {"broker kill B", "broker start B"}, {"broker stop B", "broker start B"},
	{"broker pause B", "broker resume B"}, {"broker isolate B", "broker reconnect B"}, {"zk cut B", "zk heal B"},
	{"net cut B C", "net heal B C"}, {"hold B", "release B"}, {"hold net.B>C", "release net.B>C"},
	{"lag R a-0", "catch-up R"}, {"broker power-loss R 4", "broker start R"}, {"zk lose-quorum", "zk regain-quorum"},
	{"logdir fail R"}, {"zk expire B"}, {"zk delete /controller"}, {"zk set /controller_epoch 9"},
	{"reassign a-0 [B,C]"}, {"elect preferred a-0"}, {"elect unclean a-0"}, {"topic delete a"},
	{"config set topics/a retention.ms=1000"}, {"config set topics/a min.insync.replicas=3"},
}

// line is a command in a plan.
type line struct {
	text  string
	fault int // numbers the fault that it causes or undoes, from 1; 0 for a line that only lets time pass
}

// plan is a short script in which every command has a fixed time.
type plan struct {
	setup string
	lines []line
}

func randomPlan(seed uint64) plan {
	random := rand.New(rand.NewPCG(seed, 0))
	choose := func(options ...string) string { return options[random.IntN(len(options))] }
	first := random.IntN(2)
	p := plan{setup: strings.NewReplacer("FIRST", fmt.Sprint(first), "SECOND", fmt.Sprint(1-first),
		"REPLICAS", choose("[1,2,3]", "[2,3,1]", "[2,1]"), "ACKS", choose("0", "1", "1", "all", "all", "all"),
		"CONFIG", choose("min.insync.replicas=1", "min.insync.replicas=2", "unclean.leader.election.enable=true"),
	).Replace(setup)}
	wait := func() { p.lines = append(p.lines, line{text: "clock +" + choose("2s", "4s", "22s", "22s", "50s")}) }
	var repairs []line
	for number := range 1 + random.IntN(3) {
		brokers := random.Perm(4)
		fill := strings.NewReplacer("B", fmt.Sprint(brokers[0]), "C", fmt.Sprint(brokers[1]), "R", choose("1", "2"))
		fault := faults[random.IntN(len(faults))]
		p.lines = append(p.lines, line{fill.Replace(fault[0]), number + 1})
		wait()
		if fault[1] != "" && random.IntN(3) > 0 {
			repairs = append(repairs, line{fill.Replace(fault[1]), number + 1})
		}
	}
	for _, i := range random.Perm(len(repairs)) {
		p.lines = append(p.lines, repairs[i])
		wait()
	}
	return p
}

// keeping returns the plan without the other faults and their repairs.
func (p plan) keeping(kept []int) plan {
	p.lines = slices.DeleteFunc(slices.Clone(p.lines), func(l line) bool {
		return l.fault != 0 && !slices.Contains(kept, l.fault)
	})
	return p
}

// result is a run of a plan.
type result struct {
	script    string
	trace     *trace.Trace
	doc       *trace.Document
	incidents []incident.Incident
	faultAt   map[int]int // by the index of a command's event
	isRepair  map[int]bool
}

func (p plan) run(t *testing.T) result {
	run, err := scenario.Start(scenario.Inputs{Script: p.setup, Seed: 1},
		scenario.Options{Record: true})
	require.NoError(t, err)
	defer run.Close()
	require.NoError(t, run.Finish())
	r, seen := result{faultAt: map[int]int{}, isRepair: map[int]bool{}}, map[int]bool{}
	for _, l := range p.lines {
		// A command that is impossible in this state is rejected, and does not become part of the script.
		index := run.EventCount()
		if run.Append(l.text) == nil && l.fault != 0 {
			r.faultAt[index], r.isRepair[index] = l.fault, seen[l.fault]
		}
		seen[l.fault] = true
	}
	require.NoError(t, run.Err())
	r.script, r.trace, r.doc = run.Inputs().Script, run.Trace(), run.Doc()
	r.incidents = incident.Find(r.trace)
	return r
}

// blamed returns the numbers of the faults that an incident blames. A command that is no fault has the number 0.
func (r result) blamed(i incident.Incident) (numbers []int) {
	for _, link := range i.Cause.Commands() {
		if r.isRepair[link.Event] {
			numbers = append(numbers, 0)
		} else {
			numbers = append(numbers, r.faultAt[link.Event])
		}
	}
	return numbers
}

func (r result) has(wanted incident.Incident) bool {
	return slices.ContainsFunc(r.incidents, func(i incident.Incident) bool {
		return i.Kind == wanted.Kind && i.Subject == wanted.Subject
	})
}

func describe(i incident.Incident) string {
	text := fmt.Sprintf("%v from %d to %d ms:", i.Key, i.Start.TimeMS, i.End.TimeMS)
	for _, link := range i.Cause {
		text += fmt.Sprintf(" %s(%s%s)", link.Reason, link.Name, link.Broker)
	}
	return text
}

func forRandomPlans(t *testing.T, check func(t *testing.T, p plan, seed uint64) []string) {
	t.Parallel()
	count := cmp.Or(*scripts, testsize.Pick[uint64](3, 12, 1000))
	for seed := *firstSeed; seed < *firstSeed+count; seed++ {
		p := randomPlan(seed)
		for _, problem := range check(t, p, seed) {
			t.Errorf("-incident.seed=%d: %s\n%s", seed, problem, p.run(t).script)
		}
	}
}

// incomplete compares the totals of incidents with the simulator's.
func incomplete(r result) (problems []string) {
	totals := map[incident.Kind]int64{}
	for _, i := range r.incidents {
		totals[i.Kind] += i.Records
	}
	counts := map[incident.Kind]int64{}
	for _, name := range state.Producers.Names(r.doc) {
		counts[incident.LostRecords] += view.Totals(r.doc, name).Lost
		counts[incident.FailedWrites] += view.Totals(r.doc, name).Failed
		counts[incident.Duplicates] += state.Producer(name).Duplicated().Get(r.doc)
	}
	for _, kind := range []incident.Kind{incident.LostRecords, incident.FailedWrites, incident.Duplicates} {
		if totals[kind] != counts[kind] {
			problems = append(problems, fmt.Sprintf("%s: %d records, want %d", kind, totals[kind], counts[kind]))
		}
	}
	return problems
}

// withProbes adds a write with acks=all to the leader in ZooKeeper, in the middle of each second of a wait.
func (p plan) withProbes() plan {
	probed := plan{setup: p.setup}
	for _, l := range p.lines {
		var seconds int
		if _, err := fmt.Sscanf(l.text, "clock +%ds", &seconds); err != nil {
			probed.lines = append(probed.lines, l)
		}
		for range seconds / 2 {
			probed.lines = append(probed.lines,
				line{text: "clock +1300ms"}, line{text: "produce a-0 acks=all"}, line{text: "clock +700ms"})
		}
	}
	return probed
}

// contradictedByProbes compares the results of single writes with the interruptions of their partition.
func contradictedByProbes(r result) (problems []string) {
	during := func(fromMS, toMS int64, kinds ...incident.Kind) bool {
		return slices.ContainsFunc(r.incidents, func(i incident.Incident) bool {
			return slices.Contains(kinds, i.Kind) && i.Producer == "" && (i.Subject == "a-0" || i.Subject == "a") &&
				i.Start.TimeMS <= toMS && fromMS <= i.End.TimeMS
		})
	}
	isDeleted := false
	for _, event := range r.trace.Events {
		var waitedMS int64
		switch e := event.Data.(type) {
		case events.DeletionStarted:
			isDeleted = true
			continue
		case events.RecordsFailed:
			waitedMS = e.WaitedMS
			if e.Producer != events.SingleWrites {
				continue
			}
		case events.RecordsAcknowledged:
			waitedMS = e.WaitedMS
			if e.Producer != events.SingleWrites {
				continue
			}
		default:
			continue
		}
		sentMS := event.TimeMS - waitedMS
		switch isPrompt := events.Is[events.RecordsAcknowledged](event.Data) && waitedMS < view.StallMS; {
		case isPrompt && during(sentMS, sentMS, incident.Outage) && during(event.TimeMS, event.TimeMS, incident.Outage):
			problems = append(problems, fmt.Sprintf("the probe at %d ms succeeds inside an outage", sentMS))
		case !isPrompt && !isDeleted &&
			!during(sentMS, event.TimeMS, incident.Outage, incident.PartialOutage, incident.StaleLeader,
				incident.RejectedWrites, incident.StalledWrites):
			problems = append(problems, fmt.Sprintf("the probe at %d ms is in no incident: %+v", sentMS, event.Data))
		}
	}
	return problems
}

func TestIncidentsAreComplete(t *testing.T) {
	forRandomPlans(t, func(t *testing.T, p plan, _ uint64) []string {
		r := p.withProbes().run(t)
		return slices.Concat(incomplete(r), contradictedByProbes(r), contradictedByCommits(r))
	})
}

// contradictedByCommits describes the times in which a partition is said not to commit records, but did.
func contradictedByCommits(r result) (problems []string) {
	for _, i := range r.incidents {
		if i.Kind != incident.StalledWrites || i.Producer != "" {
			continue
		}
		for _, event := range r.trace.Events[i.Start.Event+1 : i.End.Event+1] {
			isInside := event.TimeMS-i.Start.TimeMS >= view.StallMS && event.TimeMS < i.End.TimeMS
			ack, _ := event.Data.(events.RecordsAcknowledged)
			isCommit := ack.Acks == kafka.AcksAll || events.Is[events.HighWatermarkAdvanced](event.Data)
			if isInside && event.Entity == i.Subject && isCommit {
				problems = append(problems, fmt.Sprint("a commit at ", event.TimeMS, " ms is within ", describe(i)))
			}
		}
	}
	return problems
}

// roleChanges returns the faults before an incident that have moved the controller or a leader, or changed
// an assignment, and for a failed start, the one that stopped the broker. They set the stage: which broker
// it takes to bring a partition down depends on them. A chain leaves them out, since it would otherwise go
// back through the whole run.
func (r result) roleChanges(i incident.Incident) (numbers []int) {
	var active []int
	for _, event := range r.trace.Events[:i.End.Event+1] {
		switch event.Data.(type) {
		case events.ControllerElected, events.LeaderChosen, events.UncleanLeaderChosen, events.ReassignmentAccepted,
			events.TopicAutoCreated:
			numbers = append(numbers, active...)
		case events.StartBroker:
			if i.Kind == incident.FailedStart {
				numbers = append(numbers, r.faultAt[event.Index])
			}
		}
		if number, ok := r.faultAt[event.Index]; ok {
			active = append(active, number)
		}
	}
	return numbers
}

// miscaused checks that incidents blame faults, that those suffice, and that they are needed.
func miscaused(t *testing.T, p plan, r result) (problems []string) {
	healthy := p.keeping(nil).run(t)
	for _, i := range r.incidents {
		blamed := r.blamed(i)
		switch {
		case i.Kind == incident.Malfunction: // a bug takes several steps to set up, and only the last is recorded
		case len(blamed) == 0:
			problems = append(problems, "no command is blamed for "+describe(i))
		case slices.Contains(blamed, 0):
			problems = append(problems, "a harmless command is blamed for "+describe(i))
		case healthy.has(i):
			problems = append(problems, "without any fault, there is still "+describe(i))
		case !p.keeping(blamed).run(t).has(i) && !p.keeping(append(r.roleChanges(i), blamed...)).run(t).has(i):
			problems = append(problems, fmt.Sprintf("the faults %v do not suffice for %s", blamed, describe(i)))
		}
	}
	return problems
}

func TestIncidentsAreCaused(t *testing.T) {
	forRandomPlans(t, func(t *testing.T, p plan, _ uint64) []string { return miscaused(t, p, p.run(t)) })
}

// unrelated holds faults that cannot affect a-0, unless their broker becomes the controller.
var unrelated = []string{
	"broker crash 4", "broker stop 5", "lag 5 b-0", "net cut 4 5", "skew 4 +20m", "logdir fail 5", "reassign b-0 [5]",
	"topic delete b", "zk expire 4",
}

const unrelatedFault = -1

func (p plan) withUnrelatedFault(seed uint64) plan {
	random := rand.New(rand.NewPCG(seed, 1))
	added := line{unrelated[random.IntN(len(unrelated))], unrelatedFault}
	p.lines = slices.Insert(slices.Clone(p.lines), random.IntN(len(p.lines)), added)
	return p
}

func unspecific(r result) (problems []string) {
	for _, event := range r.trace.Events {
		if e, ok := event.Data.(events.ControllerElected); ok && e.Controller >= 4 {
			return nil
		}
	}
	for _, i := range r.incidents {
		isAboutA := slices.Contains([]string{"a", "a-0", "topics/a"}, i.Subject)
		if isAboutA && slices.Contains(r.blamed(i), unrelatedFault) {
			problems = append(problems, "an unrelated fault is blamed for "+describe(i))
		}
	}
	return problems
}

func TestIncidentsAreSpecific(t *testing.T) {
	forRandomPlans(t, func(t *testing.T, p plan, seed uint64) []string {
		return unspecific(p.withUnrelatedFault(seed).run(t))
	})
}

func TestChecksCanFail(t *testing.T) {
	p := plan{
		setup: strings.NewReplacer("FIRST", "0", "SECOND", "1", "REPLICAS", "[1,2,3]", "ACKS", "1",
			"CONFIG", "min.insync.replicas=1").Replace(setup),
		lines: []line{{"lag 5 b-0", unrelatedFault}, {"broker isolate 1", 1}, {text: "clock +22s"},
			{"broker crash 2", 2}, {text: "clock +22s"}},
	}
	crash := plan{p.setup, []line{{"broker crash 1", 1}, {text: "clock +30s"}}}
	altered := func(p plan, kind incident.Kind, alter func(r result, i *incident.Incident)) result {
		r := p.run(t)
		i := slices.IndexFunc(r.incidents, func(i incident.Incident) bool {
			return i.Kind == kind && i.Subject == "a-0"
		})
		require.GreaterOrEqual(t, i, 0, kind)
		alter(r, &r.incidents[i])
		return r
	}
	blame := func(name string) func(result, *incident.Incident) {
		return func(r result, i *incident.Incident) {
			event := slices.IndexFunc(r.trace.Events, func(e *trace.Event) bool { return e.Name() == name })
			i.End.Event = event
			i.Cause = incident.Cause{{Reason: incident.Command, Moment: i.End}}
		}
	}
	assertFinds := func(problems []string, want string) {
		t.Helper()
		assert.Contains(t, strings.Join(problems, "\n"), want)
	}
	assertFinds(incomplete(altered(p, incident.LostRecords, func(_ result, i *incident.Incident) { i.Records-- })),
		"lost-records")
	assertFinds(contradictedByProbes(altered(crash.withProbes(), incident.Outage,
		func(_ result, i *incident.Incident) { i.End.TimeMS += 4000 })), "succeeds inside an outage")
	assertFinds(contradictedByProbes(altered(crash.withProbes(), incident.Outage,
		func(_ result, i *incident.Incident) { i.End.TimeMS -= 4000 })), "is in no incident")
	assertFinds(miscaused(t, p, altered(p, incident.LostRecords, blame("StartProducer"))), "a harmless command")
	assertFinds(miscaused(t, p, altered(p, incident.LostRecords, blame("LagReplica"))), "do not suffice")
	assertFinds(unspecific(altered(p, incident.LostRecords, blame("LagReplica"))), "an unrelated fault")
}
