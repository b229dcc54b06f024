package exercise_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/explain/diagram"
)

// These tests check the picture in which moves are made. For Ada, broker 0 is the controller, and orders-0 has the
// replicas 2, 3 and 1.

const ordersState = "znode:/brokers/topics/orders/partitions/0/state"

func znodeValue(frame diagram.Frame, id string) string {
	for _, znode := range frame.ZooKeeper.Znodes {
		if znode.ID == id {
			return znode.Value
		}
	}
	return ""
}

func cachedBrokers(frame diagram.Frame) (brokers []string) {
	for _, entry := range frame.Inside.Parts[1].List.Entries {
		brokers = append(brokers, entry.Text)
	}
	return brokers
}

func TestMovesStartBeforeTheControllerKnows(t *testing.T) {
	e := sample(t, "failover")
	e.Parts[0].Show = nil
	scene := present(t, e, "Ada").Moves.Scene
	assert.Empty(t, scene.Stages)
	assert.Equal(t, "BrokerChange", scene.Start.Inside.Event)
	assert.Equal(t, "down", scene.Start.Nodes[2].State)
	assert.Equal(t, []string{"0", "1", "2", "3"}, cachedBrokers(scene.Start))
	assert.Equal(t, "replicas [2, 3, 1]", znodeValue(scene.Start, "znode:/brokers/topics/orders"))
	assert.Equal(t, "leader 2 · ISR [2, 3, 1] · leader epoch 0", znodeValue(scene.Start, ordersState))
}

func TestPromptsGroupTheMoves(t *testing.T) {
	prompts := present(t, sample(t, "failover"), "Ada").Moves.Prompts
	require.Len(t, prompts, 4)
	assert.Equal(t, []diagram.Token{{ID: "orders-0", Label: "orders-0", State: "OnlinePartition"}},
		prompts[0].Machine.Tokens)
	assert.Equal(t, ordersState, prompts[1].Znode)
	assert.Equal(t, []exercise.Move{
		{ID: "leader orders-0", Label: "Leader", Unchanged: "2"},
		{ID: "isr orders-0", Label: "ISR", Unchanged: "1,2,3"},
		{ID: "leader-epoch orders-0", Label: "Leader epoch", Unchanged: "0"},
	}, prompts[1].Moves)
	assert.Len(t, prompts[2].Machine.States, 7, "even those that the run never uses")
	assert.Equal(t, []diagram.Token{{ID: "2", Label: "replica 2", Mark: "2", State: "OnlineReplica"}},
		prompts[2].Machine.Tokens)
	assert.Equal(t, []exercise.Move{
		{
			ID: "request LeaderAndIsr orders-0", Label: "LeaderAndIsr for orders-0",
			Unchanged: "none", Request: "LeaderAndIsr",
		},
		{ID: "request StopReplica", Label: "StopReplica", Unchanged: "none", Request: "StopReplica"},
	}, prompts[3].Moves)
}

func TestPromptsDoNotDependOnWhatHappens(t *testing.T) {
	e := sample(t, "failover")
	want := present(t, e, "Ada").Moves.Prompts
	for _, then := range []string{"broker kill 3\nuntil idle", "clock 1s"} {
		e.Parts[0].Then = then
		assert.Equal(t, want, present(t, e, "Ada").Moves.Prompts, then)
	}
}

func TestNextControllerIsEmpty(t *testing.T) {
	v := leaderExercise(t, "hold 1\nhold 2\nhold 3\nbroker kill 0\nuntil idle", "release 3\nuntil idle")
	frame := choose(t, v, "").Moves.Scene.Start
	assert.Equal(t, "broker:3", frame.Inside.Node)
	assert.Equal(t, "about to be elected", frame.Inside.Status)
	assert.Empty(t, cachedBrokers(frame))
	assert.Equal(t, []diagram.Token{{ID: "orders-0", Label: "orders-0"}}, frame.Inside.Parts[2].Machine.Tokens)
}

// Broker 0 takes its next event only after its restart, when its successor has replaced the leader.
func TestPicturePrecedesAnotherControllersMoves(t *testing.T) {
	v := leaderExercise(t, "", "broker kill 0\nbroker kill 2\nuntil idle\nbroker start 0\nuntil idle")
	assert.Equal(t, "leader 2 · ISR [2, 3, 1]", znodeValue(choose(t, v, "").Moves.Scene.Start, ordersState))
}

func TestFeedbackNamesAMissingTransition(t *testing.T) {
	for _, c := range []struct{ move, answer, want string }{
		{"partition orders-0", "NewPartition", "Online to New"},
		{"partition orders-0", "OfflinePartition,NewPartition", "Offline to New"},
		{"replica orders-0 {a}", "NonExistentReplica", "Online to NonExistent"},
		{"partition orders-0", "OfflinePartition,NonExistentPartition", ""},
		{"partition orders-0", "none", ""},
	} {
		_, feedback := grade(t, "failover", exercise.PartWork{Answers: map[string]string{c.move: c.answer}})
		var text string
		for _, item := range feedback.Items {
			text += item.Explanation
		}
		if c.want == "" {
			assert.NotContains(t, text, "does not exist", c.answer)
		} else {
			assert.Contains(t, text, c.want+" does not exist")
		}
	}
}

func TestMovesWaitForAnEventThatChangesSomething(t *testing.T) {
	for _, c := range []struct{ setup, then, want string }{
		// The first check of the leaders' balance comes before the session expires.
		{"", "broker crash {a}\nuntil idle", "BrokerChange"},
		{"broker kill {a}\nbroker start {a}", "clock +10s", "AutoPreferredReplicaLeaderElection"},
	} {
		e := sample(t, "failover")
		part := &e.Parts[0]
		part.Setup = strings.ReplaceAll(part.Setup, "auto.leader.rebalance.enable=false", "") + c.setup
		part.Then = c.then
		assert.Equal(t, c.want, present(t, e, "Ada").Moves.Scene.Start.Inside.Event, c.then)
	}
}
