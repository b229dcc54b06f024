package exercise

// This file recognizes the questions that ask for brokers.

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
)

// brokers returns the brokers in an answer. It fails if the answer repeats one or has anything else.
func (k *answerKey) brokers(answer string, ids map[string]string) (brokers []string, ok bool) {
	if answer = k.normalize(answer); answer == none || ids[answer] == none {
		return nil, true
	}
	for word := range strings.SplitSeq(answer, ",") {
		id := ids[word]
		if id == "" || id == none || slices.Contains(brokers, id) {
			return nil, false
		}
		brokers = append(brokers, id)
	}
	return brokers, true
}

var (
	// brokerPath matches the paths, in the state or in a znode's JSON, that hold one or more broker IDs.
	brokerPath = regexp.MustCompile(`[.[](leader|isr|broker|brokerid|controller|activeControllerId|offline|` +
		`client|unassigned|adding|removing|(adding_|removing_)?replicas|partitions)\]?([.[]\d+\]?)*\s*$`)
	brokerOption = regexp.MustCompile(`(?i)^broker[- ]?(\d+)$`)
	brokerStart  = regexp.MustCompile(`broker start \S+`)
)

// brokerAnswers maps the words of normalized answers to broker IDs or none. It returns nil if the
// question does not ask for brokers.
func (r *run) brokerAnswers(key *answerKey) map[string]string {
	brokers := state.Brokers.Names(r.query.State(r.to))
	ids := map[string]string{kafka.NoLeader.String(): none}
	if slices.Contains([]string{"leader", "isr", "request"}, key.move.kind) ||
		key.control == textControl && (brokerPath.MatchString(key.expression) || r.asksForBrokerVariable(key.id)) {
		for _, broker := range brokers {
			ids[broker] = broker
		}
		return ids
	}
	options := newWording(r.instance, r.exercise.Text("en"), nil).Items["question "+key.id].Options
	for _, option := range options {
		match := brokerOption.FindStringSubmatch(option.Text)
		if match == nil {
			match = brokerOption.FindStringSubmatch(option.ID)
		}
		if match != nil && slices.Contains(brokers, match[1]) {
			ids[key.normalize(option.ID)] = match[1]
		}
	}
	if len(ids) == 1 {
		return nil
	}
	return ids
}

// asksForBrokerVariable reports whether a question's value is one of the brokerVariables.
func (r *run) asksForBrokerVariable(id string) bool {
	return slices.ContainsFunc(r.asWritten().Questions, func(q Question) bool {
		value := cmp.Or(q.Value, q.Set)
		return q.ID == id && strings.Trim(placeholder.ReplaceAllString(value, ""), "[], ") == "" &&
			len(ofKindsIn(value, r.brokerVariables())) > 0
	})
}

// brokerVariables returns the variables of the kind that names the brokers to start.
func (p *instance) brokerVariables() []variable {
	part := p.asWritten()
	return ofKindsIn(strings.Join(brokerStart.FindAllString(part.Setup+part.Script, -1), " "), p.variables())
}

// asWritten returns the part with its placeholders.
func (p *instance) asWritten() Part {
	return p.exercise.Parts[slices.IndexFunc(p.exercise.Parts, func(part Part) bool { return part.ID == p.id })]
}

// brokerChoices returns [Item.Brokers].
func (r *run) brokerChoices(key *answerKey) map[string]string {
	ids, answers := r.brokerAnswers(key), key.options
	if key.control == textControl {
		answers = slices.Sorted(maps.Keys(ids))
	}
	choices := map[string]string{}
	for _, answer := range answers {
		if id := ids[key.normalize(answer)]; id != "" && id != none {
			choices[id] = answer
		}
	}
	return choices
}
