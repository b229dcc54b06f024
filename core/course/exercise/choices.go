package exercise

import (
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/scenario"
	"controllerscope/core/trace/view"
)

// This file runs a part again with the leaders that the student chose, and reports what they did.
// The score never depends on that run.

// aftermath follows Then in that run. Then may stop as soon as the controller has decided, but records
// are lost only once the new leader has taken over.
var aftermath = []string{"until idle", "play 2s"}

// effect is what was observed of a partition in the run with the student's choice.
type effect struct {
	isReplica, isUp, wasInSync bool          // about the chosen broker
	lost, lostByKafka          int64         // acknowledged records, in this run and in Kafka's
	blockedBy                  incident.Kind // what keeps writes with acks=all from succeeding at the end, or ""
}

// tryChoices sets the effect of each answer that replaces a failed leader, and returns the inputs of
// the run that shows them. It returns nil if there is no such answer.
func (r *run) tryChoices(results []Result) (*scenario.Inputs, error) {
	var choices []*Result
	// A correct answer is left to Kafka's rule, so that the narration can give its reasons.
	leaders := map[string]kafka.BrokerID{}
	for i, result := range results {
		key := result.key
		if key == nil || key.move.kind != "leader" {
			continue
		}
		answer := key.normalize(result.answer)
		if !slices.Contains(key.options, answer) || !r.replacesLeader(key) {
			continue
		}
		choices = append(choices, &results[i])
		if !result.Met {
			id, _ := strconv.Atoi(answer) // the options are numbers
			leaders[key.move.subject] = kafka.BrokerID(id)
		}
	}
	if len(choices) == 0 {
		return nil, nil
	}
	then, err := splitCommands(r.Then)
	if err != nil {
		return nil, err
	}
	own, err := r.playWithLeaders(then, leaders)
	if own == nil {
		return nil, err
	}
	defer own.close()
	incidents, kafkaIncidents := own.incidents(), r.incidents()
	for _, choice := range choices {
		partition, broker := choice.key.move.subject, choice.key.normalize(choice.answer)
		elections := own.elections(partition)
		if len(elections) == 0 {
			continue // the choice for another partition has cut the run short
		}
		isChosen := func(id kafka.BrokerID) bool { return id.String() == broker }
		choice.effect = &effect{
			isReplica:   slices.ContainsFunc(elections[0].Replicas, isChosen),
			wasInSync:   slices.ContainsFunc(elections[0].ISRBefore, isChosen),
			isUp:        view.IsUp(own.simulation.Doc(), broker),
			lost:        lostRecords(incidents, partition),
			lostByKafka: lostRecords(kafkaIncidents, partition),
			blockedBy:   blockedBy(incidents, partition),
		}
	}
	return new(own.replay(own.executed...)), nil
}

// replacesLeader reports whether a "leader" move is decided by replacing a failed leader. After
// several elections with different winners, the answer would not stand for any one of them.
func (r *run) replacesLeader(key *answerKey) bool {
	elections := r.elections(key.move.subject)
	return len(elections) > 0 && !slices.ContainsFunc(elections, func(e events.Election) bool {
		return e.Strategy != events.OfflineStrategy || strconv.Itoa(int(e.Leader)) != key.want
	})
}

// elections returns a partition's elections during Then. One that fails has only a strategy and no leader.
func (r *run) elections(partition string) []events.Election {
	var elections []events.Election
	for _, event := range r.events() {
		if event.Entity != partition {
			continue
		}
		switch e := event.Data.(type) {
		case events.LeaderChosen:
			elections = append(elections, e.Election)
		case events.UncleanLeaderChosen:
			elections = append(elections, e.Election)
		case events.PartitionStateChangeFailed:
			if e.Strategy != "" {
				elections = append(elections, events.Election{Strategy: e.Strategy, Leader: kafka.NoLeader})
			}
		}
	}
	return elections
}

// incidents returns the incidents that continue or have ended during Then, the worst first.
func (r *run) incidents() []incident.Incident {
	tracker := incident.NewTracker(r.trace)
	for tracker.Now().Event < r.to && tracker.Next() != nil {
	}
	return tracker.Since(r.from)
}

// lostRecords returns the number of acknowledged records that a partition loses in the incidents.
func lostRecords(incidents []incident.Incident, partition string) (lost int64) {
	for _, i := range incidents {
		if i.Kind == incident.LostRecords && i.Subject == partition {
			lost += i.Records
		}
	}
	return lost
}

// blockedBy returns the kind of the incident that still keeps a partition from acknowledging writes
// with acks=all, or "". A producer's own incidents do not count, since it may have yet to find the leader.
func blockedBy(incidents []incident.Incident, partition string) incident.Kind {
	for _, i := range incidents {
		if i.Subject == partition && i.Producer == "" && i.Continuing && i.IsCritical() {
			return i.Kind
		}
	}
	return ""
}

// playWithLeaders runs commands after Script, during which the given leaders win every election for
// their partitions. It returns nil if the cluster does not settle within the budget.
func (p *instance) playWithLeaders(commands []string, leaders map[string]kafka.BrokerID) (*run, error) {
	r, err := p.start()
	if err != nil {
		return nil, err
	}
	choose := func(offline env.OfflinePartition) (kafka.BrokerID, bool) {
		leader, decided := leaders[offline.TopicPartition.String()]
		return leader, decided
	}
	answers := r.simulation.UseRules(env.Rules{ChooseLeader: choose})
	for i, command := range slices.Concat(commands, aftermath) {
		if r.execute(command) == nil {
			continue
		}
		// The script was written for Kafka's choice, and may wait for something that now never happens.
		r.close()
		if i >= len(commands) {
			return nil, nil
		}
		return p.playWithLeaders(commands[:i], leaders)
	}
	r.executed = slices.Insert(r.executed, 1, answers())
	r.from, r.to = r.begin, r.simulation.EventCount()-1
	r.finish()
	return r, nil
}

func (w wording) effect(result Result) string {
	e, key := result.effect, result.key
	broker := key.normalize(result.answer)
	var sentences []string
	say := func(name string, args ...any) {
		args = append(args, "partition", key.move.subject, "broker", broker, "kafka", key.want)
		sentences = append(sentences, w.phrase("effect."+name, args...))
	}
	switch {
	case broker == "-1":
	case !e.isReplica:
		say("noReplica")
	case !e.isUp:
		say("down")
	case !e.wasInSync:
		say("outOfSync")
	}
	isWritable := e.blockedBy == ""
	if isWritable {
		say("writable")
	} else {
		say(string(e.blockedBy))
	}
	if e.lost > 0 {
		say("lost", "count", e.lost)
	} else if isWritable {
		say("noneLost")
	}
	switch {
	case result.Met:
		say("same")
	case key.want == kafka.NoLeader.String():
		say("kafkaNone")
	case e.wasInSync && isWritable && e.lost == 0:
		say("safe")
	case e.lostByKafka > 0:
		say("kafkaLost", "count", e.lostByKafka)
	}
	return strings.Join(sentences, w.phrase("effect.separator"))
}
