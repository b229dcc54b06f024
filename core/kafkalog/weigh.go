package kafkalog

// This file weighs a message by the rest of its log: whether it repeats, whether it belongs to an
// uneventful start, and whether another message reports the same event.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// evidence is what the logs say about a known message.
type evidence struct {
	*tally
	message *Message
	excused int  // how many of its records are harmless where they occur
	wiped   bool // it reports an empty directory on a broker that has run before
	// streaks has the current streak of each subject, and longest the longest that had enough records.
	streaks map[string]Loop
	longest Loop
}

func newEvidence(message *Message, first record) *evidence {
	return &evidence{
		tally: newTally(first, brokerCuesOf(message), maxCountedNames), message: message, streaks: map[string]Loop{},
	}
}

// weigh returns the message's severity in these logs, and the loop that raised it, if any.
func (e *evidence) weigh() (Severity, *Loop) {
	severity := e.message.Severity
	switch {
	case e.wiped:
		return Loss, nil
	case e.excused == e.Count:
		severity = Harmless
	}
	switch loop := e.longest; {
	case loop.Count == 0:
	case severity == Harmless && (loop.First == "" || loop.duration() >= maxBurst):
		return Check, &loop
	case severity == Check && loop.duration() >= maxRecovery:
		return Problem, &loop
	}
	return severity, nil
}

// Durations are in seconds.
const (
	minute = 60
	// maxBurst is how long the lines about one event may take to be logged.
	maxBurst = 2
	// maxRecovery is how long a start takes, or the retries after a crash, with the default timeouts.
	maxRecovery = 2 * minute
	// minUntimedLoop is the number of records that make a loop if they have no times to show a rate.
	minUntimedLoop = 10
)

// loopRules say when a message is in a loop: it occurs count times about the same subject, and never
// pauses for longer than maxPause. One line for each of many partitions is therefore not a loop.
var loopRules = map[string]struct {
	count    int
	maxPause int
	// byWriter counts the lines of each broker and thread separately, since every one of them may retry once.
	byWriter bool
}{
	"retry": {10, 3 * minute, true},  // an attempt that is repeated until it succeeds
	"flap":  {3, 15 * minute, false}, // an event that should be rare
}

// trackLoop takes a record, the index of its log, and the names in it.
func (e *evidence) trackLoop(log int, rec record, names []string) {
	rule, canLoop := loopRules[e.message.Loop]
	if !canLoop {
		return
	}
	line := rec.lines[0][rec.message:]
	names = slices.Concat(names, findNames(line, lowercase(line), topicCues, parseTopic))
	subject := strings.Join(names[:min(len(names), maxShownNames)], " ")
	if rule.byWriter {
		subject += fmt.Sprint(" ", log, logPrefix(line))
	}
	streak, isKnown := e.streaks[subject]
	if !isKnown && len(e.streaks) == maxCountedNames {
		return
	}
	// Rotated logs can be read in any order, so a record may precede its streak.
	if rec.time != "" && max(between(streak.Last, rec.time), between(rec.time, streak.First)) > rule.maxPause {
		streak = Loop{}
	}
	streak.Count++
	if rec.time != "" {
		streak.First, streak.Last = min(cmp.Or(streak.First, rec.time), rec.time), max(streak.Last, rec.time)
	}
	e.streaks[subject] = streak
	enough := rule.count
	if streak.First == "" {
		enough = minUntimedLoop
	}
	if streak.Count >= enough &&
		cmp.Or(cmp.Compare(streak.duration(), e.longest.duration()), streak.Count-e.longest.Count) > 0 {
		e.longest = streak
	}
}

// logPrefix returns the start of a message that names its writer, such as "[Controller id=1", or "".
func logPrefix(message string) string {
	prefix, _, found := strings.Cut(strings.TrimLeft(message, `]:", `), "]")
	if !found || !strings.HasPrefix(prefix, "[") {
		return ""
	}
	return prefix[:min(len(prefix), maxExampleRunes)]
}

func (l Loop) duration() int { return between(l.First, l.Last) }

// isPartOf reports whether the messages that stand for this one cover its brokers and its times.
func (e *evidence) isPartOf(all map[string]*evidence) bool {
	var wholes []*evidence
	for _, id := range e.message.PartOf {
		if all[id] != nil {
			wholes = append(wholes, all[id])
		}
	}
	for broker := range e.brokers.names {
		if !slices.ContainsFunc(wholes, func(w *evidence) bool { return w.brokers.has(broker) }) {
			return false
		}
	}
	return slices.ContainsFunc(wholes, func(w *evidence) bool { return between(e.First, w.First) <= maxBurst }) &&
		slices.ContainsFunc(wholes, func(w *evidence) bool { return between(w.Last, e.Last) <= maxRecovery })
}

// startup follows the start with which a log may begin. A new broker warns that its directory is empty and
// was not shut down cleanly, and any broker may have to wait for ZooKeeper. None of that needs attention if
// it goes on to register. The log may be that of several brokers.
type startup struct {
	began      string // the log's first time
	isOver     bool
	hasRun     bool // a broker has registered or shut down
	isNew      bool // a directory was empty
	registered nameSet
	pending    map[*evidence]int // the records that the next registration excuses
}

func newStartup() startup {
	return startup{registered: nameSet{limit: maxCountedNames}, pending: map[*evidence]int{}}
}

// add takes the time of a recognized record, and the names in it.
func (s *startup) add(e *evidence, at string, names []string) {
	m := e.message
	s.isOver = s.isOver || between(s.began, at) > maxRecovery ||
		m.ID == "shutdown-succeeded" || m.ID == "resigned" || m.ID == "session-expired"
	s.hasRun = s.hasRun || m.ID == "shutdown-succeeded" || m.ID == "registered"
	switch {
	case s.isOver:
		e.wiped = e.wiped || m.ID == "empty-log-dir" && s.hasRun
	case m.AtStart:
		s.pending[e]++
		s.isNew = s.isNew || m.ID == "empty-log-dir"
	case m.ID == "registered" && slices.ContainsFunc(names, s.registered.has): // a restart
		s.isOver = true
		for waiting := range s.pending {
			waiting.wiped = waiting.message.ID == "empty-log-dir"
		}
	case m.ID == "registered":
		s.registered.add(names)
		for waiting, count := range s.pending {
			if s.isNew || waiting.message.ID != "unclean-start" {
				waiting.excused += count
			}
		}
		clear(s.pending)
	}
}
