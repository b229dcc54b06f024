//go:build unix

package main

import (
	"os"
	"regexp"
	"strings"
)

// This file extracts state transitions and warnings from the brokers' log files.

// A logTail reads a growing log file incrementally.
type logTail struct {
	path    string
	offset  int64
	partial string // incomplete last line
}

// lines returns the complete lines that were appended since the last call.
func (t *logTail) lines() []string {
	f, err := os.Open(t.path)
	if err != nil {
		return nil
	}
	defer f.Close()
	st, err := f.Stat()
	if err != nil || st.Size() <= t.offset {
		return nil
	}
	b := make([]byte, st.Size()-t.offset)
	n, _ := f.ReadAt(b, t.offset)
	t.offset += int64(n)
	s := t.partial + string(b[:n])
	i := strings.LastIndexByte(s, '\n')
	if i < 0 {
		t.partial = s
		return nil
	}
	t.partial = s[i+1:]
	return strings.Split(s[:i], "\n")
}

// transitionPatterns match the messages of ZkReplicaStateMachine and ZkPartitionStateMachine.
var transitionPatterns = []struct {
	pattern *regexp.Regexp
	failed  bool
}{
	{transitionPattern(`Changed state of replica (?P<broker>\d+) for`), false},
	{transitionPattern(`Changed`), false},
	{transitionPattern(`Controller \d+ epoch \d+ initiated state change of replica (?P<broker>\d+) for`), true},
	{transitionPattern(`Controller \d+ epoch \d+ ` +
		`(?:initiated state change for|failed to (?:change|elect leader for)(?: state for)?)`), true},
}

func transitionPattern(message string) *regexp.Regexp {
	return regexp.MustCompile(`\[Controller id=(?P<controller>\d+) epoch=\d+\] ` + message +
		` partition (?P<partition>\S+) (?:state )?from (?P<from>\w+) to (?P<to>\w+)`)
}

// parseTransitions returns the transitions in lines of state-change.log.
func parseTransitions(lines []string) (transitions []any) {
	for _, line := range lines {
		for _, p := range transitionPatterns {
			match := p.pattern.FindStringSubmatch(line)
			if match == nil {
				continue
			}
			group := func(name string) string { return match[p.pattern.SubexpIndex(name)] }
			fields := object{"kind": "partition", "controller": atoi(group("controller"))}
			fields["topic"], fields["partition"] = splitPartition(group("partition"))
			fields["from"], fields["to"] = group("from"), group("to")
			if p.pattern.SubexpIndex("broker") >= 0 {
				fields["kind"], fields["broker"] = "replica", atoi(group("broker"))
			}
			if p.failed {
				fields["failed"] = true
			}
			transitions = append(transitions, fields)
			break
		}
	}
	return transitions
}

var warningPattern = regexp.MustCompile(`^\[[^\]]*\] (WARN|ERROR) (.*) \(([\w.]+)\)$`)

// parseWarnings returns the WARN and ERROR messages in lines. It omits those of RequestSendThread,
// which logs one for every connection attempt.
func parseWarnings(broker int, lines []string, ports portSlot) []any {
	var out []any
	for _, l := range lines {
		if m := warningPattern.FindStringSubmatch(l); m != nil && m[3] != "kafka.controller.RequestSendThread" {
			if len(m[2]) > 240 {
				m[2] = m[2][:240] + "…"
			}
			out = append(out, object{"broker": broker, "level": m[1], "logger": m[3], "text": ports.abbreviate(m[2])})
		}
	}
	return out
}
