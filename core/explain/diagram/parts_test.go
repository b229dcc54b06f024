package diagram

// These tests open the controller in simulated runs, and compare its parts with values worked out by hand.

import (
	"cmp"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

// openScene returns a scene about orders-0 with the given entries of Show.Controller.
func openScene(t *testing.T, recorded *trace.Trace, entries string, from, to int) Scene {
	t.Helper()
	show := Show{Controller: words(entries), Partitions: words("orders-0")}
	return builderFor(t, recorded, "en").Scene(from, to, show)
}

// expandedText returns the English description of the part that a scene ends on.
func expandedText(t *testing.T, scene Scene) string {
	t.Helper()
	require.NotNil(t, scene.Still().Inside)
	phrases := scene.Still().Inside.ExpandedPart().describe(builderFor(t, &trace.Trace{}, "en").text)
	return strings.ReplaceAll(strings.Join(phrases, ". "), "?.", "?")
}

func is[T events.Event](event *trace.Event) bool { return events.Is[T](event.Data) }

const loneISR = "topic create orders [2,1]; broker kill 1; broker kill 2;"

func TestParts(t *testing.T) {
	for _, c := range []struct{ entries, name, setup, script, want string }{
		{EventQueue, "waiting", "hold 0", ordersOnAll + "broker kill 2", `
			Being processed: a slow event. Waiting: TopicChange, BrokerChange`},
		{EventQueue, "runs", "hold 0", strings.Repeat("elect preferred orders-0;", 2) + ordersOnAll + "broker kill 2", `
			Being processed: a slow event. Waiting: ReplicaLeaderElection ×2, TopicChange, BrokerChange`},
		{Cache, "all three findings", "hold 0; broker kill 2; start 2; broker kill 1", "release 0", `
			Broker epochs. Broker 0: In the cache 25, Just read 25.
			Broker 1: In the cache 46 → removed, Just read missing, has died: no more requests.
			Broker 2: In the cache 63 → 81, Just read 81, bounced: then a startup`},
		{Cache, "join", "broker kill 2", "start 2", `
			Live brokers. Broker 0: In the cache, Just read.
			Broker 1: In the cache, Just read.
			Broker 2: In the cache missing → Broker 2, Just read, has joined`},
		{Cache, "nothing read", "broker kill 2", "run", `
			Live brokers. Broker 0: In the cache. Broker 1: In the cache`},
		{Cache, "topic", "topic create a [0]", ordersOnAll, `
			Topics. a: In the cache, Just read.
			orders: In the cache missing → orders, Just read, new topic`},
		{ReplicaStates, "failure and startup", ordersOnAll, "broker kill 2; start 2", `
			From OnlineReplica to OfflineReplica (broker died): replica 2.
			From OfflineReplica to OnlineReplica (broker joined): replica 2.
			OnlineReplica: replica 0, replica 1, replica 2`},
		{ReplicaStates, "resumed deletion", "topic create orders [2]; broker kill 2; topic delete orders", "start 2", `
			From ReplicaDeletionIneligible to OnlineReplica (broker joined): replica 2.
			From OnlineReplica to OfflineReplica (deleting topic): replica 2.
			From OfflineReplica to ReplicaDeletionStarted (delete sent): replica 2.
			From ReplicaDeletionStarted to ReplicaDeletionSuccessful (broker confirms): replica 2.
			From ReplicaDeletionSuccessful to NonExistentReplica (all confirmed): replica 2.
			NonExistentReplica: replica 2`},
		{RequestQueues, "slow and dead brokers", "broker kill 1; hold net.0>2", ordersOnAll, `
			To broker 0: empty. To broker 1: no queue. To broker 2: LeaderAndIsr (sent), UpdateMetadata`},
	} {
		t.Run(c.entries+"/"+c.name, func(t *testing.T) {
			recorded := settledTrace(t, c.setup, c.script)
			got := expandedText(t, openScene(t, recorded, c.entries, -1, len(recorded.Events)-1))
			assert.Equal(t, strings.Join(words(c.want), " "), got)
		})
	}
}

// electionLine writes an election as its candidates with their answers and verdict, the number that were
// checked, and the rule.
func electionLine(table *Table) string {
	var candidates []string
	for _, column := range table.Columns {
		facts := []string{strings.TrimPrefix(column.Title, "Broker ")}
		for _, cell := range column.Cells {
			facts = append(facts, cell.Answer)
		}
		candidates = append(candidates, joinNonEmpty(" ", append(facts, column.Verdict)...))
	}
	return strings.Join(table.Rows[1:], " ") + " | " + strings.Join(candidates, ", ") + " | " + plain(table.Turns) +
		" | " + table.Note
}

func TestElections(t *testing.T) {
	for _, c := range []struct{ name, setup, script, want string }{
		{"first leader", "broker kill 2", ordersOnAll,
			"Live? | 2 no, 1 yes chosen, 0 yes comes later | 2 | The first that passes every check wins"},
		{"offline", ordersOnAll + "lag 1 orders-0; produce orders-0; clock +1m", "broker kill 2",
			"Live? In the ISR? | 2 no yes, 1 yes no, 0 yes yes chosen | 3 | The first that passes every check wins"},
		{"no candidate", loneISR, "start 1",
			"Live? In the ISR? | 2 no yes, 1 yes no | 2 | No leader: none passes every check"},
		{"unclean", loneISR + "start 1", "elect unclean orders-0",
			"Live? In the ISR? | 2 no yes, 1 yes no unclean choice | 2 | None passes, so the ISR is ignored"},
		{"shutdown", ordersOnAll, "hold 2; broker stop 2",
			"Live? Staying up? In the ISR? | 2 yes no yes, 1 yes yes yes chosen, 0 yes yes yes comes later | 2 | " +
				"The first that passes every check wins"},
		{"preferred", ordersOnAll + "broker kill 2", "elect preferred orders-0",
			"Live? In the ISR? | 2 no no, 1 yes yes not preferred, 0 yes yes not preferred | 1 | " +
				"No change: only the first replica may win"},
		{"reassignment", ordersOnAll, "reassign orders-0 [0,1]",
			"Live? In the ISR? | 0 yes yes chosen, 1 yes yes comes later | 1 | The first that passes every check wins"},
	} {
		t.Run(c.name, func(t *testing.T) {
			recorded := settledTrace(t, c.setup, c.script)
			scene := openScene(t, recorded, PartitionStates, -1, len(recorded.Events)-1)
			assert.Equal(t, c.want, electionLine(scene.Still().Inside.ExpandedPart().Table))
		})
	}
}

func TestTransitionsHaveTheirOwnCause(t *testing.T) {
	const orphan = "topic create orders [1]; broker kill 1"
	const moving = "topic create orders [1]; hold net.0>2; reassign orders-0 [1,2]"
	const stuck = "topic create orders [1,2]; topic create other [0]; broker kill 2; request shutdown 1"
	for _, c := range []struct{ part, setup, script, want string }{
		{PartitionStates, orphan, "broker kill 2", "still no leader"},
		{PartitionStates, orphan, "broker bounce 2", "still no leader"},
		{PartitionStates, "topic create orders [1,0]; hold 0; broker kill 1; start 1; broker kill 2", "release 0",
			"leader bounced, leader elected"},
		{ReplicaStates, ordersOnAll + "hold 0; broker kill 1; start 1; broker kill 2", "release 0",
			"old session ended, registered again, broker died"},
		{ReplicaStates, ordersOnAll, "reassign orders-0 [0,1]",
			"reassigned, reassigned, assumed deleted, removed"},
		{ReplicaStates, moving, "reassign cancel orders-0", "move canceled, move canceled, assumed deleted, removed"},
		{ReplicaStates, moving, "reassign orders-0 [1]", "move canceled, move canceled, assumed deleted, removed"},
		{PartitionStates, stuck, "logdir fail 0 0", "leader is shutting down"},
		// The second plan drops the leader, but it takes an unrelated failure to make the partition Offline.
		{PartitionStates, "topic create orders [1]; hold net.0>0; reassign orders-0 [2,0]; broker kill 1; " +
			"reassign orders-0 [1,0]", "broker kill 2", "no cause"},
		{PartitionStates, "topic create orders [1,2]", "logdir fail 1 0", "disk failed, leader elected"},
		{ReplicaStates, "fix.deletion-waits on; topic create orders [1]; hold net.0>2; reassign orders-0 [2]",
			"topic delete orders; release net.0>2", "caught up, reassigned, reassigned, assumed deleted, removed, " +
				"deleting topic, delete sent, broker confirms, all confirmed"},
	} {
		recorded := settledTrace(t, c.setup, c.script)
		var causes []string
		for _, move := range openScene(t, recorded, c.part, -1, len(recorded.Events)-1).Still().Inside.ExpandedPart().
			Machine.Transitions {
			causes = append(causes, cmp.Or(move.Cause, "no cause"))
		}
		assert.Equal(t, c.want, strings.Join(causes, ", "), c.script)
	}
}

func TestBrokerThatLeavesAfterTheListingIsMissing(t *testing.T) {
	recorded := settledTrace(t, "hold 0; broker kill 2", "release 0\nuntil event.name = ZkGetChildren\nbroker kill 1")
	compared := slices.IndexFunc(recorded.Events, is[events.BrokersChanged])
	assert.Contains(t, expandedText(t, openScene(t, recorded, Cache, -1, compared)),
		"Broker 1: In the cache, Just read missing, has died")
}

func TestElectionAppearsWithItsResult(t *testing.T) {
	recorded := settledTrace(t, ordersOnAll, "broker kill 2")
	chosen := slices.IndexFunc(recorded.Events, is[events.LeaderChosen])
	before := openScene(t, recorded, PartitionStates, -1, chosen-1)
	assert.Nil(t, before.Still().Inside.ExpandedPart().Table, "a question may ask who wins")
	assert.Contains(t, expandedText(t, before), "OfflinePartition: orders-0")

	next := openScene(t, recorded, PartitionStates, chosen, len(recorded.Events)-1)
	assert.NotNil(t, next.Start.Inside.ExpandedPart().Table, "it stays while the result is stored")

	assert.Equal(t, "Being processed: BrokerChange. Waiting: nothing waiting",
		expandedText(t, openScene(t, recorded, EventQueue, chosen, chosen)))
}

func TestExpandedPartFollowsTheWork(t *testing.T) {
	recorded := settledTrace(t, ordersOnAll, "broker kill 2")
	scene := builderFor(t, recorded, "en").Scene(-1, len(recorded.Events)-1, Show{
		Controller: Parts(), Partitions: words("orders-0"), Znodes: words("/brokers/ids " + stateZnodes),
	})
	var route []string
	for _, stage := range scene.Stages {
		if part := strings.TrimPrefix(stage.Frame.Inside.Expanded, "part:"); !slices.Contains(route, part) {
			route = append(route, part)
		}
	}
	// KafkaController.processBrokerChange closes the dead broker's channel before it calls onBrokerFailure.
	assert.Equal(t, []string{EventQueue, Cache, RequestQueues, PartitionStates, ReplicaStates}, route)
}

func TestMessagesEndAtThePartThatHandlesThem(t *testing.T) {
	recorded := settledTrace(t, "topic create orders [2,1,0] [1,2,0]", "broker kill 2")
	for selector, want := range map[string][]string{
		"watch /brokers/ids": {EventQueue},
		"read /brokers/ids":  {Cache},
		"LeaderAndIsr":       {RequestQueues},
		"write /brokers/topics/orders/partitions/0/state": {PartitionStates}, // broker 2 was the leader
		"write /brokers/topics/orders/partitions/1/state": {ReplicaStates},   // and here only a follower
	} {
		show := Show{Controller: Parts(), Partitions: words("orders"), Messages: []string{selector}}
		var parts []string
		for _, m := range builderFor(t, recorded, "en").Scene(-1, len(recorded.Events)-1, show).Messages {
			parts = append(parts, strings.TrimPrefix(m.Part, "part:"))
		}
		assert.Equal(t, want, slices.Compact(parts), selector)
	}
}

func TestControllerOpensOnlyWhileThereIsOne(t *testing.T) {
	for _, c := range []struct{ setup, script, entries, want string }{
		{"", "broker kill 2", EventQueue, "controller:0"},
		{"", "broker kill 2", "epoch leaders", ""},
		{"", "broker kill 0", EventQueue, ""},
		{"hold 1; broker kill 0", "broker kill 1", EventQueue, "controller:2"},
		{"hold 0; hold 1; zk delete /controller", ordersOnAll, EventQueue, ""},
		{"hold 0; hold 1; zk delete /controller", ordersOnAll, "event-queue deposed", "controller:0"},
	} {
		recorded := settledTrace(t, c.setup, c.script)
		got := ""
		if inside := openScene(t, recorded, c.entries, -1, len(recorded.Events)-1).Start.Inside; inside != nil {
			got = inside.ID
		}
		assert.Equal(t, c.want, got, "%+v", c)
	}
}

func TestKeptOpenControllerIsAnEmptyShellUntilTheElection(t *testing.T) {
	recorded := settledTrace(t, ordersOnAll+"broker stop 2", "broker crash 0")
	isWoken := func(e *trace.Event) bool { return e.Process() == "1" && e.TimeMS > 18_000 }
	woken := slices.IndexFunc(recorded.Events, isWoken)
	show := Show{Controller: words(AllParts), KeepOpen: true}
	headings := func(from, to int) []string {
		scene := builderFor(t, recorded, "en").Scene(from, to, show)
		heading := func(in *Inside) string { return joinNonEmpty(", ", in.Title, in.Status) }
		if in := scene.Still().Inside; in.Vacant {
			assert.Empty(t, in.Caption, "the dead controller's last work is gone")
		}
		return []string{heading(scene.Start.Inside), heading(scene.Still().Inside)}
	}
	const none = "No controller, until one is elected"
	assert.Equal(t, []string{"Controller, inside broker 0", none}, headings(-1, woken-1))
	assert.Equal(t, []string{none, none}, headings(woken-1, woken))
	assert.Equal(t, []string{"Controller, inside broker 1, about to be elected", "Controller, inside broker 1"},
		headings(woken, len(recorded.Events)-1))
}

func TestSuccessfulResponsesAreEventsOnlyOnRequest(t *testing.T) {
	recorded := settledTrace(t, "hold net.0>2;"+ordersOnAll, "hold 0; release net.0>2")
	for selector, want := range map[string]int{"LeaderAndIsr": 0, "LeaderAndIsr response": 1} {
		show := Show{Controller: words(EventQueue), Messages: []string{selector}}
		scene := builderFor(t, recorded, "en").Scene(-1, len(recorded.Events)-1, show)
		assert.Len(t, scene.Still().Inside.ExpandedPart().Queue.Waiting.Entries, want, selector)
	}
}

func TestReassignedReplicaKeepsItsTokenUntilItIsRemoved(t *testing.T) {
	recorded := settledTrace(t, ordersOnAll, "reassign orders-0 [0,1]")
	stopped := slices.IndexFunc(recorded.Events, func(event *trace.Event) bool {
		return is[events.ReplicaStateChanged](event) && event.Entity == "orders-0@2"
	})
	assert.Equal(t, "OnlineReplica: replica 0, replica 1, replica 2",
		expandedText(t, openScene(t, recorded, ReplicaStates, stopped-1, stopped-1)))
}

func TestAFinishedReassignmentDoesNotReadAsADestination(t *testing.T) {
	recorded := settledTrace(t, "topic create orders [1]", "reassign orders-0 [2]")
	moving := slices.IndexFunc(recorded.Events, is[events.ReassignmentChecked])
	assert.Equal(t, "Being moved: [orders-0]",
		expandedText(t, openScene(t, recorded, "cache reassignments", -1, moving)))
	assert.Equal(t, "Being moved: none (was [orders-0])",
		expandedText(t, openScene(t, recorded, "cache reassignments", moving, len(recorded.Events)-1)))
}

func TestExpiryDropsQueuedEvents(t *testing.T) {
	recorded := settledTrace(t, "hold 0;"+ordersOnAll, "zk expire 0")
	assert.Equal(t, "Being processed: a slow event. Waiting: Expire, TopicChange (dropped)",
		expandedText(t, openScene(t, recorded, "event-queue deposed", -1, len(recorded.Events)-1)))
}

func TestUnlistedPartsAreBlank(t *testing.T) {
	recorded := settledTrace(t, ordersOnAll, "broker kill 2")
	in := openScene(t, recorded, ReplicaStates, -1, len(recorded.Events)-1).Still().Inside
	english := builderFor(t, recorded, "en").text
	for i, name := range Parts() {
		assert.Equal(t, name != ReplicaStates, reflect.DeepEqual(NewPart(name, english), in.Parts[i]), name)
	}
}

// KafkaController.onBrokerFailure runs the partition state machine and then the replica state machine, and each
// sends its own requests.
func TestTheEventTravelsAsTheCodeRuns(t *testing.T) {
	recorded := settledTrace(t, ordersOnAll, "broker kill 2")
	scene := openScene(t, recorded, AllParts, -1, len(recorded.Events)-1)
	var route, captions []string
	for _, stage := range scene.Stages {
		in := stage.Frame.Inside
		assert.Empty(t, in.Expanded)
		if in.Event == "BrokerChange" {
			route = append(route, strings.TrimPrefix(in.Working, "part:"))
			captions = append(captions, in.Caption)
		}
	}
	assert.Equal(t, []string{EventQueue, Cache, PartitionStates, RequestQueues, ReplicaStates, RequestQueues},
		slices.Compact(route))
	still := scene.Still().Inside
	assert.Empty(t, still.Event)
	assert.Equal(t, []string{
		"Takes BrokerChange", "Broker 2 has died", "orders-0 goes to Offline", "Chooses broker 1 for orders-0",
		"Broker 1 will lead orders-0", "Requests for brokers 0, 1", "Replica 2 goes to Offline",
		"Requests for brokers 0, 1",
	}, slices.Compact(captions))
	assert.Equal(t, &Decision{"part:partition-states", "BrokerChange: Broker 1 will lead orders-0"}, scene.Decision)
	assert.Equal(t, []ListEntry{{Text: "0"}, {Text: "1"}, {Text: "2", Style: "absent"}}, still.Parts[1].List.Entries)
}

func TestABounceIsDescribedAsAFailureAndThenAStartup(t *testing.T) {
	recorded := settledTrace(t, ordersOnAll, "broker bounce 1")
	last := len(recorded.Events) - 1
	scene := openScene(t, recorded, AllParts, -1, last)
	assert.Regexp(t, "Broker 1 has bounced.*Replica 1 goes to Offline.*Replica 1 goes to Online",
		strings.Join(scene.Description, " "))
	assert.Equal(t, "BrokerChange: Replica 1 goes to Online", scene.Decision.Caption)

	afterward := openScene(t, recorded, AllParts, last, last)
	assert.Nil(t, afterward.Decision)
	assert.Empty(t, afterward.Start.Inside.Caption)
}

func TestAReplicaHasTheSameMarkOnItsBroker(t *testing.T) {
	recorded := settledTrace(t, "topic create orders [2,0]", "broker kill 2")
	still := openScene(t, recorded, ReplicaStates, -1, len(recorded.Events)-1).Still()
	assert.Equal(t, []Token{
		{ID: "0", Label: "replica 0", Mark: "0", State: "OnlineReplica"},
		{ID: "2", Label: "replica 2", Mark: "2", State: "OfflineReplica"},
	}, still.Inside.ExpandedPart().Machine.Tokens)
	assert.Equal(t, "2", still.Nodes[2].Replicas[0].Mark)
}

func TestTokensMoveOncePerStage(t *testing.T) {
	recorded := settledTrace(t, "topic create orders 12x3", "broker kill 2")
	show := Show{Controller: words(PartitionStates), Partitions: words("orders-11 orders-2")}
	var counts []int
	for _, stage := range builderFor(t, recorded, "en").Scene(-1, len(recorded.Events)-1, show).Stages {
		moves := 0
		for _, transition := range stage.Frame.Inside.ExpandedPart().Machine.Transitions {
			moves += len(transition.Tokens)
		}
		counts = append(counts, moves)
	}
	assert.Equal(t, []int{0, 2, 4}, slices.Compact(counts), "both go offline, then both come online")
}

func TestManyTokensAreCountedUnlessTheyMove(t *testing.T) {
	recorded := settledTrace(t, "topic create orders 12x3", "broker kill 2")
	show := Show{Controller: words(ReplicaStates), Partitions: words("*")}
	scene := builderFor(t, recorded, "en").Scene(-1, len(recorded.Events)-1, show)
	assert.Len(t, scene.Start.Inside.ExpandedPart().Machine.Tokens, 12)
	assert.Equal(t, "From OnlineReplica to OfflineReplica (broker died): 12 replicas. "+
		"OnlineReplica: 24 replicas. OfflineReplica: 12 replicas", expandedText(t, scene))
}

func TestMachinesHaveKafkasEdges(t *testing.T) {
	text := builderFor(t, &trace.Trace{}, "en").text
	assert.Len(t, NewPartitionMachine(text).Edges, 8)
	assert.Len(t, NewReplicaMachine(text).Edges, 14)
	assert.Len(t, NewBrokerMachine(text).Edges, 9)
}

func TestQueueCountsRuns(t *testing.T) {
	var entries []QueueEntry
	for _, name := range words("A A B A C D") {
		entries = append(entries, QueueEntry{Text: name})
	}
	s := builderFor(t, &trace.Trace{}, "en").selection(-1, -1, Show{})
	assert.Equal(t, []QueueEntry{{Text: "A ×2"}, {Text: "B"}, {Text: "A"}, {Text: "2 more"}}, s.countRuns(entries, 4))
}
