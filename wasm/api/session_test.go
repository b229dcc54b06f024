package api

// These tests make the calls of the sandbox page (site/src/session), in its order, in sessions of different ages.

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"os"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/narration"
	"controllerscope/core/scenario"
	"controllerscope/headless/testkit/testsize"
)

const sandboxScript = "cluster brokers=0,1,2\nbroker start 0\nuntil idle\nbroker start 1\nbroker start 2\n" +
	"until idle\ntopic create orders [0,2,1] [1,0,2]\nuntil idle\nproducer start app orders-0 acks=all\nplay 2500ms\n"

// page is the state of a sandbox.
type page struct {
	tb      testing.TB
	api     *API
	opening int // the event after which the run is narrated
	cursor  int // the event on the screen
	timeMS  int64
}

func openPage(tb testing.TB, script string) *page {
	p := &page{tb: tb, api: New()}
	p.call("load", loadRequest{Script: script, Seed: 1})
	p.opening, p.cursor = p.last(), p.last()
	p.narrate()
	tb.Cleanup(p.close)
	return p
}

func (p *page) close() {
	p.api.presented = nil
	closeRun(p.api.setCurrent(nil))
	discard(&p.api.spare)
	discard(&p.api.previous)
}

func (p *page) last() int { return p.api.current.EventCount() - 1 }

func (p *page) call(method string, request any) string {
	response := p.api.Call(method, encode(request))
	require.NotRegexp(p.tb, `^\{"(error|panic)"`, response[:min(len(response), 2000)])
	return response
}

func (p *page) narrate() string { return p.call("narrate", narrateRequest{p.opening, english}) }

func (p *page) beatAfter(event int) *beatResponse {
	request := beatRequest{From: p.opening, After: event, TimeMS: p.timeMS, Language: english}
	beat, err := decode[beatResponse](p.call("beat", request))
	require.NoError(p.tb, err)
	return beat
}

// play shows the next beats, and lets the clock extend the run when they reach its end.
func (p *page) play(beats int) {
	for range beats {
		if end := p.last(); p.cursor == end {
			p.call("act", actRequest{Base: end, Command: "play 1s"})
			p.call("trace", traceRequest{After: end})
			p.narrate()
		}
		beat := p.beatAfter(p.cursor)
		p.cursor, p.timeMS = beat.To, beat.TimeMS
	}
}

// enter runs a command at the event on the screen, and plays the first beats of its consequences.
func (p *page) enter(command string) {
	base := p.cursor
	p.call("act", actRequest{Base: base, Command: command})
	p.beatAfter(base) // the preview
	p.call("act", actRequest{Base: p.last(), Command: "until quiet"})
	p.narrate()
	p.play(1)
	p.call("trace", traceRequest{After: base})
}

// work returns how many events an action narrates and indexes.
func (p *page) work(action func()) (narrated, indexed int) {
	presented := p.api.presented
	narrated, indexed = presented.steps.EventsRead(), presented.indexed
	action()
	require.Same(p.tb, presented, p.api.presented, "the presentation has started over")
	return presented.steps.EventsRead() - narrated, presented.indexed - indexed
}

func TestCommandsDoNotRereadTheSession(t *testing.T) {
	t.Parallel()
	// A crash and its consequences take about 500 events, and a second of the clock 23.
	const limit = 1500
	for _, age := range []string{"10s", "10m"} {
		p := openPage(t, sandboxScript)
		p.call("act", actRequest{Base: p.last(), Command: "play " + age})
		p.narrate()
		p.cursor = p.last()
		var beforeLast scenario.Inputs
		for _, c := range []struct {
			name   string
			action func()
		}{
			{"at the end", func() { p.enter("broker crash 0") }},
			{"during playback", func() {
				p.play(2)
				require.Less(t, p.cursor, p.last())
				beforeLast = p.api.current.Inputs()
				p.enter("broker crash 1")
			}},
			{"undo", func() {
				p.call("load", loadRequest{Script: beforeLast.Script, Seed: 1, OmitTrace: true})
				p.narrate()
			}},
		} {
			narrated, indexed := p.work(c.action)
			assert.Positive(t, narrated, "%s after %s", c.name, age)
			assert.Less(t, max(narrated, indexed), limit, "%s after %s", c.name, age)
		}
	}
}

// prepare works on the spare run until it is ready, or for a number of slices.
func (p *page) prepare(at, slices int) (done bool) {
	for ; slices > 0 && !done; slices-- {
		done = p.call("prepare", prepareRequest{at}) == `{"done":true}`
	}
	return done
}

// simulated returns how many events an action simulates, in all runs together.
func (p *page) simulated(action func()) (events int) {
	open := func() map[*scenario.Run]int {
		counts := map[*scenario.Run]int{}
		for _, run := range []*scenario.Run{p.api.current, p.api.replay, p.api.spare, p.api.previous} {
			if run != nil {
				counts[run] = run.EventCount()
			}
		}
		return counts
	}
	before := open()
	action()
	for run, count := range open() {
		events += count - before[run]
	}
	return events
}

func TestCommandsDoNotReplayTheSession(t *testing.T) {
	t.Parallel()
	const limit = 1000 // a crash and its consequences take about 500 events
	for _, line := range []string{"play 10s", "play 5m", "clock 5m"} {
		p := openPage(t, sandboxScript)
		bounded := func(name string, action func()) {
			assert.Less(t, p.simulated(action), limit, "%s after %s", name, line)
		}
		prepareFor := func(base int) {
			for done := false; !done; {
				bounded("a slice", func() { done = p.prepare(base-1, 1) })
			}
		}
		undoTo := func(inputs scenario.Inputs) func() {
			return func() { p.call("load", loadRequest{Script: inputs.Script, Seed: 1, OmitTrace: true}) }
		}
		p.call("act", actRequest{Base: p.last(), Command: line})
		p.cursor = p.last()
		base, beforeFirst := p.cursor, p.api.current.Inputs()
		p.enter("broker crash 0")
		beforeSecond := p.api.current.Inputs()
		prepareFor(base)
		assert.Zero(t, p.simulated(func() { prepareFor(base) }), "a spare that is ready needs no work")

		for _, name := range []string{"a menu", "a later menu"} {
			p.play(1)
			require.Less(t, p.cursor, p.last())
			bounded(name, func() { p.call("actions", actionsRequest{At: p.cursor}) })
		}
		p.play(1)
		bounded("a second command", func() { p.enter("broker crash 1") })
		bounded("its undo", undoTo(beforeSecond))
		prepareFor(base)
		bounded("the undo of the first", undoTo(beforeFirst))
	}
}

func TestAbandonedRunIsReleased(t *testing.T) {
	p := openPage(t, sandboxScript+"play 10s")
	p.call("act", actRequest{Base: p.last() - 100, Command: "play 1s"})
	require.NotNil(t, p.api.previous)
	p.call("act", actRequest{Base: p.last(), Command: "play 3m"})
	assert.True(t, p.api.previous == nil)
}

func TestSpareStaysBeforeALongLineThatMustRunWhole(t *testing.T) {
	p := openPage(t, sandboxScript+"play 3m until broker[0].up = false\nplay 5s")
	assert.Less(t, p.simulated(func() { assert.True(t, p.prepare(p.last(), 10)) }), maxSliceEvents)
}

// TestBranchIsPresentedLikeAFreshRun opens menus and acts at random moments of a run, undoes some of it, and prepares
// a spare run in between. Each response must be that of an API that has no other run.
func TestBranchIsPresentedLikeAFreshRun(t *testing.T) {
	for seed := range testsize.Pick[uint64](2, 6, 200) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()
			s := randomSession{page: openPage(t, ""), random: rand.New(rand.NewPCG(seed, 0))}
			if seed%3 == 2 {
				s.api.maxEvents = 2500
			}
			s.openCluster(seed%2 == 1)
			for range 12 {
				s.change()
				s.requireFreshPresentation()
			}
		})
	}
}

// randomSession is a reader who does things at random.
type randomSession struct {
	*page
	random  *rand.Rand
	history []scenario.Inputs
}

var randomCommands = []string{
	"broker crash N", "broker kill N", "broker stop N", "broker start N", "broker start N", "broker start N",
	"broker pause N", "broker resume N", "broker bounce N", "hold N", "release N", "zk cut N", "zk heal N",
	"config set topics/orders retention.ms=100000N", "skew N +20m", "topic create tN 2x2", "topic delete tN",
	"reassign orders-0 [N]", "produce orders-1 2", "zk delete /controller", "play 40s", "play 3N0ms", "clock +20s",
	"wait 1Ns", "run", "kafka-topics --bootstrap-server localhost:9092 --describe",
	"kafka-topics --bootstrap-server localhost:9092 --create --topic uN", "never broker[N].up = false",
	"expect broker[N].up = false", "play 9s until broker[N].up = false", "until event.index >= 2N00",
	"broker isolate N\nuntil event.name = SessionExpired\nbroker reconnect N", // like a topic
}

// openCluster loads the sandbox's cluster, or the dump of a real one, and lets it run for a while.
func (s *randomSession) openCluster(isDump bool) {
	inputs := scenario.Inputs{Script: "# shifts the line numbers\n" + sandboxScript, Seed: 1 + s.random.Uint64N(2)}
	if isDump {
		tree, err := os.ReadFile("../../core/scenario/testdata/kafka-2.8.2-tree.txt")
		require.NoError(s.tb, err)
		inputs.Tree, inputs.Script = string(tree), "producer start app t-0 acks=all\n"
	}
	s.same("load", requestFor(inputs))
	s.opening, s.history = s.last(), []scenario.Inputs{s.api.current.Inputs()}
	s.act(s.last(), "play 60s")
}

func requestFor(inputs scenario.Inputs) loadRequest {
	return loadRequest{Script: inputs.Script, Seed: inputs.Seed, Tree: inputs.Tree, OmitTrace: true}
}

// fresh returns a page that has done nothing but load the current run.
func (s *randomSession) fresh() *page {
	fresh := &page{tb: s.tb, api: New(), opening: s.opening}
	fresh.api.maxEvents = s.api.maxEvents
	fresh.call("load", requestFor(s.api.current.Inputs()))
	return fresh
}

// same makes a call, and checks that a fresh page gets the same response and the same run.
func (s *randomSession) same(method string, request any) string {
	script, fresh := s.api.current.Inputs().Script, s.fresh()
	defer fresh.close()
	response := s.api.Call(method, encode(request))
	require.NotRegexp(s.tb, `^\{"panic"`, response)
	require.Equal(s.tb, fresh.api.Call(method, encode(request)), response, "%s%s %+v", script, method, request)
	require.Equal(s.tb, fresh.api.current.Hash(), s.api.current.Hash(), "%s%s %+v", script, method, request)
	return response
}

// prepareNear does no, some or all of the work on a spare run, mostly for an event before the given one.
func (s *randomSession) prepareNear(event int) {
	at := event + 1 - s.random.IntN(3) - s.random.IntN(2)*s.random.IntN(400)
	if s.random.IntN(2) == 0 {
		s.prepare(at, s.random.IntN(8))
	} else {
		require.True(s.tb, s.prepare(at, 2+s.last()/sliceEvents+2), "preparing does not end")
	}
}

// act runs the lines of a command, unless one is rejected.
func (s *randomSession) act(base int, command string) {
	for line := range strings.Lines(command) {
		if strings.HasPrefix(s.same("act", actRequest{Base: base, Command: strings.TrimSpace(line)}), `{"error"`) {
			break
		}
		s.beatAfter(min(base, s.last()))
		s.prepareNear(base)
		base = s.last()
	}
	s.history = append(s.history, s.api.current.Inputs())
}

func (s *randomSession) change() {
	pick := func(options ...string) string { return options[s.random.IntN(len(options))] }
	base := max(s.opening, s.last()-min(1, s.random.IntN(4))*s.random.IntN(800))
	s.prepareNear(base)
	switch n := s.random.IntN(20); {
	case n == 0:
		s.openCluster(s.random.IntN(2) == 0)
	case n < 5: // Undo, once or several times
		s.history = s.history[:max(1, len(s.history)-1-s.random.IntN(2)*s.random.IntN(3))]
		s.same("load", requestFor(s.history[len(s.history)-1]))
	default:
		if n == 5 { // A topic starts over.
			base = s.opening
		}
		for range s.random.IntN(3) {
			s.same("actions", actionsRequest{At: base, FaultLevel: "heavy", Syntax: true})
			base = min(s.last(), base+s.random.IntN(2)*s.random.IntN(80))
		}
		command := strings.ReplaceAll(pick(randomCommands...), "N", pick("0", "1", "2"))
		s.act(base, command+pick("\nuntil idle", "\nuntil idle", "\nuntil idle\nplay 1s\nplay 1s"))
	}
}

func (s *randomSession) requireFreshPresentation() {
	script, fresh := s.api.current.Inputs().Script, s.fresh()
	defer fresh.close()
	same := func(method string, request any) {
		require.Equal(s.tb, fresh.call(method, request), s.call(method, request), script)
	}
	require.True(s.tb, bytes.Equal(fresh.api.current.Trace().JSON(), s.api.current.Trace().JSON()), script)
	same("narrate", narrateRequest{s.opening, english})
	want := narration.Narrate(fresh.api.current.Trace(), s.opening, fresh.api.catalogs[english])
	got := s.api.presented.steps.Update(s.api.current.Trace(), s.opening)
	require.Equal(s.tb, encode(want), encode(got), script)
	for _, show := range []diagram.Show{
		{Znodes: []string{"/brokers/ids/*", "/config/changes/*"}, Partitions: []string{"*"}, Writes: []string{"*"}},
		{Controller: []string{"*", "partition-states", "replica-states"}, Details: []string{"earlier-causes"}},
		{Rows: []string{"notifications", "broker:*"}},
	} {
		from := max(s.opening, s.last()-s.random.IntN(1000))
		same("scene", sceneRequest{from, min(s.last(), from+300), show, english})
	}
}

// BenchmarkSandboxSession times a crash at the end of the run, and a second one while that plays.
func BenchmarkSandboxSession(b *testing.B) {
	for _, age := range []time.Duration{10 * time.Second, 10 * time.Minute} {
		b.Run(fmt.Sprint("age=", age), func(b *testing.B) {
			elapsed := map[string]time.Duration{}
			measure := func(name string, action func()) {
				start := time.Now()
				action()
				elapsed[name] += time.Since(start)
			}
			var memory runtime.MemStats
			for b.Loop() {
				p := openPage(b, sandboxScript)
				p.play(int(age.Seconds()) - 1)
				runtime.GC()
				runtime.ReadMemStats(&memory)
				measure("tick", func() { p.play(1) })
				measure("at-end", func() { p.enter("broker crash 0") })
				p.play(2)
				measure("in-playback", func() { p.enter("broker crash 1") })
				p.close()
			}
			for name, total := range elapsed {
				b.ReportMetric(total.Seconds()*1000/float64(b.N), name+"-ms")
			}
			b.ReportMetric(float64(memory.HeapAlloc)/1e6, "live-MB")
			b.ReportMetric(0, "ns/op")
		})
	}
}
