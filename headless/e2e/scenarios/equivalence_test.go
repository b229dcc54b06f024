//go:build slow

package scenarios

import (
	"fmt"
	"os"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/headless/testkit/zkensemble"
	"controllerscope/lessons/load"
)

// These tests run each scenario on the emulator and on real ZooKeeper and compare the traces.

// deployment is a real ZooKeeper server or ensemble, started on first use and shared by the tests.
type deployment struct {
	options  zkensemble.Options
	once     sync.Once
	ensemble *zkensemble.Ensemble
	err      error
}

var standalone, ensemble = &deployment{}, &deployment{options: zkensemble.Options{Servers: 3}}

func (target *deployment) connect(t *testing.T) string {
	t.Helper()
	zkensemble.Need(t)
	target.once.Do(func() { target.ensemble, target.err = zkensemble.Start(target.options) })
	require.NoError(t, target.err)
	return target.ensemble.Connect()
}

func TestMain(m *testing.M) {
	code := m.Run()
	for _, target := range []*deployment{standalone, ensemble} {
		if target.ensemble != nil && target.ensemble.Stop() != nil {
			code = 1
		}
	}
	os.Exit(code)
}

// runScenario runs a scenario to completion on store and returns its trace.
func runScenario(t *testing.T, in scenario.Inputs, store zk.Store) *trace.Trace {
	t.Helper()
	r, err := scenario.Start(in, scenario.Options{Store: store, Record: true})
	require.NoError(t, err)
	err = r.Finish()
	require.NoError(t, r.Close())
	require.NoError(t, err)
	return r.Trace()
}

// requireSameTrace checks that the deployment produces the emulator's trace, apart from the values of
// zxids and session IDs.
func (target *deployment) requireSameTrace(t *testing.T, chroot string, in scenario.Inputs) {
	address, err := zkreal.ParseAddress(target.connect(t) + "/" + chroot)
	require.NoError(t, err)
	store, err := zkreal.NewStore(address, nil)
	require.NoError(t, err)
	actual := runScenario(t, in, store)
	emulated := runScenario(t, in, zkmem.New(zkmem.Options{}))
	require.NotEmpty(t, actual.Events)
	if d := trace.Compare(emulated, actual, trace.TotalOrder); d != nil {
		require.Fail(t, "emulator (a) and real server (b) traces differ", "%s\n%s", d, in.Script)
	}
	require.Equal(t, trace.Normalize(emulated).Events[len(emulated.Events)-1].Hash,
		trace.Normalize(actual).Events[len(actual.Events)-1].Hash)
}

func (target *deployment) playLessons(t *testing.T, ids []string) {
	for _, name := range ids {
		l, err := load.BuiltInLesson(name)
		require.NoError(t, err)
		for _, r := range l.Runs {
			t.Run(name+"/"+r.ID, func(t *testing.T) { target.requireSameTrace(t, "lessons", l.Inputs(r)) })
		}
	}
}

func TestLessonsOnOneServer(t *testing.T) { standalone.playLessons(t, load.LessonIDs()) }

func TestLessonsOnThreeServers(t *testing.T) {
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	ensemble.playLessons(t, testsize.Pick(c.ShortPath, c.ShortPath, load.LessonIDs()))
}

func TestFuzzedScriptsMatchEmulator(t *testing.T) {
	seeds := testsize.Pick[uint64](3, 3, 20)
	for seed := range seeds {
		text, err := fuzz.Generator{}.Script(seed, zkmem.New(zkmem.Options{}))
		require.NoError(t, err)
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			in := scenario.Inputs{Name: fmt.Sprintf("random %d", seed), Script: text, Seed: seed}
			standalone.requireSameTrace(t, "random", in)
			ensemble.requireSameTrace(t, "random", in)
		})
	}
}
