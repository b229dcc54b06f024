package diagnosis

// These tests check each risk, and the similar situations that are not one.

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestRisks(t *testing.T) {
	inRacks := func(racks ...string) *fixture {
		f := brokers(1, 2, 3, 4)
		for i, rack := range racks {
			f.register(ids{1, 2, 3, 4}[i], "PLAINTEXT", "kafka"+rack+string(rune('1'+i)), rack)
		}
		return f.add("t", ids{1, 2}, 1, 1, 2).add("u", ids{1, 3}, 1, 1, 3)
	}
	throttled := func() *fixture {
		return withTopic().config("topics/t", throttleKeys[0], "0:1").config("brokers/1", rateKeys[0], "1000")
	}
	for _, c := range []struct {
		name    string
		cluster *fixture
		want    string
	}{
		{"none", withTopic(), ""},
		{"one broker", brokers(1).add("__consumer_offsets", ids{1}, 1, 1), ""},
		{"transactions", base().add("__transaction_state", ids{2}, 2, 2),
			"internalSingleReplica[__transaction_state] cannotStop[__transaction_state][2]"},
		{"at min ISR", withTopic().prop(minISRKey, "2"), "cannotStop[t][1 2]"},
		{"follower out of sync", base().add("t", ids{1, 2, 3}, 1, 1, 3).prop(minISRKey, "2"), "cannotStop[t][1 3]"},
		{"last in sync", base().add("t", ids{1, 2}, 1, 1).prop(minISRKey, "2"), "cannotStop[t][1]"},
		{"already offline", base().add("t", ids{4}, -1, 4), ""},
		{"being deleted", base().add("t", ids{1}, 1, 1).set(marker, ""), ""},
		{"two racks", inRacks("a", "a", "b", "b"), "singleRack[t]"},
		{"one rack", inRacks("a", "a", "a", "a"), ""},
		{"unknown racks", inRacks("", "", "a", "b"), ""},
		{"moving to another rack", inRacks("a", "a", "b", "b").move("t", 1, 3), ""},
		{"loopback", base().register(4, "PLAINTEXT", "localhost", "").register(5, "PLAINTEXT", "127.0.1.1", ""),
			"loopbackAddress[4 5]"},
		{"one machine", brokers(1).register(1, "PLAINTEXT", "localhost", "").register(2, "PLAINTEXT", "::1", ""),
			"loopbackAddress[1 2]"},
		{"throttle", throttled(), "leftoverThrottle[t] leftoverRate[1]"},
		{"throttle in use", throttled().move("t", 1, 3), ""},
		{"throttle of another move", throttled().move("healthy", 1, 2), "leftoverThrottle[t]"},
		{"config without topic", base().config("topics/gone", "retention.ms", "1"), "orphanConfig[gone]"},
		{"hidden topics", base().hide("/brokers/topics").config("topics/gone", "retention.ms", "1"), ""},
	} {
		assert.Equal(t, c.want, outlineRisks(c.cluster.diagnose(t)), c.name)
	}
}

func TestRisksAreCountedButAreNotProblems(t *testing.T) {
	report := base().add("t", ids{1}, 1, 1).config("topics/gone", "retention.ms", "1").diagnose(t)
	assert.Equal(t, OK, report.Status)
	assert.Equal(t, "No problems found. 2 risks.", report.Headline)
	assert.Equal(t, "Broker 1 cannot be stopped without blocking writes: 1 partition of t", report.Risks[0].Text)
}

func TestUnstoppableBrokersAreCountedSeparately(t *testing.T) {
	report := base().add("a", ids{1}, 1, 1).add("b", ids{2}, 2, 2).add("b", ids{2}, 2, 2).diagnose(t)
	assert.Equal(t, "Stopping one broker would block writes: broker 1 (1 partition), broker 2 (2 partitions). "+
		"Affected topics: a, b", report.Risks[0].Text)
}
