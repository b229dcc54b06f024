package cli

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/server"
	"controllerscope/core/trace"
	"controllerscope/headless/internal/terminal"
)

// This file turns the events of a running cluster into a readable log for the terminal.

// clusterLog prints the log of a live cluster: one line for each controller event, summarizing its
// effects, and one for each change to a broker's process or ZooKeeper session.
//
// Brokers report trace events while holding their locks, so lines are queued and written by a
// separate goroutine. A slow terminal then does not stall the cluster.
type clusterLog struct {
	templates messageTemplates
	phrases   map[string]string
	style     terminal.Style
	lines     chan string
	flushed   chan struct{}

	mu      sync.Mutex
	current map[kafka.BrokerID]*eventSummary // the controller event that each broker is processing
}

// eventSummary accumulates the effects of one controller event.
type eventSummary struct {
	outcomes    []string
	transitions []transition // in order of first occurrence
	counts      map[transition]int
	requests    int
}

// transition is a target state of the partition or replica state machine.
type transition struct {
	machine string // "partitions" or "replicas"
	state   string
}

// logPhrases holds the fixed text of the log, by language.
var logPhrases = map[string]map[string]string{
	"en": {
		"partitions":          "%d partitions to %s",
		"replicas":            "%d replicas to %s",
		"requests":            "%d requests batched",
		"unchanged":           "nothing changed",
		"state":               "state %s",
		"zk.session.cut":      "connection to ZooKeeper lost; retrying",
		"zk.session.heal":     "reconnected to ZooKeeper",
		"zk.session.learn":    "ZooKeeper session expired",
		"world.process-ended": "process ended",
	},
	"zh": {
		"partitions":          "%d 个分区转为 %s",
		"replicas":            "%d 个副本转为 %s",
		"requests":            "%d 个请求加入批次",
		"unchanged":           "没有变化",
		"state":               "状态 %s",
		"zk.session.cut":      "与 ZooKeeper 的连接断开，正在重试",
		"zk.session.heal":     "与 ZooKeeper 的连接已恢复",
		"zk.session.learn":    "ZooKeeper 会话已过期",
		"world.process-ended": "进程已结束",
	},
}

// outcomeMessages lists the trace messages that are important enough to appear in a summary.
var outcomeMessages = []string{
	"elect.won", "elect.taken", "elect.lost", "elect.failed",
	"failover.ready", "resign.begin", "resign.done", "move.notController", "move.tooLate",
	"controller.known", "controller.illegalState", "response.error",
	"brokers.changed", "brokers.modified", "shutdown.begin", "shutdown.reply", "logDir.failed",
	"topics.changed", "topics.modified", "topics.removed",
	"alterIsr.decide", "alterIsr.failed", "isrChange.take", "preferred.elect", "rebalance.check",
	"deletion.queue", "deletion.hold", "deletion.done", "reassign.done", "reassign.failed",
}

func (a *app) newClusterLog(templates messageTemplates, language string) *clusterLog {
	l := &clusterLog{
		templates: templates,
		phrases:   logPhrases[language],
		style:     a.style,
		lines:     make(chan string, 1<<16),
		flushed:   make(chan struct{}),
		current:   map[kafka.BrokerID]*eventSummary{},
	}
	go func() {
		defer close(l.flushed)
		for line := range l.lines {
			fmt.Fprintln(a.stdout, line)
		}
	}()
	return l
}

// close flushes the log. The cluster must have stopped.
func (l *clusterLog) close() {
	close(l.lines)
	<-l.flushed
}

func (l *clusterLog) print(id kafka.BrokerID, subject string, details ...string) {
	timestamp := l.style.Dim(time.Now().Format("15:04:05.000"))
	text := strings.TrimRight(fmt.Sprintf("%-30s %s", subject, strings.Join(details, "; ")), " ")
	l.lines <- timestamp + "  " + l.style.Cyan("broker "+id.String()) + "  " + terminal.Escape(text)
}

// observe receives every trace event of the cluster. It is safe for concurrent use.
func (l *clusterLog) observe(id kafka.BrokerID, thread string, event env.TraceEvent) {
	switch event.Msg {
	case "server.state":
		if state := stringArg(event, "state"); state == server.Running.String() {
			l.print(id, fmt.Sprintf(l.phrases["state"], state))
		}
	case "zk.session.cut", "zk.session.heal", "zk.session.learn", "world.process-ended":
		l.print(id, l.phrases[event.Msg])
	default:
		if thread == id.String()+".controller" {
			l.observeController(id, event)
		}
	}
}

// observeController adds a trace event to the summary of the controller event being processed, and
// prints the summary when processing ends.
func (l *clusterLog) observeController(id kafka.BrokerID, event env.TraceEvent) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch summary := l.current[id]; {
	case event.Kind == env.EventTake:
		l.current[id] = &eventSummary{counts: map[transition]int{}}
	case summary == nil: // between controller events
	case event.Kind == env.EventDone:
		delete(l.current, id)
		l.print(id, event.Entity, summary.details(l.phrases)...)
	case event.Kind == env.StateChange:
		t := transition{machine: "replicas", state: stringArg(event, "to")}
		if event.Msg == "psm.move" {
			t.machine = "partitions"
		}
		if summary.counts[t] == 0 {
			summary.transitions = append(summary.transitions, t)
		}
		summary.counts[t]++
	case event.Kind == env.RequestBatch:
		summary.requests++
	case event.Kind == env.EventFail, event.Kind == env.StateChangeFailed, slices.Contains(outcomeMessages, event.Msg):
		outcome := l.templates.format(&trace.Event{Msg: event.Msg, Args: event.Args, Entity: event.Entity})
		summary.outcomes = append(summary.outcomes, outcome)
	}
}

func (s *eventSummary) details(phrases map[string]string) []string {
	details := s.outcomes
	for _, t := range s.transitions {
		details = append(details, fmt.Sprintf(phrases[t.machine], s.counts[t], t.state))
	}
	if s.requests > 0 {
		details = append(details, fmt.Sprintf(phrases["requests"], s.requests))
	}
	if len(details) == 0 {
		return []string{phrases["unchanged"]}
	}
	return details
}

// stringArg returns the named argument of an event, or "" if it is missing or not a string.
func stringArg(event env.TraceEvent, name string) string {
	for _, arg := range event.Args {
		if arg.Name == name {
			text, _ := arg.Value.(string)
			return text
		}
	}
	return ""
}
