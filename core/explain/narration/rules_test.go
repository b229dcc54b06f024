package narration

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

func emptyEvent(t *testing.T, name string) *trace.Event {
	data, err := events.Decode(name, nil)
	require.NoError(t, err)
	return &trace.Event{Data: data}
}

func TestEveryCommandHasARule(t *testing.T) {
	cluster := snapshot{Document: trace.NewDocument()}
	for _, name := range events.Names() {
		if event := emptyEvent(t, name); event.IsCommand() && !is[events.Play](event) {
			assert.NotEmpty(t, cluster.ruleFor(event).key, name)
		}
	}
}

// The compiler checks the events that a rule reads, but not its text. Some rules apply too rarely for
// random scripts to reach them, so this test takes the keys of each case from the source.
func TestRulesHaveTextThatFitsTheirEvents(t *testing.T) {
	text, checked := phrases{load(t, "en")}, 0
	for _, name := range []string{"rules.go", "live.go", "ensemble.go"} {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		require.NoError(t, err)
		for node := range ast.Preorder(file) {
			clause, ok := node.(*ast.CaseClause)
			if !ok {
				continue
			}
			for _, expr := range clause.List {
				eventName, isEvent := strings.CutPrefix(types.ExprString(expr), "events.")
				if !isEvent {
					continue
				}
				for _, key := range keysIn(clause) {
					fact := emptyEvent(t, eventName)
					args := map[*trace.Event][]any{fact: {"age", millis(1), "limit", millis(1)}}
					r := rule{key: key, raced: is[events.NotificationPurged](fact)}
					w := text.describe(&group{rule: r, facts: []*trace.Event{fact}, args: args}, 0)
					sentences := slices.Concat(w.facts, w.explanations, list{w.recap})
					assertPresentable(t, Step{Title: w.title, Text: sentences})
					checked++
				}
			}
		}
	}
	assert.Greater(t, checked, 120)
}

// keysIn returns the string literals below node that are used as the key of a rule.
func keysIn(node ast.Node) (keys []string) {
	add := func(exprs ...ast.Expr) {
		for _, expr := range exprs {
			if literal, ok := expr.(*ast.BasicLit); ok && len(literal.Value) > 2 {
				keys = append(keys, strings.Trim(literal.Value, `"`))
			}
		}
	}
	for node := range ast.Preorder(node) {
		switch node := node.(type) {
		case *ast.KeyValueExpr:
			if types.ExprString(node.Key) == "key" {
				add(node.Value)
			}
		case *ast.CallExpr:
			switch types.ExprString(node.Fun) {
			case "pick", "onBroker", "onSession", "onClient", "silencing", "proposalRule", "isrRemoval":
				add(node.Args...)
			}
		}
	}
	return keys
}

func TestRetriesAreFolded(t *testing.T) {
	steps := Narrate(simulate(t, withLogs+"; broker kill 2; run", "broker stop 1; run"), -1, load(t, "en"))
	text := plainText(steps...)
	assert.Equal(t, 1, strings.Count(text, "requests a controlled shutdown"), text)
	assert.Equal(t, 1, strings.Count(text, "Leadership cannot move"), text)
	assert.Equal(t, 3, strings.Count(text, "Attempt "), text)
}

func TestRejectedStopReplicaIsToldOnce(t *testing.T) {
	const moving = withLogs + "; hold net.0>1.fetch; reassign logs-0 [0,2]; run"
	const fenced = "logs-0 is not newer than the broker's own, so broker 0 returns `FENCED_LEADER_EPOCH`.\n" +
		"  The replica and its log stay on the broker."
	for _, test := range []struct{ setup, script, says string }{
		{moving, "reassign cancel logs-0; run; expect broker[0].replica[logs-0]", fenced},
		{moving + "; hold net.0>0.shutdown; broker stop 0", "reassign cancel logs-0; clock 1s", fenced},
		{
			threeBrokers + "topic create t [1] [1] [1]; run; hold net.2>1.fetch; reassign t-0 [2] t-1 [2] t-2 [2]; run",
			"reassign cancel t-0 t-1 t-2; run", "epochs sent for t-0, t-1 and t-2 are not newer",
		},
		{withLogs, "logdir fail 1; run", "Broker 1 has no usable log for logs-0, so it returns `KAFKA_STORAGE_ERROR`"},
	} {
		text := plainText(Narrate(simulate(t, test.setup, test.script), -1, load(t, "en"))...)
		assert.Equal(t, 1, strings.Count(text, "rejects a StopReplica request"), text)
		assert.LessOrEqual(t, strings.Count(text, "ends the reassignment"), 1, text)
		assert.Contains(t, text, test.says)
	}
}

// Broker 2 is a follower, so it rejects the first StopReplica request of its controlled shutdown.
func TestRoutineOperationsTellOfNoRejection(t *testing.T) {
	for _, script := range []string{
		"broker stop 1", "broker stop 2", "broker bounce 2", "topic delete logs", "reassign logs-0 [0,2]",
	} {
		text := plainText(Narrate(simulate(t, withLogs, script+"; run"), -1, load(t, "en"))...)
		assert.NotContains(t, text, "rejects a StopReplica request", script)
	}
}

func TestLoopsAreToldOnce(t *testing.T) {
	run := &trace.Trace{}
	for i := range 12 {
		for _, data := range []events.Event{events.BatchIllegalState{}, events.ReassignmentMalformed{}} {
			event := &trace.Event{Index: len(run.Events), TimeMS: int64(i) * 1000, Thread: "0.controller", Data: data}
			run.Events = append(run.Events, event)
		}
	}
	steps := Narrate(run, -1, load(t, "en"))
	require.Len(t, steps, 5, "the state, one round, the count and the outcome")
	assert.Equal(t, list{
		"“The controller cannot continue” happens 11 more times within 10 s.",
		"“The reassignment request is ignored” happens 11 more times within 10 s.",
	}, steps[3].Text)
}

func TestStepsSayWhatTheSimulatorKnows(t *testing.T) {
	const moving = threeBrokers + "topic create t [1]; run; hold net.0>2; reassign t-0 [2]; run"
	const followerBounce = "guard.broker-epoch off; hold 0; broker kill 2; run; start 2; run; release 0; run; "
	for _, test := range []struct{ setup, script, says, never string }{
		{withLogs, "zk cut 1; clock 5s; zk heal 1; run", "is still registered", "expired\n"},
		{withLogs, "zk cut 1; clock 20s; zk heal 1; run", "learns that its session expired", "still registered"},
		{withLogs, "broker isolate 1; clock 5s; broker crash 1", "won't notice until", "not registered"},
		{withLogs, "broker isolate 0; clock 30s; broker crash 0", "was not registered", "won't notice"},
		{withLogs, "zk lose-quorum; broker crash 1", "stays registered", "won't notice"},
		{withLogs, "zk cut 1; clock 30s; zk lose-quorum; broker crash 1", "was not registered", "stays registered"},
		{withLogs, "net cut 1 2; broker isolate 2; net heal 1 2", "Nothing gets through yet", "now arrive"},
		{
			withLogs, "hold net.0>1; topic delete logs; run; broker kill 2; run",
			"from `ReplicaDeletionSuccessful` to `ReplicaDeletionIneligible`", "has to wait",
		},
		{withLogs, "hold net.0>2; topic delete logs; run; broker kill 2; run", "could not be deleted", "illegal"},
		{
			withLogs, "broker kill 2; run; broker kill 0; run",
			"through `ReplicaDeletionIneligible`, in case their topic is being deleted", "illegal",
		},
		{moving, "broker kill 2; run; start 2; run", "The controller resumes the reassignment", "illegal"},
		{moving, "broker kill 0; run", "The new controller resumes the reassignment", "illegal"},
		{moving, "reassign t-0 [2,0]; run", "The controller starts the reassignment", "illegal"},
		{moving, "reassign t-0 [2,0]; run", "The controller starts the reassignment", "resumes"},
		{moving, "broker kill 2; run; broker kill 0; run", "The new controller resumes the reassignment", "illegal"},
		{withLogs, "zk create /x; zk set /x a; zk delete /x; run", "The change fires no watch", "error"},
		{withLogs, "hold client.0; zk create /x; run", "The change fires no watch", "error"},
		{withLogs, "broker crash 2; zk create /x; run", "The change fires no watch", "error"},
		{withLogs, "zookeeper-shell localhost:2181 create /x; run", "The change fires no watch", "error"},
		{withLogs, "zookeeper-shell localhost:2181 create /admin/delete_topics/logs; run", "deleted", "no watch"},
		{withLogs, "zk delete /x; run", "changes nothing", "no watch"},
		{withLogs, "zk create /admin/delete_topics/logs; run", "uses ZooKeeper directly", "no watch"},
		{withLogs, "hold client.0; zk create /admin/delete_topics/logs; run", "uses ZooKeeper directly", "no watch"},
		{
			withLogs, "zk cut 0; zk create /admin/delete_topics/logs; zk heal 0; run",
			"Topic logs was deleted", "no watch",
		},
		{
			"cluster brokers=0 servers=3; start 0; run; topic create t [0]; run",
			"zk move 0 1; run; zk lag 1; zk create /admin/delete_topics/t; zk catch-up 1; run",
			"Topic t was deleted", "no watch",
		},
		{withLogs, followerBounce + "clock 10m", "has had a stalled follower for 10 min", "commit records"},
		{withLogs, followerBounce + "clock 5s; produce logs-0; clock 20s", "commit records for 20 s", "for 25 s"},
		{withLogs, strings.ReplaceAll(followerBounce, "2", "1"), "not notice that broker 1 had restarted", "stalled f"},
		{withLogs, "skew 1 -5m", "Its clock is 5 min slow", "fast"},
		{withLogs, "config notify {}; run; clock 16m; config notify {}; run", "which is 16 min old", "too early"},
		{withLogs, "broker stop 1; run", "requests a controlled shutdown", "skips"},
		{
			"cluster brokers=0 controlled.shutdown.enable=false; start 0; run", "broker stop 0; run",
			"skips the controlled shutdown", "requests a controlled shutdown",
		},
		{withLogs + "; broker kill 1; run; start 1; run", "elect preferred logs-0; run", "preferred", "periodic"},
		{withLogs + "; broker kill 1; run; start 1; run", "clock 6m", "The periodic check", "goes back"},
	} {
		text := plainText(Narrate(simulate(t, test.setup, test.script), -1, load(t, "en"))...)
		assert.Contains(t, text, test.says, test.script)
		assert.NotContains(t, text, test.never, test.script)
	}
}
