package fuzz_test

// This file checks writes[...] against real producers, and the length of an outage against writes[...].

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/availability"
	"controllerscope/core/explain/narration"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/producer"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// checkLengths compares each outage that is said to have ended with what writes[...].downMs gained in one.
func (m moment) checkLengths(steps []narration.Step) (falsehoods []string) {
	history := m.run.Scope().History()
	for _, step := range steps {
		for _, problem := range step.Problems {
			match, partition := m.find(endedPattern, problem.Title), namePattern.FindString(problem.Title)
			if match == nil {
				continue
			}
			isGained, isMeasured := false, true
			for event, startMS := 0, int64(0); event <= step.To; event++ {
				before, now := history.At(partition, event-1), history.At(partition, event)
				was, is := before.Has(availability.Leaderless), now.Has(availability.Leaderless)
				if !was && is {
					startMS = now.DownMS
				} else if was && !is {
					gainedMS := before.DownMS + m.events[event].TimeMS - m.events[event-1].TimeMS - startMS
					isGained = isGained || max(gainedMS-durationMS(match), durationMS(match)-gainedMS) <= 1000
				}
				// There is no writes[...] for a partition that has had to wait for its first leader.
				isMeasured = isMeasured && (now.Exists || !m.wasAssigned(partition, event))
			}
			if isMeasured && !isGained {
				falsehoods = append(falsehoods, fmt.Sprintf("lengths: %q, which downMs never gained", problem.Title))
			}
		}
	}
	return falsehoods
}

// wasAssigned reports whether a topic's znode was last written at least StallMS before an event, and not deleted.
func (m moment) wasAssigned(partition string, event int) bool {
	data := state.Znode("/brokers/topics/" + kafka.TopicOf(partition)).Czxid()
	for _, earlier := range slices.Backward(m.events[:event+1]) {
		for _, diff := range earlier.Diff {
			if data.Matches(diff.Path) {
				return diff.After != nil && m.events[event].TimeMS-earlier.TimeMS >= view.StallMS/2
			}
		}
	}
	return false
}

// probeMS is the time that a new producer gets. It allows for a follower that waits a second after a failed fetch.
const probeMS = 1400

// checkNewProducers starts, in a copy of an idle run, a producer with acks=all for each partition and each broker that
// it may ask first. Where writes[...].ok is true, each must be acknowledged by the leader that it was told. Where it is
// false, one must not be. It skips the copy if the answers are those in probed, which it updates.
func (m moment) checkNewProducers(t *testing.T, probed *string) (falsehoods []string) {
	history, now := m.run.Scope().History(), len(m.events)-1
	partitions := slices.DeleteFunc(history.Partitions(), func(partition string) bool {
		return !history.At(partition, now).IsPresent() || history.At(partition, now).Delayed
	})
	// A client goes on to the next broker after one that is not responsive or has no metadata.
	brokers := slices.DeleteFunc(m.run.Simulation().Brokers(), func(id kafka.BrokerID) bool {
		known := state.Broker(id.String()).Metadata().Brokers().Get(m.doc)
		return !view.IsResponsive(m.doc, id.String()) || len(known) == 0
	})
	answers := fmt.Sprint(brokers)
	for _, partition := range partitions {
		status := history.At(partition, now)
		answers += fmt.Sprint(partition, status.Writable, status.Reason, status.Broker, status.StaleLeader)
	}
	if !m.events[now].Idle || answers == *probed || len(brokers) == 0 {
		return nil
	}
	*probed = answers

	copied, err := scenario.Start(m.run.Inputs(), scenario.Options{Store: emulator(), Record: true})
	require.NoError(t, err)
	defer copied.Close()
	require.NoError(t, copied.Finish())
	config, err := producer.ParseConfig(map[string]string{"acks": "all"})
	require.NoError(t, err)
	name := func(partition int, first kafka.BrokerID) string { return fmt.Sprintf("probe%dat%d", partition, first) }
	for i, partition := range partitions {
		tp := kafka.TopicPartition{Topic: kafka.TopicOf(partition)}
		_, err = fmt.Sscanf(partition[len(tp.Topic):], "-%d", &tp.Partition)
		require.NoError(t, err)
		for _, first := range brokers {
			require.NoError(t, copied.Simulation().StartProducer(name(i, first), tp, 60_000, config, first))
		}
	}
	if copied.Append(fmt.Sprintf("clock %dms", probeMS)) != nil {
		return nil // a livelock
	}

	told, succeeded := map[string]kafka.BrokerID{}, map[string]bool{} // by producer
	added, later := copied.Trace().Events[now+1:], copied.Scope().History()
	for _, event := range added {
		switch e := event.Data.(type) {
		case events.ProducerMetadataUpdated:
			if _, wasTold := told[e.Producer]; wasTold {
				e.Source = kafka.NoBroker
			}
			told[e.Producer] = e.Source
		case events.RecordsAcknowledged:
			succeeded[e.Producer] = true
		}
	}
	for i, partition := range partitions {
		status := history.At(partition, now)
		hasChanged := slices.ContainsFunc(added, func(event *trace.Event) bool {
			then := later.At(partition, event.Index)
			return then.Writable != status.Writable || then.Broker != status.Broker || then.Delayed
		})
		isAcknowledged := !slices.ContainsFunc(brokers, func(first kafka.BrokerID) bool {
			return !succeeded[name(i, first)] || told[name(i, first)] != first
		})
		if !hasChanged && isAcknowledged != status.Writable { // a timer may have changed it
			falsehoods = append(falsehoods, fmt.Sprintf("new producers: writes[%s] is %+v, but acknowledged is %v",
				partition, status, succeeded))
		}
	}
	return falsehoods
}
