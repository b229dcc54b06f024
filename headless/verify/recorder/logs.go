//go:build unix

package recorder

import (
	"fmt"
	"os"
	"regexp"
	"strings"

	"controllerscope/core/kafkalog"
)

// This file extracts state transitions and messages from the brokers' log files.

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

var (
	logLinePattern   = regexp.MustCompile(`^\[[^\]]*\] ([A-Z]+) (.*) \(([\w.$]+)\)$`)
	exceptionPattern = regexp.MustCompile(`^[\w.$]+(Exception|Error)\b`)
)

// maxLogText is enough for any message except those that quote a whole request.
const maxLogText = 320

// parseLog returns the distinct messages in lines of one of the broker's log files, each with the first
// line of its exception. It omits the description of the machine that the ZooKeeper client logs.
func (b *broker) parseLog(file string, lines []string, ports PortSlot) (messages []any) {
	shorten := func(text string) string {
		text = ports.abbreviate(strings.ReplaceAll(text, b.dir, "."))
		if len(text) > maxLogText {
			return text[:maxLogText] + "…"
		}
		return text
	}
	seen := map[string]bool{}
	for i, line := range lines {
		m := logLinePattern.FindStringSubmatch(line)
		if m == nil || strings.HasPrefix(m[2], "Client environment:") {
			continue
		}
		text := shorten(m[2])
		if i+1 < len(lines) && exceptionPattern.MatchString(lines[i+1]) {
			text += "\n" + shorten(lines[i+1])
		}
		if !seen[text] {
			seen[text] = true
			messages = append(messages,
				object{"broker": b.ID, "file": file, "level": m[1], "logger": m[3], "text": text})
		}
	}
	return messages
}

// logExamples returns the first line of server.log for each known message, as "BROKER LEVEL TEXT".
func (b *broker) logExamples(ports PortSlot) (examples []string) {
	log := b.parseLog("server.log", b.serverLog.lines(), ports)
	for _, known := range kafkalog.Load().Messages() {
		for _, message := range log {
			if m := message.(object); known.Patterns[0].Matches(m["text"].(string)) {
				examples = append(examples, fmt.Sprintf("%d %s %s", b.ID, m["level"], m["text"]))
				break
			}
		}
	}
	return examples
}
