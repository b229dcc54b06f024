package diagram

// These tests check what must hold for any scene, using random and malformed traces.

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
	"controllerscope/headless/testkit/testsize"
)

var showEverything = Show{
	Znodes:     words("/* /controller /brokers/*/* /admin/* /config/*/* " + stateZnodes),
	Partitions: words("*"),
	Writes:     words("*"),
	Controller: append(words("epoch metric:ActiveControllerCount"), slices.Sorted(maps.Keys(cacheFields))...),
	Brokers:    append(words("config:topics/orders:retention.ms"), nodeFieldNames...),
	Details:    words("watches owners versions sessions stale"),
}

// opened returns show with all parts of the controller.
func opened(show Show) Show {
	show.Controller = slices.Concat(show.Controller, []string{AllParts})
	return show
}

// untranslated matches a catalog key or a placeholder.
var untranslated = regexp.MustCompile(`\b(scene|part|panel)\.[\w.]+|\{\w+\}`)

func randomTrace(t *testing.T, seed uint64) *trace.Trace {
	run := play(t, withOrders, "", seed)
	waits := []string{"clock 3ms", "clock 300ms", "clock 7s"}
	for i := range 12 {
		for _, line := range []string{fuzz.RandomFault(run, "heavy"), waits[i%len(waits)]} {
			require.NoError(t, run.Append(line))
			require.NoError(t, run.Finish())
		}
	}
	return run.Trace()
}

func TestRandomScenesAreWellFormed(t *testing.T) {
	seeds := testsize.Pick[uint64](1, 2, 16)
	for seed := range seeds {
		recorded, random := randomTrace(t, seed), rand.New(rand.NewPCG(seed, 0))
		language := []string{"en", "zh"}[seed%2]
		b := builderFor(t, recorded, language)
		for i := range 24 {
			from := random.IntN(len(recorded.Events)) - 1
			to := min(from+1<<(i/2), len(recorded.Events)-1)
			show := pick(i%2 == 0, showEverything, opened(showEverything))
			if i%3 == 0 {
				show.Messages = words("read write watch Fetch LeaderAndIsr UpdateMetadata StopReplica AlterIsr")
			}
			t.Logf("seed %d, events %d to %d", seed, from, to)
			scene := b.Scene(from, to, show)
			require.Equal(t, builderFor(t, recorded, language).Scene(from, to, show), scene)
			requireTranslated(t, scene)
			requireDrawable(t, scene, show)
			if scene.Start.Inside == nil { // otherwise a shorter scene could open the controller
				show = showEverything
			}
			require.Equal(t, rolesIn(b.Scene(to, to, show).Start), rolesIn(scene.Still()))
			for _, stage := range scene.Stages { // motiontest relies on this
				alone := b.Scene(stage.Last, stage.Last, show).Start
				if (alone.Inside == nil) == (stage.Frame.Inside == nil) { // it may resign and win again
					require.Equal(t, rolesIn(alone), rolesIn(stage.Frame))
				}
			}
		}
	}
}

// showRows holds a time view with every kind of row, and one of the notifications.
var showRows = []Show{
	{
		Rows: words("session:0 znode:/controller znode:/brokers/ids/1 controller cached-broker:1 broker:*"),
		Axis: words("-4s 40s"), Partitions: words("*"), Messages: words("watch read write LeaderAndIsr"),
	},
	{Rows: words("notifications broker:*"), Brokers: words("config:topics/orders:retention.ms")},
}

func TestRandomTimeViewsShowNoFuture(t *testing.T) {
	for seed := range uint64(4) {
		recorded, random := randomTrace(t, seed), rand.New(rand.NewPCG(seed, 0))
		b, show := builderFor(t, recorded, []string{"en", "zh"}[seed/2]), showRows[seed%2]
		from := random.IntN(len(recorded.Events) / 2)
		t.Logf("seed %d, from event %d", seed, from)
		scene := b.Scene(from, len(recorded.Events)-1, show)
		requireTranslated(t, scene)
		previous := scene.Start.Time
		for _, stage := range scene.Stages {
			view := stage.Frame.Time
			require.LessOrEqual(t, previous.NowMS, view.NowMS)
			require.LessOrEqual(t, recorded.TimeAt(stage.Last), view.NowMS)
			for _, a := range view.Arrows {
				require.LessOrEqual(t, a.AtMS, view.NowMS)
			}
			for i, row := range view.Rows {
				require.Len(t, row.Lanes, len(previous.Rows[i].Lanes))
				for _, lane := range keep(row.Lanes, func(lane Lane) bool { return lane.Kind != WindowLane }) {
					require.False(t, slices.ContainsFunc(lane.Bars, func(b Bar) bool { return b.ToMS > view.NowMS }))
					require.False(t, slices.ContainsFunc(lane.Marks, func(m Mark) bool { return m.AtMS > view.NowMS }))
				}
			}
			previous = view
		}
	}
}

// A reply that the simulator dropped without an event would seem to be on its way forever, and one that is
// delivered out of turn would break ZooKeeper's guarantee of order.
func TestRandomRepliesEndInOrder(t *testing.T) {
	for seed := range uint64(4) {
		b, latest := builderFor(t, randomTrace(t, seed), "en"), map[string]*transfer{} // by session and kind
		end := b.stateAt(len(b.trace.Events) - 1)
		for _, reply := range keep(b.transfers, func(t *transfer) bool { return t.from == zooKeeperProcess }) {
			// The watch events of a write overtake its response.
			session := b.trace.Events[reply.sent].IDs.Session + reply.kind
			if previous := latest[session]; previous != nil && !previous.lost {
				require.LessOrEqual(t, previous.arrives, reply.arrives, "seed %d, event %d", seed, reply.sent)
			}
			if reply.arrives == never {
				isRunning := view.IsUp(end, reply.to) || reply.to == operatorProcess
				require.True(t, isRunning, "seed %d, event %d", seed, reply.sent)
			}
			latest[session] = reply
		}
	}
}

func requireTranslated(t *testing.T, scene Scene) {
	data, err := json.Marshal(scene)
	require.NoError(t, err)
	require.Empty(t, untranslated.FindAllString(strings.Join(stopsIn(scene), " "), -1))
	filledByPage := strings.NewReplacer("{seconds}", "", "{count}", "", "{ids}", "")
	require.Empty(t, untranslated.FindAllString(filledByPage.Replace(string(data)), -1))
}

func requireDrawable(t *testing.T, scene Scene, show Show) {
	labels := map[string]int{}
	for _, stage := range scene.Stages {
		require.Len(t, stage.Frame.Nodes, len(scene.Start.Nodes))
		require.Equal(t, scene.Start.Inside == nil, stage.Frame.Inside == nil)
	}
	for _, message := range scene.Messages {
		ends := append([]string{message.From}, message.To...)
		require.NotEmpty(t, message.Text)
		require.NotContains(t, message.To, message.From)
		for _, frame := range scene.framesFrom(message.Legs[0].StartMS) {
			require.Subset(t, Scene{Start: frame}.ids(), ends)
		}
		link := "between brokers"
		if slices.Contains(ends, "zookeeper") || slices.Contains(ends, "operator") {
			require.Len(t, ends, 2)
			link = min(ends[0], ends[1]) + " " + max(ends[0], ends[1])
		}
		labels[link]++
		if show.Messages == nil {
			require.LessOrEqual(t, labels[link], 4, link)
		}
	}
}

// formerValue matches the start of a change, as in "follows broker 1 → 0".
var formerValue = regexp.MustCompile(`\S+ → `)

// rolesIn returns the facts of a frame that do not depend on where its scene began.
func rolesIn(frame Frame) []string {
	var facts []string
	for _, node := range frame.Nodes {
		facts = append(facts, node.ID+" "+node.State)
		if node.Controller != nil {
			facts = append(facts, node.Controller.Epoch)
		}
		for _, replica := range node.Replicas {
			if replica.Style != "absent" {
				facts = append(facts, replica.ID+" "+formerValue.ReplaceAllString(replica.Value, "")+" "+replica.Note)
			}
		}
	}
	return facts
}

func TestMalformedTracesDoNotPanic(t *testing.T) {
	junk := []any{"", "x", int64(-7), true, []any{"x", []any{}}, state.Record{}}
	for seed := range testsize.Pick[uint64](1, 3, 3) {
		recorded, random := randomTrace(t, seed), rand.New(rand.NewPCG(seed, 0))
		for _, event := range recorded.Events {
			other := recorded.Events[random.IntN(len(recorded.Events))]
			switch random.IntN(12) {
			case 0:
				event.Data = other.Data
			case 1:
				event.Thread, event.TimeMS, event.Causes = other.Thread, other.TimeMS, nil
			case 2:
				event.Data, _ = events.Decode(event.Name(), nil) // all arguments are zero
			case 3:
				for i := range event.Diff {
					event.Diff[i].After = junk[random.IntN(len(junk))]
				}
			}
		}
		b := builderFor(t, recorded, "en")
		for from := -5; from < len(recorded.Events); from += 50 {
			require.NotPanics(t, func() { b.Scene(from, from+80, showEverything) })
			require.NotPanics(t, func() { b.Scene(from, from+80, opened(showEverything)) })
			require.NotPanics(t, func() { b.Scene(from, from+80, showRows[from/50%2]) })
		}
	}
	require.Empty(t, builderFor(t, &trace.Trace{}, "en").Scene(-1, 3, showEverything).Stages)
}
