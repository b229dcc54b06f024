package api

// These tests make the calls of the sandbox page (site/src/session), in its order, in sessions of different ages.

import (
	"fmt"
	"math/rand/v2"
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
	p.api.setCurrent(nil)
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
			if p.api.current.Simulation().Busy() {
				p.call("act", actRequest{Base: p.last(), Command: "until idle"})
			}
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
	p.call("act", actRequest{Base: p.last(), Command: "until idle"})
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

// TestBranchIsPresentedLikeAFreshRun acts at random moments of a run, and undoes some of it.
func TestBranchIsPresentedLikeAFreshRun(t *testing.T) {
	commands := []string{
		"broker crash N", "broker kill N", "broker stop N", "broker start N", "broker start N", "broker start N",
		"broker pause N", "broker resume N", "broker bounce N", "hold N", "release N", "zk cut N", "zk heal N",
		"config set topics/orders retention.ms=100000N", "skew N +20m", "topic create tN 2x2", "topic delete tN",
		"reassign orders-0 [N]", "produce orders-1 2", "zk delete /controller", "play 40s", "clock +20s",
		"kafka-topics --bootstrap-server localhost:9092 --describe",
	}
	shows := []diagram.Show{
		{Znodes: []string{"/brokers/ids/*", "/config/changes/*"}, Partitions: []string{"*"}, Writes: []string{"*"}},
		{Controller: []string{"*", "partition-states", "replica-states"}, Details: []string{"earlier-causes"}},
		{Rows: []string{"notifications", "broker:*"}},
	}
	for seed := range testsize.Pick[uint64](1, 4, 4) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seed, 0))
			p := openPage(t, sandboxScript)
			p.call("act", actRequest{Base: p.last(), Command: "play 80s"})
			history := []string{p.api.current.Inputs().Script}
			for range 12 {
				p.narrate()
				if random.IntN(5) == 0 {
					p.call("load", loadRequest{Script: history[random.IntN(len(history))], Seed: 1, OmitTrace: true})
				} else {
					base := max(p.opening, p.last()-random.IntN(2)*random.IntN(800))
					command := strings.ReplaceAll(commands[random.IntN(len(commands))], "N", fmt.Sprint(random.IntN(3)))
					if call(t, p.api, "act", actRequest{Base: base, Command: command}).Error != "" {
						continue // it does not apply now
					}
					p.beatAfter(base)
					p.call("act", actRequest{Base: p.last(), Command: "until idle"})
				}
				script := p.api.current.Inputs().Script
				history = append(history, script)

				fresh := &page{tb: t, api: New(), opening: p.opening}
				fresh.call("load", loadRequest{Script: script, Seed: 1, OmitTrace: true})
				same := func(method string, request any) {
					require.Equal(t, fresh.call(method, request), p.call(method, request), script)
				}
				same("trace", traceRequest{After: max(-1, p.last()-1000)})
				same("narrate", narrateRequest{p.opening, english})
				want := narration.Narrate(fresh.api.current.Trace(), p.opening, fresh.api.catalogs[english])
				got := p.api.presented.steps.Update(p.api.current.Trace(), p.opening)
				require.Equal(t, encode(want), encode(got), script)
				for _, show := range shows {
					from := max(p.opening, p.last()-random.IntN(1000))
					same("scene", sceneRequest{from, min(p.last(), from+300), show, english})
				}
				fresh.close()
			}
		})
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
