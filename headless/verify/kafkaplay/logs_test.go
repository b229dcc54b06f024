package kafkaplay

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafkalog"
	"controllerscope/core/trace"
)

// This file checks that the log lines shown beside a step are ones that real Kafka logged.

var logReference = kafkalog.Load()

// racingLines lists the lines that depend on an order that a recording does not show. When a paused broker
// resumes, a request that the previous controller abandoned may be handled before or after the new one's.
var racingLines = map[string]string{
	"g27-controller-stops-reassigning": "stale-controller-epoch",
	"k11-cancel-under-next-controller": "stale-controller-epoch",
}

// checkLogs requires each line that a replay claims to be in the recorded log of the same broker, in the
// same step, file and level.
func checkLogs(t *testing.T, rec *Recording, report Report) {
	isComplete := slices.ContainsFunc(rec.Steps, func(s Step) bool { return len(s.Log) > 0 && s.Log[0].File != "" })
	for i, step := range rec.Steps {
		run := &trace.Trace{Events: report.Steps[i].events}
		for _, line := range logReference.Logged(run, -1, len(run.Events)-1) {
			if !isComplete && !isInOlderRecordings(line) || racingLines[rec.Name] == line.ID {
				continue
			}
			t.Logf("checking %s", line.ID)
			for _, broker := range line.Brokers {
				assert.True(t, wasLogged(step.Log, broker, line), "step %d (%s): broker %d did not log %s %q in %s",
					i+1, step.Do, broker, line.Level, line.Fragment, line.File)
			}
		}
	}
}

// isInOlderRecordings reports whether a recording that has only some warnings and errors would have the
// line. It has no exceptions, and only the start of a long message.
func isInOlderRecordings(line kafkalog.LogLine) bool {
	return (line.Level == "WARN" || line.Level == "ERROR") && line.File != "server.log" && !slices.Contains([]string{
		"broker-unreachable", "handover-failed", "preferred-election-failed", "state-znode-exists",
		"invalid-transition",
	}, line.ID)
}

func wasLogged(log []LogMessage, broker int, line kafkalog.LogLine) bool {
	return slices.ContainsFunc(log, func(m LogMessage) bool {
		return m.Broker == broker && m.Level == line.Level && (m.File == "" || m.File == line.File) &&
			logReference.Message(line.ID).Patterns[0].Matches(m.Text)
	})
}
