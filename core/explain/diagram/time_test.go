package diagram

// These tests compare the time view with values worked out by hand from the scripts and from Kafka's defaults: a
// session lasts 18 s, and a notification 15 minutes.

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"

	"controllerscope/core/trace"
)

const changeConfig = "config set topics/orders retention.ms=1000 broker=0;"

var showCards = Show{Rows: words("notifications broker:*")}

// timeScene returns the scene of a whole script; see settledTrace.
func timeScene(t *testing.T, setup, script string, show Show) Scene {
	t.Helper()
	recorded := settledTrace(t, setup, script)
	b, last := builderFor(t, recorded, "en"), len(recorded.Events)-1
	require.NoError(t, b.Check(-1, last, show))
	return b.Scene(-1, last, show)
}

func laneIn(t *testing.T, view *TimeView, id string) Lane {
	t.Helper()
	for _, row := range view.Rows {
		if i := slices.IndexFunc(row.Lanes, func(lane Lane) bool { return lane.ID == id }); i >= 0 {
			return row.Lanes[i]
		}
	}
	require.FailNow(t, "no lane "+id)
	return Lane{}
}

// unitsOf returns a time as a place on the axis, rounded to its unit.
func unitsOf(view *TimeView, ms int64) string {
	return plain(int(math.Round(float64(ms-view.ZeroMS) / float64(view.UnitMS))))
}

// barsIn lists the bars of a lane by where they start, as in "18 session expired". An earlier start is left out.
func barsIn(t *testing.T, view *TimeView, id string) (bars []string) {
	t.Helper()
	for _, bar := range laneIn(t, view, id).Bars {
		start := pick(bar.FromMS > view.FromMS, unitsOf(view, bar.FromMS), "")
		bars = append(bars, joinNonEmpty(" ", start, bar.Texts[0]))
	}
	return bars
}

func marksIn(t *testing.T, view *TimeView, id string) (marks []string) {
	t.Helper()
	for _, mark := range laneIn(t, view, id).Marks {
		marks = append(marks,
			joinNonEmpty(" ", unitsOf(view, mark.AtMS), mark.Title, cmp.Or(mark.Subtitles...), mark.Texts[0]))
	}
	return marks
}

func arrowsIn(view *TimeView) (arrows []string) {
	for _, a := range view.Arrows {
		arrows = append(arrows, unitsOf(view, a.AtMS)+" "+a.Text)
	}
	return arrows
}

func TestAMessageThatCannotBeDrawnIsAnError(t *testing.T) {
	recorded := settledTrace(t, "clock 5s",
		"hold net.0>2; topic create orders [2,1]; broker pause 0\nclock 28s\nbroker resume 0\nrelease net.0>2")
	for _, c := range []struct{ message, rows, axis, want string }{
		{"LeaderAndIsr @2", "broker:*", "-4s 30s", "is rejected or lost"},
		{"watch /controller", "broker:*", "-4s 30s", "its sender has no row"},
		{"watch /controller", "znode:/controller broker:*", "-4s 10s", "outside the axis"},
		{"watch /controller", "znode:/controller broker:*", "-4s 30s", "<nil>"},
		{"watch /controller", "znode:/controller broker:1", "-4s 30s", "to broker:2: its receiver has no row"},
		{"UpdateMetadata @1", "broker:*", "-4s 30s", "the controller has no row"},
		{"read /controller request", "znode:/controller broker:*", "-4s 30s", "a read as its response"},
		{"watch /controller @1", "znode:/controller broker:1", "-4s 30s", "<nil>"},
	} {
		show := Show{Rows: words(c.rows), Axis: words(c.axis), Messages: []string{c.message}}
		assert.Contains(t, fmt.Sprint(builderFor(t, recorded, "en").Check(-1, len(recorded.Events)-1, show)), c.want, c)
	}
	recorded = settledTrace(t, "clock 5s", "net cut 0 1; topic create orders [1,2]; clock 9s")
	show := Show{Rows: words("broker:*"), Axis: words("-4s 10s"), Messages: words("LeaderAndIsr")}
	assert.ErrorContains(t, builderFor(t, recorded, "en").Check(-1, len(recorded.Events)-1, show),
		"to broker:1: it has not arrived")
}

func TestANewReplicaIsOutsideTheISRUntilItHasCaughtUp(t *testing.T) {
	show := Show{Rows: words("broker:*"), Axis: words("-2s 8s"), Partitions: words("orders"), Messages: []string{}}
	view := timeScene(t, "topic create orders [1]; produce orders-0 3; hold net.2>1.fetch",
		"reassign orders-0 [2]\nclock 3s\nrelease net.2>1.fetch\nclock 3s", show).Still().Time
	assert.Equal(t, []string{"no replica", "0 follower, not in ISR", "3 ★ acts as the leader"},
		barsIn(t, view, "replica:2"))
}

func TestAFollowerIsNotOutsideAnISRThatDoesNotExist(t *testing.T) {
	show := Show{Rows: words("broker:2"), Axis: words("-2s 8s"), Messages: []string{}}
	const script = "zk delete /brokers/topics/orders/partitions/0/state\nclock 3s"
	view := timeScene(t, "topic create orders [1,2]", script, show).Still().Time
	assert.Equal(t, []string{"follower"}, barsIn(t, view, "replica:2"))
}

// Its client takes another second to reconnect, and only then learns that the session has expired.
func TestAPausedControllerActsOnUntilItWakes(t *testing.T) {
	show := Show{Rows: words("session:0 znode:/controller controller broker:0"), Axis: words("-4s 30s")}
	scene := timeScene(t, "broker kill 2", "broker pause 0\nclock 25s\nbroker resume 0\nclock 5s", show)
	view := scene.Still().Time
	assert.Equal(t, []string{"heartbeats keep it alive", "0 no heartbeats", "18 session expired", "26 a new session"},
		barsIn(t, view, "session:0"))
	assert.Equal(t, "18", unitsOf(view, laneIn(t, view, "session:0").Bars[1].EmptyMS))
	assert.Equal(t, []string{"broker 0", "18 broker 1"}, barsIn(t, view, "znode:/controller"))
	assert.Equal(t, []string{"0 18 s with no controller"}, barsIn(t, view, "controller:vacancy"))
	assert.Equal(t, []string{"0 paused for 25 s"}, barsIn(t, view, "broker:0:notes"))
	assert.Equal(t, []string{"controller, epoch 1", "18 replaced controller, epoch 1", "26 running"},
		barsIn(t, view, "replica:0"))
	assert.Equal(t, []Measure{{"Seconds without a working controller", 18}}, scene.Measures())
	assert.Contains(t, scene.Description, "Broker 0: paused for 25 s (from 0 s to 25 s); "+
		"finds that it has been replaced (at 26 s).")
}

func TestARestartBetweenTwoReads(t *testing.T) {
	const bounce = "hold 0.controller\nbroker kill 2\nclock 3s\nstart 2\nclock 4s\nrelease 0.controller\nclock 2s"
	show := Show{
		Rows:       words("znode:/brokers/ids/2 znode:/brokers/ids watch:/brokers/ids cached-broker:2 broker:2"),
		Axis:       words("-2s 10s"),
		Partitions: words("orders"), Messages: []string{"watch /brokers/ids", "read /brokers/ids @0 response"},
	}
	t.Run("with broker epochs", func(t *testing.T) {
		view := timeScene(t, ordersOnAll+"clock 5s", bounce, show).Still().Time
		assert.Regexp(t, `^broker epoch \d+,0 does not exist,3 broker epoch \d+$`,
			strings.Join(barsIn(t, view, "znode:/brokers/ids/2"), ","))
		assert.Regexp(t, `^cached epoch: \d+,7 \d+ is higher`, strings.Join(barsIn(t, view, "controller:cache:2"), ","))
		assert.Equal(t, []string{"0 busy: its events wait"}, barsIn(t, view, "controller:busy"))
		assert.Equal(t, []string{"★ acts as the leader", "0 crashed", "3 no role: rejects writes", "7 follower"},
			barsIn(t, view, "replica:2"))
		assert.Equal(t, []string{"[0, 1, 2]", "0 [0, 1]", "3 [0, 1, 2]"}, barsIn(t, view, "znode:/brokers/ids"))
		assert.Equal(t, []string{"set", "0 no watch", "7 set"}, barsIn(t, view, "watch:/brokers/ids"))
		assert.Equal(t, []string{"0 watch fires", "7 reads"}, arrowsIn(view))
	})
	t.Run("in a later step", func(t *testing.T) {
		recorded := settledTrace(t, ordersOnAll+"clock 5s", bounce)
		last := len(recorded.Events) - 1
		scene := builderFor(t, recorded, "en").Scene(last, last, show)
		assert.Equal(t, []string{"0 watch fires", "7 reads"}, arrowsIn(scene.Start.Time))
		assert.Empty(t, scene.Stages)
	})
	t.Run("with an idle controller", func(t *testing.T) {
		view := timeScene(t, ordersOnAll+"clock 5s", "broker kill 2\nclock 3s\nstart 2\nclock 2s", show).Still().Time
		assert.Equal(t, []string{"0 watch + read", "3 watch + read"}, arrowsIn(view))
	})
	t.Run("without them", func(t *testing.T) {
		view := timeScene(t, ordersOnAll+"guard.broker-epoch off; clock 5s", bounce, show).Still().Time
		assert.Equal(t, []string{"cached: broker 2 is live", "7 the same ID, so it sends nothing"},
			barsIn(t, view, "controller:cache:2"))
		assert.Equal(t, "3 no role: rejects writes", barsIn(t, view, "replica:2")[2])
	})
}

// The producer writes once a second, and the isolated leader acknowledges each record alone.
func TestLostRecordsAreMarkedOnlyOnceTheyAreLost(t *testing.T) {
	const script = "producer start app orders-0 acks=1\nclock +500ms\n" +
		"broker isolate 2\nclock +20s\nbroker reconnect 2\nclock +3s"
	scene := timeScene(t, ordersOnAll, script, Show{Rows: words("producer:app"), Axis: words("-2s 30s")})
	assert.Equal(t, Measure{"Acknowledged records lost", 20}, scene.Measures()[0])
	for _, stage := range scene.Stages {
		if view := stage.Frame.Time; view.NowMS < view.ZeroMS+18_000 {
			assert.Empty(t, barsIn(t, view, "producer:app:waits"))
		}
	}
}

func TestOnlyAChangeStartsThePurge(t *testing.T) {
	show := Show{Rows: showCards.Rows, Messages: []string{"write /config/changes/config_change_0000000000 request"}}
	setup := ordersOnAll + changeConfig + "clock +4m;" + changeConfig
	view := timeScene(t, setup, "clock +13m", showCards).Still().Time
	assert.Equal(t, []string{"-17 #0 orders 17 min old", "-13 #1 orders 13 min old"},
		marksIn(t, view, "znode:/config/changes"))
	assert.Equal(t, []string{"-13 last read: #1"}, marksIn(t, view, "bookmark:1"))

	view = timeScene(t, setup+"clock +13m", changeConfig+"clock +1s", show).Still().Time
	assert.Equal(t, []string{"-17 #0 deleted", "-13 #1 orders 13 min old", "0 #2 orders new"},
		marksIn(t, view, "znode:/config/changes"))
	require.Len(t, view.Arrows, 1, "the brokers that came too late deleted nothing")
	assert.Equal(t, "request", view.Arrows[0].Style)
}

// The window claims to be the broker's own test, so the real purge must agree with it.
func TestABrokerDeletesTheCardsOutsideItsWindow(t *testing.T) {
	setup := ordersOnAll + strings.Repeat(changeConfig+"clock +3m;", 4)
	for skew, deletions := range map[string]int{"-10m": 0, "+2m": 0, "+4m": 1, "+10m": 3, "+16m": 5} {
		recorded := settledTrace(t, setup+"hold 0.config; hold 1.config; skew 2 "+skew, changeConfig+"clock +1s")
		b, last := builderFor(t, recorded, "en"), len(recorded.Events)-1
		view := b.Scene(-1, last, showCards).Still().Time
		kept := laneIn(t, view, "window:2").Bars[1]
		cards := laneIn(t, view, "znode:"+zkdata.ConfigChangesPath).Marks
		assert.Len(t, keep(cards, func(card Mark) bool { return card.AtMS < kept.FromMS }), deletions, skew)
		for _, card := range cards {
			_, exists := state.Znode(strings.TrimPrefix(card.ID, "znode:")).Ctime().Lookup(b.stateAt(last))
			assert.Equal(t, card.AtMS >= kept.FromMS, exists, "%s with a skew of %s", card.Title, skew)
			assert.Equal(t, !exists, card.Style == "absent")
		}
	}
}

func TestAMissedNotificationIsAheadOfTheBookmark(t *testing.T) {
	show := Show{Rows: showCards.Rows, Messages: []string{"write /config/changes/* @2 request"}}
	script := "skew 2 +20m; hold 1.config;" + changeConfig + "release 1.config; clock +2m"
	view := timeScene(t, ordersOnAll+changeConfig+"clock +5m", script, show).Still().Time
	assert.Equal(t, []string{"-7 last read: #0", "-2 was stalled while #1 was deleted"},
		marksIn(t, view, "bookmark:1"))
	assert.Equal(t, []string{"20 clock 20 min fast"}, marksIn(t, view, "window:2"))
	assert.Equal(t, "broker 2 deletes: problem", view.Arrows[0].Text+": "+view.Arrows[0].Style)

	view = timeScene(t, ordersOnAll, script+"; skew 2 0s;"+changeConfig, showCards).Still().Time
	assert.Equal(t, []string{"0 last read: #1", "-2 was stalled while #0 was deleted"}, marksIn(t, view, "bookmark:1"))
	view = timeScene(t, ordersOnAll, script+"; broker kill 1; start 1", showCards).Still().Time
	assert.Equal(t, []string{"-30 has read none"}, marksIn(t, view, "bookmark:1"), "a restart loads every config")

	script = "hold 1.config;" + changeConfig + "clock +3s; release 1.config"
	view = timeScene(t, ordersOnAll, script, showCards).Still().Time
	assert.Equal(t, []string{"0 read #0, 3 s late"}, marksIn(t, view, "bookmark:1"))
}

func TestOldCardsMergeButUnreadOnesDoNot(t *testing.T) {
	const minute = changeConfig + "clock +1m;"
	script := strings.Repeat(minute, 7) + "hold 1.config;" + strings.Repeat(minute, 3)
	assert.Equal(t, []string{
		"-6 #4 +4 more 6 min old", "-5 #5 orders 5 min old", "-4 #6 orders 4 min old",
		"-3 #7 orders 3 min old", "-2 #8 orders 2 min old", "-1 #9 orders 1 min old",
	}, marksIn(t, timeScene(t, ordersOnAll, script, showCards).Still().Time, "znode:/config/changes"))
}

func TestOngoingStatesAreDescribedWithoutAnEnd(t *testing.T) {
	show := Show{Rows: words("session:2 broker:2"), Axis: words("-4s 30s"), Partitions: words("orders")}
	description := timeScene(t, ordersOnAll, "broker pause 2\nclock 25s", show).Description
	assert.Contains(t, description, "ZooKeeper, broker 2's session: heartbeats keep it alive (until 0 s); "+
		"no heartbeats (from 0 s to 18 s); session expired (since 18 s).")
	assert.Contains(t, description, "Broker 2: paused (since 0 s).")
	assert.Contains(t, description, "Broker 2: ★ acts as the leader (throughout).")
}

func TestTimeViewListsOnlyTheScenesOwnEventsInOrder(t *testing.T) {
	show := Show{Rows: words("session:2 broker:2"), Axis: words("-4s 30s"), Messages: []string{}}
	recorded := settledTrace(t, ordersOnAll, "broker pause 2\nclock 5s\nclock 5s\nbroker resume 2\nclock 1s")
	list := func(from, to int) (lines []string) {
		for _, c := range builderFor(t, recorded, "en").Changes(from, to, show) {
			lines = append(lines, joinNonEmpty(" | ", c.Time, c.Actor, c.Text))
		}
		return lines
	}
	middle := slices.IndexFunc(recorded.Events, func(e *trace.Event) bool { return e.Name() == "ClockAdvanced" })
	assert.Equal(t,
		[]string{"0 s | Broker 2 | pauses", "0 s | ZooKeeper | stops getting heartbeats from broker 2"},
		list(-1, middle))
	assert.Equal(t,
		[]string{"10 s | Broker 2 | resumes after 10 s", "10 s | ZooKeeper | gets heartbeats from broker 2 again"},
		list(middle, len(recorded.Events)-1))
}

func TestAMissedConfigIsListedBesideTheStoredOne(t *testing.T) {
	const retain = "config set topics/orders broker=0 retention.ms="
	setup := ordersOnAll + retain + "86400000; skew 2 +20m; hold 1.config;" + retain + "604800000"
	recorded := settledTrace(t, setup, "release 1.config")
	show := Show{Rows: showCards.Rows, Brokers: words("config:topics/orders:retention.ms")}
	b, last := builderFor(t, recorded, "en"), len(recorded.Events)-1
	assert.Subset(t, linesOf(b.Changes(-1, last, show)), []string{
		"ZooKeeper | orders retention.ms: 7 days", "Broker 1 | retention.ms: 1 day", "Broker 2 | retention.ms: 7 days",
	})
	assert.Equal(t, []Lookup{{Path: "/config/topics/orders"}}, b.Lookups(-1, last, show))
}

func TestARowCanShowTheControllerEpochThatABrokerHasSeen(t *testing.T) {
	show := Show{Rows: words("broker:*"), Axis: words("-4s 30s"), Brokers: words("controller-epoch")}
	view := timeScene(t, ordersOnAll, "broker pause 0\nclock 25s", show).Still().Time
	assert.Equal(t, []string{"controller, epoch 1", "18 replaced controller, epoch 1"}, barsIn(t, view, "replica:0"))
	assert.Equal(t, []string{"has seen controller epoch 1", "18 controller, epoch 2"}, barsIn(t, view, "replica:1"))
	assert.Equal(t, []string{"has seen controller epoch 1", "18 has seen controller epoch 2"},
		barsIn(t, view, "replica:2"))
}

// The start at 5 s fails, because the crashed process still has its session. That is a result, like the expiry.
func TestAPremiseHasOnlyWhatTheScriptImposes(t *testing.T) {
	show := Show{Rows: words("session:2 broker:1 broker:2"), Axis: words("-4s 30s"), Partitions: words("orders")}
	recorded := settledTrace(t, ordersOnAll,
		"broker crash 2\nclock 2s\nbroker pause 1\nclock 3s\nbroker start 2\nclock 1s\nbroker resume 1\nclock 20s")
	scene := builderFor(t, recorded, "en").Premise(show)
	assert.Empty(t, scene.Stages)
	assert.Equal(t, []string{
		"ZooKeeper, broker 2's session: heartbeats keep it alive (until 0 s).",
		"Broker 1: orders-0.",
		"Broker 1: paused for 4 s (from 2 s to 6 s).",
		"Broker 1: follower (at 0 s).",
		"Broker 2: orders-0.",
		"Broker 2: old process (until 0 s).",
		"Broker 2: ★ acts as the leader (until 0 s); crashed (from 0 s to 5 s).",
	}, scene.Description)
}
