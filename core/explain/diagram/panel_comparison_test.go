package diagram

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// These tests compare the comparison panel with values worked out by hand.

// formula writes a comparison as in "[1] ≠ 2 (was 1) = 2 -". A stale copy is in brackets.
func formula(panel Panel) string {
	var terms []string
	for _, c := range panel.Comparison.Copies {
		term := pick(c.State == "absent", "-", c.Value)
		if c.State == "stale" {
			term = "[" + term + "]"
		}
		if c.Replaced != "" {
			term += " (was " + c.Replaced + ")"
		}
		terms = append(terms, joinNonEmpty(" ", c.Sign, term))
	}
	return strings.Join(terms, " ")
}

func TestComparisons(t *testing.T) {
	const (
		retention = "config:topics/orders:retention.ms"
		oneDay    = "config set topics/orders retention.ms=86400000;"
	)
	for _, c := range []struct{ fact, setup, script, want string }{
		{"brokers", "hold 0", "broker kill 1", "[0, 1, 2] ≠ 0, 2 (was 0, 1, 2) ≠ [0, 1, 2] - [0, 1, 2]"},
		{"leader:orders-0", panelTopic, "hold net.0>1; broker kill 2", "1 (was 2) = 1 (was 2) = 1 (was 2) ≠ [2] -"},
		{"leader:orders-0", panelTopic + "hold 0", "broker kill 2; start 2", "2 = 2 = 2 = 2 ≠ [none]"},
		{"leader:orders-0", "topic create orders [1]", "clock 1s", "1 = 1 = 1 = 1 = 1"},
		{retention, "topic create orders [0,1]; hold 1.config", oneDay, "1 day = 1 day ≠ [default] -"},
		{
			retention, panelTopic + oneDay + "hold 1.config", "config set topics/orders retention.ms=604800000",
			"7 days (was 1 day) = 7 days (was 1 day) ≠ [1 day] ≠ 7 days (was 1 day)",
		},
	} {
		recorded := panelTrace(t, c.setup, c.script)
		panel, _ := panelAt(t, recorded, "compare:"+c.fact, -1, len(recorded.Events)-1)
		assert.Equal(t, c.want, formula(panel), "%s after %s", c.fact, c.script)
	}
}

func TestComparisonFollowsABounce(t *testing.T) {
	recorded := panelTrace(t, "", "hold 0; broker kill 2; start 2; release 0")
	first := func(is func(*trace.Event) bool) int { return slices.IndexFunc(recorded.Events, is) }
	noticed := first(is[events.BrokersChanged])
	cursor, last := trace.NewCursor(recorded), len(recorded.Events)-1
	czxid := state.Znode("/brokers/ids/2").Czxid()
	old := plain(czxid.Get(cursor.Doc()))
	cursor.Seek(last)
	current := plain(czxid.Get(cursor.Doc()))
	require.NotEqual(t, old, current)

	for _, c := range []struct {
		from, to int
		want     string
	}{
		{-1, -1, "OLD = OLD = OLD"},
		{-1, first(is[events.StartBroker]) - 1, "[OLD] ≠ none (was OLD) -"},
		{noticed, noticed, "[OLD] ≠ NEW (was OLD) = NEW"}, // replaced before the scene
		{noticed, last, "NEW (was OLD) = NEW = NEW"},
		{last, last, "NEW = NEW = NEW"},
	} {
		panel, _ := panelAt(t, recorded, "compare:broker-epoch:2", c.from, c.to)
		assert.Equal(t, strings.NewReplacer("OLD", old, "NEW", current).Replace(c.want), formula(panel))
	}
	_, description := panelAt(t, recorded, "compare:broker-epoch:2", noticed, noticed)
	assert.Equal(t, fmt.Sprintf("Controller cache: %[1]s, which differs from ZooKeeper. "+
		"ZooKeeper: %[2]s, previously %[1]s. Broker 2: %[2]s.", old, current), description)
}

func TestComparisonNeedsAFactOfTheRun(t *testing.T) {
	b := builderFor(t, panelTrace(t, panelTopic, "clock 1s"), "en")
	check := func(entry string) error { return b.Check(-1, -1, Show{Panels: []string{entry}}) }
	for _, entry := range showEverything.Panels {
		assert.NoError(t, check(entry))
	}
	for _, entry := range words("compare compare: brokers compare:epoch compare:brokers:1 compare:broker-epoch:7 " +
		"compare:leader compare:leader: compare:leader:orders-9 compare:config:retention.ms " +
		"compare:config:topics/clicks:retention.ms") {
		assert.ErrorContains(t, check(entry), "compare:leader:PARTITION", entry)
	}
}
