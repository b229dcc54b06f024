package exercise_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/course/query"
	"controllerscope/core/scenario"
)

// These tests choose the leader of orders-0, whose replicas are 2, 3 and 1. Broker 2 leads.

const (
	leaderMove = "leader orders-0"
	killLeader = "broker kill 2\nuntil idle"
	// withoutThree has four records acknowledged that broker 3 lacks.
	withoutThree = "lag 3 orders-0\nproduce orders-0\nclock +50s\nproduce orders-0 4 acks=all\nuntil idle"
	storedLeader = "zk[/brokers/topics/orders/partitions/0/state].data.leader"
)

func leaderExercise(t *testing.T, script, then string) *exercise.Variant {
	e := sample(t, "failover")
	e.Parts[0].Script, e.Parts[0].Then, e.Parts[0].Moves = script, then, []string{leaderMove}
	return e.Variant("", "Ada")
}

func choose(t *testing.T, v *exercise.Variant, answer string) *exercise.Screen {
	work := exercise.PartWork{Answers: map[string]string{leaderMove: answer}}
	screen, err := v.Present("failover", work, "en", english(t))
	require.NoError(t, err)
	return screen
}

// finalValue replays inputs as the site does, without any custom rule.
func finalValue(t *testing.T, inputs scenario.Inputs, expression string) string {
	run, err := scenario.Start(inputs, scenario.Options{Record: true})
	require.NoError(t, err)
	defer run.Close()
	require.NoError(t, run.Finish())
	q := query.New(run.Trace())
	return q.Value(expression, q.Last())
}

func TestChosenLeader(t *testing.T) {
	const blocked = "orders-0 was left without a working leader, so writes stayed blocked."
	const intact = "orders-0 accepted writes again. No acknowledged record was lost. "
	for name, c := range map[string]struct {
		script, then, answer string
		points               int
		effect, leader       string
	}{
		"Kafka's": {withoutThree, killLeader, "1", 1, intact + "Kafka makes the same choice.", "1"},
		"in sync": {"", killLeader, "1", 0, intact + "Your choice was safe, but Kafka picks broker 3.", "1"},
		"out of sync": {withoutThree, killLeader, "3", 0, "You elected broker 3, which was not in the ISR. " +
			"orders-0 accepted writes again. 5 acknowledged records were lost.", "3"},
		"nobody": {"", killLeader, "-1", 0, blocked, "-1"},
		"dead":   {"", killLeader, "2", 0, "Your leader, broker 2, is down. " + blocked, "-1"},
		"none eligible": {"broker kill 3\nbroker kill 1\nuntil idle", killLeader, "2", 0,
			"Your leader, broker 2, is down. " + blocked +
				" No replica is eligible, so Kafka leaves the partition without a leader.", "-1"},
		"no replica": {"", killLeader, "0", 0,
			"Broker 0 has no replica of orders-0, so it could not be elected. " + blocked, "-1"},
		"too few in sync": {"config set topics/orders min.insync.replicas=2\n" + withoutThree, killLeader, "1", 1,
			"The ISR of orders-0 was left smaller than min.insync.replicas, so writes with acks=all were rejected. " +
				"Kafka makes the same choice.", "1"},
		"an earlier loss": {withoutThree + "\nbroker isolate 2\nproduce orders-0 2 acks=1\nuntil idle\n" +
			"broker reconnect 2\nuntil idle", "broker kill 1\nuntil idle", "2", 1,
			intact + "Kafka makes the same choice.", "2"},
		"nobody, asked again":             {"", killLeader + "\nbroker start 2\nuntil idle", "-1", 0, blocked, "-1"},
		"after an election in the script": {killLeader, "broker kill 3\nuntil idle", "-1", 0, blocked, "-1"},
		"the script waits for Kafka's choice": {"", "broker kill 2\nuntil " + storedLeader + " = 3", "1", 0,
			intact + "Your choice was safe, but Kafka picks broker 3.", "1"},
	} {
		t.Run(name, func(t *testing.T) {
			screen := choose(t, leaderExercise(t, c.script, c.then), c.answer)
			assert.Equal(t, c.points, screen.Points)
			assert.Equal(t, c.effect, screen.Items[0].Effect)
			require.NotNil(t, screen.Chosen)
			assert.Equal(t, c.leader, finalValue(t, *screen.Chosen, storedLeader))
		})
	}
}

func TestChosenRunShowsTheLoss(t *testing.T) {
	v := leaderExercise(t, withoutThree, killLeader)
	screen := choose(t, v, "3")
	assert.Equal(t, "5", finalValue(t, *screen.Chosen, "producer[produce].lost"))
	assert.Equal(t, "1", finalValue(t, screen.Full, storedLeader))

	work, err := v.Solve()
	require.NoError(t, err)
	work.Parts["failover"][0].Answers = map[string]string{leaderMove: "3"}
	report, err := v.Grade(work, 1)
	require.NoError(t, err)
	assert.Equal(t, screen.Items[0].Effect, v.Feedback(report.Parts, "en", english(t))[0].Items[0].Effect)
}

func TestOtherLeaderMovesStayQuestions(t *testing.T) {
	replacement := choose(t, leaderExercise(t, "", killLeader), "").Items[0]
	for name, c := range map[string]struct{ script, then, answer string }{
		"a follower fails":    {"", "broker kill 3\nuntil idle", "1"},
		"controlled shutdown": {"", "broker stop 2\nuntil idle", "1"},
		"preferred election":  {killLeader + "\nbroker start 2\nuntil idle", "elect preferred *\nuntil idle", "1"},
		"two winners":         {"", killLeader + "\nbroker kill 3\nuntil idle", "3"},
		"unanswered":          {"", killLeader, ""},
		"not an option":       {"", killLeader, "1\nbroker kill 0"},
	} {
		t.Run(name, func(t *testing.T) {
			screen := choose(t, leaderExercise(t, c.script, c.then), c.answer)
			assert.Nil(t, screen.Chosen)
			item := screen.Items[0]
			assert.Empty(t, item.Effect)
			assert.Equal(t, []any{replacement.Prompt, replacement.Options}, []any{item.Prompt, item.Options})
		})
	}
}
