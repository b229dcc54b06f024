package narration

// This file words what an outcome says about records. Every count is read from view.Totals, as on the
// producer's card, so it covers the whole run. The incidents only say why it has changed.

import (
	"cmp"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace/view"
)

// totals returns the present counts, by producer.
func (n *Narrator) totals() map[string]view.RecordTotals {
	totals := map[string]view.RecordTotals{}
	for _, name := range state.Producers.Names(n.cluster) {
		totals[name] = view.Totals(n.cluster.Document, name)
	}
	return totals
}

// recordCount is one of a producer's totals, and its increase since the last outcome.
type recordCount struct{ total, increase int64 }

// countRecords returns the total that a story adds to, if it is about lost, duplicated or failed records.
func (n *Narrator) countRecords(s *story) (count recordCount, isAboutRecords bool) {
	now, before := view.Totals(n.cluster.Document, s.Producer), n.reported.totals[s.Producer]
	switch s.Kind {
	case incident.LostRecords:
		return recordCount{now.Lost, now.Lost - before.Lost}, true
	case incident.Duplicates:
		return recordCount{now.Duplicated, now.Duplicated - before.Duplicated}, true
	case incident.FailedWrites:
		return recordCount{now.Failed, now.Failed - before.Failed}, true
	}
	return recordCount{}, false
}

// recordsTitle returns the title of a story about records. It can name their partition and acks only if
// the story accounts for the whole total.
func (p phrases) recordsTitle(s *story, count recordCount) string {
	key, increase := "problem."+string(s.Kind), ""
	switch {
	case s.Records == 0:
		key, count.total = "problem.restored", s.Undone
	case s.Records != count.total || s.Kind == incident.LostRecords && s.Acks == "":
		key += ".total"
		if 0 < count.increase && count.increase < count.total {
			increase = p.format("problem.increase", "count", count.increase)
		}
	case s.Kind == incident.LostRecords && s.Acks == kafka.AcksNone:
		key += ".sent"
	}
	return p.format(p.inTense(key, s), "count", count.total, "increase", increase, "names", p.list(s.subjects),
		"errors", p.codeList(s.errors), "from", p.source(s.Producer))
}

// stallKey returns the template for the title of StalledWrites.
func stallKey(s *story) string {
	if s.Producer == "" {
		return pick(s.Idle, "problem.stalled-follower", "problem.stalled-writes")
	}
	return pick(s.Acks == kafka.AcksNone, "problem.unread", "problem.stalled-producer")
}

// source names the producer of some records, as in " from producer app". Single writes have none.
func (p phrases) source(producer string) string {
	if !isSteady(producer) {
		return ""
	}
	return p.format("problem.from", "producer", clip(producer))
}

// effectsOnRecords returns the sentences that say what a story has meant for producers.
func (n *Narrator) effectsOnRecords(s *story) (text []string) {
	if count, _ := n.countRecords(s); s.Kind == incident.FailedWrites && s.Records == count.total {
		key := "problem.stored" + pick(s.Stored == 0, ".none", pick(s.Stored == s.Records, ".all", ""))
		text = append(text, n.text.format(key, "count", cmp.Or(s.Stored, s.Records)))
	}
	serving := n.incidents.ServingStaleLeader(s.Spared, s.Subject)
	if s.Kind == incident.PartialOutage && s.Continuing && !s.IsMisdirection() {
		key, broker := "problem.advertised", s.Broker
		if !n.history.At(s.Subject, n.position).IsWritableForSome() {
			key = "problem.below-min-isr"
		} else if serving != "" { // which need not be the one that new clients find
			key, broker = "problem.spared", serving
		}
		text = append(text, n.text.format(key, "producer", clip(s.Spared), "broker", broker))
	}
	if s.Kind == incident.Outage && s.Continuing && serving != "" {
		text = append(text, n.text.format("problem.uncommitted", "producer", clip(s.Spared)))
	}
	if len(s.misnamed) > 0 {
		text = append(text, n.text.format(pick(s.Continuing, "problem.misnamed", "problem.misnamed.past"),
			"brokers", n.text.brokers(s.brokers), "names", n.text.list(sortNames(s.misnamed))))
	}
	if s.Idle && s.Continuing && s.Decisive.Reason != incident.ProposalPending { // that follower is not in the ISR
		text = append(text, n.text.format("problem.idle"))
	}
	told := map[gist]bool{}
	for _, wait := range s.waits {
		pending := state.Producer(wait.Producer).Pending().Get(n.cluster)
		key := pick(wait.Continuing && pending > 0, "problem.wait.now", "problem.wait")
		if said := n.text.gist(key, "count", pending, "from", wait.Producer); !told[said] {
			told[said] = true
			text = append(text, n.text.format(key, "count", pending, "from", n.text.source(wait.Producer)))
		}
	}
	return text
}

// recordChanges describes the single writes, and the records deleted with their topic, since the last outcome.
func (n *Narrator) recordChanges() (text []string) {
	say := func(key, producer string, now, before int64) {
		if now > before {
			key += pick(before > 0, ".more", "")
			text = append(text, n.text.format(key, "count", now-before, "from", n.text.source(producer)))
		}
	}
	for _, name := range state.Producers.Names(n.cluster) {
		now, before := view.Totals(n.cluster.Document, name), n.reported.totals[name]
		if name == events.SingleWrites {
			say("outcome.written", name, now.Acknowledged+now.Sent, before.Acknowledged+before.Sent)
		}
		say("outcome.deleted", name, now.Deleted, before.Deleted)
	}
	return text
}

// hasKeptAllRecords reports whether some incidents could have lost acknowledged records, and it is certain
// that they have not. While a partition has no leader or a producer has the wrong one, it is too early to tell.
func (n *Narrator) hasKeptAllRecords(incidents []incident.Incident) bool {
	wasAtRisk, hasRecords := false, false
	for _, i := range incidents {
		if isOutage(i.Kind) && i.Continuing && !i.IsMisdirection() {
			return false
		}
		wasAtRisk = wasAtRisk || isOutage(i.Kind) || i.Kind == incident.StaleLeader
	}
	for name, totals := range n.totals() { // order is irrelevant
		if totals.Lost+totals.Deleted > 0 || view.SendsToReplacedLeader(n.cluster.Document, name) {
			return false
		}
		hasRecords = hasRecords || totals.Acknowledged > 0
	}
	return wasAtRisk && hasRecords
}
