package kafkalog

// This file weighs a message by the rest of its log: whether it repeats, whether it belongs to an
// uneventful start, and whether another message reports the same event.

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// evidence is what the logs say about a known message.
type evidence struct {
	*tally
	message *Message
	excused int  // how many of its records are harmless where they occur
	isLoss  bool // one of its records is possible data loss, by its wording or where it occurs
	// streaks has the current streak of each subject, and longest the longest that had enough records.
	streaks map[string]Loop
	longest Loop
}

func newEvidence(message *Message, first record) *evidence {
	return &evidence{
		tally: newTally(first, brokerCuesOf(message), maxCountedNames), message: message, streaks: map[string]Loop{},
	}
}

// noteWording takes a record and the severity of its pattern. The first that is data loss, or else the first
// that is fatal, becomes the example.
func (e *evidence) noteWording(rec record, severity Severity, isFatal bool) {
	if isFatal && !e.Fatal && !e.isLoss {
		e.Level, e.Example, e.exceptions = strings.Clone(rec.level), quote(rec.lines[0][rec.message:]), nil
	}
	e.Fatal = e.Fatal || isFatal
	switch {
	case severity == Harmless:
		e.excused++
	case severity == Loss && !e.isLoss:
		e.isLoss, e.Example, e.exceptions = true, quote(rec.lines[0][rec.message:]), nil
	}
}

func showsLoss(all map[string]*evidence) bool {
	for _, e := range all {
		if e.isLoss || e.message.Severity == Loss {
			return true
		}
	}
	return false
}

// weigh returns the message's severity in these logs, and the loop that raised it, if any.
func (e *evidence) weigh(all map[string]*evidence) (Severity, *Loop) {
	severity := e.message.Severity
	switch {
	case e.isLoss, e.message.FollowsLoss && showsLoss(all):
		return Loss, nil
	case e.Fatal && severity != Loss:
		return Problem, nil
	case e.excused == e.Count:
		severity = Harmless
	}
	switch loop := e.longest; {
	case loop.Count == 0:
	case severity == Harmless && (loop.First == "" || loop.duration() >= maxBurst || loop.Count > maxBurstRecords):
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
	// maxBurstRecords is how many of those lines may be about the same subject.
	maxBurstRecords = 100
	// maxRecovery is how long a start takes, or the retries after a crash, with the default timeouts.
	maxRecovery = 2 * minute
	// minUntimedLoop is the number of records that make a loop if they have no times to show a rate.
	minUntimedLoop = 10
)

// loopRule says when a message is in a loop: it occurs count times about the same subject, and never
// pauses for longer than maxPause. One line for each of many partitions is therefore not a loop.
type loopRule struct {
	count    int
	maxPause int
	// byWriter counts the lines of each broker and thread separately, since every one of them may retry once.
	byWriter bool
	// anyName is set if the names in a line are the result of an attempt, and not its subject.
	anyName bool
}

// loopRules has the rules for each value of Message.Loop. One of them is enough.
var loopRules = map[string][]loopRule{
	// An attempt that is repeated until it succeeds.
	"retry":  {{count: 10, maxPause: 3 * minute, byWriter: true}},
	"lookup": {{count: 10, maxPause: 3 * minute, byWriter: true, anyName: true}},
	// An event that should be rare.
	"flap": {{count: 3, maxPause: 15 * minute}},
	// An event that a rolling restart causes several times.
	"churn": {{count: 10, maxPause: 15 * minute, byWriter: true}},
	// A rolling restart moves the controller a few times, but slowly, and to different brokers.
	"election": {
		{count: 3, maxPause: maxRecovery},
		{count: 3, maxPause: 15 * minute, byWriter: true},
		{count: 5, maxPause: 15 * minute},
	},
}

// trackLoop takes a record, the index of its log, and the names in it.
func (e *evidence) trackLoop(log int, rec record, names []string) {
	if e.message.Loop == "" {
		return
	}
	line := rec.lines[0][rec.message:]
	names = slices.Concat(names, findNames(line, lowercase(line), topicCues, parseTopic))
	for i, rule := range loopRules[e.message.Loop] {
		subject := strconv.Itoa(i)
		if !rule.anyName {
			subject += " " + strings.Join(names[:min(len(names), maxShownNames)], " ")
		}
		if rule.byWriter {
			subject += fmt.Sprint(" ", log, logPrefix(line))
		}
		e.extendStreak(subject, rule, rec)
	}
}

func (e *evidence) extendStreak(subject string, rule loopRule, rec record) {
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

const (
	emptyLogDir  = "empty-log-dir"
	uncleanStart = "unclean-start"
	// maxAssignedID is the default of reserved.broker.max.id. A broker that has lost its disk gets a new ID
	// if its old one was generated.
	maxAssignedID = 1000
)

// startup follows the starts in a log, which may be that of several brokers. A new broker warns that its
// directory is empty and was not shut down cleanly, and a broker whose start begins the log may have to wait
// for ZooKeeper. None of that needs attention if it goes on to register.
type startup struct {
	began      string // the log's first time
	isOver     bool   // the start with which the log may begin
	hasRun     bool   // a broker has registered or shut down
	registered nameSet
	mentioned  nameSet // the brokers that were named before the pending records
	emptyDirs  nameSet
	pending    map[*evidence]int // the records that the next registration excuses if the broker is new
}

func newStartup() startup {
	empty := nameSet{limit: maxCountedNames}
	return startup{registered: empty, mentioned: empty, emptyDirs: empty, pending: map[*evidence]int{}}
}

// add takes a recognized record, and the names in it.
func (s *startup) add(e *evidence, rec record, names []string) {
	m := e.message
	if !s.isOver && (between(s.began, rec.time) > maxRecovery ||
		m.ID == "shutdown-succeeded" || m.ID == "resigned" || m.ID == "session-expired") {
		s.isOver = true
		s.forget()
	}
	s.hasRun = s.hasRun || m.ID == "shutdown-succeeded" || m.ID == "registered"
	switch {
	case m.ID == "registered":
		s.register(names)
	case s.isOver && !s.hasRun: // nothing shows whose start this is
	case m.ID == emptyLogDir:
		s.pending[e]++
		s.emptyDirs.add([]string{directory(rec, " under dir ", "meta.properties")})
	case m.ID == uncleanStart:
		if dir := directory(rec, " logs in ", " since "); dir != "" && s.emptyDirs.has(dir) {
			s.pending[e]++
		}
	case m.AtStart && !s.isOver:
		s.pending[e]++
	}
	for _, name := range names {
		if isNumber(name) && len(s.pending) == 0 {
			s.mentioned.add([]string{name})
		}
	}
}

// register settles the pending records when a broker registers.
func (s *startup) register(names []string) {
	isNew := !slices.ContainsFunc(names, s.registered.has)
	if s.isOver {
		isNew = isNew && len(s.registered.names) > 0 && !slices.ContainsFunc(names, s.mayHaveRun)
	}
	s.registered.add(names)
	if !isNew {
		s.isOver = true
		s.end()
	}
	for e, count := range s.pending {
		e.excused += count
	}
	clear(s.pending)
	if s.isOver {
		s.forget()
	}
}

func (s *startup) mayHaveRun(broker string) bool {
	id, err := strconv.Atoi(broker)
	return err != nil || id > maxAssignedID || s.mentioned.has(broker)
}

// end settles the pending records when no new broker accounts for them.
func (s *startup) end() {
	for e := range s.pending {
		e.isLoss = e.isLoss || s.isOver && e.message.ID == emptyLogDir
	}
	s.forget()
}

func (s *startup) forget() {
	clear(s.pending)
	clear(s.emptyDirs.names)
}

// directory returns the path that a record has between two phrases, or "".
func directory(rec record, before, after string) string {
	_, path, _ := strings.Cut(rec.lines[0], before)
	path, _, _ = strings.Cut(path, after)
	return strings.TrimRight(path, `/\`)
}
