package narration

// This file puts stories into words. A problem has up to three parts:
//
//	Broker 2 crashed.                       the cause: the commands that are to blame
//	t-0 had no working leader for 18 s      the title: what happened, and how much or for how long
//	Kafka counts broker 2 as alive until…   the mechanism: how the commands did harm

import (
	"cmp"
	"slices"
	"strings"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka/events"
)

// problems returns the problems of an outcome, the worst first, except that those with one cause stay together.
func (n *Narrator) problems(incidents []incident.Incident) (problems []Problem) {
	var causes []string
	var effects [][]*story // of each cause
	for _, s := range stories(incidents) {
		cause := n.text.sentence(s.blamed())
		if i := slices.Index(causes, cause); i >= 0 && cause != "" {
			effects[i] = append(effects[i], s)
		} else {
			causes, effects = append(causes, cause), append(effects, []*story{s})
		}
	}
	given := map[string]bool{} // the mechanisms that this outcome has explained
	for i, cause := range causes {
		for _, s := range effects[i] {
			problem, text := n.problem(s), n.details(s, given)
			if len(effects[i]) > 1 {
				problem.Cause = cause
			} else {
				text = append(list{cause}, text...)
			}
			problem.Text = strings.Join(n.text.paragraph(slices.DeleteFunc(text, isEmpty)), "")
			problem.HasMore = n.text.hasUntoldLinks(s, problem.Text)
			problems = append(problems, problem)
		}
	}
	return problems
}

func isEmpty(text string) bool { return text == "" }

// problem returns the problem for a story, without its cause and text.
func (n *Narrator) problem(s *story) Problem {
	problem := Problem{Severity: pick(s.IsCritical(), "critical", pick(s.Continuing, "warning", "ended"))}
	if count, isAboutRecords := n.countRecords(s); isAboutRecords {
		problem.Title = n.text.recordsTitle(s, count)
	} else {
		problem.Title = n.text.title(s)
	}
	for _, link := range s.Cause {
		if text := n.text.link(link); text != "" {
			problem.Why = append(problem.Why, Link{Text: text, Event: link.Event})
		}
		if link.Reason == incident.KnownBug {
			problem.Bug = cmp.Or(problem.Bug, link.Name)
		}
	}
	return problem
}

// details returns the sentences that follow a problem's cause: any cause that is no command, the mechanism,
// and what it meant for producers. Some may be empty.
func (n *Narrator) details(s *story, given map[string]bool) (text []string) {
	add := func(sentence string) {
		if !slices.Contains(text, sentence) {
			text = append(text, sentence)
		}
	}
	for _, link := range s.Cause {
		// Moving leadership back to the preferred replica is the one thing that Kafka does unasked, so the commands
		// alone would not explain it.
		isCause := link.IsRoot() && link.Reason != incident.Command || link.Reason == incident.Rebalanced
		if isCause && link.Reason != s.Decisive.Reason {
			add(n.text.link(link, s.brokersLike(link)...))
		}
	}
	add(n.mechanism(s, given))
	for _, link := range s.others {
		if link.Reason != incident.Command {
			add(n.text.link(link))
		}
	}
	return append(text, n.effectsOnRecords(s)...)
}

// mechanism returns the sentence for a story's decisive link, or "" if the reader does not need it.
func (n *Narrator) mechanism(s *story, given map[string]bool) string {
	sentence := n.text.link(s.Decisive)
	// A story can cover several brokers. They share the mechanism, unless each has missed a config in its own way.
	if s.Decisive.Broker == s.Broker && s.Kind != incident.MissedConfig {
		sentence = n.text.link(s.Decisive, s.brokers...)
	}
	// A problem keeps its mechanism for as long as it continues. Its end does not repeat it, and neither does a
	// second problem in the same outcome. Without a cause, the mechanism is all there is to say.
	isOver := !s.Continuing && !s.IsCritical()
	isRepeat := given[sentence] || isOver && n.reported.continuing[s.ID] == s.Decisive.Reason
	given[sentence] = true
	if len(s.blamed()) > 0 && (isObvious(s.Decisive) || isRepeat && !s.Decisive.IsRoot()) {
		return ""
	}
	return sentence
}

// isObvious reports whether a link adds nothing to a problem's title and cause. A replica that is offline, for
// one, is out of the ISR as a matter of course.
func isObvious(link incident.Link) bool {
	return link.Reason == incident.Command || link.Reason == incident.LeftISR
}

// hasUntoldLinks reports whether a story's chain has more to say than its cause and its text.
func (p phrases) hasUntoldLinks(s *story, text string) bool {
	return len(s.blamed()) > maxClauses || slices.ContainsFunc(s.Cause, func(link incident.Link) bool {
		return !isObvious(link) && !strings.Contains(text, p.link(link)) &&
			!strings.Contains(text, p.link(link, s.brokersLike(link)...))
	})
}

// title returns the title of a story that does not count records.
func (p phrases) title(s *story) string {
	key, count, request := "problem."+string(s.Kind), len(s.subjects), ""
	switch s.Kind {
	case incident.Outage:
		key += pick(s.Spared != "", ".spared", "")
	case incident.StalledWrites:
		key = stallKey(s)
	case incident.MissedConfig, incident.StaleLeader, incident.RejectedController:
		count = len(s.brokers)
	case incident.Malfunction:
		if s.Subject != "" {
			violation := p.format(pick(p.has("violated."+s.Subject), "violated."+s.Subject, "violated.other"))
			return p.format("problem.violation", "violation", violation, "name", clip(s.Subject))
		}
	case incident.RefusedRequest:
		isCode := s.Error != "" && strings.ToUpper(s.Error) == s.Error
		key += pick(isCode && s.Decisive.Name != s.Error, ".error", "") // unless the mechanism names the code
		request = p.refusedRequest(s)
	}
	names := pick(slices.Equal(s.subjects, list{"*"}), p.format("list.allPartitions"), p.list(s.subjects))
	return capitalize(p.format(p.inTense(key, s), "count", count, "names", names, "brokers", p.brokers(s.brokers),
		"duration", p.catalog.Duration(s.DurationMS()), "error", clip(s.Error), "from", p.source(s.Producer),
		"request", request))
}

// inTense returns the variant of a title's template for a story that continues or has just begun, if it has one.
func (p phrases) inTense(key string, s *story) string {
	switch {
	case s.Continuing && s.DurationMS() < 1000 && p.has(key+".new"):
		return key + ".new"
	case s.Continuing && p.has(key+".now"):
		return key + ".now"
	}
	return key
}

// refusedRequest names the request that a story is about, which is the last among its commands.
func (p phrases) refusedRequest(s *story) string {
	for _, link := range slices.Backward(s.Cause.Commands()) {
		if e, ok := link.Command.Data.(events.SendAdminRequest); ok {
			return p.format("problem.request.named", "api", e.API)
		}
	}
	return p.format("problem.request")
}
