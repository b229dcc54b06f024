// This file tests expect, never and until from end to end: misspelled names, the values that a
// failure reports, and writes[...].

package scenario_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
)

const ordersOnTwoBrokers = `broker start 0
until idle
broker start 1
broker start 2
until idle
topic create orders [1,2]
until idle
`

func TestMisspelledScriptsDoNotStart(t *testing.T) {
	for line, want := range map[string]string{
		"never ctx[0].epoc > 0":            `1:7: unknown name "ctx"; did you mean context?`,
		"never context[0].epoc > 0":        `1:18: unknown field "epoc"; did you mean epoch?`,
		"never event.name = LeaderChoosen": `1:20: unknown event "LeaderChoosen"; did you mean LeaderChosen?`,
		"expect not broker[1].upp":         `1:22: unknown field "upp"; did you mean up?`,
		"clock 1s until writes[t-0].okk":   `1:28: unknown field "okk"; did you mean ok?`,
		"brokr kill 1":                     `1:1: unknown command "brokr"; did you mean broker?`,
		"zk stop":                          `1:4: unknown command "zk stop"; did you mean zk lose-quorum?`,
		"zk start 1":                       `1:4: unknown command "zk start"; did you mean zk regain-quorum?`,
		"client pasue A":                   `1:8: unknown command "client pasue"; did you mean client pause?`,
		"fix.retried-writes on":            `1:5: unknown fix "retried-writes"; did you mean retried-write?`,
		"guard.fencing off":                `1:7: unknown guard "fencing"; expected broker-epoch or controller-epoch`,
	} {
		_, err := scenario.Start(scenario.Inputs{Script: line}, scenario.Options{})
		assert.ErrorContains(t, err, "script:"+want+"\n")
	}
}

// failureOf returns the failure that ends a script.
func failureOf(t *testing.T, text string) *scenario.Failure {
	var failure *scenario.Failure
	r := start(t, scenario.Inputs{Setup: ordersOnTwoBrokers, Script: text}, scenario.Options{})
	require.ErrorAs(t, r.Finish(), &failure, text)
	return failure
}

func TestFailuresShowValues(t *testing.T) {
	for text, want := range map[string]string{
		"expect context[0].epoch = 2 and (broker[7].up or context[0].epoch > 3)": `
    context[0].epoch is 1
    broker[7].up is none`,
		"expect count(context[0].liveBrokers) = 2": `
    count(context[0].liveBrokers) is 3
    context[0].liveBrokers is {0, 1, 2}`,
		"never broker[1].replica[orders-0].isr contains 2": `
    broker[1].replica[orders-0].isr is [1,2]`,
		// The values are those at the event, although the command goes on to elect broker 2.
		"never not writes[orders-0].ok and before.broker[1].up\nbroker kill 1\nuntil idle": `
    writes[orders-0].ok is false
    before.broker[1].up is true`,
		"broker kill 2\nuntil broker[1].replica[orders-0].role = follower": `
    broker[1].replica[orders-0].role is leader`,
	} {
		failure := failureOf(t, text)
		_, values, _ := strings.Cut(failure.Error(), "\n")
		assert.Equal(t, want, "\n"+values)
	}
}

func TestFailuresHideSecrets(t *testing.T) {
	failure := failureOf(t, `zk create /config/users/u {"version":1,"config":{"SCRAM-SHA-256":"hunter2"}}
zk create /app {"password":{"plain":"hunter2"},"user":"bob"}
zk set /config/topics/orders {"version":1,"config":{"my.key":"hunter2"}}
config notify {"version":2,"entity_path":"topics/orders"}
until idle
client open A
client get A /app
until event.name = ClientRead
expect zk[/config/users/u].data and zk[/config/users/u].data.config[SCRAM-SHA-256] and event.args.value and `+
		`zk[/app].data.password.plain and config[1].topics.orders and client[A].lastRead[/app].data and `+
		`before.zk[/app].data and zk[/app].data.user = alice`)
	assert.NotContains(t, failure.Error(), "hunter2")
	assert.ErrorContains(t, failure, "\n    zk[/app].data.password.plain is (redacted)\n")
	assert.ErrorContains(t, failure, "\n    zk[/app].data.user is bob")
}

func TestMinISRIsTheLowestThatAReplicaApplies(t *testing.T) {
	runToEnd(t, scenario.Inputs{Script: ordersOnTwoBrokers + `
expect writes[orders-0].minIsr = 1 and writes[orders-1].minIsr = none
config set brokers/<default> min.insync.replicas=4
config set brokers/0 min.insync.replicas=1 # has no replica
until idle
expect writes[orders-0].minIsr = 4
config set brokers/2 min.insync.replicas=3 # a follower
until idle
expect writes[orders-0].minIsr = 3
config set topics/orders min.insync.replicas=5
until idle
never writes[orders-0].minIsr < 5
broker crash 2
broker stop 1
until idle
expect writes[orders-0].minIsr = none
broker start 1
until idle
expect writes[orders-0].minIsr = 5
`})
}

func TestWritesInScripts(t *testing.T) {
	r := runToEnd(t, scenario.Inputs{Script: "expect count(writes) = 0 and not writes\n" + ordersOnTwoBrokers + `
expect writes[orders-0].ok and writes[orders-0].broker = 1
expect count(writes) = 1 and orders-0 in writes and exists(writes[orders-0]) and not exists(writes[orders-1])
never writes[orders-0].downSeconds > 18
broker crash 1
clock 5s
expect writes[orders-0].reason = leader-down and writes[orders-0].downMs = 5000
clock 1m until writes[orders-0].ok and not before.writes[orders-0].ok
expect writes[orders-0].broker = 2 and writes[orders-0].downSeconds = 18
topic create other [0] [2]
until writes[other-1].ok
until idle
expect count(writes) = 3
topic delete other
until idle
expect count(writes) = 1
`})
	for text, want := range map[string]any{"writes[orders-0].broker": int64(2), "writes[orders-0].downMs": nil} {
		expression, err := script.ParseExpr(text)
		require.NoError(t, err)
		assert.Equal(t, want, expression.Eval(script.Snapshot(r.Doc())), text)
	}
}
