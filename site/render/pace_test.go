//go:build slow

package render

// These tests play the simulator's beats with the site's pacing rules, and add up their durations to find
// out how long each text stays on the screen.

import (
	"encoding/json"
	"strings"
	"testing"
	"unicode"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/wasm/api"
)

const playbackScript = `
import { readFileSync } from 'node:fs';
import { isPassing, Pace } from './src/engine/pace.ts';
import { excerpt } from './src/features/home/excerpt.ts';

for (const line of readFileSync(0, 'utf8').split('\n')) {
  let { isHome, from: after, narration, beats } = JSON.parse(line);
  const steps = (isHome ? excerpt(narration) : narration)
    .filter(({ kind }) => kind !== 'state')
    .map((step) => ({ ...step, main: { event: step.mainEvent, timeMs: step.timeMs } }));
  const textOf = (step) =>
    !isHome && isPassing(steps, steps.indexOf(step)) ? step.title : [step.title, ...step.text].join(' ');
  const [pace, shown] = [new Pace(textOf), steps.map((step) => ({ text: textOf(step), ms: 0 }))];
  for (const beat of beats) {
    const current = steps.findLastIndex(({ main }) => main.event <= beat.to);
    const { scene, outcome } = pace.apply(beat, after, steps);
    shown[outcome ? current - 1 : current].ms += scene.durationMs + (outcome?.delayMs ?? 0);
    shown[current].ms += outcome?.holdMs ?? 0;
    after = beat.to;
  }
  console.log(JSON.stringify(shown));
}`

// shownText is a caption or a log entry, and the time until the next one appears.
type shownText struct {
	Text string
	MS   int
}

// playback is the input of playbackScript.
type playback struct {
	IsHome    bool              `json:"isHome"`
	From      int               `json:"from"`
	Narration json.RawMessage   `json:"narration"`
	Beats     []json.RawMessage `json:"beats"`
}

// recordPlayback runs a script on a preset, and returns what the page would get from the simulator.
func recordPlayback(t *testing.T, cluster preset, script, lang string) playback {
	t.Helper()
	type request = map[string]any
	var position struct{ EventCount, To, TimeMS int }
	simulator := api.New()
	call := func(method string, r request) json.RawMessage {
		text, err := json.Marshal(r)
		require.NoError(t, err)
		response := simulator.Call(method, string(text))
		require.NotRegexp(t, `^\{"error"`, response)
		return json.RawMessage(response)
	}
	advance := func(method string, r request) json.RawMessage {
		response := call(method, r)
		require.NoError(t, json.Unmarshal(response, &position))
		return response
	}
	load := func(script string) {
		advance("load", request{"setup": cluster.Setup, "script": script, "seed": 1, "omitTrace": true})
	}
	load(cluster.Script)
	p := playback{From: position.EventCount - 1}
	load(cluster.Script + script + "\nuntil idle")
	p.Narration = call("narrate", request{"from": p.From, "language": lang})
	for position.To = p.From; position.To < position.EventCount-1; {
		p.Beats = append(p.Beats, advance("beat", request{
			"from": p.From, "after": position.To, "timeMs": position.TimeMS, "language": lang, "show": cluster.Show,
		}))
	}
	return p
}

func (p playback) shown(t *testing.T) (texts []shownText) {
	t.Helper()
	input, err := json.Marshal(p)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal([]byte(runTypeScript(t, playbackScript, input)[0]), &texts))
	t.Log(texts)
	return texts
}

// secondsToRead assumes a brisk reader, of four words or seven Chinese characters a second.
func secondsToRead(text string) float64 {
	isHan := func(r rune) bool { return unicode.Is(unicode.Han, r) }
	words := strings.FieldsFunc(text, func(r rune) bool { return isHan(r) || r == ' ' || r == '，' || r == '。' })
	var characters int
	for _, r := range text {
		if isHan(r) {
			characters++
		}
	}
	return float64(len(words))/4 + float64(characters)/7
}

func TestSandboxLogCanBeReadDuringAFailover(t *testing.T) {
	var presets []preset
	require.NoError(t, readYAML("presets.yaml", &presets))
	for _, lang := range []string{"en", "zh"} {
		entries := recordPlayback(t, presets[0], "broker crash 0", lang).shown(t)
		require.Greater(t, len(entries), 10)
		// The burst follows the crash and the producer's wait. The outcome after it stays.
		var needed, given float64
		for _, entry := range entries[2 : len(entries)-1] {
			assert.GreaterOrEqual(t, entry.MS, 1500, entry.Text)
			needed, given = needed+secondsToRead(entry.Text), given+float64(entry.MS)/1000
		}
		assert.LessOrEqual(t, needed, given, lang)
		assert.Less(t, given, 20.0, lang)
	}
}

func TestHomeCaptionsAreFewAndCanBeRead(t *testing.T) {
	var home homeFile
	require.NoError(t, readYAML("home.yaml", &home))
	for _, c := range []struct {
		lang, script string
		want         []string // a part of each caption
	}{
		{"en", "broker crash 0", []string{
			"until this one's ZooKeeper session expires", "Broker 1 becomes the controller", "elects a new leader",
			"no working leader for 18 s Broker 1 is now the controller",
		}},
		{"zh", "broker crash 0", []string{"宕机", "Controller", "Leader", "Controller"}},
		{"en", "broker crash 1", []string{"Kafka won't notice", "broker 1 is gone", "waits for all in-sync followers"}},
		{"en", "broker crash 1\nplay 8s\nbroker start 1", []string{
			"crashes", "starts", "session", "broker 1 is gone", "could not commit",
		}},
	} {
		p := recordPlayback(t, home.Cluster, c.script, c.lang)
		p.IsHome = true
		captions := p.shown(t)
		require.Len(t, captions, len(c.want), c.script)
		for i, caption := range captions {
			assert.Contains(t, caption.Text, c.want[i])
			if i < len(captions)-1 { // the outcome stays
				assert.LessOrEqual(t, secondsToRead(caption.Text), float64(caption.MS)/1000, caption.Text)
			}
		}
	}
}

func TestHomeHasOneClock(t *testing.T) {
	var home homeFile
	require.NoError(t, readYAML("home.yaml", &home))
	beats, err := json.Marshal(recordPlayback(t, home.Cluster, "broker crash 0", "en").Beats)
	require.NoError(t, err)
	for clock, isShown := range map[string]bool{"expires in": true, " s later": false, "waiting for": false} {
		assert.Equal(t, isShown, strings.Contains(string(beats), clock), clock)
	}
}
