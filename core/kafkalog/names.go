package kafkalog

// This file finds the brokers and partitions that a record names.

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// A name is recognized by the words before it, because a host or thread name such as "kafka-1" looks
// just like a partition. The controller's own ID and lists of live brokers are left out on purpose.
var (
	brokerCues = []string{
		"broker ", "broker=", "broker id=", "brokerid: ", "for brokers ", "callback for ", "/brokers/ids/",
		"added brokers: ", "deleted brokers: ", "bounced brokers: ", "(id: ", "node ", "replica ",
		"new leader ", "leaderid=", "replicaid=",
	}
	// writerCues introduce the broker that logs a line of KafkaServer. The second is that of versions before 1.0.
	writerCues    = []string{"[kafkaserver id=", "[kafka server "}
	partitionCues = []string{
		"partition ", "partition=", "partitions ", "callback for ", "truncating ", "offset in ", "epochs for ",
	}
	topicCues = []string{"topic ", "topics "}
)

// brokerCuesOf returns the cues for a message. One that is identified by a list of brokers is only about those.
// A failed start is about the broker that logs it, although its exception may name another.
func brokerCuesOf(message *Message) []string {
	switch message.ID {
	case startupFailed:
		return writerCues
	case registrationExists: // see causeOfFailedStart
		return slices.Concat(brokerCues, writerCues)
	}
	if m := newMatcher(message.Patterns[0], message, 0); m.last == '#' {
		return m.fragments[len(m.fragments)-1:]
	}
	return brokerCues
}

// findNames returns the names in the lists that follow the cues. parse returns the name at the
// start of a text and its length there, or 0. lower is text in lowercase.
func findNames(text, lower string, cues []string, parse func(string) (string, int)) (names []string) {
	for _, cue := range cues {
		for rest, found := cutAfter(lower, cue); found; rest, found = cutAfter(rest, cue) {
			list := text[len(text)-len(rest):]
			list = strings.TrimPrefix(strings.TrimPrefix(list, "Hash"), "Set(")
			for more := true; more; {
				name, length := parse(list)
				if length == 0 {
					break
				}
				names = append(names, name)
				list, more = strings.CutPrefix(list[length:], ",")
				list = strings.TrimPrefix(list, " ")
			}
		}
	}
	return names
}

// leadingName returns the longest start of a text that could be a topic's name, without a final period.
func leadingName(text string) string {
	const maxLength = 249 + len("-2147483647") // Topic.MAX_NAME_LENGTH
	end := 0
	for end < min(len(text), maxLength) && (isWord(text[end]) || text[end] == '.' || text[end] == '-') {
		end++
	}
	return strings.TrimSuffix(text[:end], ".")
}

func isNumber(text string) bool { return text != "" && strings.Trim(text, "0123456789") == "" }

func parseBroker(text string) (id string, length int) {
	if id = leadingName(text); !isNumber(id) {
		return "", 0
	}
	return id, len(id)
}

func parseTopic(text string) (name string, length int) {
	name = leadingName(text)
	return name, len(name)
}

// parsePartition accepts "orders-0", and the "[orders,0]" of versions before 1.0.
func parsePartition(text string) (name string, length int) {
	if rest, isOld := strings.CutPrefix(text, "["); isOld {
		topic := leadingName(rest)
		rest, hasComma := strings.CutPrefix(rest[len(topic):], ",")
		number := leadingName(rest)
		if hasComma && isNumber(number) && strings.HasPrefix(rest[len(number):], "]") {
			return topic + "-" + number, len(topic) + len(number) + len("[,]")
		}
		return "", 0
	}
	name = leadingName(text)
	if dash := strings.LastIndexByte(name, '-'); dash <= 0 || !isNumber(name[dash+1:]) {
		return "", 0
	}
	return name, len(name)
}

// Names is a capped list of distinct brokers or partitions.
type Names struct {
	Shown []string `json:"shown,omitempty"` // the first few, in order
	More  int      `json:"more,omitempty"`  // how many others there are
	// AtLeast is set if there were too many to count, so that More is a lower bound.
	AtLeast bool `json:"atLeast,omitempty"`
}

const (
	maxShownNames   = 10
	maxCountedNames = 10_000
)

// nameSet collects distinct names in bounded memory.
type nameSet struct {
	names      map[string]struct{}
	limit      int
	overflowed bool
}

func (s *nameSet) add(names []string) {
	for _, name := range names {
		switch _, known := s.names[name]; {
		case known:
		case len(s.names) == s.limit:
			s.overflowed = true
		case s.names == nil:
			s.names = map[string]struct{}{}
			fallthrough
		default:
			s.names[strings.Clone(name)] = struct{}{} // a substring would retain its whole line
		}
	}
}

func (s *nameSet) has(name string) bool {
	_, found := s.names[name]
	return found
}

// list sorts the names so that 2 comes before 10, and orders-2 before orders-10.
func (s *nameSet) list() Names {
	sorted := slices.SortedFunc(maps.Keys(s.names), func(a, b string) int {
		topicA, topicB := strings.TrimRight(a, "0123456789"), strings.TrimRight(b, "0123456789")
		return cmp.Or(cmp.Compare(topicA, topicB), cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
	})
	shown := min(len(sorted), maxShownNames)
	return Names{Shown: sorted[:shown], More: len(sorted) - shown, AtLeast: s.overflowed}
}
