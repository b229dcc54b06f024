package diagram

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
)

// These tests build the panels from simulated runs and compare them with values worked out by hand.

// panelTrace records script on three brokers, of which 0 is the controller. Commands are separated
// by semicolons, and each runs until the cluster is idle.
func panelTrace(t *testing.T, setup, script string) *trace.Trace {
	t.Helper()
	lines := func(commands string) string { return strings.ReplaceAll(commands+";", ";", "\nuntil idle\n") }
	const cluster = "cluster brokers=0,1,2 auto.leader.rebalance.enable=false; start 0; start 1; start 2;"
	run, err := scenario.Start(
		scenario.Inputs{Setup: lines(cluster + setup), Script: lines(script), Seed: 1},
		scenario.Options{Store: zkmem.New(zkmem.Options{}), Record: true})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, run.Close()) })
	require.NoError(t, run.Finish())
	return run.Trace()
}

// panelAt returns a panel about orders-0 and its English description, without the title.
func panelAt(t *testing.T, recorded *trace.Trace, name string, from, to int) (Panel, string) {
	t.Helper()
	text, err := locale.Load("en")
	require.NoError(t, err)
	cursor := trace.NewCursor(recorded)
	cursor.Seek(to)
	show := Show{Panels: []string{name}, Partitions: []string{"orders-0"}}
	panel := buildPanels(recorded, cursor, from, newIndexer(recorded).timeAt(to), words("0 1 2"), show, text)[0]
	require.Equal(t, to, cursor.Index(), "the cursor must be restored")
	return panel, strings.Join(panel.describe(text)[1:], " ")
}

const (
	panelTopic   = "topic create orders [2,1,0];"
	panelLoneISR = "topic create orders [2,1]; broker kill 1; broker kill 2;"
	panelConfig  = "config set topics/orders retention.ms=1;"
)

var panelCases = []struct{ panel, name, setup, script, want string }{
	{"partition-states", "creation", "", panelTopic, `
		From NonExistentPartition to NewPartition (created): orders-0.
		From NewPartition to OnlinePartition (leader elected): orders-0. OnlinePartition: orders-0.`},
	{"partition-states", "failure", panelTopic, "broker kill 2", `
		From OnlinePartition to OfflinePartition (leader died): orders-0.
		From OfflinePartition to OnlinePartition (leader elected): orders-0. OnlinePartition: orders-0.`},
	{"partition-states", "self-loop", panelTopic, "broker stop 2", `
		From OnlinePartition to OnlinePartition (leader moved): orders-0. OnlinePartition: orders-0.`},
	{"partition-states", "no controller", panelTopic + "hold 1; hold 2", "broker kill 0", ""},
	{"replica-states", "bounce", panelTopic, "broker kill 2; start 2", `
		From OnlineReplica to OfflineReplica (broker died): broker 2.
		From OfflineReplica to OnlineReplica (broker joined): broker 2.
		OnlineReplica: broker 0, broker 1, broker 2.`},
	{"replica-states", "resumed deletion", "topic create orders [2]; broker kill 2; topic delete orders", "start 2", `
		From ReplicaDeletionIneligible to OnlineReplica (broker joined): broker 2.
		From OnlineReplica to OfflineReplica (deleting topic): broker 2.
		From OfflineReplica to ReplicaDeletionStarted (delete sent): broker 2.
		From ReplicaDeletionStarted to ReplicaDeletionSuccessful (deleted): broker 2.
		From ReplicaDeletionSuccessful to NonExistentReplica (removed): broker 2.
		NonExistentReplica: broker 2.`},
	{"broker-states", "restart", "", "broker kill 2; start 2", `
		From RUNNING to NOT_RUNNING (process died): broker 2. From NOT_RUNNING to STARTING (started): broker 2.
		From STARTING to RECOVERY (loading logs): broker 2. From RECOVERY to RUNNING (ready): broker 2.
		RUNNING: broker 0, broker 1, broker 2.`},
	{"broker-states", "stop", "", "broker stop 2", `
		From RUNNING to PENDING_CONTROLLED_SHUTDOWN (asked to stop): broker 2.
		From PENDING_CONTROLLED_SHUTDOWN to SHUTTING_DOWN (handover ended): broker 2.
		From SHUTTING_DOWN to NOT_RUNNING (exited): broker 2. NOT_RUNNING: broker 2. RUNNING: broker 0, broker 1.`},
	{"queue", "waiting", "hold 0", panelTopic + "broker kill 2", `
		Processing: busy. Waiting, oldest first: TopicChange, BrokerChange.`},
	{"queue", "preempted", "hold 0;" + panelTopic, "zk expire 0", `
		Processing: busy. Waiting, oldest first: Expire, TopicChange (dropped).`},
	{"election", "first leader", "broker kill 2", panelTopic, `
		Assignment: 2, 1, 0. ISR: none. Live brokers: 0, 1. Broker 2: not alive. Broker 1: leader.
		A new partition's leader is its first live replica.`},
	{"election", "offline", panelTopic + "lag 1 orders-0; produce orders-0; clock +1m", "broker kill 2", `
		Assignment: 2, 1, 0. ISR: 2, 0. Live brokers: 0, 1.
		Broker 2: not alive. Broker 1: not in ISR. Broker 0: leader.
		The first assigned replica that is alive and in the ISR wins.`},
	{"election", "no candidate", panelLoneISR, "start 1", `
		Assignment: 2, 1. ISR: 2. Live brokers: 0, 1. Broker 2: not alive. Broker 1: not in ISR.
		No leader: no replica is both alive and in the ISR.`},
	{"election", "unclean", panelLoneISR + "start 1", "elect unclean orders-0", `
		Assignment: 2, 1. ISR: 2. Live brokers: 0, 1. Broker 2: not alive. Broker 1: unclean leader.
		No ISR member is alive, so the first live replica wins and records may be lost.`},
	{"election", "shutdown", panelTopic, "broker stop 2", `
		Assignment: 2, 1, 0. ISR: 2, 1, 0. Live brokers: 0, 1, 2. Shutting down: 2.
		Broker 2: shutting down. Broker 1: leader.
		The first assigned replica that is alive, in the ISR and not shutting down wins.`},
	{"election", "preferred", panelTopic + "broker kill 2", "elect preferred orders-0", `
		Assignment: 2, 1, 0. ISR: 1, 0. Live brokers: 0, 1.
		Broker 2: not alive. Broker 1: not preferred. Broker 0: not preferred.
		No change: the preferred (first) replica must be alive and in the ISR.`},
	{"election", "reassignment", panelTopic, "reassign orders-0 [0,1]", `
		Assignment: 0, 1. ISR: 2, 1, 0. Live brokers: 0, 1, 2. Broker 0: leader.
		The first target replica that is alive and in the ISR wins.`},
	{"notifications", "aging", panelTopic + panelConfig, "clock +16m", `
		#0 topics/orders: 16 min, last read by brokers 0, 1, 2.`},
	{"notifications", "purge by a fast clock",
		panelTopic + panelConfig + "clock +70s;" + strings.Repeat(panelConfig, 3) + "skew 1 +5m",
		"clock +9m;" + panelConfig, `
		#0 topics/orders: 10 min 10 s, purged by broker 1. #1 topics/orders: 9 min. #3 topics/orders: 9 min.
		#4 topics/orders: just now, last read by brokers 0, 1, 2.
		Expiry for broker 1 (clock 5 min fast): 10 min. 1 more not shown.`},
}

func TestPanels(t *testing.T) {
	for _, c := range panelCases {
		t.Run(c.panel+"/"+c.name, func(t *testing.T) {
			recorded := panelTrace(t, c.setup, c.script)
			_, got := panelAt(t, recorded, c.panel, -1, len(recorded.Events)-1)
			assert.Equal(t, strings.Join(strings.Fields(c.want), " "), got)
		})
	}
}

func TestPanelsAroundAnElection(t *testing.T) {
	recorded := panelTrace(t, "", panelTopic+"broker kill 2")
	chosen := slices.IndexFunc(recorded.Events, is[events.LeaderChosen])

	panel, before := panelAt(t, recorded, "election", -1, chosen-1)
	assert.Equal(t, []Candidate{{Label: "Broker 0"}, {Label: "Broker 1"}, {Label: "Broker 2"}},
		panel.Election.Candidates, "their order would give away the result")
	assert.Equal(t, "Assignment: 2, 1, 0. ISR: 2, 1, 0. Live brokers: 0, 1.", before)

	_, nextScene := panelAt(t, recorded, "election", chosen, len(recorded.Events)-1)
	assert.Contains(t, nextScene, before+" Broker 2: not alive. Broker 1: leader.")

	_, queue := panelAt(t, recorded, "queue", chosen, chosen)
	assert.Equal(t, "Processing: BrokerChange. Waiting, oldest first: empty.", queue)
}

func TestPanelTokenMovesOncePerStage(t *testing.T) {
	recorded := panelTrace(t, "topic create orders 12x3", "broker kill 2")
	text, err := locale.Load("en")
	require.NoError(t, err)
	show := Show{Panels: []string{"partition-states"}, Partitions: []string{"orders-11", "orders-2"}}
	var counts []int
	for _, stage := range NewBuilder(recorded, text).Scene(-1, len(recorded.Events)-1, show).Stages {
		moves := 0
		for _, transition := range stage.Frame.Panels[0].Machine.Transitions {
			moves += len(transition.Tokens)
		}
		counts = append(counts, moves)
	}
	assert.Equal(t, []int{0, 2, 4}, slices.Compact(counts), "both go offline, then both come online")
}

func TestPanelEdges(t *testing.T) {
	for name, want := range map[string]int{"partition-states": 8, "replica-states": 14, "broker-states": 9} {
		panel, _ := panelAt(t, &trace.Trace{}, name, -1, -1)
		assert.Len(t, panel.Machine.Edges, want, name)
	}
}

func TestPanelQueueCountsRuns(t *testing.T) {
	doc := trace.NewDocument()
	doc.Change(state.Controller("0").IsActive().Set(true), nil)
	for id, name := range map[string]string{"e8": "A", "e9": "A", "e10": "B", "e11": "A", "e12": "C", "e13": "D"} {
		doc.Change(state.QueuedEvent("0", id).Set(state.ControllerEvent{Name: name}), nil)
	}
	_, got := panelAt(t, &trace.Trace{Initial: doc}, "queue", -1, -1)
	assert.Equal(t, "Processing: idle. Waiting, oldest first: A ×2, B, A, 2 more events.", got)
}

func TestChangedEntity(t *testing.T) {
	for data, want := range map[string]string{
		`{"version":2,"entity_path":"users/alice/clients/app"}`:       "users/alice/clients/app",
		`{"version":1,"entity_type":"topics","entity_name":"orders"}`: "topics/orders",
		`{"version":1,"entity_type":"topics"}`:                        `{"version":1,"entity_type":"topics"}`,
		"not JSON":                                                    "not JSON",
	} {
		assert.Equal(t, want, changedEntity(data))
	}
}

func TestPanelsTolerateMalformedEvents(t *testing.T) {
	recorded := &trace.Trace{}
	for _, data := range []events.Event{
		events.PartitionStateChanged{}, events.ReplicaStateChanged{}, events.UncleanLeaderChosen{},
	} {
		recorded.Events = append(recorded.Events, &trace.Event{Data: data, Entity: "no such partition"})
	}
	for _, name := range panelNames {
		if panel, _ := panelAt(t, recorded, name, -5, 2); panel.Machine != nil {
			assert.Empty(t, panel.Machine.Transitions)
		}
	}
}

func is[T events.Event](event *trace.Event) bool { return events.Is[T](event.Data) }
