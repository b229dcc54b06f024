package narration

// This file puts the links of a chain of causes into words.

import (
	"slices"
	"strings"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
)

// maxClauses limits the commands that one sentence names.
const maxClauses = 4

// sentence says what some commands did. Those that did the same to several brokers share a clause.
func (p phrases) sentence(commands incident.Cause) string {
	if len(commands) == 0 {
		return ""
	}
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
		key += "." + pick(e.Cancels, "cancel", e.API)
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
