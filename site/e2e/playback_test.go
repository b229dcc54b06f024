package e2e

// These tests play simulation runs forward and backward in the browser and check at every event
// that the page shows the cluster state that the Go engine computed.

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
	"controllerscope/lessons"
)

// snapshot is what the page shows at one trace event.
type snapshot struct {
	Run, Event        int
	StateHash         string // SHA-256 of the page's state document
	Text, RewoundText string // on the way forward and on the way back
	Rows              []znodeRow
	Cards             []string
	// These views replace the znode table and the cards.
	BranchViews, AgeViews int
}

// znodeRow is a row of the znode table, which compares ZooKeeper with the controller cache.
type znodeRow struct {
	Path, Stored  string
	Mark          string // result of the comparison, such as "≠"
	Cached, Field string // the cached value and its field in ControllerContext
	OtherCached   string // the second controller's value, if there are two
}

func TestLessonPlaybackMatchesEngine(t *testing.T) {
	for _, name := range sample(lessons.Names(), 10, 1) {
		t.Run(name, func(t *testing.T) {
			p := newPage(t, pageOptions{})
			p.skipQuestions(name)
			p.visit("lessons/" + name + "/")
			l := loadLesson(t, name)
			p.waitForTraces(l)
			p.press("End")
			// Visiting the end first loads the branch view, if the lesson uses it.
			p.press("ArrowLeft")
			p.waitForCount(".loading", 0)
			p.press("Home")
			snapshots := eval[[]snapshot](p, "e2e.snapshotEveryEvent()")
			compared := 0
			for n, r := range l.Runs {
				tr := runNatively(t, l.Inputs(r))
				from := max(0, eval[int](p, fmt.Sprintf("controllerscopePage.from(%d)", n)))
				compared += requireSnapshotsMatch(t, tr, n, from, snapshots[compared:])
			}
			require.Equal(t, len(snapshots), compared)
			p.requireNoErrors()
		})
	}
}

func TestRandomScriptPlaybackMatchesEngine(t *testing.T) {
	commands := 2
	if exhaustive {
		commands = 6
	}
	for _, seed := range sample([]uint64{0, 1, 2}, 3, 0) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			script, err := fuzz.Generator{Commands: commands}.Script(seed, zkmem.New(zkmem.Options{}))
			require.NoError(t, err)
			p, tr := openScript(t, script, pageOptions{})
			p.press("Home")
			snapshots := eval[[]snapshot](p, "e2e.snapshotEveryEvent()")
			require.Equal(t, len(snapshots), requireSnapshotsMatch(t, tr, 0, 0, snapshots))
			p.requireNoErrors()
		})
	}
}

// TestSpecialViewsRewind covers the state charts, the notification ages and the two-controller
// layout.
func TestSpecialViewsRewind(t *testing.T) {
	for name, view := range map[string]string{"13-deletion": ".chart", "16-purge": ".ages"} {
		t.Run(name, func(t *testing.T) {
			p := newPage(t, pageOptions{})
			p.skipQuestions(name)
			p.visit("lessons/" + name + "/")
			p.waitForTraces(loadLesson(t, name))
			p.press("End")
			p.waitFor(view)
			p.execute("location.hash = '#s=1'")
			p.waitUntil("document.querySelector('.outline .current span').textContent.trim() === '1'")
			p.waitUntil("controllerscopePage.pendingLoads() === 0")
			visited := p.requireRewindRestoresText("{byEvent: false}")
			require.Len(t, loadLesson(t, name).Steps(), visited)
			p.requireNoErrors()
		})
	}
	t.Run("two controllers", func(t *testing.T) {
		p, tr := openScript(t, zombieScript, pageOptions{})
		events := 30
		if exhaustive {
			events = 160
		}
		p.goToEvent(len(tr.Events) - 160)
		p.requireRewindRestoresText(fmt.Sprintf("{byEvent: true, limit: %d}", events))
		p.requireNoErrors()
	})
}

// requireRewindRestoresText runs e2e.playAndRewind and returns the number of positions visited.
func (p *page) requireRewindRestoresText(options string) int {
	p.t.Helper()
	texts := eval[struct{ Forward, Rewound []string }](p, "e2e.playAndRewind("+options+")")
	for i := range texts.Forward {
		requireSameText(p.t, texts.Forward[i], texts.Rewound[i], "position %d", i)
	}
	return len(texts.Forward)
}

// TestGeneratedCaptions checks that every trace event has a headline and a sentence that fit the
// caption and are not raw message keys.
func TestGeneratedCaptions(t *testing.T) {
	p, tr := openSyntheticLesson(t, zombieScript, pageOptions{}, false)
	p.waitUntil("controllerscopePage.length() > 0")
	p.press("Home")
	all := eval[[][2]string](p, "e2e.allCaptions()")
	require.Len(t, all, len(tr.Events))
	key := regexp.MustCompile(`^[a-zA-Z]+(\.[a-zA-Z-]+)+$`)
	for i, c := range all {
		require.NotEmpty(t, c[0], "step %d", i)
		require.LessOrEqual(t, len([]rune(c[0])), 52, c[0])
		require.NotEmpty(t, c[1], "step %d", i)
		require.LessOrEqual(t, len([]rune(c[1])), 160, c[1])
		require.NotRegexp(t, key, c[0])
		require.NotRegexp(t, key, c[1])
	}
	p.requireNoErrors()
}

// requireSnapshotsMatch compares the leading snapshots with the events of run n, starting at index
// from. It returns the number of snapshots used.
func requireSnapshotsMatch(t *testing.T, tr *trace.Trace, n, from int, snapshots []snapshot) int {
	t.Helper()
	c := trace.NewCursor(tr)
	rows, ages := 0, 0
	for i := from; i < len(tr.Events); i++ {
		require.Less(t, i-from, len(snapshots), "run %d, event %d", n, i)
		s := snapshots[i-from]
		require.Equal(t, [2]int{n, i}, [2]int{s.Run, s.Event})
		c.Seek(i)
		if sum := sha256.Sum256([]byte(dumpState(c.Doc()))); hex.EncodeToString(sum[:]) != s.StateHash {
			require.Fail(t, "state documents differ", "run %d, event %d", n, i)
		}
		requireSameText(t, s.Text, s.RewoundText, "run %d, event %d, after rewinding", n, i)
		if s.BranchViews == 0 && s.AgeViews == 0 {
			requireViewMatches(t, c.Doc(), s)
		}
		rows += len(s.Rows)
		ages += s.AgeViews
	}
	require.Positive(t, rows+ages, "run %d: the znode table was always empty", n)
	return len(tr.Events) - from
}

// requireViewMatches compares the znode table and the cards with the state document.
func requireViewMatches(t *testing.T, doc *trace.Document, s snapshot) {
	t.Helper()
	controller := displayValue(doc.Get("view", "lead"))
	for _, row := range s.Rows {
		path := row.Path
		where := fmt.Sprintf("run %d, event %d, %s", s.Run, s.Event, path)
		if value := doc.Get("view", "row", path, "value"); value == nil {
			require.Contains(t, []string{"", "absent"}, row.Stored, where)
		} else {
			require.True(t, strings.HasSuffix(displayValue(value), row.Stored),
				"%s: the row shows %q, ZooKeeper has %q", where, row.Stored, displayValue(value))
		}
		b, _ := doc.Get("view", "belief", controller, path).(env.Record)
		if controller == "" || b == nil {
			continue
		}
		require.Equal(t, displayValue(b.Get("mark")), strings.TrimSpace(row.Mark), where)
		if displayValue(b.Get("mark")) != "" {
			require.Equal(t, displayValue(b.Get("value")), row.Cached, where)
		}
	}
	brokers, clients := doc.Names("broker"), doc.Names("client")
	require.Len(t, s.Cards, len(brokers)+len(clients))
	for i, c := range clients {
		card := s.Cards[len(brokers)+i]
		require.Contains(t, card, "Client "+c)
		for _, path := range doc.Names("client", c, "sees") {
			require.Contains(t, card, path)
			if list, _ := doc.Get("client", c, "sees", path, "children").([]any); list != nil {
				require.Contains(t, card,
					strings.NewReplacer("[", "{", " ", ",", "]", "}").Replace(fmt.Sprint(list)),
					"run %d, event %d", s.Run, s.Event)
			}
		}
	}
	for i, b := range brokers {
		require.Contains(t, s.Cards[i], "broker "+b)
		if doc.Get("broker", b, "up") == true {
			require.Contains(t, s.Cards[i], displayValue(doc.Get("view", "broker", b)))
		} else {
			require.Contains(t, s.Cards[i], "✕ down")
		}
		for _, tp := range doc.Names("view", "chip", b) {
			chip, _ := doc.Get("view", "chip", b, tp).(env.Record)
			require.Contains(t, s.Cards[i], tp)
			if doc.Get("broker", b, "up") == true && chip.Get("role") == "" &&
				(chip.Get("zk") == true || chip.Get("ctl") == true) {
				require.Regexp(t, regexp.QuoteMeta(tp)+",? not hosted", s.Cards[i], "run %d, event %d",
					s.Run, s.Event)
			}
		}
	}
}

// requireSameText compares long texts and reports only the area around the first difference.
func requireSameText(t *testing.T, a, b, format string, args ...any) {
	t.Helper()
	i := 0
	for i < min(len(a), len(b)) && a[i] == b[i] {
		i++
	}
	if len(a) != len(b) || i < len(a) {
		require.Failf(t, "texts differ", format+": %.200q, then %.200q",
			append(args, a[max(0, i-60):], b[max(0, i-60):])...)
	}
}

// dumpState serializes a state document in the format of the page's dump hook.
func dumpState(doc *trace.Document) string {
	var b bytes.Buffer
	out := json.NewEncoder(&b)
	out.SetEscapeHTML(false)
	var lines []string
	doc.Walk(func(path env.Path, value any) bool {
		b.Reset()
		out.Encode([]string(path))
		lines = append(lines, strings.TrimSpace(b.String())+" "+trace.ValueText(value))
		return true
	})
	return strings.Join(lines, "\n")
}

var taggedValue = regexp.MustCompile(`zxid:0x([0-9a-f]+)|session:0x[0-9a-f]*([0-9a-f]{4})|corr:(\d+)`)

// displayValue formats a state document value the way the page does.
func displayValue(v any) string {
	if v == nil {
		return ""
	}
	return taggedValue.ReplaceAllStringFunc(fmt.Sprint(v), func(tag string) string {
		m := taggedValue.FindStringSubmatch(tag)
		switch {
		case m[1] != "":
			return "0x" + strings.ToUpper(m[1])
		case m[2] != "":
			return "…" + m[2]
		}
		return m[3]
	})
}
