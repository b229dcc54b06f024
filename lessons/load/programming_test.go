package load_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/course/modelcheck"
	"controllerscope/core/course/program"
	"controllerscope/core/explain/narration"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
)

// These tests cover the programming tasks. TestExercises also runs their listed solutions and mistakes.

// loadExercise reads an exercise from the checkout, which also has the solutions of programming tasks.
func loadExercise(t *testing.T, id string) *exercise.Exercise {
	e, err := load.Exercise(os.DirFS("../"+id), id)
	require.NoError(t, err)
	return e
}

func programmingTasks(t *testing.T) *exercise.Exercise { return loadExercise(t, "write-controller") }

// gradeCode grades a function for each part, and returns the suites that the grader ran.
func gradeCode(t *testing.T, code func(exercise.Part) string) (report *exercise.Report, suites []exercise.Suite) {
	e := programmingTasks(t)
	v := e.Variant("fall", "Ada").WithTester(func(s exercise.Suite) (exercise.Outcome, error) {
		suites = append(suites, s)
		return s.Run()
	})
	work := v.EmptyWork()
	for _, part := range e.Parts {
		work.Parts[part.ID] = []exercise.PartWork{{Hash: e.Hash(part), Code: code(part)}}
	}
	report, err := v.Grade(work, 1)
	require.NoError(t, err)
	return report, suites
}

func kafkaRule(part exercise.Part) string { return program.KafkaRule(part.Function) }

// simulate runs a scenario with optional custom rules, and also returns the inputs that replay it.
func simulate(t *testing.T, inputs scenario.Inputs, rules *env.Rules) (*trace.Trace, scenario.Inputs) {
	run, err := scenario.Start(inputs, scenario.Options{Record: true})
	require.NoError(t, err)
	defer run.Close()
	answers := func() string { return "" }
	if rules != nil {
		answers = run.UseRules(*rules)
	}
	require.NoError(t, run.Finish())
	inputs.Setup += answers()
	return run.Trace(), inputs
}

func present(t *testing.T, part, code string) *exercise.Screen {
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	variant := programmingTasks(t).Variant("fall", "Ada")
	screen, err := variant.Present(part, exercise.PartWork{Code: code}, "en", catalog)
	require.NoError(t, err)
	return screen
}

func TestEveryTaskHasWrongAndRightSolutions(t *testing.T) {
	var functions []string
	for _, part := range programmingTasks(t).Parts {
		require.GreaterOrEqual(t, len(part.Mistakes), 5, part.ID)
		require.GreaterOrEqual(t, len(part.Solutions), 2, part.ID)
		functions = append(functions, part.Function)
	}
	require.ElementsMatch(t, program.Functions(), functions)
}

// scenarios returns the scenarios that a part's starter code and first mistakes lead to.
func scenarios(t *testing.T, part exercise.Part) (all []scenario.Inputs) {
	for _, code := range append([]string{part.Starter}, part.Mistakes[:2]...) {
		function, err := program.Compile(part.Function, code)
		require.Nil(t, err)
		violations := function.Check().Violations
		for _, requirement := range slices.Sorted(maps.Keys(violations)) {
			s := violations[requirement].Scenarios[0]
			all = append(all, scenario.Inputs{Setup: s.Setup, Script: s.Script})
		}
	}
	return all
}

// These scripts go on after a request has been rejected, which the generated scenarios do not.
const (
	threeBrokers = "broker start 2\nuntil idle\nbroker start 0\nbroker start 1\nuntil idle\n"

	staleRequestForNewPartition = `hold net.2>1
topic create t [1,0]
until idle
hold 2.controller
broker kill 1
broker start 1
clock +500ms
release net.2>1
clock +1s
release 2.controller
until idle`

	newControllerWithOldLeaderEpoch = `topic create t [0,1,2]
until idle
request leader-and-isr 1 t-0 [0,1,2] 3 0
until idle
request leader-and-isr 1 t-0 [1,0,2] 2 5
until idle`
)

// The rule that students can read must do what the controller, which is checked against Kafka, does.
func TestKafkaRuleMatchesTheController(t *testing.T) {
	effects := func(run *trace.Trace) (list []string) {
		for _, event := range run.Events {
			switch event.Data.(type) {
			case events.ZkRequest, events.BecameLeader, events.BecameFollower, events.RecordsAcknowledged,
				events.ControllerEpochRaised, events.PartitionMarkedOffline:
				list = append(list, fmt.Sprintf("%d %s %s %+v", event.TimeMS, event.Thread, event.Entity, event.Data))
			}
		}
		return list
	}
	for _, part := range programmingTasks(t).Parts {
		function, err := program.Compile(part.Function, kafkaRule(part))
		require.Nil(t, err)
		tests := scenarios(t, part)
		if part.Function == "accept_leader_and_isr" {
			for _, script := range []string{staleRequestForNewPartition, newControllerWithOldLeaderEpoch} {
				tests = append(tests, scenario.Inputs{Setup: threeBrokers, Script: script})
			}
		}
		for _, s := range tests {
			want, _ := simulate(t, s, nil)
			got, replay := simulate(t, s, new(function.Rules()))
			require.Contains(t, replay.Setup, "decide ", "the function was never called in %s", s.Script)
			require.Equal(t, effects(want), effects(got), s.Script)
		}
	}
}

func TestStarterCodeEarnsNothing(t *testing.T) {
	report, _ := gradeCode(t, func(part exercise.Part) string { return part.Starter })
	require.Zero(t, report.Points)
	var missed []string
	for _, part := range report.Parts {
		for _, result := range part.Results {
			if !result.Met {
				missed = append(missed, part.ID+"/"+result.ID)
			}
		}
	}
	require.Equal(t, []string{
		"leader/durable", "brokers/durable", "epochs/registration", "epochs/controller", "purge/delivered",
	}, missed)

	report, suites := gradeCode(t, func(exercise.Part) string { return "" })
	require.Zero(t, report.Points)
	require.Empty(t, suites)
}

func TestFailureShowsTheSmallestCall(t *testing.T) {
	screen := present(t, "leader", programmingTasks(t).Parts[0].Starter)
	require.Empty(t, screen.Program.KafkaRule)
	require.True(t, screen.Items[0].Met)
	smallest, failure := screen.Items[1].FailingCall, screen.Items[1].Failure
	require.Equal(t, &exercise.Call{Text: "choose_leader(replicas=[0, 1], isr=[0], live=[1])", Result: "1"}, smallest)
	require.Equal(t, failure, screen.Program.Example)
	require.Equal(t, "Acknowledged data is lost.", failure.Harm)

	replay, _ := simulate(t, failure.Inputs, nil)
	last := failure.Calls[len(failure.Calls)-1]
	require.True(t, last.IsSuspect)
	require.Equal(t, smallest.Text, last.Text)
	require.IsType(t, events.UncleanLeaderChosen{}, replay.Events[last.Event].Data)
}

func TestEveryMistakeIsPlayed(t *testing.T) {
	for _, part := range programmingTasks(t).Parts {
		for _, code := range testsize.Sample(part.Mistakes) {
			for _, item := range present(t, part.ID, code).Items {
				if item.Met {
					continue
				}
				failure := item.Failure
				require.NotNil(t, failure, code)
				require.NotRegexp(t, `\{\w+\}|exercise\.`, failure.Story+failure.Harm)
				isInjected := strings.Contains(failure.Inputs.Setup+failure.Inputs.Script, "request leader-and-isr")
				require.Equal(t, isInjected, strings.HasPrefix(failure.Story, "Injected request"), code)
			}
		}
	}
}

func TestFailureWithoutAScenario(t *testing.T) {
	screen := present(t, "purge", "def should_purge(n, last, age): return age > 900000 or last - n >= 1000")
	require.Equal(t, "should_purge(number=0, last_processed=1000, age_ms=0)", screen.Items[0].FailingCall.Text)
	require.Nil(t, screen.Program.Example)
	require.Zero(t, screen.Points)
}

func TestEpochStarterLosesDataWithoutInjection(t *testing.T) {
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	for _, item := range present(t, "epochs", programmingTasks(t).Parts[2].Starter).Items[1:3] {
		failure := item.Failure
		require.NotContains(t, failure.Inputs.Setup+failure.Inputs.Script, "request leader-and-isr")
		require.Equal(t, "Brokers 1 and 2 both act as the leader of orders-0. Acknowledged data is lost.", failure.Harm)

		replay, _ := simulate(t, failure.Inputs, nil)
		require.Contains(t, fmt.Sprint(narration.Narrate(replay, -1, catalog)),
			catalog.Format("narration.cause.custom-rule"), "the narration blames the student's rule")
	}
}

func TestSlowCodeKeepsTheFailuresFoundSoFar(t *testing.T) {
	screen := present(t, "leader", `def choose_leader(replicas, isr, live):
    return ([b for b in range(1000) if b in isr and b in live] + [None])[0]`)
	require.Contains(t, screen.Problem, "too many steps to check all calls")
	require.Contains(t, screen.Items[0].FailingCall.Text, "replicas=[1001]")
	require.False(t, screen.Items[1].Met, "the check has not finished")
}

func TestCodeThatPassedEarlierCounts(t *testing.T) {
	e := programmingTasks(t)
	v, part := e.Variant("fall", "Ada"), e.Parts[0]
	for _, attempt := range []exercise.PartWork{
		{Code: "oops(", Kept: []exercise.Solution{{Code: kafkaRule(part)}}},
		{Kept: []exercise.Solution{{Code: kafkaRule(part)}}},
		{Code: kafkaRule(part), Kept: []exercise.Solution{{Code: part.Starter}}},
	} {
		work := v.EmptyWork()
		attempt.Hash = e.Hash(part)
		work.Parts[part.ID] = []exercise.PartWork{attempt}
		report, err := v.Grade(work, 1)
		require.NoError(t, err)
		require.Equal(t, 5, report.Points)
		require.Equal(t, kafkaRule(part), report.Parts[0].Solution.Code)
	}
}

// gradeElection grades attempts by part. The tests of a stage that is listed in failures end with that error.
func gradeElection(t *testing.T, attempts map[string]exercise.PartWork, failures map[int]string) *exercise.Report {
	e := loadExercise(t, "write-election")
	v := e.Variant("fall", "Ada").WithTester(func(s exercise.Suite) (exercise.Outcome, error) {
		if kind := failures[s.Stage]; kind != "" {
			return exercise.Outcome{Error: &program.Error{Kind: kind}}, nil
		}
		return s.Run()
	})
	work := v.EmptyWork()
	for _, part := range e.Parts {
		attempt := attempts[part.ID]
		attempt.Hash, attempt.Engine = e.Hash(part), scenario.Version
		work.Parts[part.ID] = []exercise.PartWork{attempt}
	}
	report, err := v.Grade(work, 1)
	require.NoError(t, err)
	return report
}

func TestProgramEarnsEachStageThatItPasses(t *testing.T) {
	parts := loadExercise(t, "write-election").Parts
	stage2, stage3 := parts[1].Solutions[0], parts[2].Solutions[0]
	for _, c := range []struct {
		attempts map[string]exercise.PartWork
		failure  string // of stage 4
		want     int
	}{
		{map[string]exercise.PartWork{"elect": {Code: "oops("}, "zombie": {Code: stage3}}, "", 3 + 5 + 7},
		{map[string]exercise.PartWork{"loss": {Code: stage2}}, "", 3 + 5},
		{map[string]exercise.PartWork{"loss": {Code: stage3}}, "", 3 + 5 + 7},
		{map[string]exercise.PartWork{"loss": {Code: stage3}}, modelcheck.Inconclusive, 3 + 5 + 7},
		{map[string]exercise.PartWork{"loss": {Code: stage3}}, exercise.OutOfMemory, 3 + 5 + 7},
		{map[string]exercise.PartWork{"loss": {Code: stage3}}, exercise.OutOfTime, 3 + 5 + 7},
	} {
		report := gradeElection(t, c.attempts, map[int]string{4: c.failure})
		require.Equal(t, c.want, report.Points, c)
		for _, part := range report.Parts {
			require.False(t, part.History.IsIncomplete(), c)
		}
	}
}

func TestOnlyTheMachinesFailuresLeaveAScoreOpen(t *testing.T) {
	code := loadExercise(t, "write-election").Parts[1].Solutions[0]
	passed := []exercise.Solution{{Code: code}}
	for _, attempt := range []exercise.PartWork{
		{Code: code, Kept: passed},
		{Kept: passed},
		{Code: code + "# edited", Kept: passed},
		{Code: code, Shown: &exercise.ShownScore{Solution: 5, Max: 5}},
	} {
		for kind, want := range map[string]bool{
			exercise.OutOfTime: true, exercise.Crashed: true,
			exercise.OutOfMemory: false, modelcheck.Inconclusive: false,
		} {
			report := gradeElection(t, map[string]exercise.PartWork{"crash": attempt}, map[int]string{1: kind, 2: kind})
			require.Zero(t, report.Points)
			require.Equal(t, want, report.Parts[0].History.Interrupted, "stage 2 includes stage 1")
			require.Equal(t, want, report.Parts[1].History.Interrupted, kind)
		}
	}
}

func TestCodeForAnUnknownVersionIsTried(t *testing.T) {
	e := programmingTasks(t)
	v, part := e.Variant("fall", "Ada"), e.Parts[0]
	for code, want := range map[string]int{kafkaRule(part): 5, part.Starter: 0} {
		work := v.EmptyWork()
		work.Parts[part.ID] = []exercise.PartWork{{Hash: "earlier", Engine: "0.1.0", Code: code}}
		report, err := v.Grade(work, 1)
		require.NoError(t, err)
		require.Equal(t, want, report.Points)
		require.Equal(t, want == 0, report.Parts[0].History.IsIncomplete(), "the earlier tests may accept it")
	}
}

func TestSolutionsAreNotEmbedded(t *testing.T) {
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	for _, e := range c.Exercises {
		for i, part := range e.Parts {
			if part.Kind == exercise.Program {
				require.Empty(t, slices.Concat(part.Solutions, part.Mistakes), part.ID)
				require.NotEmpty(t, loadExercise(t, e.ID).Parts[i].Solutions, "TestExercises verifies these")
			}
		}
	}
}

func TestKafkaRuleIsShownOnlyAfterPassing(t *testing.T) {
	require.Empty(t, present(t, "purge", "").Program.KafkaRule)
	screen := present(t, "purge", "def should_purge(a, b, age): return age > 1200000")
	require.Contains(t, screen.Program.KafkaRule, "15 * 60 * 1000")
	require.Equal(t, screen.MaxPoints, screen.Points)
}

func TestErrorNamesItsLineAndCall(t *testing.T) {
	screen := present(t, "leader", "def choose_leader(replicas, isr, live):\n\n    return live")
	require.Regexp(t, `^Line 3: The function returned \[.*\], but it must return one of the replicas, or None\. `+
		`The call was choose_leader\(`, screen.Problem)
	require.Equal(t, 3, screen.Program.ErrorLine)
	require.Nil(t, screen.Program.Example)
	require.Zero(t, screen.Points)
}

// Whatever a function answers, the simulator must go on, the replay must be exact, and the narration
// must not give Kafka's reasons for the function's decisions.
func TestRandomAnswers(t *testing.T) {
	seeds := testsize.Pick[uint64](1, 1, 20)
	for seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { testRandomAnswers(t, rand.New(rand.NewPCG(seed, 0))) })
	}
}

var placeholders = regexp.MustCompile(`\\\{\w+\\\}`) // after regexp.QuoteMeta

func testRandomAnswers(t *testing.T, random *rand.Rand) {
	flip := func() bool { return random.IntN(2) == 0 }
	some := func() (ids []kafka.BrokerID) {
		for range random.IntN(3) {
			ids = append(ids, kafka.BrokerID(random.IntN(4)))
		}
		return ids
	}
	rules := map[string]env.Rules{
		"choose_leader": {ChooseLeader: func(env.OfflinePartition) (kafka.BrokerID, bool) {
			return kafka.BrokerID(random.IntN(5) - 1), true
		}},
		"classify_brokers": {ClassifyBrokers: func(_, _ map[kafka.BrokerID]int64) env.BrokerChange {
			return env.BrokerChange{New: some(), Dead: some(), Bounced: some()}
		}},
		"accept_leader_and_isr": {
			AcceptLeaderAndIsr: func(_ kafka.TopicPartition, _, _ env.Epochs) bool { return flip() },
		},
		"should_purge": {ShouldPurge: func(env.Notification) bool { return flip() }},
	}
	kafkasReasons := map[string][]string{ // keys of the narration
		"choose_leader": {
			"leader.explanation", "leader.unclean.text", "leader.outOfSync.text", "leader.awaitsIsr.text",
		},
		"classify_brokers": {
			"brokers.new.explanation", "brokers.dead.explanation", "brokers.bounced.explanation",
			"brokers.mixed.explanation",
		},
		"should_purge": {"config.purged.explanation"},
	}
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	for _, part := range programmingTasks(t).Parts {
		for _, s := range scenarios(t, part) {
			run, inputs := simulate(t, s, new(rules[part.Function]))
			replay, _ := simulate(t, inputs, nil)
			require.Equal(t, run.Hash(), replay.Hash())
			for _, step := range narration.Narrate(run, -1, catalog) {
				text := step.Title + strings.Join(step.Text, " ") + fmt.Sprint(step.Problems)
				require.NotRegexp(t, `\{\w+\}|narration\.`, text)
				for _, key := range kafkasReasons[part.Function] {
					require.True(t, catalog.Has("narration."+key), key)
					reason := regexp.QuoteMeta(strings.TrimSpace(catalog.Format("narration." + key)))
					require.NotRegexp(t, placeholders.ReplaceAllString(reason, ".+"), text)
				}
			}
		}
	}
}
