package narration

// This file puts incidents into words. A problem's title has the facts. Its text names the commands that
// are to blame, and then the decisive link, which says how they did harm.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

// maxClauses limits the commands that a problem's text names. Its chain has all of them.
const maxClauses = 4

// story holds the incidents that one problem tells of.
type story struct {
	incident.Incident // the worst of them, with the causes and the records of all
	subjects, brokers []string
	others            []incident.Link     // the decisive links of the other incidents, if they differ
	waits             []incident.Incident // the stalls of producers that it has caused
}

// problems returns the problems of an outcome. The incidents are in order, the worst first.
// told holds the decisive reasons that the previous outcome gave, by incident.
func (p phrases) problems(incidents []incident.Incident, told map[int]incident.Reason) (problems []Problem) {
	said := map[string]bool{}
	for _, s := range stories(incidents) {
		decisive := p.link(s.Decisive)
		if s.Decisive.Broker == s.Broker && len(s.brokers) > 1 && s.Kind != incident.MissedConfig {
			decisive = p.link(s.Decisive, s.brokers...)
		}
		// A replica that is offline is out of the ISR as a matter of course.
		isPlain := s.Decisive.Reason == incident.Command || s.Decisive.Reason == incident.LeftISR
		isKnown := said[decisive] || told[s.ID] == s.Decisive.Reason && !s.IsCritical()
		if said[decisive] = true; len(s.blamed()) > 0 && (isPlain || isKnown && !s.Decisive.IsRoot()) {
			decisive = ""
		}
		problem := Problem{Severity: "ended", Title: p.title(s), Text: p.explanation(s, decisive)}
		switch {
		case s.IsCritical():
			problem.Severity = "critical"
		case s.Continuing:
			problem.Severity = "warning"
		}
		for _, link := range s.Cause {
			if text := p.link(link); text != "" {
				problem.Why = append(problem.Why, Link{Text: text, Event: link.Event})
			}
			if link.Reason == incident.KnownBug && problem.Bug == "" {
				problem.Bug = link.Name
			}
		}
		problems = append(problems, problem)
	}
	return problems
}

// stories groups the incidents that differ only in their subjects, and leaves out what another implies.
func stories(incidents []incident.Incident) (all []*story) {
	var waits []incident.Incident
	isOffline, hasHarm := map[string]bool{}, map[string]bool{} // by partition
	for _, i := range incidents {
		isOffline[i.Subject] = isOffline[i.Subject] || i.Continuing &&
			(i.Kind == incident.Outage || i.Kind == incident.RejectedWrites)
		hasHarm[i.Subject] = hasHarm[i.Subject] || i.Kind != incident.ReducedRedundancy
	}
	byPlot := map[string]*story{}
	add := func(i incident.Incident) {
		s := byPlot[plot(i)]
		if s == nil {
			s = &story{Incident: i}
			byPlot[plot(i)], all = s, append(all, s)
		} else {
			if s.Cause = s.Cause.Merge(i.Cause); i.Decisive.Reason != s.Decisive.Reason {
				s.others = append(s.others, i.Decisive)
			}
			s.Continuing = s.Continuing || i.Continuing
			s.Records, s.Undone, s.Stored = s.Records+i.Records, s.Undone+i.Undone, s.Stored+i.Stored
		}
		s.subjects, s.brokers = append(s.subjects, i.Subject), append(s.brokers, i.Broker)
	}
	for _, i := range incidents {
		switch {
		case i.Kind == incident.ReducedRedundancy && (isOffline[i.Subject] || !i.Continuing && hasHarm[i.Subject]):
		case i.Kind == incident.Duplicates && i.Records == 0:
		case i.Kind == incident.Malfunction && i.Subject == "" && isBlamedElsewhere(i, incidents):
		case i.Kind == incident.StalledWrites && i.Producer != "":
			waits = append(waits, i)
		default:
			add(i)
		}
	}
	for _, wait := range waits {
		hasFailed := func(s *story) bool { return s.Kind == incident.FailedWrites && s.Producer == wait.Producer }
		if slices.ContainsFunc(all, hasFailed) { // the two counts would overlap
			wait.Records = 0
		}
		if i := slices.IndexFunc(all, func(s *story) bool { return s.accountsFor(wait) }); i >= 0 {
			all[i].waits = append(all[i].waits, wait)
		} else {
			add(wait)
		}
	}
	for _, s := range all {
		s.subjects, s.brokers = sortNames(s.subjects), sortNames(s.brokers)
	}
	all = mergeBrokers(all)
	slices.SortStableFunc(all, func(a, b *story) int { return incident.Compare(a.Incident, b.Incident) })
	return all
}

// mergeBrokers joins the stories in which different brokers have the same lasting trouble with the same
// partitions, whatever the cause of each.
func mergeBrokers(all []*story) (merged []*story) {
	first := map[string]*story{}
	for _, s := range all {
		key := fmt.Sprint(s.Kind, s.Continuing, s.subjects)
		isAboutBroker := s.Kind == incident.ReducedRedundancy || s.Kind == incident.StaleLeader && s.Continuing
		if other := first[key]; other != nil && isAboutBroker && other.Decisive.Reason == s.Decisive.Reason {
			other.Cause, other.brokers = other.Cause.Merge(s.Cause), sortNames(append(other.brokers, s.brokers...))
		} else {
			first[key], merged = s, append(merged, s)
		}
	}
	return merged
}

// plot is equal for the incidents that one problem can tell of, without saying anything false about any.
func plot(i incident.Incident) string {
	key, cause := i.Key, fmt.Sprint(i.Decisive.Reason, i.Decisive.Name)
	for _, link := range i.Cause.Commands() {
		cause += fmt.Sprint(" ", link.Event)
	}
	seconds := (i.DurationMS() + 500) / 1000
	switch i.Kind {
	case incident.LostRecords: // the reader wants one total
		key.Broker = ""
		return fmt.Sprint(key, i.Records == 0)
	case incident.Duplicates, incident.FailedWrites:
		return fmt.Sprint(key, cause)
	case incident.Malfunction:
		return fmt.Sprint(key)
	case incident.ReducedRedundancy:
		key.Subject, seconds = "", 0
	case incident.MissedConfig:
		key.Broker, seconds = "", 0
	case incident.StaleLeader, incident.StalledWrites, incident.Outage, incident.RejectedWrites,
		incident.BlockedDeletion, incident.BlockedReassignment, incident.RefusedRequest:
		key.Subject, cause = "", fmt.Sprint(cause, i.Decisive.Broker, i.Decisive.Peers, i.Decisive.Value)
	}
	return fmt.Sprint(key, cause, i.Continuing, seconds)
}

// isBlamedElsewhere reports whether another incident already names the bug that has struck.
func isBlamedElsewhere(bug incident.Incident, incidents []incident.Incident) bool {
	return slices.ContainsFunc(incidents, func(other incident.Incident) bool {
		return (other.Kind != incident.Malfunction || other.Subject != "") &&
			slices.ContainsFunc(other.Cause, func(l incident.Link) bool {
				return l.Reason == incident.KnownBug && l.Name == bug.Error
			})
	})
}

// accountsFor reports whether a producer has waited for nothing but the interruption that a story tells of.
func (s *story) accountsFor(wait incident.Incident) bool {
	const slackMS = 5000 // for the producer to find the leader and send its backlog
	isInterruption := s.Kind == incident.Outage || s.Kind == incident.RejectedWrites || s.Kind == incident.StalledWrites
	endsAlike := s.Continuing == wait.Continuing || s.Continuing && wait.Records == 0 // its records have failed
	return isInterruption && s.Producer == "" && slices.Contains(s.subjects, wait.Subject) &&
		endsAlike && s.Start.TimeMS-slackMS <= wait.Start.TimeMS &&
		wait.Start.TimeMS <= s.End.TimeMS && wait.End.TimeMS <= s.End.TimeMS+slackMS
}

func (p phrases) title(s *story) string {
	key, count := "problem."+string(s.Kind), int64(len(s.subjects))
	request := p.format("problem.request")
	switch s.Kind {
	case incident.LostRecords:
		key = pick(s.Records == 0, "problem.restored", pick(s.Acks == kafka.AcksNone, key+".sent", key))
		count = cmp.Or(s.Records, s.Undone)
	case incident.Duplicates, incident.FailedWrites:
		count = s.Records
	case incident.StalledWrites:
		if s.Producer != "" {
			key = pick(s.Acks == kafka.AcksNone, "problem.unread", "problem.stalled-producer")
		}
	case incident.MissedConfig, incident.StaleLeader:
		count = int64(len(s.brokers))
	case incident.Malfunction:
		if s.Subject != "" {
			violation := p.format(pick(p.has("violated."+s.Subject), "violated."+s.Subject, "violated.other"))
			return p.format("problem.violation", "violation", violation, "name", clip(s.Subject))
		}
	case incident.RefusedRequest:
		isCode := s.Error != "" && strings.ToUpper(s.Error) == s.Error
		key = pick(isCode && s.Decisive.Name != s.Error, key+".error", key) // or else the text gives it
		for _, link := range s.Cause.Commands() {                           // the last is the one that was refused
			if e, ok := link.Command.Data.(events.SendAdminRequest); ok {
				request = p.format("problem.request.named", "api", e.API)
			}
		}
		if slices.Equal(s.subjects, list{"*"}) {
			s.subjects = list{p.format("list.allPartitions")}
		}
	}
	switch {
	case s.Continuing && s.DurationMS() < 1000 && p.has(key+".new"):
		key += ".new"
	case s.Continuing && p.has(key+".now"):
		key += ".now"
	}
	return capitalize(p.format(key, "count", count, "names", p.list(s.subjects), "brokers", p.brokers(s.brokers),
		"duration", p.catalog.Duration(s.DurationMS()), "error", clip(s.Error), "from", p.source(s.Incident),
		"request", request))
}

// source names the producer of an incident's records, as in " from producer app". Single writes have none.
func (p phrases) source(i incident.Incident) string {
	if !isSteady(i.Producer) {
		return ""
	}
	return p.format("problem.from", "producer", clip(i.Producer))
}

func (p phrases) brokers(ids []string) string { return p.about("list.brokers", ids) }

// explanation returns the text of a problem, given the sentence for its decisive link.
func (p phrases) explanation(s *story, decisive string) string {
	var text []string
	if blamed := s.blamed(); len(blamed) > 0 {
		text = list{p.sentence(blamed)}
	}
	for _, link := range s.Cause {
		// A rebalance is the one thing that Kafka does unasked, so the commands alone would not explain it.
		isCause := link.IsRoot() && link.Reason != incident.Command || link.Reason == incident.Rebalanced
		if isCause && link.Reason != s.Decisive.Reason {
			if sentence := p.link(link, s.brokersLike(link)...); !slices.Contains(text, sentence) {
				text = append(text, sentence)
			}
		}
	}
	if decisive != "" {
		text = append(text, decisive)
	}
	for _, link := range s.others {
		if sentence := p.link(link); link.Reason != incident.Command && !slices.Contains(text, sentence) {
			text = append(text, sentence)
		}
	}
	if s.Kind == incident.FailedWrites {
		key := "problem.stored" + pick(s.Stored == 0, ".none", pick(s.Stored == s.Records, ".all", ""))
		text = append(text, p.format(key, "count", cmp.Or(s.Stored, s.Records)))
	}
	for _, wait := range s.waits {
		if wait.Records > 0 {
			text = append(text, p.format(pick(wait.Continuing, "problem.wait.now", "problem.wait"),
				"count", wait.Records, "from", p.source(wait)))
		}
	}
	text = slices.DeleteFunc(text, func(sentence string) bool { return sentence == "" })
	return strings.Join(p.paragraph(slices.Compact(text)), "")
}

// brokersLike returns the brokers of which a story's chain says the same as a link.
func (s *story) brokersLike(link incident.Link) (brokers []string) {
	for _, other := range s.Cause {
		if other.Reason == link.Reason && other.Name == link.Name {
			brokers = append(brokers, other.Broker)
		}
	}
	return sortNames(brokers)
}

// blamed returns the commands that a story's text names.
func (s *story) blamed() incident.Cause { return slices.DeleteFunc(s.Cause.Commands(), s.isOwnRequest) }

// isOwnRequest reports whether a link is the request whose fate a story tells, which goes without saying.
func (s *story) isOwnRequest(link incident.Link) bool {
	switch e := link.Command.Data.(type) {
	case events.StopBroker:
		return s.Kind == incident.BlockedShutdown && e.Broker.String() == s.Broker
	case events.SendAdminRequest, events.RunTool, events.SendZkRequest, events.UseClient:
		isRequest := slices.Contains([]incident.Kind{
			incident.RefusedRequest, incident.BlockedDeletion, incident.BlockedReassignment, incident.MissedConfig,
		}, s.Kind)
		if sent, ok := e.(events.SendAdminRequest); ok && s.Kind == incident.BlockedRequest {
			return sent.API == s.Subject
		}
		isBypass := s.Decisive.Reason == incident.Unannounced || s.Decisive.Reason == incident.Command
		subject := link.Command.Entity
		return isRequest && !isBypass && (slices.Contains(s.subjects, subject) || s.Kind == incident.RefusedRequest &&
			(subject == "*" || len(s.Cause.Commands()) == 1))
	}
	return false
}

// sentence says what some commands did. Those that did the same to several brokers share a clause.
func (p phrases) sentence(commands incident.Cause) string {
	var clauses, kinds []string
	brokers := map[string][]string{} // by the clause without them
	for _, link := range commands {
		kind := p.clause(link, nil)
		brokers[kind], kinds = append(brokers[kind], targetOf(link.Command)), append(kinds, kind)
	}
	for i, link := range commands {
		if slices.Index(kinds, kinds[i]) == i {
			clauses = append(clauses, p.clause(link, sortNames(brokers[kinds[i]])))
		}
	}
	clauses = clauses[max(0, len(clauses)-maxClauses):]
	text, last := clauses[0], len(clauses)-1
	if last > 0 {
		text = p.format(pick(last == 1, "cause.two", "cause.many"), "last", clauses[last],
			"first", strings.Join(clauses[:last], p.format("cause.separator")))
	}
	return capitalize(p.format("cause.sentence", "text", text))
}

// paragraph joins sentences. Without any, it returns no paragraph.
func (p phrases) paragraph(sentences []string) []string {
	if len(sentences) == 0 {
		return list{}
	}
	text := sentences[0]
	for _, next := range sentences[1:] {
		text = p.format("list.sentences", "first", text, "next", next)
	}
	return list{text}
}

// targetOf returns the broker that a command acts on or, for a link, its other end.
func targetOf(command *trace.Event) (broker string) {
	for _, arg := range events.Args(command.Data) {
		if arg.Name == "broker" || arg.Name == "peer" {
			broker = word(arg.Value)
		}
	}
	return broker
}

// clause says what a command did to some brokers, as in "broker 2 crashed".
func (p phrases) clause(link incident.Link, brokers []string) string {
	key := "command." + link.Name
	if e, ok := link.Command.Data.(events.SendAdminRequest); ok && p.has(key+"."+e.API) {
		key += "." + e.API
	}
	if e, ok := link.Command.Data.(events.Produce); ok && e.Broker == kafka.NoLeader {
		key += ".leaderless"
	}
	args := append(p.arguments(link.Command, nil), "name", link.Name)
	return p.about(pick(p.has(key), key, "command.other"), brokers, args...)
}

// link returns the sentence for one link of a chain, or "" if it holds no fact. The sentence is about the
// link's broker, unless others are given.
func (p phrases) link(link incident.Link, brokers ...string) string {
	if len(brokers) == 0 {
		brokers = list{link.Broker}
	}
	args := []any{
		"count", len(link.Peers), "broker", link.Broker, "peers", p.brokers(link.Peers), "name", clip(link.Name),
		"brokers", p.brokers(brokers), "value", link.Value, "duration", p.catalog.Duration(link.Value),
	}
	switch link.Reason {
	case "":
		return ""
	case incident.Command:
		return p.sentence(incident.Cause{link})
	case incident.Error: // the sentence has its own period
		return p.format(pick(link.Broker == "", "cause.error", "cause.error.broker"),
			"broker", link.Broker, "name", clip(strings.TrimSuffix(link.Name, ".")))
	case incident.InitialState, incident.CannotTell:
		if key := "cause." + string(link.Reason) + "." + link.Name; p.has(key) {
			return capitalize(p.format(key, args...))
		}
		if link.Reason == incident.CannotTell {
			return ""
		}
	case incident.KnownBug:
		args = append(args, "bug", p.format("bug."+link.Name), "title", p.format("bug."+link.Name+".entry"))
	}
	return capitalize(p.format("cause."+string(link.Reason), args...))
}

// capitalize makes a capital of the first letter of a text that starts with an ordinary word, as opposed
// to a name such as orders-0.
func capitalize(text string) string {
	word, _, _ := strings.Cut(text, " ")
	if word == "" || strings.ContainsFunc(word, func(r rune) bool { return r < 'a' || r > 'z' }) {
		return text
	}
	return strings.ToUpper(text[:1]) + text[1:]
}
