//go:build slow

package main

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/incident"
)

// These tests cover the fuzz command, which searches random fault scripts for controller bugs.

// The output of the fuzz command is itself a script that reproduces the finding.
func TestFuzzPrintsReproducer(t *testing.T) {
	t.Parallel()
	args := []string{"fuzz", "--seed", "7", "--runs", "1", "--switch", "guard.broker-epoch off"}
	code, out, stderr := verify(args...)
	require.Equal(t, exitFailed, code, stderr)
	assert.Regexp(t, "^# seed 7 violates ", out)
	var violations []string
	for _, event := range runScript(t, out, 7).Events {
		violations = append(violations, event.Violations...)
	}

	code, encoded, _ := verify(append(args, "--json")...)
	assert.Equal(t, exitFailed, code)
	var report fuzzReport
	require.NoError(t, json.Unmarshal([]byte(encoded), &report))
	require.Equal(t, 1, report.Failed)
	assert.Contains(t, strings.Join(violations, "\n"), report.Findings[0].Invariant)
	assert.Contains(t, out, "FILE\n"+report.Findings[0].Script+"#")
}

// Only "check recovery" shows that something has not happened.
func TestFuzzReproducesALivenessViolation(t *testing.T) {
	t.Parallel()
	_, out, _ := verify("fuzz", "--seed", "2148", "--runs", "1", "--switch", "fix.rebalance-during-reassignment off")
	incidents, err := json.Marshal(incident.Find(runScript(t, out, 2148)))
	require.NoError(t, err)
	assert.Regexp(t, `"subject":"leaders-rebalanced".*"continuing":true`, string(incidents))
}

func TestFuzzFailsOnlyWithASwitchOff(t *testing.T) {
	t.Parallel()
	args := []string{"fuzz", "--seed", "7", "--runs", "2"}
	out := mustVerify(t, args...)
	assert.Regexp(t, `^# reached \d+ of 22 state transitions; missed `, out)
	assert.Contains(t, out, "# 0 of 2 scripts failed, starting at seed 7\n")

	code, out, _ := verify(append(args, "--switch", "guard.broker-epoch off")...)
	assert.Equal(t, exitFailed, code)
	assert.Contains(t, out, " on\nguard.broker-epoch off\n")
}

// Each call waits for the next one to finish, so they finish in reverse order.
func TestInParallelKeepsTheOrder(t *testing.T) {
	t.Parallel()
	finished := []chan bool{make(chan bool), make(chan bool), make(chan bool), make(chan bool)}
	close(finished[3])
	var results []int
	for _, result := range inParallel(3, func(i int) int {
		<-finished[i+1]
		close(finished[i])
		return 10 * i
	}) {
		results = append(results, result)
	}
	assert.Equal(t, []int{0, 10, 20}, results)
}

func TestFuzzLosesConfigUpdatesOnlyWithSkew(t *testing.T) {
	t.Parallel()
	assert.Equal(t, "# 0 of 10 scripts failed, starting at seed 1\n", mustVerify(t, "fuzz", "--config", "--runs", "10"))

	out := mustVerify(t, "fuzz", "--config", "--skew", "--seed", "6", "--runs", "1")
	assert.Regexp(t, "^# seed 6 loses a config update: broker 1 users/alice\n", out)
	assert.Contains(t, out, "controllerscope run --seed 0 -f FILE\n")
	assert.Contains(t, out, "# known in 2.8.2: notification-purged-early. ")
	runScript(t, out+
		"expect zk[/config/users/alice].data.config[producer_byte_rate] = 9\n"+
		"expect not exists(config[1].users.alice)\nexpect exists(config[0].users.alice)\n", 0)
}
