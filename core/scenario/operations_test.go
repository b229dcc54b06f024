package scenario_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/headless/testkit/testsize"
)

// These tests cover the menus that the sandbox shows for brokers and messages.

func runOnSmallCluster(t *testing.T, script string) *scenario.Run {
	t.Helper()
	setup := "cluster brokers=0,1,2\nbroker start 0\nuntil idle\nbroker start 1\nbroker start 2\nuntil idle\n" +
		"topic create orders [0,1,2] [1,2,0]\nuntil idle\n"
	r := start(t, scenario.Inputs{Setup: setup, Script: script, Seed: 1}, scenario.Options{})
	require.NoError(t, r.Finish(), script)
	return r
}

func TestMenuOffersWhatApplies(t *testing.T) {
	for script, want := range map[string]string{
		"":                                "crash stop restart pause disconnect isolate",
		"broker crash 0":                  "start",
		"broker pause 0":                  "resume crash",
		"zk cut 0":                        "reconnect crash pause isolate",
		"zk cut 0\nuntil idle\nzk heal 0": "crash stop restart pause disconnect isolate bounce",
		"zk lose-quorum":                  "crash pause isolate",
		"hold 0":                          "release crash stop pause disconnect isolate",
	} {
		script += "\nuntil idle\n"
		var names []string
		for _, o := range runOnSmallCluster(t, script).Menu().Operations {
			if o.Broker == "0" && !o.Advanced {
				names = append(names, o.Name)
			}
			if o.Broker != "2" {
				runOnSmallCluster(t, script+o.Script+"\nuntil idle\n")
			}
		}
		require.Equal(t, want, strings.Join(names, " "), script)
	}
}

func TestSessionTimeoutPlaysOutAndRepairIsSuggested(t *testing.T) {
	for fault, repair := range map[string]string{
		"broker crash 0": "broker start 0",
		"broker pause 0": "broker resume 0",
		"zk cut 0":       "zk heal 0",
	} {
		r := runOnSmallCluster(t, fault+"\n")
		require.False(t, r.Menu().Idle, fault)
		require.NoError(t, r.Append("until idle"))
		var scripts []string
		for _, o := range r.Menu().Suggested {
			scripts = append(scripts, o.Script)
		}
		require.Equal(t, []string{repair, "broker crash 1", "broker stop 2"}, scripts)
	}
}

func TestRestoringTheQuorumIsSuggestedBeforeOtherRepairs(t *testing.T) {
	suggested := runOnSmallCluster(t, "zk lose-quorum\nbroker crash 1\nuntil idle\n").Menu().Suggested
	require.Equal(t, "zk regain-quorum", suggested[0].Script)
	require.Equal(t, "broker start 1", suggested[1].Script)
}

func TestDelayingTheWinningRequestChangesTheElection(t *testing.T) {
	r := runOnSmallCluster(t, "broker crash 0\nuntil idle\n")
	require.Equal(t, "1", r.ActiveController())
	create := slices.IndexFunc(r.Trace().Events, func(e *trace.Event) bool { return events.Is[events.ZkMulti](e.Data) })
	menu := r.MessageMenu(create, "request")
	require.Len(t, menu.Operations, 1, "a ZooKeeper request cannot be dropped")
	before, err := r.At(menu.Base)
	require.NoError(t, err)
	branch := runOnSmallCluster(t, before.Script+menu.Operations[0].Script+"\nuntil idle\n")
	require.Equal(t, "2", branch.ActiveController())
}

func TestEveryMessageCanBeDelayed(t *testing.T) {
	kinds := func(event events.Event) []string {
		switch event.(type) {
		case events.ZkExists, events.ZkGetData, events.ZkGetChildren, events.ZkMulti:
			return []string{"request", "response"}
		case events.RequestDelivered, events.ControlRequestDelivered:
			return []string{"request"}
		case events.RequestCompleted:
			return []string{"response"}
		case events.WatchFired:
			return []string{"watch"}
		}
		return nil
	}
	r := runOnSmallCluster(t, "broker crash 0\nuntil idle\n")
	for _, event := range testsize.Sample(r.Trace().Events) {
		for _, kind := range kinds(event.Data) {
			menu := r.MessageMenu(event.Index, kind)
			require.NotEmpty(t, menu.Operations, "%s at event %d (%s)", kind, event.Index, event.Name())
			before, err := r.At(menu.Base)
			require.NoError(t, err)
			for _, o := range menu.Operations {
				runOnSmallCluster(t, before.Script+o.Script+"\n")
			}
		}
	}
	require.Empty(t, r.MessageMenu(r.EventCount(), "request").Operations)
}

func TestReleasingHeldConnectionsAndThreadsIsSuggested(t *testing.T) {
	const holds = "hold net.0>2\nhold 1.config\n"
	release := runOnSmallCluster(t, holds).Menu().Suggested[0]
	require.Equal(t, "releaseOthers", release.Name)
	require.Equal(t, "crash", runOnSmallCluster(t, holds+release.Script).Menu().Suggested[0].Name)
}

func TestProducerOperations(t *testing.T) {
	const script = "producer start app orders-0 acks=all every=2s\nbroker crash 0\nclock 3s\n"
	operations := func(r *scenario.Run) map[string]string {
		scripts := map[string]string{}
		for _, o := range r.Menu().Operations {
			if o.Producer == "app" {
				scripts[o.Name] = o.Script
			}
		}
		return scripts
	}
	running := operations(runOnSmallCluster(t, script))
	require.Equal(t, map[string]string{
		"stopProducer": "producer stop app",
		"acks-1":       "producer stop app\nuntil idle\nproducer start app orders-0 acks=1 every=2s",
		"acks-0":       "producer stop app\nuntil idle\nproducer start app orders-0 acks=0 every=2s",
	}, running)
	require.Contains(t, operations(runOnSmallCluster(t, script+running["acks-1"])), "acks-all")

	stopped := script + running["stopProducer"] + "\n"
	restart := operations(runOnSmallCluster(t, stopped))["startProducer"]
	require.Equal(t, running, operations(runOnSmallCluster(t, stopped+restart)))
}

func TestLongJumpStopsTheProducers(t *testing.T) {
	r := runOnSmallCluster(t, "producer start app orders-0 acks=all\n")
	require.Equal(t, []string{"producer stop app", "clock 16m", "producer start app orders-0 acks=all"},
		r.WithoutSteadyWrites("clock 16m"))
	for _, line := range []string{"clock 5m", "clock 16m until event.index > 9", "skew 1 16m", "clock x"} {
		require.Equal(t, []string{line}, r.WithoutSteadyWrites(line))
	}
}

func TestPlayLinesMergeWithoutChangingTheRun(t *testing.T) {
	const script = "producer start app orders-0 acks=all\nbroker crash 0\n"
	r := runOnSmallCluster(t, script)
	for range 25 {
		require.NoError(t, r.Append("play 1s"))
	}
	require.Equal(t, script+"play 25s\n", r.Inputs().Script)
	require.NoError(t, r.Append("play 500ms"))
	require.Equal(t, script+"play 25500ms\n", r.Inputs().Script)
	replayed := runOnSmallCluster(t, r.Inputs().Script)
	require.Equal(t, r.Trace().Hash(), replayed.Trace().Hash())
	require.Equal(t, r.Simulation().Now(), replayed.Simulation().Now())

	middle := r.EventCount() / 2
	inputs, err := r.At(middle)
	require.NoError(t, err)
	branch := runOnSmallCluster(t, inputs.Script)
	require.Equal(t, r.Trace().Events[middle].TimeMS, branch.Simulation().Now())
	require.Equal(t, r.Trace().Events[middle].Hash, branch.Trace().Events[middle].Hash)
}

func TestPlayStopsAtOnceIfItsConditionHolds(t *testing.T) {
	r := runOnSmallCluster(t, "play 1s")
	before := r.Simulation().Now()
	require.NoError(t, r.Append("play 5s until zk[/controller]"))
	require.Equal(t, before, r.Simulation().Now())
}

func TestMenuCreatesTheTopicOnceItIsGone(t *testing.T) {
	for script, want := range map[string]string{
		"": "topic delete orders",
		"broker kill 1\nuntil idle\ntopic delete orders": "topic delete orders",
		"topic delete orders":                            "topic create orders [1,2]",
		"topic delete orders\nuntil idle\nbroker kill 1": "topic create orders [2]",
	} {
		var scripts []string
		for _, o := range runOnSmallCluster(t, script+"\nuntil idle\n").Menu().Operations {
			if o.Topic != "" {
				scripts = append(scripts, o.Script)
			}
		}
		require.Equal(t, []string{want}, scripts, script)
	}
}

func TestMenuOffersAMissedConfigChange(t *testing.T) {
	scripts := func(script string) (scripts []string) {
		for _, o := range runOnSmallCluster(t, script+"\nuntil idle\n").Menu().Operations {
			if o.Advanced && (o.ZooKeeper || o.Broker == "1") {
				scripts = append(scripts, o.Script)
			}
		}
		return scripts
	}
	require.Equal(t, []string{"broker kill 1", "hold 1"}, scripts(""))
	const retain = "config set topics/orders retention.ms=1000\nuntil idle\n"
	require.Equal(t, []string{
		"broker kill 1", "hold 1", "config set topics/orders retention.ms=3601000", "clock +10m", "hold 1.config",
	}, scripts(retain))
	require.Contains(t, scripts(retain+"hold 1.config"), "release 1.config")
}
