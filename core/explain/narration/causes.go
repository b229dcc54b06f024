package narration

// This file puts the links of a chain of causes into words.

import (
	"slices"
	"strings"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/trace"
)

// maxClauses limits the commands that one sentence names.
const maxClauses = 4

// statement is a link as a sentence or a clause tells it. That can be about several brokers, so that it also
// stands for the links that say the same of the others.
type statement struct {
	incident.Link
	brokers []string
}

// alone returns the statement about just the link's own broker.
func alone(link incident.Link) statement { return statement{link, list{link.Broker}} }

// clauses returns the statements that name the last few of some commands. Commands that did the same to several
// brokers share one.
func (p phrases) clauses(commands incident.Cause) (clauses []statement) {
	var actions []gist // of each clause, without its brokers
	for _, link := range commands {
		action := p.gistOf(statement{Link: link})
		if i := slices.Index(actions, action); i >= 0 {
			clauses[i].brokers = sortNames(append(clauses[i].brokers, targetOf(link.Command)))
		} else {
			actions = append(actions, action)
			clauses = append(clauses, statement{link, sortNames(list{targetOf(link.Command)})})
		}
	}
	return clauses[max(0, len(clauses)-maxClauses):]
}

// sentence says what some commands did, or returns "" if there are none.
func (p phrases) sentence(commands incident.Cause) string {
	if len(commands) == 0 {
		return ""
	}
	return capitalize(p.format("cause.sentence", "text", p.conjunction(commands)))
}

// conjunction joins the clauses of some commands, of which there must be one. Two in a row with the same subject share
// it, as in "broker 0 was isolated and then crashed".
func (p phrases) conjunction(commands incident.Cause) string {
	var clauses []string
	var lastSubject string
	statements := p.clauses(commands)
	for _, s := range statements {
		clause, subject := p.clause(s), ""
		for _, candidate := range []string{p.brokers(s.brokers) + " ", p.format("cause.operator")} {
			subject = pick(strings.HasPrefix(clause, candidate), candidate, subject)
		}
		if subject != "" && subject == lastSubject {
			last := len(clauses) - 1
			predicate := strings.TrimSpace(strings.TrimPrefix(clause, subject))
			clauses[last] = p.format("cause.then", "first", clauses[last], "last", predicate)
		} else {
			clauses, lastSubject = append(clauses, clause), subject
		}
	}
	last := len(clauses) - 1
	if last == 0 {
		return clauses[0]
	}
	return p.format(pick(len(statements) == 2, "cause.two", "cause.many"), "last", clauses[last],
		"first", strings.Join(clauses[:last], p.format("cause.separator")))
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
func (p phrases) clause(s statement) string {
	return p.about(p.linkKey(s.Link), s.brokers,
		append(p.arguments(s.Command, nil), "name", s.Name, "change", clip(changeOf(s.Command).Subject))...)
}

// say returns the sentence for a statement, whose link must hold a fact.
func (p phrases) say(s statement) string {
	args := []any{
		"broker", s.Broker, "brokers", p.brokers(s.brokers), "peers", p.brokers(s.Peers), "name", clip(s.Name),
		"value", s.Value, "duration", p.catalog.Duration(s.Value),
	}
	switch s.Reason {
	case incident.Command:
		return p.sentence(incident.Cause{s.Link})
	case incident.Error, incident.ElectionFailed, incident.Skipped: // the sentence has its own period
		message := clip(strings.TrimSuffix(s.Name, "."))
		args = append(args, "error", p.format(pick(strings.Contains(message, " "), "cause.message", "cause.code"),
			"text", message))
	case incident.KnownBug:
		args = append(args, "bug", p.format("bug."+s.Name), "title", p.format("bug."+s.Name+".entry"))
	}
	return capitalize(p.format(p.linkKey(s.Link), args...))
}

// gistOf returns the gist of a statement's sentence or, if it is about a command, of its clause.
func (p phrases) gistOf(s statement) gist {
	args := []any{"brokers", s.brokers, "name", s.Name, "error", s.Name}
	if s.Reason != incident.Command {
		return p.gist(p.linkKey(s.Link), append(args,
			"broker", s.Broker, "peers", s.Peers, "value", s.Value, "duration", s.Value, "bug", s.Name)...)
	}
	for _, arg := range events.Args(s.Command.Data) {
		args = append(args, arg.Name, arg.Value)
	}
	var target any = s.Command.Entity
	if route := routeOf(s.Command); route.Kind != "" {
		target = route
	}
	return p.gist(p.linkKey(s.Link), append(args, "change", changeOf(s.Command).Subject, "target", target,
		"duration", events.Duration(s.Command.Data))...)
}

// holdsFact reports whether a link has anything to say.
func (p phrases) holdsFact(link incident.Link) bool { return p.linkKey(link) != "" }

// linkKey returns the template for a link, or "" if it holds no fact.
func (p phrases) linkKey(link incident.Link) string {
	key := "cause." + string(link.Reason)
	switch link.Reason {
	case "":
		return ""
	case incident.Command:
		return p.commandKey(link)
	case incident.Error:
		return key + pick(link.Broker == "", "", ".broker")
	case incident.UnwatchedState:
		return key + pick(link.Broker == "", "", ".broker")
	case incident.AwaitsRetry:
		if !link.Lapsed && (link.IsCutOff || link.Name != "") {
			return key + pick(link.IsCutOff, ".cut-off", ".unreplicated")
		}
	case incident.NoneInSync:
		return key + pick(len(link.Peers) == 0, ".empty", "")
	case incident.InitialState, incident.CannotTell:
		if p.has(key + "." + link.Name) {
			return key + "." + link.Name
		}
		return pick(link.Reason == incident.CannotTell, "", key)
	}
	return pick(link.Lapsed && p.has(key+".past"), key+".past", key)
}

func (p phrases) commandKey(link incident.Link) string {
	key := "command." + link.Name
	if e, ok := link.Command.Data.(events.SendAdminRequest); ok && p.has(key+"."+e.API) {
		key += "." + pick(e.Cancels, "cancel", e.API)
	}
	if e, ok := link.Command.Data.(events.Produce); ok && e.Broker == kafka.NoLeader {
		key += ".leaderless"
	}
	if e, ok := link.Command.Data.(events.LagReplica); ok && e.AfterRestart {
		key += ".afterRestart"
	}
	if action := changeOf(link.Command).Action; action != "" {
		key += "." + string(action)
	}
	return pick(p.has(key), key, "command.other")
}

// changeOf returns what a command asks a tool to change. It is zero for any other command.
func changeOf(command *trace.Event) tools.Change {
	if e, ok := command.Data.(events.RunTool); ok {
		return tools.ChangeOf(e.Tool, e.Arguments)
	}
	return tools.Change{}
}
