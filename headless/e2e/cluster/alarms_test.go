//go:build slow

package cluster

// This file checks what the log of a process says against the history in ZooKeeper.

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// slack is the most by which a log's times may differ from ZooKeeper's.
const slack = 1500 * time.Millisecond

// logEntry is a step or an outcome in a log.
type logEntry struct {
	time      time.Time
	isOutcome bool
	text      string // including the title, on one line
	alarms    []alarm
}

// alarm is one of the problems that an outcome lists.
type alarm struct{ title, text string }

var (
	entryHeading = regexp.MustCompile(`(?m)^(\d\d:\d\d:\d\d\.\d{3}) (.) `)
	alarmBlock   = regexp.MustCompile(`(?m)^ {15}[-!] .*(?:\n {17}.*)*|^ {17}[-!] .*(?:\n {19}.*)*`)
	// A title can be wrapped too. It has no period, so the text begins with the first line that starts a sentence.
	alarmText  = regexp.MustCompile(`\n +[A-Z]`)
	endedTitle = regexp.MustCompile(`\b(was|were|failed|waited|hit|kept)\b|\d had no|more had no`)
)

// parseLog splits the output of a process into entries. They have only a time of day, which is after started.
func parseLog(output string, started time.Time) (entries []logEntry) {
	bodies := entryHeading.Split(output, -1)[1:]
	for i, heading := range entryHeading.FindAllStringSubmatch(output, -1) {
		at, _ := time.ParseInLocation(time.DateTime, started.Format(time.DateOnly)+" "+heading[1], time.Local)
		if at.Before(started.Add(-time.Hour)) {
			at = at.AddDate(0, 0, 1)
		}
		entry := logEntry{time: at, isOutcome: heading[2] == "=", text: unwrapped(bodies[i])}
		for _, block := range alarmBlock.FindAllString(bodies[i], -1) {
			block = strings.TrimLeft(block, " -!")
			end := len(block)
			if text := alarmText.FindStringIndex(block); text != nil {
				end = text[0]
			}
			entry.alarms = append(entry.alarms, alarm{unwrapped(block[:end]), unwrapped(block[end:])})
		}
		entries = append(entries, entry)
	}
	return entries
}

func (a alarm) continues() bool { return !endedTitle.MatchString(a.title) }

// moment is a version of the tree, and what the test was doing to the cluster at the time.
type moment struct {
	tree
	time          time.Time
	down          []int         // the brokers that a fault was holding up
	serversKilled bool          // some of ZooKeeper's
	brokers       int           // how many there should be
	own           int           // the broker whose log is being checked
	commands      []*submission // those that have yet to finish
	// leftovers are the partitions that were deleted in the middle of a reassignment, under the current controller.
	leftovers []string
}

// leftoversAt returns the leftovers once the tree has changed to next. A new controller starts with none.
func (m moment) leftoversAt(next tree) []string {
	if next.epoch() != m.epoch() {
		return nil
	}
	leftovers := slices.Clone(m.leftovers)
	for _, name := range m.partitions() {
		if m.partition(name).isMoving && next.partition(name).replicas == nil {
			leftovers = append(leftovers, name)
		}
	}
	return leftovers
}

// submission holds admin commands that were entered into a broker's process.
type submission struct {
	broker int
	text   string
}

// lacksBroker reports whether a broker is held up, or has yet to register again.
func (m moment) lacksBroker(broker int) bool {
	return slices.Contains(m.down, broker) || !m.isRegistered(broker)
}

func (m moment) hasPartition(is func(partition) bool) bool {
	return slices.ContainsFunc(m.partitions(), func(name string) bool { return is(m.partition(name)) })
}

// claim is a statement about a moment. It gets each of the partitions or topics that its sentence names,
// with each of the brokers.
type claim struct {
	pattern string
	holds   func(m moment, name string, broker int) bool
}

// refusal is a claim that a request has failed with one of some errors, for a reason that held before its command
// finished. The controller's process also reports the requests of others.
func refusal(errors string, reason func(m moment, topic string, p partition) bool) claim {
	return claim{`request for .* failed.*(` + errors + `)`, func(m moment, name string, _ int) bool {
		topic, _, _ := strings.Cut(name, "-")
		if name == topic {
			name += "-0"
		}
		isAbout := func(s *submission) bool { return regexp.MustCompile(` ` + topic + `\b`).MatchString(s.text) }
		return slices.ContainsFunc(m.commands, isAbout) && reason(m, topic, m.partition(name))
	}}
}

// bug is a claim that the process has hit a bug that is described with some words.
func bug(words string, holds func(moment) bool) claim {
	return claim{`hit a bug in Kafka.*(` + words + `)`, func(m moment, _ string, _ int) bool { return holds(m) }}
}

// alarmClaims has an entry for every alarm that the faults can cause. The first pattern that starts in the
// title applies.
var alarmClaims = []claim{
	{`no working leader`, func(m moment, name string, _ int) bool {
		p := m.partition(name)
		return p.replicas != nil && (!m.isRegistered(p.Leader) || slices.Contains(m.down, p.Leader))
	}},
	{`under-replicated without`, func(m moment, name string, broker int) bool {
		p := m.partition(name)
		return slices.Contains(p.replicas, broker) && !slices.Contains(p.ISR, broker)
	}},
	{`no working controller`, func(m moment, _ string, _ int) bool {
		return m.controller() < 0 || slices.Contains(m.down, m.controller())
	}},
	{`zombie controller`, func(m moment, _ string, broker int) bool { return m.controller() != broker }},
	{`stale leader`, func(m moment, name string, broker int) bool { return m.partition(name).Leader != broker }},
	{`^The deletion`, func(m moment, topic string, _ int) bool { return m.has("/admin/delete_topics/" + topic) }},
	{`^The reassignment`, func(m moment, name string, _ int) bool { return m.partition(name).isMoving }},
	{`from a deleted topic`, func(m moment, name string, _ int) bool {
		return m.controller() == m.own && slices.Contains(m.leftovers, name)
	}},
	{`^The shutdown`, func(m moment, _ string, broker int) bool { return slices.Contains(m.down, broker) }},
	{`a broker that is not a replica`, func(m moment, _ string, _ int) bool {
		return m.hasPartition(partition.hasStrayISR)
	}},
	{`for a response from`, func(m moment, _ string, _ int) bool {
		return slices.ContainsFunc(m.commands, func(s *submission) bool { return s.broker == m.own })
	}},
	{`failed to start`, func(m moment, _ string, broker int) bool { return broker == m.own }}, // check sees it exit

	refusal("TOPIC_ALREADY_EXISTS", func(_ moment, _ string, p partition) bool { return p.replicas != nil }),
	refusal("UNKNOWN_TOPIC_OR_PARTITION|INVALID_TOPIC_EXCEPTION", func(m moment, topic string, p partition) bool {
		return !p.hasState || m.has("/admin/delete_topics/"+topic)
	}),
	refusal("PREFERRED_LEADER_NOT_AVAILABLE", func(m moment, _ string, p partition) bool {
		return p.replicas != nil && (!slices.Contains(p.ISR, p.replicas[0]) || m.lacksBroker(p.replicas[0]))
	}),
	refusal("INVALID_REPLICA_ASSIGNMENT", func(m moment, _ string, _ partition) bool {
		return len(m.down) > 0 || len(m.children("/brokers/ids")) < m.brokers
	}),
	refusal("NOT_CONTROLLER", func(m moment, _ string, _ partition) bool {
		return m.controller() != m.own || m.serversKilled || m.lacksBroker(m.own)
	}),
	refusal("", func(m moment, _ string, _ partition) bool { // it has not reached a working controller
		return m.serversKilled || m.lacksBroker(m.controller()) || m.lacksBroker(m.own)
	}),

	bug("deletion does not wait", func(m moment) bool {
		return slices.ContainsFunc(m.partitions(), func(name string) bool {
			topic, _, _ := strings.Cut(name, "-")
			return m.partition(name).isMoving && m.has("/admin/delete_topics/"+topic)
		})
	}),
	bug("never had a leader", func(m moment) bool {
		return m.hasPartition(func(p partition) bool { return p.isMoving && !p.hasState })
	}),
	bug("replacing a reassignment", func(m moment) bool { return m.hasPartition(partition.hasStrayISR) }),
	bug("session expires while", func(m moment) bool { return !m.isRegistered(m.own) }),
	bug("retries a write|earlier term", func(m moment) bool { return m.controller() == m.own }),
}

// sentenceClaims covers the facts in the rest of a log.
var sentenceClaims = []claim{
	{`Brokers? [\d, and]+ (is|are) not registered in ZooKeeper`, func(m moment, _ string, broker int) bool {
		return !m.isRegistered(broker)
	}},
	{`Broker \d(, in another process, is| is now| is still) the controller`, func(m moment, _ string, broker int) bool {
		return m.controller() == broker
	}},
	{`Broker \d now leads [^.]+`, func(m moment, name string, broker int) bool {
		return m.partition(name).Leader == broker
	}},
	{`ZooKeeper has leader -1 for [^.]+`, func(m moment, name string, _ int) bool {
		return m.partition(name).Leader < 0
	}},
}

var (
	namePattern     = regexp.MustCompile(`\bt\d+(-\d+)?`)
	brokersPattern  = regexp.MustCompile(`[Bb]rokers? \d(,? (and )?\d\b)*`)
	emptySentence   = regexp.MustCompile("[^.]*(cannot tell|``)[^.]*")
	durationPattern = regexp.MustCompile(` for (at least )?([\d.]+ (ms|s|min)\b ?)+`)
)

// isTrue reports whether a claim has held for as long as its sentence says, at some time between from and to.
func (c claim) isTrue(sentence string, moments []moment, from, to time.Time) bool {
	names, brokers := namePattern.FindAllString(sentence, -1), []int{}
	for _, word := range strings.FieldsFunc(brokersPattern.FindString(sentence), isSeparator) {
		if broker, err := strconv.Atoi(word); err == nil {
			brokers = append(brokers, broker)
		}
	}
	units := strings.NewReplacer("for", "", "at least", "", "min", "m", " ", "")
	length, _ := time.ParseDuration(units.Replace(durationPattern.FindString(sentence)))
	for _, name := range orZero(names) {
		for _, broker := range orZero(brokers) {
			holds := func(m moment) bool { return c.holds(m, name, broker) }
			if !hasLasted(holds, moments, length-2*slack, from.Add(-slack), to.Add(slack)) {
				return false
			}
		}
	}
	return true
}

func isSeparator(r rune) bool { return r == ' ' || r == ',' }

func orZero[T any](values []T) []T {
	if len(values) == 0 {
		return make([]T, 1)
	}
	return values
}

// hasLasted reports whether a condition has held between from and to, and by then had done so for a length of
// time. An interruption shorter than slack does not count. The last moment only marks the end.
func hasLasted(holds func(moment) bool, moments []moment, length time.Duration, from, to time.Time) bool {
	var began, ended time.Time
	for i, m := range moments[:len(moments)-1] {
		next := moments[i+1].time
		if m.time.After(to) || next.Before(from.Add(-length-3*slack)) || !holds(m) {
			continue
		}
		if ended.IsZero() || m.time.Sub(ended) > slack {
			began = m.time
		}
		if ended = next; !ended.Before(from) && min(ended.Sub(began), to.Sub(began)) >= length {
			return true
		}
	}
	return false
}

// checkLog describes the false statements in the log of a broker's process, and counts the alarms.
func checkLog(entries []logEntry, moments []moment) (falsehoods []string, alarms int) {
	var previous time.Time // of the last outcome
	for _, entry := range entries {
		check := func(holds bool, sentence string) {
			if !holds {
				falsehoods = append(falsehoods, fmt.Sprint(entry.time.Format("15:04:05.000 "), sentence))
			}
		}
		check(!emptySentence.MatchString(entry.text), emptySentence.FindString(entry.text))
		for _, c := range sentenceClaims {
			for _, sentence := range regexp.MustCompile(c.pattern).FindAllString(entry.text, -1) {
				check(c.isTrue(sentence, moments, entry.time, entry.time), sentence)
			}
		}
		for _, a := range entry.alarms {
			alarms++
			from := entry.time
			if !a.continues() {
				from = previous
			}
			check(a.isTrue(moments, from, entry.time), a.title)
		}
		if entry.isOutcome {
			previous = entry.time
		}
	}
	return falsehoods, alarms
}

// isTrue is like claim.isTrue. An alarm that no claim covers counts as false.
func (a alarm) isTrue(moments []moment, from, to time.Time) bool {
	i := slices.IndexFunc(alarmClaims, func(c claim) bool {
		return regexp.MustCompile(`(?s)^[^\n]*` + c.pattern).MatchString(a.title + "\n" + a.text)
	})
	if i < 0 {
		return false
	}
	c, own := alarmClaims[i], moments[0].own
	if strings.Contains(a.text, fmt.Sprintf("named broker %d as the leader, but no `LeaderAndIsr`", own)) {
		c.holds = func(m moment, name string, broker int) bool { // only the broker itself can know that
			return m.partition(name).Leader == own || alarmClaims[i].holds(m, name, broker)
		}
	}
	return c.isTrue(a.title, moments, from, to)
}
