package kafkalog

// This file summarizes logs in one pass and in bounded memory.

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"controllerscope/core/kafka/redact"
)

// Summary says which messages some logs contain. It is no verdict on the cluster: a log may be
// incomplete, and a problem in it may be over.
type Summary struct {
	Lines int `json:"lines"`
	// Findings has one element for each known message that occurs, worst and then most frequent first.
	Findings []Finding `json:"findings,omitempty"`
	// Unrecognized has the other warnings and errors, grouped by their wording, worst and then most
	// frequent first. MoreUnrecognized counts the records that do not fit in that list.
	Unrecognized     []Occurrences `json:"unrecognized,omitempty"`
	MoreUnrecognized int           `json:"moreUnrecognized,omitempty"`
	// Warnings counts the records at level WARN or above, and RecognizedWarnings those among Findings.
	// A line and its stack trace are one record.
	Warnings           int `json:"warnings"`
	RecognizedWarnings int `json:"recognizedWarnings"`
}

// Finding is a [Message] in one language, with its occurrences.
type Finding struct {
	ID       string   `json:"id"`
	Severity Severity `json:"severity"`
	Title    string   `json:"title"`
	Meaning  string   `json:"meaning"`
	Check    string   `json:"check"`
	See      []string `json:"see"`
	Occurrences
}

// Occurrences describes the records of one kind.
type Occurrences struct {
	Count int `json:"count"`
	// First and Last are the earliest and latest times, as in "2026-03-02 04:12:42", in the time zone of
	// the log. They are empty if no record has a time.
	First      string `json:"first,omitempty"`
	Last       string `json:"last,omitempty"`
	Brokers    Names  `json:"brokers"`
	Partitions Names  `json:"partitions"`
	// Level and Example are those of the first record that was read. Example has its message and, on
	// further lines, the distinct exceptions of all records. It is shortened, and secrets are redacted.
	Level   string `json:"level,omitempty"`
	Example string `json:"example"`
}

const outOfMemory = "java.lang.OutOfMemoryError"

// gravity is higher for worse records. An exception without a level counts as an error.
func (o Occurrences) gravity() int {
	levels := []string{"WARN", "ERROR", "FATAL"}
	if strings.Contains(o.Example, outOfMemory) {
		return len(levels)
	}
	return slices.Index(levels, cmp.Or(o.Level, "ERROR"))
}

const (
	maxShownUnrecognized   = 15
	maxCountedUnrecognized = 200 // kinds for each level, so that warnings cannot crowd out errors
	maxShownExceptions     = 8
	maxExampleRunes        = 300
)

// Explain reads logs, or a single line, and explains them in a language, "en" or "zh". It accepts any
// bytes. If reading fails, it returns the errors with the summary of everything that it could read.
func (r *Reference) Explain(language string, logs ...io.Reader) (Summary, error) {
	s := summarizer{
		reference: r, recognized: map[*Message]*tally{}, unrecognized: map[string]*tally{}, kinds: map[string]int{},
	}
	var problems []error
	for _, log := range logs {
		lines, err := readRecords(log, s.add)
		s.summary.Lines += lines
		problems = append(problems, err)
	}
	return s.finish(language), errors.Join(problems...)
}

type summarizer struct {
	reference    *Reference
	summary      Summary
	recognized   map[*Message]*tally
	unrecognized map[string]*tally // by level and wording
	kinds        map[string]int    // the size of unrecognized, by level
}

func (s *summarizer) add(rec record) {
	text := strings.Join(rec.lines, "\n")
	lower := lowercase(text)
	message := s.reference.recognize(rec.level, lower)
	warns := isWarning(rec.level) || rec.orphan
	if strings.Contains(text, outOfMemory) && (message == nil || message.Severity != Problem) {
		// It can strike anywhere, at any level, and the usual advice would lead away from it.
		message, warns = nil, warns || len(rec.lines) == 1
	}
	if len(rec.lines) > 1 && !warns && (message == nil || message.isRoutine()) {
		// The exception may be another thread's or another container's, and must not pass for routine.
		exception := record{time: rec.time, lines: rec.lines[1:], orphan: true}
		rec.lines = rec.lines[:1]
		s.add(rec)
		s.add(exception)
		return
	}
	if warns {
		s.summary.Warnings++
	}
	switch {
	case message != nil:
		if warns {
			s.summary.RecognizedWarnings++
		}
		if s.recognized[message] == nil {
			s.recognized[message] = newTally(rec, brokerCuesOf(message), maxCountedNames)
		}
		s.recognized[message].add(rec, text, lower)
	case warns:
		key := rec.level + wording(rec.lines[0][rec.message:])
		if len(rec.lines) > 1 {
			key += leadingName(rec.lines[1]) // the exception's class
		}
		if s.unrecognized[key] == nil {
			if s.kinds[rec.level] == maxCountedUnrecognized {
				s.summary.MoreUnrecognized++
				return
			}
			s.kinds[rec.level]++
			s.unrecognized[key] = newTally(rec, brokerCues, maxCountedNames/100)
		}
		s.unrecognized[key].add(rec, text, lower)
	}
}

// wording returns the start of a message without the fields that have digits, which usually are values.
func wording(message string) string {
	var kept []string
	for field := range strings.FieldsSeq(message[:min(len(message), 500)]) {
		if !strings.ContainsAny(field, "0123456789") && len(kept) < 12 {
			kept = append(kept, field)
		}
	}
	return strings.Join(kept, " ")
}

func (s *summarizer) finish(language string) Summary {
	summary := s.summary
	for message, t := range s.recognized {
		summary.Findings = append(summary.Findings, Finding{
			ID: message.ID, Severity: message.Severity, See: message.See, Occurrences: t.occurrences(),
			Title: message.Title[language], Meaning: message.Meaning[language], Check: message.Check[language],
		})
	}
	severities := []Severity{Problem, Check, Harmless}
	slices.SortFunc(summary.Findings, func(a, b Finding) int {
		worse := slices.Index(severities, a.Severity) - slices.Index(severities, b.Severity)
		return cmp.Or(worse, b.Count-a.Count, cmp.Compare(a.ID, b.ID))
	})

	var all []Occurrences
	for _, t := range s.unrecognized {
		all = append(all, t.occurrences())
	}
	slices.SortFunc(all, func(a, b Occurrences) int {
		worse := b.gravity() - a.gravity()
		return cmp.Or(worse, b.Count-a.Count, cmp.Compare(a.Example, b.Example), cmp.Compare(a.First, b.First))
	})
	summary.Unrecognized = all[:min(len(all), maxShownUnrecognized)]
	for _, omitted := range all[len(summary.Unrecognized):] {
		summary.MoreUnrecognized += omitted.Count
	}
	return summary
}

// tally accumulates the Occurrences of one kind of record.
type tally struct {
	Occurrences
	brokers, partitions nameSet
	exceptions          []string // their wordings
	moreExceptions      int      // the occurrences of any others
	brokerCues          []string
}

func newTally(first record, brokerCues []string, maxNames int) *tally {
	example := quote(first.lines[0][first.message:])
	return &tally{
		Occurrences: Occurrences{Level: strings.Clone(first.level), Example: example},
		brokers:     nameSet{limit: maxNames}, partitions: nameSet{limit: maxNames}, brokerCues: brokerCues,
	}
}

func (t *tally) add(rec record, text, lower string) {
	t.Count++
	for _, exception := range rec.lines[1:] {
		t.addException(exception)
	}
	if time := rec.time; time != "" {
		t.First, t.Last = min(cmp.Or(t.First, time), time), max(t.Last, time)
	}
	findNames(text, lower, t.brokerCues, parseBroker, t.brokers.add)
	findNames(text, lower, partitionCues, parsePartition, t.partitions.add)
	if len(text) >= maxLineBytes && len(t.partitions.names) > maxShownNames { // readLine may have cut the list
		t.partitions.overflowed = true
	}
}

// addException quotes an exception unless a similar one has been seen. One message can have many causes,
// and the first need not be the worst.
func (t *tally) addException(line string) {
	switch key := wording(line); {
	case slices.Contains(t.exceptions, key):
	case len(t.exceptions) == maxShownExceptions:
		t.moreExceptions++
	default:
		t.exceptions = append(t.exceptions, strings.Clone(key))
		t.Example += "\n" + quote(line)
	}
}

func (t *tally) occurrences() Occurrences {
	if t.moreExceptions > 0 {
		t.Example += "\n… +" + strconv.Itoa(t.moreExceptions)
	}
	t.Brokers, t.Partitions = t.brokers.list(), t.partitions.list()
	return t.Occurrences
}

// quote makes a line safe to display. It redacts before it shortens, since half a secret may not look
// like one.
func quote(line string) string {
	line = strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return ' '
	}, line[:min(len(line), 20*maxExampleRunes)])
	runes := []rune(redact.Text(strings.TrimLeft(line, `]:", `)))
	if len(runes) > maxExampleRunes {
		runes = append(runes[:maxExampleRunes], '…')
	}
	return string(runes)
}
