package fuzz_test

// This file checks what the narration says after every command of a random script against the simulator. It reads
// only the English text, so that it shares no mistake with package incident.

import (
	"cmp"
	"flag"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/narration"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace"
	"controllerscope/headless/testkit/testsize"
)

var (
	firstSeed = flag.Uint64("outcomes.seed", 0, "the seed of the first random script")
	scripts   = flag.Uint64("outcomes.scripts", 0, "the number of random scripts; 0 leaves it to package testsize")
)

func TestOutcomesAreTrue(t *testing.T) {
	count := cmp.Or(*scripts, testsize.Pick[uint64](20, 80, 1000))
	var seeds []uint64
	for i := range count {
		seeds = append(seeds, *firstSeed+i)
	}
	if *scripts == 0 {
		seeds = append(seeds, 938, 4750) // a leader waits for a follower that it was not allowed to add to the ISR
		seeds = append(seeds, 670)       // a follower catches up with a leader that has left its metadata
	}
	matches := patternMatches{}
	for _, text := range everyClaim {
		executed, falsehoods := checkOutcomes(t, claimSetup+text, 1, matches)
		require.Empty(t, falsehoods, executed)
	}
	for _, pattern := range claimPatterns {
		require.NotZero(t, matches[pattern], "no outcome says %q; has it been reworded?", pattern)
	}
	for _, seed := range seeds {
		// A script that ends in a livelock, or in a tool that gets no response, is still valid up to there.
		script, _ := fuzz.Generator{Edits: true, Proposals: true}.Script(seed, emulator())
		if executed, falsehoods := checkOutcomes(t, script, seed, matches); len(falsehoods) > 0 {
			t.Errorf("-outcomes.seed=%d: %s\n%s", seed, strings.Join(falsehoods, "\n"), executed)
		}
	}
}

const claimSetup = "cluster brokers=0,1,2\nbroker start 0\nuntil idle\nbroker start 1\nbroker start 2\nuntil idle\n" +
	"topic create t0 [1,2]\ntopic create t1 [1]\nuntil idle\n"

// everyClaim has scripts whose outcomes, between them, match all of claimPatterns.
var everyClaim = []string{
	"broker kill 1\nclock 5s\nreassign t0-0 [1,0]\ntopic delete t1\nclock 5s\nbroker start 1\nclock 5s\n",
	"broker kill 1\nclock 5s\nbroker start 1\nclock 5s\n",
	"producer start p t0-0\nclock 2s\nzk set /brokers/topics/t0/partitions/0/state " +
		`{"controller_epoch":1,"leader":-1,"version":1,"leader_epoch":0,"isr":[1,2]}` + "\nbroker pause 2\nclock 5s\n",
	"deleteall /admin/delete_topics\ncreate /admin/delete_topics\ncreate /admin/delete_topics/t0\nclock 5s\n",
	`zk set /brokers/topics/t1 {"version":2,"partitions":{"0":[2,1]},"adding_replicas":{"0":[2]}}` + "\nclock 5s\n",
}

// checkOutcomes runs a script until something false is said. It returns the lines up to there, and what is false.
func checkOutcomes(
	t *testing.T, script string, seed uint64, matches patternMatches,
) (executed string, falsehoods []string) {
	english, err := locale.Load("en")
	require.NoError(t, err)
	run, err := scenario.Start(scenario.Inputs{Seed: seed},
		scenario.Options{Store: emulator(), Record: true, MaxActions: 30_000})
	require.NoError(t, err)
	defer run.Close()
	var narrator *narration.Narrator
	var probed string
	for line := range strings.Lines(script) {
		if run.Append(strings.TrimSpace(line)) != nil {
			break
		}
		executed += line
		if run.EventCount() == 0 {
			continue
		}
		recorded := run.Trace()
		if narrator == nil {
			narrator = narration.New(recorded, -1, english)
		}
		steps := narrator.Advance(recorded)
		m := moment{run, run.Doc(), recorded.Events, narrator.State().Problems, matches}
		falsehoods = slices.Concat(m.checkWrites(), m.checkOperations(), m.checkBlame(), m.checkLists(),
			m.checkLengths(steps), m.checkNewProducers(t, &probed))
		if len(falsehoods) > 0 {
			break
		}
	}
	return executed, falsehoods
}

// moment is a run after a command, and the problems that it is said to have.
type moment struct {
	run      *scenario.Run
	doc      *trace.Document
	events   []*trace.Event
	problems []narration.Problem
	matches  patternMatches
}

// patternMatches counts how often each of claimPatterns has found a claim.
type patternMatches map[*regexp.Regexp]int

// find is like FindStringSubmatch, and counts a match.
func (m moment) find(pattern *regexp.Regexp, text string) []string {
	match := pattern.FindStringSubmatch(text)
	if match != nil {
		m.matches[pattern]++
	}
	return match
}

var (
	namePattern   = regexp.MustCompile(`\bt\d+(-\d+)?`)
	outagePattern = regexp.MustCompile(`ha(?:s|ve) (?:had )?no working leader(?: for (?:(\d+) min)? ?(?:(\d+) s)?)?`)
	commitPattern = regexp.MustCompile(`(?:For (?:(\d+) min)? ?(?:(\d+)(?:\.\d+)? s)?, n|N)o ` +
		`(?:leader|client) (?:can|has)`)
	downPattern = regexp.MustCompile(`[Bb]rokers? ((?:\d(?:, | and )?)+) ` +
		`(?:crashed|lost power|w(?:as|ere) (?:killed|asked to shut down))`)
	endedPattern = regexp.MustCompile(`^t\d+-\d+ had no working leader for (?:(\d+) min)? ?(?:(\d+) s)?$`)

	blockedDeletion     = regexp.MustCompile(`^The deletion .* is blocked`)
	dormantDeletion     = regexp.MustCompile(`^The next controller will delete`)
	blockedReassignment = regexp.MustCompile(`^The (reassignment .* is blocked|controller still holds a reassignment)`)
	dormantReassignment = regexp.MustCompile(`^The next controller will reassign`)

	claimPatterns = []*regexp.Regexp{
		outagePattern, commitPattern, downPattern, endedPattern,
		blockedDeletion, dormantDeletion, blockedReassignment, dormantReassignment,
	}
)

// durationMS returns the time in a match whose groups are the minutes and the seconds.
func durationMS(match []string) int64 {
	minutes, _ := strconv.ParseInt(match[1], 10, 64) // 0 if there are none
	seconds, _ := strconv.ParseInt(match[2], 10, 64)
	return (60*minutes + seconds) * 1000
}

// named returns the topics or partitions in the titles that match a pattern, and whether those list them all.
func (m moment) named(pattern *regexp.Regexp) (names []string, isComplete bool) {
	isComplete = true
	for _, problem := range m.problems {
		if m.find(pattern, problem.Title) != nil {
			names = append(names, namePattern.FindAllString(problem.Title, -1)...)
			isComplete = isComplete && !strings.Contains(problem.Title, " more")
		}
	}
	return names, isComplete
}

// checkWrites looks for a producer's acknowledgment within a time that is said to have had no working leader, or
// none that could commit.
func (m moment) checkWrites() []string {
	const slackMS = 1000 // durations are rounded, and a response may have been on its way
	for _, problem := range m.problems {
		match := m.find(outagePattern, problem.Title)
		if match == nil {
			match = m.find(commitPattern, problem.Title)
		}
		if match == nil {
			continue
		}
		sinceMS := m.events[len(m.events)-1].TimeMS - durationMS(match) + slackMS
		for _, event := range m.events {
			ack, ok := event.Data.(events.RecordsAcknowledged)
			if ok && ack.Acks == kafka.AcksAll && ack.Producer != events.SingleWrites &&
				event.TimeMS-ack.WaitedMS > sinceMS &&
				slices.Contains(namePattern.FindAllString(problem.Title, -1), event.Entity) {
				return []string{fmt.Sprintf("writes: %q, but one succeeded at %d ms", problem.Title, event.TimeMS)}
			}
		}
	}
	return nil
}

// checkOperations compares the deletions and reassignments that are said to be pending with the controller's memory
// and with ZooKeeper.
func (m moment) checkOperations() (falsehoods []string) {
	cluster := m.run.Simulation()
	id, _, _ := zkdata.DecodeController(m.znode(zkdata.ControllerPath))
	hasController := cluster.Running(id) && state.Controller(id.String()).IsActive().Get(m.doc)
	cache := state.Context(id.String())
	// At work, the controller passes through states in which it has yet to read a znode, or to remove it.
	isQuiet := hasController && m.events[len(m.events)-1].Idle && cluster.Settled()

	compare := func(
		what string, blockedTitle, dormantTitle *regexp.Regexp, held, stored []string, mayBeUnderway func(string) bool,
	) {
		if !hasController {
			held = nil
		}
		blocked, listsAllBlocked := m.named(blockedTitle)
		dormant, listsAllDormant := m.named(dormantTitle)
		for _, name := range slices.Concat(blocked, dormant, held, stored) {
			isHeld, isStored := slices.Contains(held, name), slices.Contains(stored, name)
			isBlocked, isDormant := slices.Contains(blocked, name), slices.Contains(dormant, name)
			var falsehood string
			switch {
			case isBlocked && !isHeld && (isQuiet || !isStored):
				falsehood = "is called blocked, but the controller does not hold it"
			case isDormant && (isHeld || !isStored):
				falsehood = "is wrongly left to the next controller"
			case !isQuiet || mayBeUnderway(name):
			case isHeld && !isBlocked && listsAllBlocked:
				falsehood = "is held by the controller, but not mentioned"
			case isStored && !isHeld && !isDormant && listsAllDormant:
				falsehood = "awaits the next controller, but is not mentioned"
			}
			if falsehood != "" {
				falsehoods = append(falsehoods, fmt.Sprintf("operations: the %s %s (%s)", what, falsehood, name))
			}
		}
	}
	marked, moving := m.storedOperations()
	deleting := cache.TopicsToBeDeleted().Names(m.doc)
	compare("deletion", blockedDeletion, dormantDeletion, deleting, marked,
		func(string) bool { return false })
	compare("reassignment", blockedReassignment, dormantReassignment,
		cache.PartitionsBeingReassigned().Names(m.doc), moving, func(partition string) bool {
			isDoomed := slices.Contains(deleting, kafka.TopicOf(partition)) // no controller starts to reassign it
			return isDoomed && !cache.PartitionsBeingReassigned().Has(m.doc, partition) ||
				m.isCopying(cache.Assignment(partition).Get(m.doc), partition)
		})
	return falsehoods
}

// isCopying reports whether a reassignment's target replicas all run and have a role, so that it may need only time.
func (m moment) isCopying(assignment state.Assignment, partition string) bool {
	targets := kafka.Without(assignment.Replicas, assignment.Removing)
	return len(targets) > 0 && !slices.ContainsFunc(targets, func(id kafka.BrokerID) bool {
		return !m.run.Simulation().Running(id) || !state.Broker(id.String()).Replica(partition).Exists(m.doc)
	})
}

func (m moment) znode(path string) []byte { return []byte(state.Znode(path).Data().Get(m.doc)) }

// storedOperations returns the topics that a new controller would delete, and the partitions that it would reassign.
func (m moment) storedOperations() (marked, moving []string) {
	plan, _ := zkdata.DecodePartitionReassignment(m.znode(zkdata.ReassignPartitionsPath))
	for _, path := range state.Znodes.Names(m.doc) {
		name, ok := strings.CutPrefix(path, zkdata.TopicsPath+"/")
		if !ok || strings.Contains(name, "/") {
			continue
		}
		if state.Znodes.Has(m.doc, zkdata.DeleteTopicPath(name)) {
			marked = append(marked, name)
		}
		topic, _ := zkdata.DecodeTopic(name, m.znode(path))
		for number, assignment := range topic.Partitions { // order is irrelevant
			tp := kafka.TopicPartition{Topic: name, Partition: number}
			if assignment.IsReassigning() || slices.ContainsFunc(plan, func(entry zkdata.PartitionReplicas) bool {
				return entry.TopicPartition == tp && !slices.Equal(entry.Replicas, assignment.Replicas)
			}) {
				moving = append(moving, tp.String())
			}
		}
	}
	return marked, moving
}

// checkBlame looks for a broker whose end is the whole explanation of a problem, although it is back. With a
// mechanism, such as an ISR that it has left and cannot rejoin, the end of an earlier process can still matter.
func (m moment) checkBlame() (falsehoods []string) {
	for _, problem := range m.problems {
		text := strings.TrimSpace(problem.Cause + " " + problem.Text)
		match := m.find(downPattern, text)
		if match == nil || text != match[0]+"." || problem.Severity == "ended" || problem.HasMore &&
			!strings.Contains(problem.Title, "under-replicated") {
			continue
		}
		for _, id := range m.run.Simulation().Brokers() {
			isBack := m.run.Simulation().Started(id) && m.run.Simulation().Settled() && m.events[len(m.events)-1].Idle
			if isBack && strings.Contains(match[1], id.String()) {
				falsehoods = append(falsehoods, fmt.Sprintf("blame: %q is explained by %q", problem.Title, text))
			}
		}
	}
	return falsehoods
}

// checkLists looks for a sentence that lists no brokers.
func (m moment) checkLists() (falsehoods []string) {
	for _, problem := range m.problems {
		if text := problem.Title + " " + problem.Cause + " " + problem.Text; strings.Contains(text, "rokers none") {
			falsehoods = append(falsehoods, "lists: "+text)
		}
	}
	return falsehoods
}
