package narration

// This file tests that the narration is true. It narrates a script, runs it again, and compares each
// claim with evidence that the narrator never sees: the emulator's znodes and the brokers' own
// objects. The claims are in truth_claims_test.go.

import (
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/testkit/testsize"
)

var firstSeed = flag.Uint64("truth.seed", 0, "the seed of the first random script")

// claim is a kind of statement, and the way to verify it.
type claim struct {
	// step selects steps by title. If it is empty, any step can make the claim.
	step string
	// says matches the title or one of the statements. LIST stands for a list of names, and the claim
	// is checked for each of them in turn.
	says string
	// holds is called with the submatches. In an outcome, it must be true at the step's last event. In
	// other steps, it must be true at one of their events. A list in such a step may include
	// latecomers, and a controller's decisions share one write, so those have until the next command.
	holds func(w *world, match []string) bool
}

// check is one claim of one step.
type check struct {
	*claim
	step     Step
	match    []string
	from, to int // the events at which it may hold
}

func TestNarrationIsTrue(t *testing.T) {
	testsize.SkipIfQuick(t, "checks the narration of random scripts")
	scripts := testsize.Pick[uint64](20, 20, 2000)
	checked := map[*claim]int{}
	for _, input := range readInputs(t) {
		t.Run(input.name, func(t *testing.T) { verify(t, input.inputs(), checked) })
	}
	for _, example := range examples {
		script := strings.ReplaceAll(example.setup+"\n"+example.script, ";", "\n")
		t.Run(example.name, func(t *testing.T) { verify(t, scenario.Inputs{Script: script, Seed: 1}, checked) })
	}
	t.Logf("%d random scripts from -truth.seed=%d", scripts, *firstSeed)
	for seed := *firstSeed; seed < *firstSeed+scripts; seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { verify(t, randomScript(t, seed, moreCommands), checked) })
	}
	for _, c := range claims {
		assertChecked(t, c.says, checked[c])
	}
}

// assertChecked fails for a claim that a change of wording has left without a match, unless only some of
// the scripts have run.
func assertChecked(t *testing.T, says string, count int) {
	t.Logf("%7d  %s", count, says)
	if !strings.Contains(flag.Lookup("test.run").Value.String(), "/") {
		assert.Positive(t, count, "no step says %q", says)
	}
}

// moreCommands are those that the fuzzer does not use, and enough faults to overlap with them. B
// stands for a random broker, T for a topic and P for a partition.
var moreCommands = list{
	"broker start B", "broker start B", "broker stop B", "broker kill B", "broker crash B", "broker pause B",
	"broker resume B", "zk cut B", "zk heal B", "zk delete /controller", "hold B", "release B", "hold client.B",
	"release client.B", "hold net.B>B", "logdir fail B", "request shutdown B", "zk lose-quorum", "zk regain-quorum",
	"topic create T [B]", "topic create T 2x2", "topic delete T", "zk create /admin/delete_topics/T",
	"reassign P [B]", "reassign P [B,B]", "reassign cancel P", "lag B P", "catch-up B", "produce P 2",
	"config set topics/T retention.ms=B", "config set topics/T unclean.leader.election.enable=true",
	"config set clients/app producer_byte_rate=1B", "skew B +20m", "clock +3ms", "clock +20s", "clock +1m",
	"zk create /T", "zk set /T B", "zk delete /T",
}

// randomScript returns the fuzzer's script for a seed, which ends with a recovery, and more commands.
func randomScript(t *testing.T, seed uint64, commands []string) scenario.Inputs {
	random := rand.New(rand.NewPCG(seed, 0))
	settings := list{"", "", "delete.topic.enable=false", "unclean.leader.election.enable=true",
		"inter.broker.protocol.version=2.6"}
	var generator fuzz.Generator
	if setting := settings[random.IntN(len(settings))]; setting != "" {
		generator.Switches = list{"broker config 0 " + setting}
	}
	script, err := generator.Script(seed, zkmem.New(zkmem.Options{}))
	skipLivelock(t, err)
	w := start(t, scenario.Inputs{Script: script, Seed: seed}, nil)
	require.NoError(t, w.run.Finish())
	fill := func(placeholder string) string {
		topic := fmt.Sprint("t", random.IntN(3))
		broker := strconv.Itoa(random.IntN(len(w.run.Simulation().Brokers())))
		return map[string]string{"B": broker, "T": topic, "P": topic + "-0"}[placeholder]
	}
	for range 24 {
		command := commands[random.IntN(len(commands))]
		// An impossible command is rejected, and does not become part of the script.
		if w.run.Append(placeholders.ReplaceAllStringFunc(command, fill)) == nil && random.IntN(3) > 0 {
			_ = w.run.Append("until idle")
		}
		skipLivelock(t, w.run.Err())
	}
	return w.run.Inputs()
}

var placeholders = regexp.MustCompile(`[BTP]`)

// skipLivelock skips a script in which Kafka's controllers fail forever. It has no outcome.
func skipLivelock(t *testing.T, err error) {
	if errors.As(err, &sim.ActionLimitError{}) {
		t.Skip(err)
	}
	require.NoError(t, err)
}

// start begins a run that calls onEvent, if it is not nil, with the index of each event.
func start(t *testing.T, inputs scenario.Inputs, onEvent func(index int)) *world {
	store := &watchedStore{zkmem.New(zkmem.Options{}), map[string]bool{}}
	w := &world{t: t, store: store, inputs: inputs, changedBy: map[string]bool{}}
	options := scenario.Options{Store: w.store, Record: true, MaxActions: 30_000}
	if onEvent != nil {
		options.OnEvent = func(event *trace.Event, _ *trace.Document) { onEvent(event.Index) }
	}
	var err error
	w.run, err = scenario.Start(inputs, options)
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, w.run.Close()) })
	return w
}

func verify(t *testing.T, inputs scenario.Inputs, checked map[*claim]int) {
	run := record(t, inputs)
	steps := NarrateInFull(run, load(t, "en"))
	requireCoverage(t, run, -1, steps) // which includes that time never runs backward
	for _, step := range steps {
		assertPresentable(t, step)
	}
	assertLogEventsHappened(t, run)
	assertElectionsAddUp(t, run, steps)
	pending := findClaims(run, steps)
	for _, c := range pending {
		checked[c.claim]++
	}

	var w *world
	var open []check
	observe := func(index int) {
		for ; len(pending) > 0 && pending[0].from <= index; pending = pending[1:] {
			open = append(open, pending[0])
		}
		open = slices.DeleteFunc(open, func(c check) bool {
			w.step = c.step
			return index <= c.to && c.holds(w, c.match)
		})
	}
	w = start(t, inputs, observe)
	for more := true; more; {
		var err error
		more, err = w.run.Advance()
		require.NoError(t, err)
		observe(w.run.EventCount() - 1) // an object can change after its event has been recorded
	}
	for _, c := range slices.Concat(open, pending) {
		t.Errorf("claim %d is false in events %d to %d: %q\n%s",
			slices.Index(claims, c.claim), c.from, c.to, c.match, plainText(c.step))
	}
	if t.Failed() {
		t.Logf("with --seed %d:\n%s", inputs.Seed, inputs.Script)
	}
}

// assertLogEventsHappened checks the events whose sentences say what has become of a log.
func assertLogEventsHappened(t *testing.T, run *trace.Trace) {
	doc := trace.NewCursor(run).Doc()
	for _, event := range run.Events {
		log := state.Broker(event.Process()).Log(event.Entity)
		existed := log.Exists(doc)
		doc.Apply(event)
		switch event.Data.(type) {
		case events.ReplicaDeleted, events.LogTruncated, events.LogTailLost:
			assert.True(t, event.Changes(log.Node), "%s at %d changes no log", event.Name(), event.Index)
		case events.ReplicaStopped, events.ReplicaNotFound:
			assert.Equal(t, is[events.ReplicaStopped](event), existed, "%s at %d", event.Name(), event.Index)
		}
	}
}

// assertElectionsAddUp checks that each controller election is either told or counted.
func assertElectionsAddUp(t *testing.T, run *trace.Trace, steps []Step) {
	text := plainText(steps...)
	told := strings.Count(text, " becomes the controller\n")
	for _, match := range compile(`(\d+) more controller elections`).FindAllStringSubmatch(text, -1) {
		count, _ := strconv.Atoi(match[1])
		told += count
	}
	isOther := func(event *trace.Event) bool { return !is[events.ControllerElected](event) }
	assert.Equal(t, len(slices.DeleteFunc(slices.Clone(run.Events), isOther)), told, "controller elections")
}

const listPattern = `(?P<list>[\w/.-]*\w(?:, [\w/.-]*\w)*(?: and [\w/.-]*\w(?: more)?)?)`

// decisions matches the titles of the steps in which a controller decides on a leader or an ISR.
const decisions = `ontroller.* (picks|elects|holds|removes|moves) |stays in|^Leadership moves`

var compiled = map[string]*regexp.Regexp{}

func compile(pattern string) *regexp.Regexp {
	if compiled[pattern] == nil {
		compiled[pattern] = regexp.MustCompile(strings.Replace(pattern, "LIST", listPattern, 1))
	}
	return compiled[pattern]
}

// findClaims returns the checks for all steps but the first, in order.
func findClaims(run *trace.Trace, steps []Step) (checks []check) {
	for _, step := range steps[1:] {
		from, latest := step.From+1, step.To
		takesStock := step.Kind == "outcome" || step.Kind == "state"
		if takesStock {
			from = step.To
		}
		for !takesStock && latest+1 < len(run.Events) && !run.Events[latest+1].IsCommand() {
			latest++
		}
		to := step.To
		if compile(decisions).MatchString(step.Title) {
			to = latest
		}
		for _, c := range claims {
			if !compile(c.step).MatchString(step.Title) {
				continue
			}
			for _, paragraph := range append(list{step.Title}, statements(step)...) {
				match, i := compile(c.says).FindStringSubmatch(paragraph), compile(c.says).SubexpIndex("list")
				switch {
				case match == nil:
				case i < 0:
					checks = append(checks, check{c, step, match, from, to})
				default:
					for _, name := range items(match[i]) {
						match[i] = name
						checks = append(checks, check{c, step, slices.Clone(match), from, latest})
					}
				}
			}
		}
	}
	return checks
}

// statements returns the paragraphs of a step. For one that takes stock, it returns the titles of its
// problems and each sentence of its text. Package incident tests the causes.
func statements(step Step) (all list) {
	if step.Kind != "outcome" && step.Kind != "state" {
		return step.Text
	}
	for _, problem := range step.Problems {
		all = append(all, problem.Title)
	}
	for _, paragraph := range step.Text {
		all = append(all, sentencesOf(paragraph)...)
	}
	return all
}

func sentencesOf(paragraph string) list {
	return strings.Split(strings.ReplaceAll(paragraph, ". ", ".\n"), "\n")
}

// items returns the names in a list such as "a, b and c" or "a, b and 3 more".
func items(list string) []string {
	return compile(`, | and `).Split(compile(` and \d+ more$`).ReplaceAllString(list, ""), -1)
}
