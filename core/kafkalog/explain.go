package kafkalog

// This file summarizes logs in one pass and in bounded memory.

import (
	"cmp"
	"errors"
	"io"
	"maps"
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
	// HasMessages is set if any line has a log level or an exception, or is a known message. Otherwise, the
	// input is probably not a log.
	HasMessages bool `json:"-" ts:"-"`
	// Uneventful is set if the logs have known messages, and nothing that needs attention.
	Uneventful bool `json:"uneventful,omitempty"`
	// Findings has the known messages that occur, worst and then most frequent first.
	Findings []Finding `json:"findings,omitempty"`
	// Unrecognized has the other warnings and errors, grouped by their wording, worst and then most
	// frequent first. The fatal ones rank above all findings except data loss. MoreUnrecognized counts the
	// records that do not fit in that list.
	Unrecognized     []Occurrences `json:"unrecognized,omitempty"`
	MoreUnrecognized int           `json:"moreUnrecognized,omitempty"`
	// Warnings counts the records at level WARN or above, and RecognizedWarnings those among Findings.
	// A line and its stack trace are one record.
	Warnings           int `json:"warnings"`
	RecognizedWarnings int `json:"recognizedWarnings"`
}

// Finding is a [Message] in one language, with its occurrences.
type Finding struct {
	ID string `json:"id"`
	// Severity is that of the message in these logs, which can differ from that of a single line.
	Severity Severity `json:"severity"`
	// Loop is set if repetition has raised the severity.
	Loop *Loop `json:"loop,omitempty"`
	// Brief is set if one line about the finding is enough, because others matter more.
	Brief   bool     `json:"brief,omitempty"`
	Title   string   `json:"title"`
	Meaning string   `json:"meaning"`
	Check   string   `json:"check"`
	See     []string `json:"see"`
	Occurrences
}

// Loop is the longest stretch in which a message kept repeating about the same subject.
type Loop struct {
	Count int    `json:"count"`
	First string `json:"first,omitempty"`
	Last  string `json:"last,omitempty"`
}

// Occurrences describes the records of one kind.
type Occurrences struct {
	// Count is the number of records, except that those of one failed start count once.
	Count int `json:"count"`
	// Fatal is set if a record shows that a process or a thread ended, has a JVM error such as
	// OutOfMemoryError, or has run out of files or disk space. The example is then such a record, unless it is
	// one about data loss.
	Fatal bool `json:"fatal,omitempty"`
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

// gravity is higher for worse records. An exception without a level counts as an error.
func (o Occurrences) gravity() int {
	switch {
	case o.Fatal && strings.Contains(o.Example, outOfMemory): // it causes the other kinds
		return 3
	case o.Fatal:
		return 2
	case o.Level != "WARN":
		return 1
	}
	return 0
}

const (
	maxExplained           = 3 // findings that are not brief, besides those about data loss
	maxShownUnrecognized   = 15
	maxCountedUnrecognized = 200 // kinds for each level, so that warnings cannot crowd out errors
	maxShownExceptions     = 8
	maxExampleRunes        = 300
)

// Explain reads logs, or a single line, and explains them in a language, "en" or "zh". It accepts any
// bytes. If reading fails, it returns the errors with the summary of everything that it could read.
func (r *Reference) Explain(language string, logs ...io.Reader) (Summary, error) {
	s := summarizer{
		reference: r, recognized: map[string]*evidence{}, unrecognized: map[string]*tally{}, kinds: map[string]int{},
		failedStarts: map[string]*evidence{},
	}
	var problems []error
	for i, log := range logs {
		s.log, s.startup = i, newStartup()
		lines, err := readRecords(log, s.add)
		s.startup.end()
		s.summary.Lines += lines
		problems = append(problems, err)
	}
	return s.finish(language), errors.Join(problems...)
}

type summarizer struct {
	reference    *Reference
	summary      Summary
	log          int                  // the index of the log that is being read
	startup      startup              // of that log
	recognized   map[string]*evidence // by ID
	failedStarts map[string]*evidence // the records of startupFailed again, by the ID of their cause
	recentStarts []*failedStart       // oldest first
	unrecognized map[string]*tally    // by level and wording
	kinds        map[string]int       // the size of unrecognized, by level, with all fatal records as FATAL
}

func (s *summarizer) add(rec record) {
	text := strings.Join(rec.lines, "\n")
	lower := lowercase(text)
	match := s.reference.recognize(rec.level, lower)
	message := match.message
	warns, hasJVMError := rec.warns(), rec.hasJVMError(text)
	if hasJVMError && (message == nil || message.Severity.rank() > Problem.rank()) {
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
	s.startup.began = cmp.Or(s.startup.began, rec.time)
	if rec.level != "" || warns || message != nil {
		s.summary.HasMessages = true
	}
	if warns {
		s.summary.Warnings++
	}
	isFatal := hasJVMError || rec.isExhausted(text) || rec.reportsExit()
	switch {
	case message != nil:
		if warns {
			s.summary.RecognizedWarnings++
		}
		e := s.recognized[message.ID]
		if e == nil {
			e = newEvidence(message, rec)
			s.recognized[message.ID] = e
		}
		start := s.failedStartOf(rec, lower)
		e.noteWording(rec, match.severity, isFatal)
		names := e.add(rec, text, lower)
		if start.count(e) {
			e.trackLoop(s.log, rec, names)
			s.startup.add(e, rec, names)
		}
		if message.ID == startupFailed {
			cause := s.causeOfFailedStart(start, rec, text)
			cause.noteWording(rec, match.severity, isFatal)
			cause.add(rec, text, lower)
			start.count(cause)
		}
	case warns:
		level := rec.level
		if isFatal {
			level = "FATAL"
		}
		key := level + wording(rec.lines[0][rec.message:])
		if len(rec.lines) > 1 {
			key += leadingName(rec.lines[1]) // the exception's class
		}
		if s.unrecognized[key] == nil {
			if s.kinds[level] == maxCountedUnrecognized {
				s.summary.MoreUnrecognized++
				return
			}
			s.kinds[level]++
			s.unrecognized[key] = newTally(rec, brokerCues, maxCountedNames/100)
			s.unrecognized[key].Fatal = isFatal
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
	// A whole log has a line of its own for each refused registration. An excerpt may have only the failed start.
	if s.recognized[registrationExists] == nil && s.failedStarts[registrationExists] != nil {
		delete(s.recognized, startupFailed)
		maps.Copy(s.recognized, s.failedStarts)
	}
	summary := s.summary
	for id, e := range s.recognized {
		if !e.Fatal && e.isPartOf(s.recognized) {
			continue
		}
		severity, loop := e.weigh(s.recognized)
		summary.Findings = append(summary.Findings, Finding{
			ID: id, Severity: severity, Loop: loop, See: e.message.See, Occurrences: e.occurrences(),
			Title: e.message.Title[language], Meaning: e.message.Meaning[language], Check: e.message.Check[language],
		})
	}
	// A message that is this severe only by repetition or by its context is usually a symptom of the others,
	// so it comes after them. A fatal error is often their cause, so it comes before them.
	rank := func(f Finding) int {
		switch {
		case f.Severity == Problem && f.Fatal:
			return 3*f.Severity.rank() - 1
		case f.Severity == Problem && f.Loop != nil, f.Severity == Loss && s.recognized[f.ID].message.FollowsLoss:
			return 3*f.Severity.rank() + 1
		}
		return 3 * f.Severity.rank()
	}
	slices.SortFunc(summary.Findings, func(a, b Finding) int {
		return cmp.Or(rank(a)-rank(b), b.Count-a.Count, cmp.Compare(a.ID, b.ID))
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
	summary.Uneventful = len(summary.Findings) > 0 && summary.Findings[0].Severity == Harmless && len(all) == 0
	summary.abridge()
	return summary
}

// abridge marks the findings that take one line. Data loss never does, and does not count against the others.
func (s *Summary) abridge() {
	// The explanation of an empty directory is about losing data. Its title says when it is harmless.
	isNew := slices.ContainsFunc(s.Findings, func(f Finding) bool { return f.ID == emptyLogDir })
	if s.Uneventful && len(s.Findings) <= maxExplained && !isNew {
		return // these messages are what the user asks about
	}
	explained := 0
	for i, f := range s.Findings {
		if f.Severity != Loss {
			explained++
			s.Findings[i].Brief = explained > maxExplained || f.Severity == Harmless
		}
	}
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

// add counts a record, and returns the brokers and partitions that it names.
func (t *tally) add(rec record, text, lower string) (names []string) {
	t.Count++
	for _, exception := range rec.lines[1:] {
		t.addException(exception)
	}
	if time := rec.time; time != "" {
		t.First, t.Last = min(cmp.Or(t.First, time), time), max(t.Last, time)
	}
	brokers := findNames(text, lower, t.brokerCues, parseBroker)
	partitions := findNames(text, lower, partitionCues, parsePartition)
	t.brokers.add(brokers)
	t.partitions.add(partitions)
	if len(text) >= maxLineBytes && len(t.partitions.names) > maxShownNames { // readLine may have cut the list
		t.partitions.overflowed = true
	}
	return append(brokers, partitions...)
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
