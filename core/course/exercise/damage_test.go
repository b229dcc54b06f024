package exercise_test

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/lessons/load"
)

// These tests delete topics and drop replicas on the way to a goal.

func TestGoalsNeedTheirPartitionsIntact(t *testing.T) {
	const deleted, dropped = "Topic orders was deleted", "orders-0 has been reduced from 3 to 2"
	const edit = `zk set /brokers/topics/orders {"version":1,"partitions":{"0":`
	for name, c := range map[string]struct{ commands, reason string }{
		"recreated":        {"topic delete orders; topic create orders [2,3,1]", deleted},
		"deletion pending": {"hold 0; topic delete orders", deleted},
		"state deleted": {
			"zk delete /brokers/topics/orders/partitions/0/state; zk delete /controller", "state znode",
		},
		"dropped":          {"reassign orders-0 [2,3]", dropped},
		"drop pending":     {"hold net.0>2.fetch; reassign orders-0 [2,0]", dropped},
		"copy pending":     {"reassign orders-0 [2,3]; broker stop 1; reassign orders-0 [2,3,1]", dropped},
		"duplicate broker": {edit + "[2,3,3]}}", dropped},
		"unknown broker":   {edit + "[2,3,9]}}", dropped},
		"moved":            {"reassign orders-0 [2,3,0]", ""},
		"restored":         {"reassign orders-0 [2]; reassign orders-0 [2,3,1]", ""},
		"grown and shrunk": {"reassign orders-0 [2,3,1,0]; reassign orders-0 [2,3,1]", ""},
		"another topic":    {"topic create scratch 1x2; topic delete scratch", ""},
	} {
		t.Run(name, func(t *testing.T) {
			e := sample(t, "restore")
			e.Parts[0].Commands = []string{"broker", "elect", "topic", "reassign", "hold", "zk"}
			screen := prepare(t, e, strings.Split("broker start 2; elect preferred orders-0; "+c.commands, "; ")...)
			require.Empty(t, screen.Problem)
			assert.Equal(t, c.reason == "", screen.Points == 3)
			assert.Contains(t, screen.Items[0].Explanation, c.reason)
		})
	}
}

func TestTaskMayAskForADeletion(t *testing.T) {
	e := sample(t, "restore")
	e.Parts[0].Goals = []exercise.Goal{{ID: "preferred", End: "not zk[/brokers/topics/orders]"}}
	assert.Equal(t, 1, prepare(t, e, "broker start 2", "topic delete orders").Points)
}

func TestStudentMayCreateTheirOwnTopicAgain(t *testing.T) {
	for id, solution := range map[string]string{
		"07-topic": "topic create orders [{a},{b}]; " +
			"kafka-topics --bootstrap-server localhost:9092 --delete --topic orders; " +
			"broker stop {a}; topic create orders [{a},{b}]; broker start {a}",
		"13-deletion": "broker start {c}; topic create orders 1x1; topic delete orders; topic create orders 1x3",
	} {
		e, err := load.Exercise(os.DirFS("../../../lessons/"+id), id)
		require.NoError(t, err)
		e.Parts = e.Parts[1:]
		e.Parts[0].Solution, e.Parts[0].Par, e.Parts[0].Mistakes = strings.ReplaceAll(solution, "; ", "\n"), 5, nil
		assert.NoError(t, e.Verify(1), id)
	}
}
