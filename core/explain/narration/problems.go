package narration

// This file puts stories into words. A problem has up to three parts:
//
//	Broker 2 crashed.                       the cause: the commands that are to blame
//	t-0 had no working leader for 18 s      the title: what happened, and how much or for how long
//	Kafka counts broker 2 as alive until…   the mechanism: how the commands did harm
//
// The cause and the mechanism are a selection from the story's chain of causes, all of which is under "Why?".
// The selection is made among statements, which are compared by their gist, and is translated last.

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka/events"
	"controllerscope/core/trace/view"
)

// problems returns the problems of an outcome, the worst first, except that those with one cause stay together.
func (n *Narrator) problems(incidents []incident.Incident) (problems []Problem) {
	explained := map[gist]bool{} // the mechanisms of the problems so far
	for _, effects := range n.text.groupByCause(stories(incidents)) {
		for _, s := range effects {
			mechanism := n.text.gistOf(mechanismOf(s))
			told := n.text.selectStatements(s, n.needsMechanism(s, explained[mechanism]))
			explained[mechanism] = true
			problems = append(problems, n.problem(s, told, len(effects) > 1))
		}
	}
	return problems
}

// groupByCause gathers the stories whose causes say the same. A story that blames no command stays alone.
func (p phrases) groupByCause(all []*story) (groups [][]*story) {
	var causes []gist // of each group
	for _, s := range all {
		var cause gist
		for _, clause := range p.clauses(s.blamed()) {
			cause += p.gistOf(clause)
		}
		if i := slices.Index(causes, cause); i >= 0 && cause != "" {
			groups[i] = append(groups[i], s)
		} else {
			causes, groups = append(causes, cause), append(groups, []*story{s})
		}
	}
	return groups
}

// problem words a story. Its text consists of the cause, unless other problems share that, the told statements,
// and what the story has meant for producers.
func (n *Narrator) problem(s *story, told []statement, sharesCause bool) Problem {
	p := n.text
	problem := Problem{
		Severity: pick(s.isCritical(), "critical", pick(s.Continuing, "warning", "ended")),
		HasMore:  p.hasUntoldLinks(s, told),
	}
	if count, isAboutRecords := n.countRecords(s); isAboutRecords {
		problem.Title = p.recordsTitle(s, count)
	} else {
		problem.Title = p.title(s)
	}

	var text []string
	blamed := s.blamed()
	if sharesCause {
		problem.Cause = p.sentence(blamed)
	} else if len(blamed) > 0 {
		text = append(text, p.sentence(blamed))
	}
	for _, statement := range told {
		text = append(text, p.sayIn(s, statement))
	}
	if onset := n.untoldOnset(s); len(onset) > 0 {
		text = append(text, p.format("problem.onset."+string(s.Kind), "text", p.conjunction(onset)))
	}
	problem.Text = strings.Join(p.paragraph(append(text, n.effectsOnRecords(s)...)), "")

	for _, link := range s.Cause {
		if p.holdsFact(link) {
			why := Link{Text: p.say(s.inTense(alone(link))), Event: link.Event}
			// A command can happen twice. Other links may differ only in what their sentence leaves out.
			isRepeat := slices.ContainsFunc(problem.Why, func(earlier Link) bool { return earlier.Text == why.Text })
			if link.Reason == incident.Command || !isRepeat {
				problem.Why = append(problem.Why, why)
			}
		}
		if link.Reason == incident.KnownBug {
			problem.Bug = cmp.Or(problem.Bug, link.Name)
		}
	}
	return problem
}

// sayIn returns the sentence for one of a story's statements. The timeout that made a producer give up stands for
// all of them, because the title counts all of its failed writes.
func (p phrases) sayIn(s *story, told statement) string {
	var timeouts []string
	for _, link := range s.Cause {
		if link.Reason == incident.GaveUp {
			timeouts = append(timeouts, link.Name)
		}
	}
	if told.Reason == incident.GaveUp && len(timeouts) > 1 {
		return p.format("cause.gave-up.several", "names", p.codeList(timeouts))
	}
	// What has shrunk the ISR may be over, so that the cause names only what keeps a replica out.
	hasLapsedCause := len(s.Cause.Current().Commands()) < len(s.Cause.Commands())
	if told.Reason == incident.BelowMinISR && hasLapsedCause {
		return p.format("cause.below-min-isr.kept", "value", told.Value)
	}
	return p.say(s.inTense(told))
}

// untoldOnset returns the commands that began a stall or an outage, if its cause names only others. Its title gives
// its whole length, which those would not explain.
func (n *Narrator) untoldOnset(s *story) incident.Cause {
	p := n.text
	if s.Kind != incident.StalledWrites && s.Kind != incident.Outage {
		return nil
	}
	told := p.clauses(s.blamed())
	// A new partition has no leader for a moment. If a fault comes in that moment, the outage is that fault's.
	isPrompt := len(told) > 0 && told[0].TimeMS-s.Start.TimeMS < view.StallMS
	precedesPartition := func(link incident.Link) bool { return !n.history.At(s.Subject, link.Command.Index).Exists }
	return slices.DeleteFunc(slices.Clone(s.Onset), func(link incident.Link) bool {
		if isPrompt && precedesPartition(link) {
			return true
		}
		hasLasted := slices.ContainsFunc(s.Cause, func(l incident.Link) bool { return l.Command == link.Command })
		return !hasLasted || slices.ContainsFunc(told, func(clause statement) bool {
			return p.gistOf(statement{Link: clause.Link}) == p.gistOf(statement{Link: link}) &&
				slices.Contains(clause.brokers, targetOf(link.Command))
		})
	})
}

// selectStatements returns what a problem's text says after its cause: the causes that are not commands, the
// mechanism if it is needed, and the mechanisms of the story's other incidents. It says nothing twice.
func (p phrases) selectStatements(s *story, withMechanism bool) (told []statement) {
	tell := func(next statement) {
		if p.holdsFact(next.Link) && !p.isAmong(next, told) {
			told = append(told, next)
		}
	}
	for _, link := range s.Cause.Current() {
		// Moving leadership back to the preferred replica is the one thing that Kafka does unasked, so the commands
		// alone would not explain it. Nor would they explain why a broker that is running again does no work.
		isCause := link.IsRoot() && link.Reason != incident.Command ||
			link.Reason == incident.Rebalanced || link.Reason == incident.Unnoticed
		if isCause && link.Reason != s.Decisive.Reason {
			tell(statement{link, s.brokersLike(link)})
		}
	}
	if withMechanism {
		tell(mechanismOf(s))
	}
	for _, link := range s.others {
		if link.Reason != incident.Command {
			tell(alone(link))
		}
	}
	return told
}

// mechanismOf returns the statement for a story's decisive link.
func mechanismOf(s *story) statement {
	// A story can cover several brokers. They share the mechanism, unless each has missed a config in its own way.
	if s.Decisive.Broker == s.Broker && s.Kind != incident.MissedConfig {
		return statement{s.Decisive, s.brokers}
	}
	return alone(s.Decisive)
}

// needsMechanism reports whether the reader needs a story's mechanism, which an earlier problem in the same
// outcome may have explained.
func (n *Narrator) needsMechanism(s *story, isExplained bool) bool {
	switch {
	case len(s.blamed()) == 0: // there is nothing else to say
		return true
	case isObvious(s.Decisive):
		return false
	case s.Decisive.IsRoot(): // it is part of the cause
		return true
	}
	// A problem keeps its mechanism for as long as it continues, but its end does not repeat it.
	isOver := !s.Continuing && !s.IsCritical()
	isRepeat := isExplained || isOver && n.reported.continuing[s.ID] == s.Decisive.Reason
	return !isRepeat
}

// isObvious reports whether a link adds nothing to a problem's title and cause. A replica that is offline, for
// one, is out of the ISR as a matter of course.
func isObvious(link incident.Link) bool {
	return link.Reason == incident.Command || link.Reason == incident.LeftISR
}

// hasUntoldLinks reports whether a story's chain has more to say than its cause and the told statements. These can
// tell a link alone, or together with those like it.
func (p phrases) hasUntoldLinks(s *story, told []statement) bool {
	return len(s.blamed()) > maxClauses || slices.ContainsFunc(s.Cause, func(link incident.Link) bool {
		isTold := p.isAmong(alone(link), told) || p.isAmong(statement{link, s.brokersLike(link)}, told)
		return p.holdsFact(link) && (link.Lapsed || !isObvious(link)) && !isTold
	})
}

// isAmong reports whether one of some statements says the same as s.
func (p phrases) isAmong(s statement, statements []statement) bool {
	said := p.gistOf(s)
	return slices.ContainsFunc(statements, func(other statement) bool { return p.gistOf(other) == said })
}

// title returns the title of a story that does not count records.
func (p phrases) title(s *story) string {
	key, count, brokers, request := "problem."+string(s.Kind), len(s.subjects), s.brokers, ""
	switch s.Kind {
	case incident.StalledWrites:
		key = stallKey(s)
	case incident.Outage:
		if s.IsMisdirection() {
			key = "problem.leader-not-found"
		} else if s.Spared != "" || s.Decisive.Reason == incident.ProposalRefused { // a leader still takes records
			key = "problem.no-commits"
		}
	case incident.DormantDeletion:
		if brokers = s.Decisive.Peers; s.Continuing && len(brokers) > 0 {
			key += ".unless"
		}
	case incident.MissedConfig, incident.StaleLeader, incident.RejectedController:
		count = len(s.brokers)
	case incident.Malfunction:
		if s.Subject != "" {
			return p.format(pick(p.has("violated."+s.Subject), "violated."+s.Subject, "violated.other"))
		}
	case incident.RefusedRequest:
		isCode := s.Error != "" && strings.ToUpper(s.Error) == s.Error
		key += pick(isCode && s.Decisive.Name != s.Error, ".error", "") // unless the mechanism names the code
		request = p.refusedRequest(s)
		if s.IsDiscarded {
			key = "problem.discarded-deletion"
		} else if command := toolCommand(s); command != "" {
			key, request = "problem.failed-tool", command
		}
	}
	names := pick(slices.Equal(s.subjects, list{"*"}), p.format("list.allPartitions"), p.list(s.subjects))
	duration := p.catalog.ObservedDuration(s.DurationMS(), s.StartUnseen)
	return capitalize(p.format(p.inTense(key, s), "count", count, "names", names, "brokers", p.brokers(brokers),
		"duration", duration, "error", clip(s.Error), "from", p.source(s.Producer), "request", request))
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

var toolOption = regexp.MustCompile(`--(?:(?:create|delete|alter|describe|list|execute|verify|cancel|generate)(?: |$)` +
	`|(?:topic|entity-name|election-type)[ =]\S+)`)

// toolCommand returns the tool whose failure a story is about, with its operation and topic, or else "".
func toolCommand(s *story) string {
	for _, link := range slices.Backward(s.Cause.Commands()) {
		if e, ok := link.Command.Data.(events.RunTool); ok && e.Tool == s.Subject {
			options := strings.Join(toolOption.FindAllString(e.Arguments, -1), " ")
			return clip(strings.Join(strings.Fields(e.Tool+" "+options), " "))
		}
	}
	return ""
}

// refusedRequest names the request that a story is about, which is an outside client's or else the last among
// its commands.
func (p phrases) refusedRequest(s *story) string {
	if s.API != "" {
		return p.format("problem.request.named", "api", s.API)
	}
	for _, link := range slices.Backward(s.Cause.Commands()) {
		if e, ok := link.Command.Data.(events.SendAdminRequest); ok {
			return p.format("problem.request.named", "api", e.API)
		} else if e, ok := link.Command.Data.(events.SendZkRequest); ok && e.Path == s.Subject {
			return p.format("problem.request.named", "api", e.Op.String())
		}
	}
	return p.format("problem.request")
}
