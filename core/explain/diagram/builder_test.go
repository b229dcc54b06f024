package diagram

// These tests check the scenes of hand-written scripts.

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

var update = flag.Bool("update", false, "rewrite the golden files in testdata")

const (
	threeBrokers = "start 0; run; start 1; start 2; run"
	withOrders   = threeBrokers + "; topic create orders [1,0,2] [2,0,1]; run"
	stateZnodes  = "/brokers/topics/*/partitions/*/state"
	largeCluster = "cluster brokers=0,1,2,3,4,5,6,7,8,9; start 0; run; start 1; start 2; start 3; start 4; " +
		"start 5; start 6; start 7; start 8; start 9; run; topic create orders 200x3; run"
)

var words = strings.Fields

// play runs commands that are separated by semicolons.
func play(t testing.TB, setup, script string, seed uint64) *scenario.Run {
	t.Helper()
	lines := strings.NewReplacer("; ", "\n")
	run, err := scenario.Start(
		scenario.Inputs{Setup: lines.Replace(setup), Script: lines.Replace(script), Seed: seed},
		scenario.Options{Record: true})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, run.Close()) })
	require.NoError(t, run.Finish())
	return run
}

func builderFor(t testing.TB, recorded *trace.Trace, language string) *Builder {
	t.Helper()
	text, err := locale.Load(language)
	require.NoError(t, err)
	return NewBuilder(recorded, text)
}

var goldenScenes = []struct {
	name, setup, script string
	stops               string // the names of the events at which scenes end, before the last
	show                Show
}{
	{
		name: "election",
		script: "hold 0; hold 1; hold 2; start 0; start 1; start 2; run; " +
			"release 0; release 1; release 2; run",
		stops: "Release",
		show: Show{
			Znodes: words("/controller /controller_epoch"), Controller: words("epoch"), Brokers: words("controller"),
		},
	},
	{
		name: "crash", setup: withOrders, script: "broker crash 2; clock 18s; run",
		show: Show{
			Znodes: words("/brokers/ids " + stateZnodes), Partitions: words("orders-1"), Writes: words("orders-1"),
			Controller: words("leaders"),
		},
	},
	{
		name: "bounce", setup: withOrders,
		script: "hold 0; broker kill 2; start 2; run; release 0; run",
		stops:  "Release BrokersChanged",
		show: Show{
			Znodes: words("/brokers/ids/*"), Partitions: words("orders-1"), Writes: words("orders-1"),
			Controller: words("event-queue broker-epochs replica-states"), Details: words("sessions"),
		},
	},
	{
		name: "zombie", setup: threeBrokers,
		script: "hold 0; topic create orders [1]; run; zk delete /controller; run; release 0; run",
		stops:  "SendZkRequest Release",
		show:   Show{Znodes: words("/controller /controller_epoch"), Controller: words("epoch")},
	},
	{
		name: "fenced", setup: threeBrokers,
		script: "hold net.0>2; topic create orders [2]; run; hold 0; broker kill 2; start 2; run; release net.0>2; run",
		stops:  "KillBroker Release",
		show:   Show{Partitions: words("*"), Brokers: words("epoch"), Hide: words("zookeeper")},
	},
	{
		name: "shutdown", setup: withOrders, script: "broker stop 2; run",
		show: Show{Znodes: words(stateZnodes), Partitions: words("*"), Writes: words("orders-1")},
	},
	{
		name: "topic", setup: threeBrokers, script: "topic create orders [1,2]; run; topic delete orders; run",
		stops: "SendAdminRequest SendAdminRequest",
		show:  Show{Znodes: words("/brokers/topics/* /admin/delete_topics " + stateZnodes), Partitions: words("*")},
	},
	{
		name: "deleted-metadata", setup: withOrders, script: "topic delete orders; until event.name = IsrRemovalChosen",
		show: Show{Partitions: words("orders-0"), Brokers: words("metadata")},
	},
	{
		name: "broker-config", setup: threeBrokers,
		script: "config set brokers/1 num.io.threads=16; run; config set brokers/<default> num.io.threads=12; run",
		show:   Show{Brokers: words("config:num.io.threads")},
	},
	{
		name: "config", setup: withOrders, script: "config set topics/orders retention.ms=1000; run",
		show: Show{
			Znodes:  words("/config/topics/orders /config/changes/*"),
			Brokers: words("config:topics/orders:retention.ms"),
		},
	},
	{
		name: "clients", setup: "cluster brokers=none; client open A; client open B; run",
		script: "client create-ephemeral A /lock mine; run; client register B node /lock; client get B /lock; run; " +
			"client pause A; clock 18s; run",
		show: Show{Znodes: words("/lock"), Details: words("watches owners"), Brokers: words("reads")},
	},
	{
		name: "large", setup: largeCluster, script: "broker kill 3; run",
		show: Show{Znodes: words(stateZnodes), Partitions: words("* orders-3"), Writes: words("*")},
	},
}

func TestScenesMatchGoldenFiles(t *testing.T) {
	for _, test := range goldenScenes {
		t.Run(test.name, func(t *testing.T) {
			recorded := play(t, test.setup, test.script, 0).Trace()
			b := builderFor(t, recorded, "en")
			var got strings.Builder
			from, stops := -1, words(test.stops)
			for to, event := range recorded.Events {
				if len(stops) > 0 && event.Name() == stops[0] {
					stops = stops[1:]
				} else if to < len(recorded.Events)-1 {
					continue
				}
				require.NoError(t, b.Check(from, to, test.show))
				fmt.Fprintf(&got, "# until %s\n%s", event.Name(), b.Scene(from, to, test.show).Text())
				from = to
			}
			require.Empty(t, stops)
			file := "testdata/" + test.name + ".txt"
			if *update {
				require.NoError(t, os.WriteFile(file, []byte(got.String()), 0o644))
			}
			want, err := os.ReadFile(file)
			require.NoError(t, err)
			assert.Equal(t, string(want), got.String())
		})
	}
}

// wholeScene returns the scene of an entire script.
func wholeScene(t *testing.T, setup, script string, show Show) Scene {
	t.Helper()
	recorded := play(t, setup, script, 0).Trace()
	return builderFor(t, recorded, "en").Scene(-1, len(recorded.Events)-1, show)
}

func TestReplicasAreCountedBeyondSixPartitions(t *testing.T) {
	brokers := func(partitions int) []Node {
		setup := fmt.Sprintf("%s; topic create orders%s; run", threeBrokers, strings.Repeat(" [0,1]", partitions))
		return wholeScene(t, setup, "", Show{Partitions: words("*")}).Start.Nodes
	}
	six := brokers(6)
	assert.Len(t, six[0].Replicas, 6)
	assert.Empty(t, six[0].Fields)

	var counts []string
	for _, broker := range brokers(7) {
		assert.Empty(t, broker.Replicas, broker.ID)
		for _, field := range broker.Fields {
			counts = append(counts, strings.TrimPrefix(field.ID, FieldPrefix)+"="+field.Value)
		}
	}
	assert.Equal(t, words("0:leaders=7 0:followers=0 1:leaders=0 1:followers=7 2:leaders=0 2:followers=0"), counts)
}

// messageLines returns a line for each group of messages that arrive together.
func messageLines(scene Scene) []string {
	var lines []string
	arrival := func(m Message) int { return m.Legs[len(m.Legs)-1].EndMS }
	for i, message := range scene.Messages {
		text := joinNonEmpty(" ", message.Text, message.Outcome)
		if i > 0 && arrival(message) == arrival(scene.Messages[i-1]) {
			lines[len(lines)-1] += "; " + text
		} else {
			lines = append(lines, text)
		}
	}
	return lines
}

func TestRepliesEndAsInTheSimulation(t *testing.T) {
	const listing = "broker kill 1; until event.name = ZkGetChildren; "
	const notified = "broker kill 1; until event.name = WatchFired and event.entity = /brokers/ids; "
	for _, test := range []struct {
		script, verb string
		lost         bool
		tookMS       int64
	}{
		{listing + "run", "read", false, 1},
		{"latency 0 20ms 0ms; " + listing + "run", "read", false, 21},
		{"latency 0 20ms 0ms; " + listing + "clock 5ms; zk cut 0", "read", true, 5},
		{"latency 0 20ms 0ms; " + listing + "clock 5ms; broker crash 0", "read", true, 5},
		{listing + "drop client.0", "read", true, 0},
		{listing + "delay client.0 3s; run", "read", false, 3001},
		{"latency 0 20ms 0ms; " + notified + "clock 5ms; zk cut 0", "watch", true, 5},
		{notified + "broker pause 0; clock 30s; broker resume 0; run", "watch", false, 30_000}, // after the expiry
	} {
		b := builderFor(t, play(t, threeBrokers, test.script, 1).Trace(), "en")
		replies := keep(b.transfers, func(t *transfer) bool {
			return t.from == zooKeeperProcess && t.verb == test.verb && t.znode == "/brokers/ids"
		})
		require.NotEmpty(t, replies, test.script)
		require.NotEqual(t, never, replies[0].arrives, test.script)
		assert.Equal(t, test.lost, replies[0].lost, test.script)
		assert.Equal(t, test.tookMS, b.timeAt(replies[0].arrives)-b.timeAt(replies[0].sent), test.script)
	}
}

func TestSelectedMessages(t *testing.T) {
	for _, test := range []struct {
		script, selector string
		want             []string
	}{
		{"broker kill 0; run", "write /controller @2", []string{"create /controller", "NodeExists"}},
		{"broker kill 0; run", "write /controller response", []string{"created ok; NodeExists"}},
		{"broker kill 2; run", "read /brokers/ids", []string{"list /brokers/ids", "brokers: [0, 1]"}},
		{"broker kill 2; run", "LeaderAndIsr", []string{"LeaderAndIsr: leader is 0", "LeaderAndIsr: 2 partitions"}},
		{"broker pause 0; broker kill 2; clock 1s", "watch /brokers/ids",
			[]string{"watch: /brokers/ids changed (on its way) pending"}},
		{"broker crash 2; topic create a [2]; clock 1s", "LeaderAndIsr",
			[]string{"LeaderAndIsr: leader is 2 lost"}},
		{"topic create a [1]; run", "CreateTopics response", []string{"CreateTopics done ok"}},
		{"topic create orders [1]; run", "CreateTopics",
			[]string{"CreateTopics: orders", "TOPIC_ALREADY_EXISTS error"}},
		{"zk lose-reply 0 /brokers/topics/a; topic create a [1]; run", "write /brokers/topics/a response",
			[]string{"response lost lost", "NodeExists error"}},
	} {
		scene := wholeScene(t, withOrders, test.script, Show{Messages: []string{test.selector}})
		assert.Equal(t, test.want, messageLines(scene), "%s: %s", test.script, test.selector)
	}
}

func TestDescription(t *testing.T) {
	show := Show{Znodes: words("/brokers/ids"), Messages: []string{"watch /brokers/ids"}}
	assert.Equal(t, []string{
		"ZooKeeper sends “watch: /brokers/ids changed” to Broker 0.",
		"Znode /brokers/ids: brokers: [0, 1, 2] → [0, 1].",
		"Broker 0: running.",
		"Controller on broker 0: active.",
		"Broker 1: running.",
		"Broker 2: crashed; session expired.",
	}, wholeScene(t, threeBrokers, "broker kill 2; run", show).Description)
}

func TestRecordsTravelFromProducerToFollower(t *testing.T) {
	scene := wholeScene(t, threeBrokers, "topic create a [1,2]; run; produce a-0 3; run",
		Show{Messages: []string{"Produce request", "Fetch response"}})
	assert.Contains(t, scene.Description, "Producer sends “Produce: 3 records” to Broker 1.")
	assert.Contains(t, scene.Description, "Broker 1 sends “3 records” to Broker 2.")
}

func TestFetchResponseExplainsTruncation(t *testing.T) {
	setup := threeBrokers + "; topic create a [1,2]; run; produce a-0 2; run; broker kill 2; run; produce a-0; run" +
		"; broker kill 1; broker start 2; run; elect unclean a-0; run"
	scene := wholeScene(t, setup, "broker start 1; run", Show{Messages: []string{"Fetch response"}})
	assert.Contains(t, scene.Description, "Broker 2 sends “logs diverge at offset 2” to Broker 1.")
}

func TestOptionalPartsOfZnodes(t *testing.T) {
	scene := wholeScene(t, withOrders, "run", Show{Znodes: words(stateZnodes), Hide: words("leader-epoch")})
	assert.Equal(t, "leader 1 · ISR [1, 0, 2]", scene.Still().ZooKeeper.Znodes[0].Value)

	scene = wholeScene(t, threeBrokers, "run",
		Show{Znodes: words("/brokers/ids /controller"), Details: words("watches")})
	assert.Equal(t, "watched by broker 0", scene.Still().ZooKeeper.Znodes[0].Note)
	assert.Equal(t, "watched by 0, 1, 2", scene.Still().ZooKeeper.Znodes[1].Note)

	scene = wholeScene(t, "cluster brokers=none; client open A; run; client create A /a x; run",
		"client set A /a y; run", Show{Znodes: words("/a"), Details: words("zxids")})
	assert.Equal(t, "x → y · created at zxid 0x2 · modified at 0x2 → 0x3", scene.Still().ZooKeeper.Znodes[0].Value)
}

func TestSecretsAreHidden(t *testing.T) {
	script := `zk create /config/users/a {"version":1,"config":{"SCRAM-SHA-256":"hunter2"}}; ` +
		"zk create /config/users/b hunter2; zk get /config/users/a; run"
	text := wholeScene(t, threeBrokers, script, Show{Znodes: words("/config/users/*")}).Text()
	assert.Contains(t, text, "SCRAM-SHA-256=[hidden]")
	assert.NotContains(t, text, "hunter2")
}

func TestCheckListsWhatIsAvailable(t *testing.T) {
	recorded := play(t, withOrders, "broker kill 2; run", 0).Trace()
	b, last := builderFor(t, recorded, "en"), len(recorded.Events)-1
	for want, show := range map[string]Show{
		"/brokers/ids/2":               {Znodes: words("/broker/ids/*")},
		"orders-0, orders-1":           {Partitions: words("order")},
		"writes: nothing matches":      {Writes: words("orders-2")},
		"metric:ActiveControllerCount": {Controller: words("metric:Active")},
		"config:TYPE/NAME:KEY":         {Brokers: words("config:topics")},
		"watches, owners":              {Details: words("watch")},
		"zookeeper, controller":        {Hide: words("brokers")},
		"broker-states":                {Panels: words("states")},
		"session:2, cached-broker:2":   {Rows: words("broker:3")},
		"axis: invalid ends":           {Rows: words("broker:2"), Axis: words("-4s 1m")},
		"want whole seconds":           {Rows: words("broker:2")},
		"only brokers can share":       {Rows: words("notifications session:2")},
		"LeaderAndIsr @1":              {Messages: words("StopReplica")},
		"watch /brokers/ids @0":        {Messages: []string{"watch /brokers/ids sideways"}},
		"broker:2, controller:0":       {Subjects: words("controller:1")},
	} {
		assert.ErrorContains(t, b.Check(-1, last, show), want)
	}
	assert.ErrorContains(t, b.Check(3, 2, Show{}), "invalid range")
	assert.NoError(t, b.Check(-1, last, Show{
		Partitions: words("orders"), Controller: words("leaders"), Subjects: words("cache:0:leaders"),
		Messages: []string{"LeaderAndIsr@1 response"},
	}))
}

func TestMetadataOfJoiningBroker(t *testing.T) {
	text := wholeScene(t, withOrders+"; broker kill 2; run", "broker start 2; until broker[1].metadata.brokers[2]",
		Show{Brokers: words("metadata"), Messages: []string{"UpdateMetadata @1"}}).Text()
	assert.Contains(t, text, "field:1:metadata = brokers: [0, 1] → [0, 1, 2]")
	assert.Contains(t, text, `"UpdateMetadata: brokers only"`)
}

func TestRegistrationShowsAddress(t *testing.T) {
	scene := wholeScene(t, threeBrokers, "broker set-listener 2 new:9095; run",
		Show{Znodes: words("/brokers/ids/2"), Details: words("addresses")})
	assert.Equal(t, "broker2:9092 → new:9095", scene.Still().ZooKeeper.Znodes[0].Value)
}

func TestStalledConfigThread(t *testing.T) {
	scene := wholeScene(t, threeBrokers, "hold 1.config", Show{})
	assert.Equal(t, "config stalled", scene.Still().Nodes[1].Status)
}

func TestReplacedLeader(t *testing.T) {
	scene := wholeScene(t, withOrders, "broker pause 1; clock 19s; run", Show{Partitions: words("orders-0")})
	assert.Equal(t, "leader", scene.Still().Nodes[0].Replicas[0].Style)
	assert.Equal(t, "problem", scene.Still().Nodes[1].Replicas[0].Style)
	assert.Equal(t, "⚠ stale leader", scene.Still().Nodes[1].Replicas[0].Value)
}

func TestAPendingMessageHasNoNumber(t *testing.T) {
	show := Show{Partitions: words("orders-0"), Messages: []string{"watch /brokers/ids", "LeaderAndIsr"}}
	scene := wholeScene(t, withOrders, "hold net.0>2; broker kill 1; run", show)
	var numbers []string
	for _, m := range scene.Messages {
		numbers = append(numbers, joinNonEmpty(" ", plain(m.Number), m.Kind, m.Outcome))
	}
	assert.Equal(t, []string{"1 watch", "2 request", "0 request pending"}, numbers)
}

func TestAResponseFromZooKeeperBelongsToItsRequest(t *testing.T) {
	show := Show{Messages: []string{"watch /brokers/ids", "read /brokers/ids"}}
	var links []string
	for _, m := range wholeScene(t, withOrders, "broker kill 1; run", show).Messages {
		links = append(links, joinNonEmpty(" ", plain(m.Number), m.Kind, m.Request))
	}
	assert.Equal(t, []string{"1 watch", "2 request", "0 response message:2"}, links)
}

func TestDeletionsAreCountedUnlessBrokersRace(t *testing.T) {
	const change = "config set topics/orders retention.ms=1000; run; "
	deletions := func(selector string) (labels []string, changes int) {
		show := Show{Znodes: words("/config/changes"), Messages: []string{selector}}
		scene := sceneOf(t, change+change+"clock +16m", change+"clock +1ms", show)
		for _, m := range scene.Messages[1:] { // the first creates the new notification
			if m.From == "broker:0" {
				labels = append(labels, m.Text)
			}
		}
		return labels, len(scene.Stages) - 1
	}
	labels, changes := deletions("write /config/changes/* request")
	assert.Equal(t, []string{"delete notification #0", "delete notification #1"}, labels)
	assert.Equal(t, 2, changes)
	labels, changes = deletions("write /config/changes/* @0 request")
	assert.Equal(t, []string{"delete 2 notifications"}, labels)
	assert.Equal(t, 1, changes)
}

func TestMarkNewRun(t *testing.T) {
	recorded := play(t, threeBrokers, "guard.broker-epoch off; clock +2s; broker kill 2", 0).Trace()
	b := builderFor(t, recorded, "en")
	scene := b.Scene(-1, len(recorded.Events)-1, Show{})
	b.MarkNewRun(&scene, len(recorded.Events)-1)
	assert.Equal(t, "New run · Nobody checks broker epochs", scene.Start.Caption)
	assert.Equal(t, "New run · Nobody checks broker epochs · 2 s later", scene.Still().Caption)
}

func BenchmarkLargeScene(b *testing.B) {
	recorded := play(b, largeCluster, "broker kill 3; run", 0).Trace()
	builder := builderFor(b, recorded, "en")
	show := Show{Znodes: words(stateZnodes), Partitions: words("*"), Writes: words("*")}
	for name, show := range map[string]Show{"closed": show, "open": opened(show)} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				builder.Scene(-1, len(recorded.Events)-1, show)
			}
		})
	}
}

func TestPartitionsOfEarlierStepsAreDimmed(t *testing.T) {
	show := Show{Partitions: words("orders-1")}.Inherit(Show{Partitions: words("orders")})
	replicas := wholeScene(t, withOrders, "broker kill 1; run", show).Still().Nodes[0].Replicas
	require.Len(t, replicas, 2)
	assert.Equal(t, []bool{true, false}, []bool{replicas[0].Dimmed, replicas[1].Dimmed})
	assert.Equal(t, "leader", replicas[0].Value)
	assert.False(t, replicas[0].Changed)
}

func TestWrongClockIsDrawnOnItsBroker(t *testing.T) {
	scene := wholeScene(t, threeBrokers+"; skew 0 +1m", "skew 0 0s; skew 1 -2h; skew 2 +20m; broker kill 2", Show{})
	var clocks []*Clock
	for _, node := range scene.Still().Nodes {
		clocks = append(clocks, node.Clock)
	}
	assert.Equal(t, []*Clock{
		nil, {"clock:1", "Clock 2 hours slow", -7_200_000}, {"clock:2", "Clock 20 min fast", 1_200_000},
	}, clocks)
	assert.Contains(t, scene.Description, "Broker 2: Clock 20 min fast.")
}

func TestLaggingFollowerIsStalled(t *testing.T) {
	scene := wholeScene(t, withOrders, "lag 0 orders-0", Show{Partitions: words("orders")})
	replicas := scene.Still().Nodes[0].Replicas
	assert.Equal(t, []string{"⚠ stalled follower", "problem"}, []string{replicas[0].Value, replicas[0].Style})
	assert.Equal(t, "follower", replicas[1].Value)
}

func TestConfigValuesGetExactUnits(t *testing.T) {
	text := builderFor(t, &trace.Trace{}, "en").text
	for setting, want := range map[string]string{
		"retention.ms=86400000": "1 day", "retention.ms=604800000": "7 days", "segment.ms=90000": "1 min 30 s",
		"retention.ms=86400001": "86400001", "retention.ms=-1": "-1", "retention.ms=x": "x",
		"max.message.bytes=2000000": "2 MB", "segment.bytes=1048576": "1048576", "num.io.threads=1000": "1000",
		"ssl.key.password=1000": "[hidden]",
	} {
		key, value, _ := strings.Cut(setting, "=")
		assert.Equal(t, want, configValue(text, key, value), setting)
	}
}

func TestMessagesNameTheZnodeThatIsShown(t *testing.T) {
	scene := wholeScene(t, threeBrokers, "zk delete /controller; run", Show{Znodes: words("/controller")})
	assert.Equal(t, "znode:/controller", scene.Messages[0].Znode)
}

// The setup is not traced, so the state has to say how a broker went down.
func TestStatusOfABrokerThatIsDown(t *testing.T) {
	const cluster = "cluster brokers=0,1; start 0; run; "
	for commands, want := range map[string]string{
		"start 1; run; broker stop 1; run":                              "stopped",
		"start 1; run; broker kill 1; run":                              "crashed",
		"start 1; run; broker power-loss 1 1":                           "crashed",
		"start 1; run; broker kill 1; start 1; run; broker stop 1; run": "stopped",
	} {
		for _, parts := range [][2]string{{cluster + commands, "clock 0s"}, {cluster, commands + "; clock 0s"}} {
			recorded := play(t, parts[0], parts[1], 1).Trace()
			last := len(recorded.Events) - 1
			scene := builderFor(t, recorded, "en").Scene(last, last, Show{})
			assert.Equal(t, want, scene.Still().Nodes[1].Status, "setup and script: %q", parts)
		}
	}
}

func TestAWatchThatEndsWithItsSessionIsNotUsedUp(t *testing.T) {
	show := Show{Znodes: words("/brokers/topics"), Details: words("watches")}
	for script, want := range map[string]string{
		"topic create orders [1]":                    "set",
		"hold 0.controller; topic create orders [1]": "used",
		"topic create orders [1]\nbroker crash 0; broker crash 1; broker crash 2\nclock 20s": "",
	} {
		assert.Equal(t, want, timeScene(t, "clock 1s", script, show).Still().ZooKeeper.Znodes[0].Watch, script)
	}
}
