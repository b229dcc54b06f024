package diagram

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/trace"
)

var showMachines = Show{Controller: []string{PartitionStates, ReplicaStates}, Partitions: words("orders-0")}

func machinesIn(scene Scene) (partitions, replicas *Machine) {
	in := scene.Still().Inside
	return in.part(PartPrefix + PartitionStates).Machine, in.part(PartPrefix + ReplicaStates).Machine
}

func TestAMachineHasOnlyTheStatesThatItsRunNeeds(t *testing.T) {
	for script, want := range map[string][2]int{"broker kill 2": {2, 2}, "topic delete orders": {3, 5}} {
		recorded := settledTrace(t, ordersOnAll, script)
		partitions, replicas := machinesIn(builderFor(t, recorded, "en").Scene(-1, -1, showMachines))
		assert.Equal(t, want, [2]int{len(partitions.States), len(replicas.States)}, script)
	}
}

func TestAFailedElectionStaysOnItsArrowUntilOneSucceeds(t *testing.T) {
	failure := func(script string) *Transition {
		recorded := settledTrace(t, "topic create orders [2]", script)
		partitions, _ := machinesIn(builderFor(t, recorded, "en").Scene(-1, len(recorded.Events)-1, showMachines))
		return partitions.Failure
	}
	assert.Equal(t, &Transition{"OfflinePartition", "OnlinePartition", "no live replica in the ISR", words("orders-0")},
		failure("broker kill 2"))
	assert.Nil(t, failure("broker kill 2; broker start 2"))
}

func TestAnArrowKeepsItsCausesOnceItHasBeenUsed(t *testing.T) {
	recorded := settledTrace(t, ordersOnAll, "broker kill 2; topic delete orders")
	builder, show, last := builderFor(t, recorded, "en"), showMachines, len(recorded.Events)-1
	show.Details = words(EarlierCauses)
	partitions, replicas := machinesIn(builder.Scene(-1, -1, show))
	assert.Empty(t, partitions.Labels)
	assert.Len(t, replicas.States, 2, "no deletion has begun")
	assert.True(t, replicas.Partial)

	partitions, replicas = machinesIn(builder.Scene(last, last, show))
	assert.False(t, replicas.Partial)
	assert.Equal(t, map[string][]string{
		"OnlinePartition>OfflinePartition":      {"leader died, or deleting topic", "deleting topic"},
		"OfflinePartition>OnlinePartition":      {"leader elected"},
		"OfflinePartition>NonExistentPartition": {"deleting topic"},
	}, partitions.Labels)
}

// ZkPartitionStateMachine announces a new leader, and ZkReplicaStateMachine a smaller ISR.
func TestARequestLeavesFromTheMachineThatMakesIt(t *testing.T) {
	show := showMachines
	show.Messages = words("LeaderAndIsr")
	for script, want := range map[string]string{"broker kill 2": PartitionStates, "broker kill 1": ReplicaStates} {
		recorded := settledTrace(t, ordersOnAll, script)
		scene := builderFor(t, recorded, "en").Scene(-1, len(recorded.Events)-1, show)
		assert.Equal(t, want, strings.TrimPrefix(scene.Messages[0].Part, PartPrefix), script)
	}
}

// Broker 0 has no replica, so it gets UpdateMetadata while the others are still getting LeaderAndIsr.
func TestARequestHasOneNumberHoweverManyArrowsItTakes(t *testing.T) {
	const setup = "cluster brokers=0,1,2,3; start 0; run; start 1; start 2; start 3; run; " +
		"topic create orders [1,3,2]; run"
	numbers := func(show Show, messages ...string) (numbered []string) {
		show.Messages = messages
		for _, m := range wholeScene(t, setup, "broker kill 1; run", show).Messages {
			name, _, _ := strings.Cut(m.Text, ":")
			numbered = append(numbered, joinNonEmpty(" ", plain(m.Number), pick(m.Kind == "request", name, m.Kind)))
		}
		return numbered
	}
	for _, show := range []Show{showMachines, {Partitions: words("orders-0")}} {
		assert.ElementsMatch(t, []string{"1 LeaderAndIsr", "2 UpdateMetadata", "2 UpdateMetadata"},
			numbers(show, "LeaderAndIsr", "UpdateMetadata"))
	}
	for _, entry := range numbers(showMachines, "LeaderAndIsr", "UpdateMetadata", "UpdateMetadata @0 response") {
		assert.Equal(t, strings.HasSuffix(entry, "response"), entry >= "3", "a response follows its request: %s", entry)
	}
}

func TestUnequalLogsAreDrawnBelowAnOpenController(t *testing.T) {
	show := showMachines
	show.Brokers = words("offsets")
	const written = withOrders + "; produce orders-0 3; run; broker kill 2; run"
	equal := builderFor(t, play(t, written, "", 0).Trace(), "en")
	replica := equal.Scene(-1, -1, show).Start.Nodes[2].Replicas[0]
	assert.Nil(t, replica.Log)
	assert.Equal(t, "3 records", replica.Note)
	assert.Empty(t, equal.Changes(-1, -1, show))

	unequal := builderFor(t, play(t, written+"; produce orders-0 2; run", "", 0).Trace(), "en")
	var lengths []int
	for _, node := range unequal.Scene(-1, -1, show).Start.Nodes {
		lengths = append(lengths, len(node.Replicas[0].Log.Records))
	}
	assert.Equal(t, []int{5, 5, 3}, lengths)
	changes := unequal.Changes(-1, -1, show)
	assert.Len(t, changes, 2)
	assert.Contains(t, changes, Change{Actor: "Records", Text: "orders-0 on broker 2: A B C"})
}

func TestTheMachinesSayWhatTheControllerHasFoundBeforeTheyMove(t *testing.T) {
	recorded := settledTrace(t, ordersOnAll, "broker kill 2")
	found := slices.IndexFunc(recorded.Events, func(e *trace.Event) bool { return e.Name() == "LiveBrokersRemoved" })
	activity := func(to int, show Show) string {
		return builderFor(t, recorded, "en").Scene(-1, to, show.WithAllParts()).Still().Inside.Activity
	}
	assert.Equal(t, "Handling BrokerChange: Broker 2 has died", activity(found, showMachines))
	assert.Equal(t, "Handling BrokerChange", activity(found, Show{Controller: words(Cache)}))
	assert.Equal(t, "Handled BrokerChange", activity(len(recorded.Events)-1, showMachines))
}
