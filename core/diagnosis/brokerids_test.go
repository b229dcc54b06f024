package diagnosis

// These tests check when a missing broker is suspected of running under a new ID.

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

func TestOnlyBrokerHasANewID(t *testing.T) {
	report, err := Diagnose(readDump(t, "broker-id-changed"), Options{Language: "en"})
	require.NoError(t, err)
	assertUsable(t, report)
	require.Len(t, report.Findings, 1)
	finding := report.Findings[0]
	assert.Equal(t, "Broker 1001 is down, or has come back under a new ID", finding.Title)
	assert.Regexp(t, `1002 \(kafka-1002.example:9092\) has no replicas.* above reserved.broker.max.id`,
		finding.Explanation)
	assert.Regexp(t, `broker\.id.*meta\.properties`, finding.Check)
	assert.Contains(t, finding.Warnings[0], "If broker 1001 starts with an empty disk")
}

func TestSuccessors(t *testing.T) {
	oneDown := func(others ...kafka.BrokerID) *fixture {
		return brokers(append(ids{1001, 1002}, others...)...).add("t", ids{1001, 1002, 1003}, 1001, 1001, 1002).
			add("t", ids{1003, 1001, 1002}, 1001, 1001, 1002)
	}
	for _, c := range []struct {
		name    string
		cluster *fixture
		want    string // matches the title and the explanation; "" if no new ID is suspected
	}{
		{"every live broker has replicas", oneDown(), ""},
		{"one of three", oneDown(1004), `^Broker 1003 is down, or .* 1004 \(kafka1004:9092\) has no replicas, ` +
			`so it was either added or given a new ID. ID 1004 is above`},
		{"static ID", oneDown(7), `broker 7 .* given a new ID.$`},
		{"more reserved IDs", oneDown(1004).prop(reservedIDsKey, "2000"), `given a new ID.$`},
		{"it has since got a topic", oneDown(1004).add("new", ids{1004, 1001}, 1004, 1004, 1001),
			`1004 .* shares no topic`},
		{"it shares a topic", oneDown(1004).add("u", ids{1004, 1003}, 1004, 1004), ""},
		{"it has since got a partition", oneDown(1004).add("t", ids{1004, 1001, 1002}, 1004, 1004, 1001, 1002),
			`1004 .* only in the last partitions`},
		{"its partition is not the last", oneDown(1004).add("t", ids{1004, 1001}, 1004, 1004, 1001).
			add("t", ids{1002, 1003}, 1002, 1002), ""},
		{"a static ID in the last partition", oneDown(7).add("t", ids{7, 1001}, 7, 7, 1001), ""},
		{"too many in the last partition", oneDown(1004, 1005).add("t", ids{1004, 1005}, 1004, 1004, 1005), ""},
		{"one replica each", brokers(1002).add("t", ids{1001}, -1, 1001).add("t", ids{1002}, 1002, 1002), ""},
		{"small topics prove nothing", brokers(1002, 1003).add("a", ids{1001}, -1, 1001).
			add("b", ids{1002}, 1002, 1002).add("c", ids{1003}, 1003, 1003), ""},
		{"the only broker has since got a topic", brokers(1002).add("a", ids{1001}, -1, 1001).
			add("b", ids{1002}, 1002, 1002), `1002 .* shares no topic`},
		{"one of three with small topics", brokers(1001, 1002, 1004).add("a", ids{1001, 1002, 1003}, 1001, 1001, 1002).
			add("b", ids{1004}, 1004, 1004), `1004 .* shares no topic`},
		{"it is older than a peer", brokers(1002, 1003).add("a", ids{1003, 1001}, 1003, 1003).
			add("b", ids{1002, 1003}, 1002, 1002, 1003), ""},
		{"an earlier generated ID", brokers(1001, 1002).add("a", ids{1002, 1003}, 1002, 1002), ""},
		{"every candidate is named", oneDown(4, 5, 6, 7), `brokers 4 .*, 5 .*, 6 .*, 7 \(kafka7:9092\) have`},
		{"a replacement is being filled", oneDown(7).move("t", 1001, 1002, 7), ""},
		{"the missing broker never had data", brokers(1, 2).add("t", ids{1}, 1, 1).move("t", 1, 9), ""},
		{"an unreadable topic may be there", oneDown(7).set("/brokers/topics/u", "{"), ""},
		{"same address", oneDown(7, 8).config("brokers/1003", "advertised.listeners", "A://a:1, B://kafka8:9092"),
			`itself. Live broker 8 \(kafka8:9092\) has an address that is configured for a missing one.$`},
		{"all of them", brokers(1003, 1004).add("a", ids{1001}, -1, 1001).add("b", ids{1002}, -1, 1002),
			`^Brokers 1001, 1002 are down, or .* brokers 1003 \(.*\), 1004 \(.*\) have no replicas`},
	} {
		t.Run(c.name, func(t *testing.T) {
			report := c.cluster.diagnose(t)
			finding := report.Findings[0]
			if c.want == "" {
				assert.NotContains(t, finding.Title, "new ID")
			} else {
				assert.Regexp(t, c.want, finding.Title+" "+finding.Explanation)
				assert.Len(t, report.Findings, 1)
			}
		})
	}
}
