package narration

// This file compares the narration of typical runs with golden files.

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// In the scripts of these tests, a semicolon separates commands.
const (
	threeBrokers = "cluster brokers=0,1,2 logdirs=2,2,1; start 0; run; start 1; start 2; run;"
	withOrders   = threeBrokers + "topic create orders [1,2,0] [0,2,1]; run"
	withLogs     = threeBrokers + "topic create logs [1,2]; run"
)

var examples = []struct{ name, setup, script string }{
	{"startup", "", "start 0; start 1; run; topic create orders [0,1]; run; topic add-partitions orders [1,0]; run"},
	{"controller crash", withOrders, "broker crash 0; run"},
	{"failure and return", withOrders, "broker kill 1; run; start 1; run; clock 6m"},
	{"bounce", withLogs, "broker bounce 1; run"},
	{"controlled shutdown", withOrders, "broker stop 0; run"},
	{"zombie controller", withLogs, "hold net.0>2; topic create a [2]; run; zk cut 0; clock 20s;" +
		"release net.0>2; run; zk heal 0; run"},
	{"lost records", withLogs, "lag 2 logs-0; produce logs-0 5; clock 50s; broker kill 1; run;" +
		"elect unclean logs-0; run; start 1; run"},
	{"stuck deletion", withLogs + "; broker kill 2; run", "topic delete logs; run; start 2; run"},
	{"reassignment", withLogs, "reassign logs-0 [2,0]; run;" +
		"kafka-reassign-partitions --bootstrap-server x --list; run"},
	{"canceled reassignment", withLogs + "; hold net.0>1; reassign logs-0 [2,0]; run",
		"reassign logs-0 [1,2]; run; release net.0>1; run"},
	{"configs", withLogs, "config set topics/logs retention.ms=1; run; clock 16m; config notify {}; run"},
	{"rejections", withLogs, "topic create logs 1x1; run; config set topics/logs a=1; run; zk delete /a; run"},
	{"log directories", withLogs, "logdir fail 1; run; logdir fail 2; clock 1s"},
	{"held controller", withLogs, "hold 0; broker kill 1; run; release 0; run"},
	{"overwritten epoch", withLogs, "zk set /controller_epoch 9; run; broker kill 1; run; zk delete /controller; run"},
	{"deleted epoch", withLogs, "zk delete /controller_epoch; run; broker kill 1; run"},
	{"late for the election", threeBrokers, "hold 0; hold 2; zk delete /controller; run; release 0; release 2; run"},
	{"lagging server", "cluster brokers=0 servers=3; start 0; run", "zk lag 1; zk move 0 1; run"},
	{"no quorum", withLogs, "zk lose-quorum; run; zk regain-quorum; run"},
	{"violated invariant", withLogs, `zk set /brokers/topics/logs/partitions/0/state ` +
		`{"controller_epoch":1,"leader":0,"version":1,"leader_epoch":1,"isr":[1]}; run`},
	{"standalone clients", "cluster brokers=none; client open B; run", "client open A; run;" +
		"client create-ephemeral A /a x; run; client register B node /a; client get B /a; run; client pause A; run"},
}

func record(t *testing.T, inputs scenario.Inputs) *trace.Trace {
	t.Helper()
	run, err := scenario.Start(inputs, scenario.Options{Record: true})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, run.Close()) })
	require.NoError(t, run.Finish())
	return run.Trace()
}

func simulate(t *testing.T, setup, script string) *trace.Trace {
	t.Helper()
	lines := strings.NewReplacer(";", "\n")
	return record(t, scenario.Inputs{Setup: lines.Replace(setup), Script: lines.Replace(script), Seed: 1})
}

func load(t *testing.T, language string) *locale.Catalog {
	text, err := locale.Load(language)
	require.NoError(t, err)
	return text
}

func TestGolden(t *testing.T) {
	for _, language := range []string{"en", "zh"} {
		var got strings.Builder
		for _, example := range examples {
			fmt.Fprintf(&got, "=== %s\n", example.name)
			for _, step := range Narrate(simulate(t, example.setup, example.script), -1, load(t, language)) {
				fmt.Fprintf(&got, "[%s] %s", step.Kind, strings.ReplaceAll(plainText(step), "\n  ", "\n    "))
			}
		}
		file := "testdata/" + language + ".golden"
		if *update {
			require.NoError(t, os.WriteFile(file, []byte(got.String()), 0o644))
		}
		want, err := os.ReadFile(file)
		require.NoError(t, err)
		assert.Equal(t, string(want), got.String(), "if the change is intended, run the test with -update")
	}
}

const outageOf18s = `orders-0.* had no working leader for 18 s: Broker \d crashed`

func TestFailoverLengthIsIndependentOfPartitionCount(t *testing.T) {
	for _, partitions := range []int{1, 6, 100} {
		setup := fmt.Sprintf("%s topic create orders %dx3; run", threeBrokers, partitions)
		run := simulate(t, setup, "broker crash 0; run")
		steps := Narrate(run, -1, load(t, "en"))
		assert.InDelta(t, 10, len(steps), 1, "%d partitions", partitions)
		outcome := steps[len(steps)-1]
		assert.Regexp(t, outageOf18s, plainText(outcome))
		assert.Contains(t, plainText(outcome), "Broker 1 now leads orders-0")
		assert.LessOrEqual(t, len(outcome.Problems), 5, plainText(outcome))
	}
}

func TestOutageRightAfterCreationIsReported(t *testing.T) {
	run := simulate(t, threeBrokers,
		"topic create orders [1,2]; until broker[1].replica[orders-0].role = leader; broker crash 1; clock 20s")
	steps := Narrate(run, -1, load(t, "en"))
	assert.Regexp(t, outageOf18s, plainText(steps[len(steps)-1]))
	assert.Contains(t, plainText(steps[len(steps)-1]), "under-replicated without broker 1")
	assert.InDelta(t, 18_000, run.Events[steps[len(steps)-2].MainEvent].TimeMS, 500, "not at the end of the wait")
}

func TestOutcomeTellsPartitionsTogetherAndTheWorstFirst(t *testing.T) {
	run := simulate(t, threeBrokers+"; topic create a [0,1] [0,1]; topic create b [1,2]; until idle",
		"broker crash 1; clock 20s")
	steps := Narrate(run, -1, load(t, "en"))
	assert.Equal(t, list{
		"b-0 had no working leader for 18 s", "a-0 and a-1 had a stalled follower for 18 s",
		"a-0, a-1 and b-0 are under-replicated without broker 1", "Broker 2 now leads b-0.",
	}, statements(steps[len(steps)-1]))
}

func TestPurgeNamesAndCountsNotifications(t *testing.T) {
	const change = "config set topics/logs retention.ms=1; run;"
	sentence := func(number int) string {
		return fmt.Sprintf("Brokers 0, 1 and 2 ask ZooKeeper to delete `/config/changes/config_change_%010d`, "+
			"which is 16 min old.", number)
	}
	for count, want := range map[int]list{
		1: {sentence(0)},
		3: {sentence(0), sentence(1), sentence(2)},
		5: {sentence(0), sentence(1) + " (And 3 more.)"},
	} {
		run := simulate(t, withLogs+";"+strings.Repeat(change, count)+"clock 16m", change)
		text := plainText(Narrate(run, -1, load(t, "en"))...)
		assert.Equal(t, want, regexp.MustCompile(`Broker.* ZooKeeper to delete.*`).FindAllString(text, -1))
	}
}

// Latency makes the brokers purge in separate steps.
func TestOutcomeCountsEachPurgedNotificationOnce(t *testing.T) {
	const change = "config set topics/logs retention.ms=1; run;"
	for _, test := range []struct {
		name, setup string
		want        list
	}{{
		"brokers race for the same znode",
		change + change + "clock 16m; latency 0 4ms 0ms; latency 1 5ms 0ms; latency 2 6ms 0ms",
		list{"2 old notifications were purged."},
	}, {
		"each broker purges another znode", // by broker 0's clock, only the first has expired
		change + "clock 10m;" + change + "clock 16m; skew 0 -5m; latency 1 10ms 0ms; latency 2 20ms 0ms",
		list{"2 old notifications were purged."},
	}, {
		"two clocks are fast", // they also take the new notification for expired
		change + change + "skew 1 +20m; skew 2 +20m; latency 1 5ms 0ms; latency 2 6ms 0ms",
		list{
			"By broker 1's clock, 3 notifications expired too early.",
			"By broker 2's clock, 3 notifications expired too early.",
		},
	}} {
		steps := Narrate(simulate(t, withLogs+";"+test.setup, change), -1, load(t, "en"))
		got := slices.DeleteFunc(statements(steps[len(steps)-1]), func(sentence string) bool {
			return !strings.Contains(sentence, "notification")
		})
		assert.Equal(t, test.want, got, "%s:\n%s", test.name, plainText(steps...))
	}
}

func TestSimulatorNotationIsHidden(t *testing.T) {
	for script, want := range map[string]string{
		"broker kill 1; run; elect preferred *; run":                                  "request for logs-0",
		"hold net.0>2; topic create a [2]; run; release net.0>2; drop net.0>2#4; run": "`LeaderAndIsr`",
	} {
		text := plainText(Narrate(simulate(t, withLogs, script), -1, load(t, "en"))...)
		assert.Contains(t, text, want)
		assert.NotRegexp(t, ` r\d|\*`, text)
	}
}

func TestScenesShowWhatTheStepsSay(t *testing.T) {
	run, text := simulate(t, withOrders, "broker crash 0; run"), load(t, "en")
	builder, scenes := diagram.NewBuilder(run, text), map[string]string{}
	for _, step := range Narrate(run, -1, text) {
		assert.NoError(t, builder.Check(step.From, step.To, step.Show), step.Title)
		scenes[step.Title] = builder.Scene(step.From, step.To, step.Show).Text()
	}
	assert.Contains(t, scenes["The controller's session expires"], "18 s later")
	assert.Contains(t, scenes["Broker 1 becomes the controller"], "NodeExists")
	assert.Contains(t, scenes["The controller elects a new leader"], "leader none → 2")
	assert.Contains(t, scenes["The replicas take up their roles"], "LeaderAndIsr: orders-1 leader is 2")
}

func TestEmptyTraceHasOnlyItsState(t *testing.T) {
	for _, run := range []*trace.Trace{{}, simulate(t, withOrders, "")} {
		steps := Narrate(run, -1, load(t, "en"))
		require.Len(t, steps, 1)
		assert.Equal(t, "state", steps[0].Kind)
	}
}

func TestHeldTargetsArePutIntoWords(t *testing.T) {
	for name, want := range map[string]string{
		"0.controller":               "broker 0's controller thread",
		"net.0>2":                    "controller requests from broker 0 to broker 2",
		"net.2>0.fetch/2":            "fetch requests from broker 2 to broker 0",
		"net.admin>1.api#3":          "a request from the admin client to broker 1",
		"client.1#40":                "a message from ZooKeeper to broker 1",
		"response.1>2#9":             "a response from broker 2 to broker 1",
		"net.producer-app>1.produce": "requests from producer app to broker 1",
		"zk.admin":                   "messages from the admin client to ZooKeeper",
		"1.acl":                      "`1.acl`",
	} {
		hold := simulate(t, threeBrokers+" topic create t [1]; run; producer start app t-0", "hold "+name).Events[0]
		assert.Equal(t, want, phrases{load(t, "en")}.target(routeOf(hold), name))
	}
}

func TestLoadedClusterIsDescribedAsItIs(t *testing.T) {
	tree, err := os.ReadFile("../../dump/testdata/deletion-stuck.tree")
	require.NoError(t, err)
	run := record(t, scenario.Inputs{Tree: string(tree)})
	steps := Narrate(run, -1, load(t, "en"))
	require.Len(t, steps, 1)
	assert.Contains(t, plainText(steps[0]), "Broker 3 is down.")
	assert.Contains(t, plainText(steps[0]), "every replica has been deleted, including those on broker 3")
	scene := diagram.NewBuilder(run, load(t, "en")).Scene(-1, -1, steps[0].Show)
	assert.Contains(t, scene.Text(), "healthy-0")

	persistent := strings.Replace(string(tree), `owner=0x100002ccaa20000 data={"version"`, `data={"version"`, 1)
	steps = Narrate(record(t, scenario.Inputs{Tree: persistent}), -1, load(t, "en"))
	assert.Contains(t, plainText(steps[0]), "names broker 1, which never won an election")
}
