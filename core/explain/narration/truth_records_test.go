package narration

// This file compares what outcomes print about records with the simulator's own account of them, on random
// clicks in the sandbox and on random faults.

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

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

const defaultSandbox = `cluster brokers=0,1,2
broker start 0
until idle
broker start 1
broker start 2
until idle
topic create orders [0,2,1] [1,0,2]
until idle
producer start app orders-0 acks=all
play 2500ms`

// In these commands, B stands for a random broker.
var (
	clicks = list{
		"broker start B", "broker start B", "broker crash B", "broker stop B", "broker pause B", "broker resume B",
		"zk cut B", "zk heal B", "broker isolate B", "broker reconnect B", "broker stop B; until idle; broker start B",
		"producer stop app; until idle; producer start app orders-0 acks=1",
		"producer stop app; until idle; producer start app orders-0 acks=0",
		"config set topics/orders unclean.leader.election.enable=true",
	}
	namedHolds = list{
		"hold net.B>B.fetch", "hold net.B>B.fetch/2", "hold net.B>B", "hold net.B>B.alterisr", "hold zk.B",
		"hold net.producer-app>B.produce", "release net.B>B.fetch", "broker kill B; broker start B", "net cut B B",
	}
)

// randomClicks plays some commands in the sandbox's default cluster, each followed by one of the waits.
func randomClicks(t *testing.T, seed uint64, commands, waits list) *scenario.Run {
	random := rand.New(rand.NewPCG(seed, 0))
	run := start(t, scenario.Inputs{Script: defaultSandbox, Seed: 1}, nil).run
	require.NoError(t, run.Finish())
	for range 7 {
		lines := commands[random.IntN(len(commands))] + "; " + waits[random.IntN(len(waits))]
		broker := strconv.Itoa(random.IntN(3))
		lines = strings.NewReplacer(">B", ">"+strconv.Itoa(random.IntN(3)), "B B", broker+" 0", "B",
			broker).Replace(lines)
		for line := range strings.SplitSeq(lines, "; ") {
			if run.Append(line) != nil { // an impossible command does not become part of the script
				break
			}
		}
		skipLivelock(t, run.Err())
	}
	return run
}

func TestPrintedCountsAreTotals(t *testing.T) {
	testsize.SkipIfQuick(t, "checks the narration of random scripts")
	checked := map[string]int{}
	check := func(t *testing.T, run *scenario.Run) {
		steps := Narrate(run.Trace(), -1, load(t, "en"))
		for _, falsehood := range slices.Concat(falseCounts(run.Trace(), steps, checked), falseStalls(run.Trace())) {
			t.Errorf("%s\n%s", falsehood, run.Inputs().Script)
		}
	}
	for _, input := range readInputs(t) {
		t.Run(input.name, func(t *testing.T) {
			run := start(t, input.inputs(), nil).run
			require.NoError(t, run.Finish())
			check(t, run)
		})
	}
	for seed := *firstSeed; seed < *firstSeed+testsize.Pick[uint64](15, 15, 1000); seed++ {
		t.Run(fmt.Sprint("clicks with seed ", seed), func(t *testing.T) {
			check(t, randomClicks(t, seed, clicks, list{"until idle; play 3s"}))
		})
		t.Run(fmt.Sprint("faults with seed ", seed), func(t *testing.T) {
			check(t, randomClicks(t, seed, slices.Concat(clicks, namedHolds), list{"clock +2s", "clock +20s"}))
		})
	}
	for says := range recordClaims {
		assertChecked(t, says, checked[says])
	}
}

// recordClaims maps statements, whose submatches are a count and a producer, to the count that they must have.
var recordClaims = map[string]func(state.Reader, state.ProducerPath) int64{
	"^(\\d+) (?:acknowledged )?records?(?: from producer `(\\S+)`)?.* lost": lostRecords,
	"^(\\d+) records?(?: from producer `(\\S+)`)?.* more than once":         duplicatedRecords,
	"^(\\d+) writes?(?: from producer `(\\S+)`)?.* failed":                  failedRecords,
}

func duplicatedRecords(doc state.Reader, p state.ProducerPath) int64 { return p.Duplicated().Get(doc) }

func failedRecords(doc state.Reader, p state.ProducerPath) int64 { return p.Failed().Get(doc) }

func lostRecords(doc state.Reader, p state.ProducerPath) int64 {
	return p.Lost().Get(doc) - p.Deleted().Get(doc)
}

// falseCounts returns the statements of outcomes that disagree with the state at their last event.
func falseCounts(run *trace.Trace, steps []Step, checked map[string]int) (falsehoods []string) {
	cursor, printed := trace.NewCursor(run), map[string]int64{}
	for _, step := range steps {
		if step.Kind != "outcome" && step.Kind != "state" {
			continue
		}
		cursor.Seek(step.To)
		for _, statement := range statements(step) {
			for says, count := range recordClaims {
				match := compile(says).FindStringSubmatch(statement)
				if match == nil {
					continue
				}
				want := count(cursor.Doc(), state.Producer(pick(match[2] == "", events.SingleWrites, match[2])))
				more := compile(`(\d+) more than before`).FindStringSubmatch(statement)
				checked[says]++
				if match[1] != fmt.Sprint(want) ||
					more != nil && more[1] != fmt.Sprint(want-printed[says+match[2]]) && !isRestored(run, step.To) {
					falsehoods = append(falsehoods, fmt.Sprintf("%q, but the total is %d", statement, want))
				}
				printed[says+match[2]] = want
			}
			if statement == "No acknowledged record is lost." && losesNextRecord(run, step.To) {
				falsehoods = append(falsehoods, fmt.Sprintf("%q at event %d", statement, step.To))
			}
		}
	}
	return falsehoods
}

// isRestored reports whether a total has gone down by an event, which no outcome need have printed.
func isRestored(run *trace.Trace, event int) bool {
	return slices.ContainsFunc(run.Events[:event+1], func(e *trace.Event) bool {
		duplicates, _ := e.Data.(events.DuplicatesChanged)
		return is[events.RecordsRestored](e) || duplicates.Records < 0
	})
}

// losesNextRecord reports whether records are lost after an event, before any further fault or election.
func losesNextRecord(run *trace.Trace, event int) bool {
	for _, e := range run.Events[event+1:] {
		if e.IsCommand() && !is[events.Play](e) && !is[events.AdvanceClock](e) || is[events.LeaderChosen](e) {
			return false
		}
		if is[events.RecordsLost](e) {
			return true
		}
	}
	return false
}

// falseStalls returns the stalls and outages inside which a record that they should hold up was both sent and
// acknowledged. A replaced leader's acknowledgment commits nothing, so it contradicts only its producer's stall.
func falseStalls(run *trace.Trace) (falsehoods []string) {
	cursor, incidents := trace.NewCursor(run), incident.Find(run)
	for _, event := range run.Events {
		e, ok := event.Data.(events.RecordsAcknowledged)
		if !ok || e.Acks == kafka.AcksNone || e.WaitedMS >= view.StallMS {
			continue
		}
		cursor.Seek(event.Index)
		stored, _ := view.StoredState(cursor.Doc(), event.Entity)
		for _, i := range incidents {
			applies := i.Producer == e.Producer && isSteady(e.Producer) ||
				i.Producer == "" && e.Broker == stored.Leader && (e.Acks == kafka.AcksAll || i.Kind == incident.Outage)
			if (i.Kind == incident.StalledWrites || i.Kind == incident.Outage) && i.Subject == event.Entity &&
				applies &&
				i.Start.TimeMS < event.TimeMS-e.WaitedMS && event.Index < i.End.Event {
				falsehoods = append(falsehoods,
					fmt.Sprintf("%v from %d to %d ms, but a record was acknowledged at %d ms",
						i.Key, i.Start.TimeMS, i.End.TimeMS, event.TimeMS))
			}
		}
	}
	return falsehoods[:min(len(falsehoods), 1)]
}
