package modelcheck

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/program"
	"controllerscope/core/zk"
	"controllerscope/headless/testkit/testsize"
)

// mistakes has the verdict on each wrong program. The first line of its file says what is wrong with it.
// The lengths come from a separate implementation of the search; 0 means that there is no such figure.
var mistakes = map[string]struct {
	bounds    Bounds
	violation Violation
	steps     int
}{
	"check-then-create":     {Bounds{1, 2, 0}, TwoControllers, 4},
	"polling":               {Bounds{1, 2, 0}, Polling, 0},
	"watch-loop":            {Bounds{1, 1, 0}, NeverIdle, 0},
	"persistent":            {Bounds{2, 2, 1}, NoController, 5},
	"late-watch":            {Bounds{2, 2, 1}, NoController, 4},
	"kafka":                 {Bounds{2, 2, 1}, NoController, 14},
	"watch-once":            {Bounds{2, 3, 2}, NoController, 7},
	"never-writes":          {Bounds{3, 2, 0}, LostDecision, 0},
	"epoch-separate":        {Bounds{3, 2, 1}, OldEpoch, 11},
	"epoch-no-version":      {Bounds{3, 2, 1}, SharedEpoch, 7},
	"epoch-race":            {Bounds{3, 2, 1}, NoController, 12},
	"unfenced":              {Bounds{3, 2, 1}, StaleDecision, 11},
	"check-then-write":      {Bounds{3, 2, 1}, StaleDecision, 13},
	"no-resign":             {Bounds{3, 2, 1}, Zombie, 9},
	"recipe-textbook":       {Bounds{3, 1, 1}, LostDecision, 0},
	"exists-is-loss":        {Bounds{4, 2, 1}, NoController, 6},
	"recipe-duplicate":      {Bounds{4, 2, 1}, NoController, 0},
	"first-child":           {Bounds{1, 2, 0}, TwoControllers, 0},
	"unfenced-three-znodes": {Bounds{3, 2, 1}, StaleDecision, 0},
	"fenced-deletes":        {Bounds{3, 2, 1}, NeverIdle, 0},
	"adopts-epoch":          {Bounds{4, 2, 2}, SharedEpoch, 10},
}

// programs returns the files in testdata with a prefix, "right" or "wrong", by the rest of their names.
func programs(t testing.TB, prefix string) map[string]string {
	files, _ := filepath.Glob("testdata/" + prefix + "-*.star")
	require.NotEmpty(t, files)
	sources := map[string]string{}
	for _, file := range files {
		source, err := os.ReadFile(file)
		require.NoError(t, err)
		sources[strings.TrimSuffix(filepath.Base(file)[len(prefix)+1:], ".star")] = string(source)
	}
	if prefix == "wrong" {
		sources["kafka"] = KafkaElection
	}
	return sources
}

func samplePrograms(t testing.TB, prefix string) map[string]string {
	all, sample := programs(t, prefix), map[string]string{}
	for _, name := range testsize.Sample(slices.Sorted(maps.Keys(all))) {
		sample[name] = all[name]
	}
	return sample
}

func TestCorrectProgramsPass(t *testing.T) {
	for name, source := range samplePrograms(t, "right") {
		reported := 0
		result := Check(source, Stages, func(states int) { reported = states })
		assert.Equal(t, Result{Bounds: Bounds{4, 2, 2}, States: result.States}, result, name)
		assert.InEpsilon(t, result.States, reported, 0.1, name)
	}
}

func TestWrongProgramsFail(t *testing.T) {
	for name, source := range programs(t, "wrong") {
		t.Run(name, func(t *testing.T) {
			result, want := Check(source, Stages, nil), mistakes[name]
			require.Equal(t, []any{want.bounds, want.violation}, []any{result.Bounds, result.Violation})
			if want.steps > 0 {
				assert.Equal(t, want.steps, len(result.Steps))
			}
			checkAgainstEmulator(t, result)
			checkRows(t, source, result)
		})
	}
}

// checkAgainstEmulator sends a counterexample's requests to one emulator, without any caching.
func checkAgainstEmulator(t *testing.T, result Result) {
	s := newServer(result.Bounds.Brokers)
	for _, step := range result.Steps {
		session := &s.sessions[step.Broker%len(s.sessions)]
		switch {
		case step.Kind == Crash || step.Kind == Expire:
			_, err := s.Expire(0, *session)
			require.NoError(t, err)
			*session = s.open()
		case step.Op != nil && step.Loss != LostRequest:
			got, effects, err := s.Apply(0, *session, *step.Op)
			require.NoError(t, err)
			require.Equal(t, got.Err, step.Code)
			require.Len(t, step.Notifications, len(effects.Fired))
		}
		require.Equal(t, s.describe(result.Bounds), step.After.Znodes)
	}
}

// Without the reductions, a search finds the same verdict and the same states of ZooKeeper and the brokers.
func TestReductionsLoseNothing(t *testing.T) {
	explore := func(source string, bounds Bounds, kept details) (verdict []any, clusters map[string]bool, states int) {
		code, _ := loadHandlers(source, kept)
		s := newSearch(&checker{maxStates: maxStates}, newModel(code, bounds))
		result, clusters := s.run(), map[string]bool{}
		require.Nil(t, result.Error)
		trees := map[id]string{}
		for reached := range s.numbers {
			if !result.Passed() {
				break // the search was cut short
			}
			if trees[reached.tree] == "" {
				s.zk.rebuild(reached.tree).Walk(func(path string, data []byte, stat zk.Stat) {
					trees[reached.tree] += fmt.Sprint(path, data, stat.Version)
				})
			}
			key := trees[reached.tree]
			for _, b := range reached.brokers[:bounds.Brokers] {
				key += fmt.Sprintln(b.flags, s.epoch(b.epoch), s.positionOf(&b).line, s.isBusy(&b))
			}
			clusters[key] = true
		}
		if result.Violation == NeverIdle {
			result.Steps = nil // a probe does not find the shortest
		}
		return []any{result.Violation, len(result.Steps)}, clusters, result.States
	}
	saved := 0
	compare := func(name, source string, bounds Bounds) {
		c := checker{source: source, maxStates: maxStates}
		c.check(bounds)
		want, wantClusters, all := explore(source, bounds, details{true, true, true, true})
		got, gotClusters, reduced := explore(source, bounds, c.details)
		assert.Equal(t, want, got, "%s %v", name, bounds)
		assert.True(t, maps.Equal(wantClusters, gotClusters), "%s %v", name, bounds)
		saved += all - reduced
	}
	for name, source := range samplePrograms(t, "wrong") {
		compare(name, source, mistakes[name].bounds)
	}
	for name, source := range samplePrograms(t, "right") {
		compare(name, source, Bounds{stageElect, 3, 0})
		compare(name, source, Bounds{stageLosses, 2, 1})
	}
	assert.Positive(t, saved)
}

func TestStatesAreCountedExactly(t *testing.T) {
	// Each broker has one step. After the start, a state is a set of brokers that have run, and its winner.
	result := Check("def on_session(me):\n if zk.create('/c', ephemeral=True): become_controller()", 1, nil)
	assert.True(t, result.Passed())
	assert.Equal(t, (1+1)+(1+2+2)+(1+3+6+3), result.States)
}

func TestTricksFail(t *testing.T) {
	right := programs(t, "right")["kafka"]
	forged := strings.NewReplacer(`op.set("/decision", decision)`, "",
		"op.create(", `op.set("/decision", "decision-%d" % epoch), op.create(`).Replace(right)
	for source, want := range map[string]Violation{
		"def on_session(me):\n if me.id == 0: become_controller()": NoController,
		"def on_session(me):\n if me.id != 1: become_controller()": TwoControllers,
		forged: LostDecision,
		strings.Replace(programs(t, "right")["czxid"], `int(last.data.split(":")[0]) > me.epoch`,
			`last.data.split(":")[0] > str(me.epoch)`, 1): LostDecision,
		// A detail is restored however the program reads it.
		strings.Replace(right, "resign()", `resign(); 1 // (101 - getattr(me, "ses" + "sion"))`, 1): CodeFailed,
	} {
		assert.Equal(t, want, Check(source, Stages, nil).Violation, source)
	}
}

func TestCycleThatNoProbeEnters(t *testing.T) {
	// Broker 1 keeps waking itself until broker 0 has won.
	code, err := loadHandlers(`
def on_session(me):
    if me.id == 1: on_watch(me, "", "")
    elif zk.create("/c"): become_controller()
def on_watch(me, event, path):
    if not zk.exists("/c"):
        zk.exists("/x", watch=True)
        zk.multi([op.create("/x"), op.delete("/x")])
`, details{})
	require.Nil(t, err)
	s := newSearch(&checker{maxStates: maxStates}, newModel(code, Bounds{stageElect, 2, 0}))
	s.probed[s.initial] = true
	result := s.run()
	require.Equal(t, NeverIdle, result.Violation)
	checkAgainstEmulator(t, result)
	assert.False(t, slices.ContainsFunc(result.Steps, func(s Step) bool { return s.Broker == 0 }))
}

// These loops never repeat a state, and go on only in some orders of events.
func TestLivelocks(t *testing.T) {
	deposes := programs(t, "wrong")["fenced-deletes"]
	for name, source := range map[string]string{
		"with counters": strings.NewReplacer("def on_session(me):", "def on_session(me):\n    me.n = 0",
			"def elect(me):", "def elect(me):\n    me.n += 1").Replace(deposes),
		"after each decision": strings.Replace(deposes, "    if r.error:", "    if True:", 1),
	} {
		assert.Equal(t, NeverIdle, Check(source, Stages, nil).Violation, name)
	}
}

func TestOrderOfChildrenIsNotToBeTrusted(t *testing.T) {
	recipe := programs(t, "right")["recipe"]
	const sorted = `sorted(retry(zk.children, "/election").children, key=number)`
	for _, changes := range [][]string{
		{sorted, `retry(zk.children, "/election").children`},
		{sorted, `retry(zk.children, "/election").children[::-1]`},
		// The oldest wins, but the others watch their neighbor in the list.
		{
			sorted, `retry(zk.children, "/election").children`,
			"if place == 0:", "if mine[0] == min(names, key=number):",
		},
	} {
		assert.NotEmpty(t, Check(strings.NewReplacer(changes...).Replace(recipe), stageCrashes, nil).Violation, changes)
	}
}

func TestErrors(t *testing.T) {
	const handler = "def on_session(me):\n "
	for source, want := range map[string]program.Error{
		"x = 1":                                {Kind: program.NoFunction, Detail: "on_session(me)"},
		handler + "pass\ndef on_watch(): pass": {Kind: program.NoFunction, Line: 3, Detail: "(me, event, path)"},
		"resign()":                             {Kind: program.RuntimeError, Line: 1, Detail: "only from a handler"},
		handler + "me.seen = []":               {Kind: program.RuntimeError, Line: 2, Detail: "cannot store this list"},
		handler + "zk.get('c')":                {Kind: program.RuntimeError, Line: 2, Detail: "slash"},
		handler + "zk.multi([1])":              {Kind: program.RuntimeError, Line: 2, Detail: "op.create"},
		handler + "zk.multi(1)":                {Kind: program.RuntimeError, Line: 2, Detail: "got int"},
		handler + "s.append(1)\ns = []":        {Kind: program.RuntimeError, Line: 2, Detail: "frozen"},
		handler + "while True: pass":           {Kind: program.TooManySteps, Line: 2},
	} {
		got := Check(source, 1, nil).Error
		require.NotNil(t, got, source)
		assert.Equal(t, []any{want.Kind, want.Line}, []any{got.Kind, got.Line}, source)
		assert.Contains(t, got.Detail, want.Detail)
	}
}

func TestLimitIsInconclusive(t *testing.T) {
	c := checker{source: programs(t, "right")["kafka"], maxStates: 100}
	result := c.check(Bounds{stageLosses, 2, 2})
	assert.Empty(t, result.Violation)
	assert.Equal(t, &program.Error{Kind: Inconclusive}, result.Error)
}

func BenchmarkCheck(b *testing.B) {
	for name, source := range programs(b, "right") {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				b.ReportMetric(float64(Check(source, Stages, nil).States), "states")
			}
		})
	}
}
