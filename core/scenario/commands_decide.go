package scenario

import (
	"fmt"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
)

// This file implements the script commands that make Kafka's decisions in advance, and writes the
// answers of custom rules as such commands, so that a run can be replayed without the rules' code.

var decideCommands = []command{
	{
		name:   "decide leader",
		params: []script.Param{partitionParam, optional(brokerParam)},
		help: "Makes broker N win the next election to replace the partition's failed leader, or nobody if N " +
			"is omitted.",
		run: decide(func(d *decisions, line *script.Line) {
			arg, _ := line.Arg("T-P")
			leader := kafka.NoLeader
			if _, ok := line.Arg("N"); ok {
				leader = brokerOf(line)
			}
			d.leaders[partitionOf(arg)] = append(d.leaders[partitionOf(arg)], leader)
		}),
	},
	{
		name:   "decide brokers",
		params: []script.Param{one("[new]", script.List), one("[dead]", script.List), one("[bounced]", script.List)},
		help:   "Dictates what the controller concludes when it next compares /brokers/ids with its cache.",
		run: decide(func(d *decisions, line *script.Line) {
			d.changes = append(d.changes, env.BrokerChange{
				New: brokersOf(line.Args[0]), Dead: brokersOf(line.Args[1]), Bounced: brokersOf(line.Args[2]),
			})
		}),
	},
	{
		name:   "decide request",
		params: []script.Param{either("accept", "reject")},
		help:   "Dictates the result of the next epoch check on a partition in a LeaderAndIsr request.",
		run: decide(func(d *decisions, line *script.Line) {
			d.accepts = append(d.accepts, line.Args[0].Text == "accept")
		}),
	},
	{
		name:   "decide notification",
		params: []script.Param{either("purge", "keep")},
		help:   "Dictates the result of the next age check on a config change notification.",
		run: decide(func(d *decisions, line *script.Line) {
			d.purges = append(d.purges, line.Args[0].Text == "purge")
		}),
	},
}

func either(a, b string) script.Param {
	param := one(a+"|"+b, script.Word)
	param.Choices = []string{a, b}
	return param
}

// decisions holds the answers that have not been used yet, oldest first.
type decisions struct {
	leaders         map[kafka.TopicPartition][]kafka.BrokerID
	changes         []env.BrokerChange
	accepts, purges []bool
}

func decide(add func(*decisions, *script.Line)) handler {
	return func(r *Run, line *script.Line) error {
		if r.answers != nil {
			return locale.NewMessage("command.ruleDecides")
		}
		add(&r.decisions, line)
		r.applyDecisions()
		return nil
	}
}

// applyDecisions replaces each of Kafka's rules for as long as there are answers for it.
func (r *Run) applyDecisions() {
	d := &r.decisions
	rules := env.Rules{ChooseLeader: func(p env.OfflinePartition) (kafka.BrokerID, bool) {
		leaders := d.leaders[p.TopicPartition]
		if len(leaders) == 0 {
			return kafka.NoLeader, false
		}
		d.leaders[p.TopicPartition] = leaders[1:]
		return leaders[0], true
	}}
	if len(d.changes) > 0 {
		rules.ClassifyBrokers = func(_, _ map[kafka.BrokerID]int64) env.BrokerChange {
			return takeAnswer(r, &d.changes)
		}
	}
	if len(d.accepts) > 0 {
		rules.AcceptLeaderAndIsr = func(_ kafka.TopicPartition, request, own env.Epochs) bool {
			if len(d.accepts) == 0 { // a request keeps the rule that it began with
				return request.AreCurrent(own)
			}
			return takeAnswer(r, &d.accepts)
		}
	}
	if len(d.purges) > 0 {
		rules.ShouldPurge = func(env.Notification) bool { return takeAnswer(r, &d.purges) }
	}
	r.simulation.SetRules(rules)
}

// takeAnswer removes the first answer from a queue, which must not be empty.
func takeAnswer[T any](r *Run, queue *[]T) (answer T) {
	answer, *queue = (*queue)[0], (*queue)[1:]
	if len(*queue) == 0 {
		r.applyDecisions()
	}
	return answer
}

// UseRules lets custom rules decide from now on. The cluster must exist, and ChooseLeader must decide
// either all elections for a partition or none.
//
// The returned function gives their answers so far, as "decide" commands. [Run.Inputs] does not reproduce
// the run unless these are inserted at the point of this call.
func (r *Run) UseRules(custom env.Rules) (answers func() string) {
	r.answers = &strings.Builder{}
	record := func(format string, args ...any) { fmt.Fprintf(r.answers, "decide "+format+"\n", args...) }
	list := func(ids []kafka.BrokerID) string { return "[" + strings.Join(state.Names(ids...), ",") + "]" }
	var rules env.Rules
	if custom.ChooseLeader != nil {
		rules.ChooseLeader = func(p env.OfflinePartition) (kafka.BrokerID, bool) {
			leader, decided := custom.ChooseLeader(p)
			if decided && leader == kafka.NoLeader {
				record("leader %s", p.TopicPartition)
			} else if decided {
				record("leader %s %d", p.TopicPartition, leader)
			}
			return leader, decided
		}
	}
	if custom.ClassifyBrokers != nil {
		rules.ClassifyBrokers = func(cached, current map[kafka.BrokerID]int64) env.BrokerChange {
			change := custom.ClassifyBrokers(cached, current)
			record("brokers %s %s %s", list(change.New), list(change.Dead), list(change.Bounced))
			return change
		}
	}
	if custom.AcceptLeaderAndIsr != nil {
		rules.AcceptLeaderAndIsr = func(tp kafka.TopicPartition, request, own env.Epochs) bool {
			accepted := custom.AcceptLeaderAndIsr(tp, request, own)
			record("request %s", map[bool]string{true: "accept", false: "reject"}[accepted])
			return accepted
		}
	}
	if custom.ShouldPurge != nil {
		rules.ShouldPurge = func(n env.Notification) bool {
			purge := custom.ShouldPurge(n)
			record("notification %s", map[bool]string{true: "purge", false: "keep"}[purge])
			return purge
		}
	}
	r.simulation.SetRules(rules)
	return r.answers.String
}
