package narration

// This file groups incidents into stories. One crash may cause an incident for each of a hundred partitions,
// which the reader should get as one problem.

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
)

// story holds the incidents that one problem tells of.
type story struct {
	incident.Incident         // the worst of them, with the causes and the records of all
	subjects, brokers, errors []string
	others                    []incident.Link     // the decisive links of the other incidents, if they differ
	waits                     []incident.Incident // the stalls of producers that it has caused
	misnamed                  []string            // the partitions whose successor a stale leader does not name
}

// stories groups incidents, and leaves out what another implies. Both are in order, the worst first.
func stories(incidents []incident.Incident) (all []*story) {
	byPlot := map[string]*story{}
	add := func(i incident.Incident) {
		if s := byPlot[plot(i)]; s != nil {
			s.add(i)
			return
		}
		byPlot[plot(i)] = &story{Incident: i, subjects: list{i.Subject}, brokers: list{i.Broker}, errors: list{i.Error}}
		all = append(all, byPlot[plot(i)])
	}
	var waits, misdirections []incident.Incident
	for _, i := range withoutImplied(incidents) {
		switch {
		case i.Kind == incident.StalledWrites && i.Producer != "":
			waits = append(waits, i)
		case i.Kind == incident.PartialOutage && i.IsMisdirection():
			misdirections = append(misdirections, i)
		default:
			add(i)
		}
	}
	staleLeaders := map[[2]string]incident.Incident{} // by partition and broker, the worst
	for _, i := range slices.Backward(incidents) {
		if i.Kind == incident.StaleLeader {
			staleLeaders[[2]string{i.Subject, i.Broker}] = i
		}
	}
	for _, i := range misdirections { // one story tells of a broker that is both misinformed and a stale leader
		isOnlyMisinformed := func(broker string) bool {
			stale, ok := staleLeaders[[2]string{i.Subject, broker}]
			return !ok || i.Continuing && !stale.Continuing
		}
		if len(i.Decisive.Peers) == 0 || slices.ContainsFunc(i.Decisive.Peers, isOnlyMisinformed) {
			add(i)
			continue
		}
		for _, broker := range i.Decisive.Peers {
			if stale := staleLeaders[[2]string{i.Subject, broker}]; stale.Continuing == i.Continuing {
				byPlot[plot(stale)].misnamed = append(byPlot[plot(stale)].misnamed, i.Subject)
			}
		}
	}
	for _, wait := range waits {
		hasFailed := func(s *story) bool { return s.Kind == incident.FailedWrites && s.Producer == wait.Producer }
		hasGivenUp := slices.ContainsFunc(all, hasFailed)
		if i := slices.IndexFunc(all, func(s *story) bool { return s.accountsFor(wait, hasGivenUp) }); i >= 0 {
			all[i].waits = append(all[i].waits, wait)
		} else {
			add(wait)
		}
	}
	for _, s := range all {
		s.subjects, s.brokers, s.errors = sortNames(s.subjects), sortNames(s.brokers), sortNames(s.errors)
	}
	all = mergeBrokers(all)
	slices.SortStableFunc(all, func(a, b *story) int { return incident.Compare(a.Incident, b.Incident) })
	return all
}

func (s *story) add(i incident.Incident) {
	s.Cause = s.Cause.Merge(i.Cause)
	if i.Decisive.Reason != s.Decisive.Reason {
		s.others = append(s.others, i.Decisive)
	}
	if s.Acks != i.Acks {
		s.Acks = ""
	}
	s.Continuing = s.Continuing || i.Continuing
	s.Records, s.Undone, s.Stored = s.Records+i.Records, s.Undone+i.Undone, s.Stored+i.Stored
	s.subjects, s.brokers = append(s.subjects, i.Subject), append(s.brokers, i.Broker)
	s.errors = append(s.errors, i.Error)
}

// isCritical is like IsCritical, but includes the waits, which the story's own incident may not imply.
func (s *story) isCritical() bool {
	return s.IsCritical() || slices.ContainsFunc(s.waits, incident.Incident.IsCritical)
}

// inTense marks a statement as past if the story has ended, because its facts may have changed since.
func (s *story) inTense(told statement) statement {
	told.Lapsed = told.Lapsed || !s.Continuing
	return told
}

// withoutImplied drops the incidents that go without saying, given the others.
func withoutImplied(incidents []incident.Incident) []incident.Incident {
	isOffline, hasHarm := map[string]bool{}, false // by partition
	lastStall := map[string]int{}                  // by partition, the ID of the latest in which records waited
	for _, i := range incidents {
		if i.Continuing && (isOutage(i.Kind) && !i.IsMisdirection() || i.Kind == incident.RejectedWrites) {
			isOffline[i.Subject] = true
		}
		if i.Kind == incident.StalledWrites && i.Producer == "" && !i.Idle {
			lastStall[i.Subject] = max(lastStall[i.Subject], i.ID)
		}
		hasHarm = hasHarm || i.Kind != incident.ReducedRedundancy && !i.IsMisdirection()
	}
	return slices.DeleteFunc(slices.Clone(incidents), func(i incident.Incident) bool {
		switch i.Kind {
		case incident.ReducedRedundancy:
			return isOffline[i.Subject] || !i.Continuing && hasHarm
		case incident.StalledWrites: // an idle one ends when a record arrives, although the follower is still stalled
			return i.Idle && i.ID < lastStall[i.Subject]
		case incident.Duplicates:
			return i.Records == 0
		case incident.Malfunction:
			return i.Subject == "" && isBlamedElsewhere(i, incidents)
		}
		return false
	})
}

func isOutage(kind incident.Kind) bool {
	return kind == incident.Outage || kind == incident.PartialOutage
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
			other.misnamed = append(other.misnamed, s.misnamed...)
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
		cause += fmt.Sprint(" ", link.Event, link.Lapsed)
	}
	length := fmt.Sprint((i.DurationMS()+500)/1000, i.StartUnseen)
	switch i.Kind {
	case incident.LostRecords, incident.Duplicates, incident.FailedWrites: // the reader wants one total
		return fmt.Sprint(key.Kind, key.Producer, i.Records == 0)
	case incident.Malfunction:
		return fmt.Sprint(key)
	case incident.ReducedRedundancy:
		key.Subject, length = "", ""
	case incident.MissedConfig, incident.RejectedController:
		key.Broker, length = "", ""
	case incident.StaleLeader, incident.StalledWrites, incident.Outage, incident.PartialOutage, incident.RejectedWrites,
		incident.BlockedDeletion, incident.BlockedReassignment, incident.DormantDeletion, incident.DormantReassignment,
		incident.LeftoverReassignment, incident.RefusedRequest:
		if i.Decisive.Reason == incident.AwaitsFollower { // its sentence does not name the leader
			i.Decisive.Broker = ""
		}
		key.Subject, cause = "", fmt.Sprint(cause, i.Decisive.Broker, i.Decisive.Peers, i.Decisive.Value, i.Spared,
			i.Idle)
	}
	return fmt.Sprint(key, cause, i.Continuing, length)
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

// accountsFor reports whether a producer has waited for nothing but the interruption that a story tells of. Its
// wait can end first only if it has given up on its records.
func (s *story) accountsFor(wait incident.Incident, hasGivenUp bool) bool {
	const slackMS = 5000 // for the producer to find the leader and send its backlog
	// A misinformed broker holds up only a producer that it has answered.
	isInterruption := isOutage(s.Kind) && (!s.IsMisdirection() || wait.IsMisdirection()) ||
		wait.Acks == kafka.AcksAll && (s.Kind == incident.RejectedWrites || s.Kind == incident.StalledWrites && !s.Idle)
	endsAlike := s.Continuing == wait.Continuing || s.Continuing && hasGivenUp
	hasOwnCause := slices.ContainsFunc(wait.Cause.Commands(), func(own incident.Link) bool {
		return !slices.ContainsFunc(s.Cause, func(l incident.Link) bool { return l.Command == own.Command })
	})
	return isInterruption && s.Producer == "" && slices.Contains(s.subjects, wait.Subject) && !hasOwnCause &&
		endsAlike && s.Start.TimeMS-slackMS <= wait.Start.TimeMS &&
		wait.Start.TimeMS <= s.End.TimeMS && wait.End.TimeMS <= s.End.TimeMS+slackMS
}

// brokersLike returns the brokers of which a story's chain says the same as a link.
func (s *story) brokersLike(link incident.Link) (brokers []string) {
	for _, other := range s.Cause {
		if other.Lapsed == link.Lapsed && other.Reason == link.Reason && other.Name == link.Name {
			brokers = append(brokers, other.Broker)
		}
	}
	return sortNames(brokers)
}

// blamed returns the commands that a story's text names.
func (s *story) blamed() incident.Cause {
	return slices.DeleteFunc(s.Cause.Current().Commands(), s.isOwnRequest)
}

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
		isAbout := slices.ContainsFunc(strings.Fields(subject), func(name string) bool {
			return slices.Contains(s.subjects, name)
		})
		return isRequest && !isBypass && (isAbout || s.Kind == incident.RefusedRequest &&
			(subject == "*" || len(s.Cause.Commands()) == 1))
	}
	return false
}
