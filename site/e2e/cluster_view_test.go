package e2e

// These tests cover the layouts of the cluster view: ZooKeeper clients only, two controllers, state
// charts and large clusters.

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/trace"
)

func TestClientOnlyLessonHidesKafkaColumns(t *testing.T) {
	const titles = "e2e.all('.cluster-grid > h2').map(e2e.ownText)"
	const kafkaViews = `document.querySelectorAll('.heading-mismatches, .thread, .channel, .charts').length`
	p := newPage(t, pageOptions{})
	p.visit("lessons/01-znodes/#s=4")
	p.waitForCount(".client", 3)
	require.Equal(t, []string{"ZooKeeper", "Clients"}, eval[[]string](p, titles))
	require.Zero(t, eval[int](p, kafkaViews))
	require.Equal(t, []string{"ZooKeeper", "", "", "Clients"}, p.texts(".timeline .names span"))
	require.InDelta(t, 0.47, p.bounds(".client").Width/p.bounds(".cluster-grid").Width, 0.03,
		"a card is as wide as its column")
	require.InDelta(t, 0.47, p.bounds(".znode-table").Width/p.bounds(".cluster-grid").Width, 0.03)
	p.requireAccessible("clients alone")

	p.resize(phone)
	p.waitFor(".phone-tabs")
	require.Equal(t, []string{"ZooKeeper", "Clients", "Time"}, p.texts(".phone-tabs button"))

	p.resize(desktop)
	p.visit("lessons/10-bounce/")
	p.waitFor(".heading-brokers")
	require.Equal(t, []string{"ZooKeeper", "Controller", "Requests", "Brokers"},
		eval[[]string](p, titles))
	require.NotZero(t, eval[int](p, kafkaViews))
	p.requireNoErrors()
}

// zombieScript delays controller 0's ZooKeeper traffic while its successor is elected, so that it
// later tries to write with a stale epoch.
const zombieScript = `cluster brokers=0,1,2 auto.leader.rebalance.enable=false
broker start 0
until idle
broker start 1
until idle
broker start 2
until idle
topic create orders [1,2,0] [2,0,1]
until idle
hold zk.0
broker kill 2
zk delete /controller
until idle
release zk.0
until idle
`

// TestTwoControllersAreShownSideBySide checks that each znode row has both cached values and marks
// the stale one.
func TestTwoControllersAreShownSideBySide(t *testing.T) {
	p, tr := openScript(t, zombieScript, pageOptions{})
	c := trace.NewCursor(tr)
	at := -1
	for i := range tr.Events {
		c.Seek(i)
		if len(c.Doc().Names("view", "controller")) == 2 && displayValue(c.Doc().Get("view", "mismatch",
			"0")) != "0" {
			at = i
		}
	}
	require.NotEqual(t, -1, at, "no event has both an active and a stale controller")
	c.Seek(at)
	p.goToEvent(at)
	require.Contains(t, p.visibleText(".heading-controller"), "Two controllers")
	require.Equal(t, "broker 1", p.visibleText(".controller-label b"))
	require.Contains(t, p.visibleText(".thread-card.stale"), "thinks it is controller")
	rows := eval[[]znodeRow](p, "e2e.znodeRows()")
	compared := 0
	for _, row := range rows {
		active, _ := c.Doc().Get("view", "belief", "1", row.Path).(env.Record)
		stale, _ := c.Doc().Get("view", "belief", "0", row.Path).(env.Record)
		if active == nil || stale == nil || active.Get("mark") == "" {
			continue
		}
		compared++
		require.Equal(t, displayValue(active.Get("value")), row.Cached, row.Path)
		require.Equal(t, displayValue(active.Get("field")), row.Field, row.Path)
		require.True(t, strings.HasSuffix(row.OtherCached, displayValue(stale.Get("value"))), "%s: %q",
			row.Path, row.OtherCached)
		require.Equal(t, stale.Get("mark") == "≠", strings.HasPrefix(row.OtherCached, "≠"), row.Path)
	}
	require.GreaterOrEqual(t, compared, 5)

	rejected := -1
	for i, s := range tr.Events {
		if s.Kind == "zk.error" && s.Msg == "zk.multi" {
			rejected = i
		}
	}
	require.NotEqual(t, -1, rejected, "no multi request failed")
	p.goToEvent(rejected)
	require.Contains(t, p.visibleText(".failed-multi"), "no znode changed")
	p.requireAccessible("two controllers")
	p.requireNoErrors()
}

func TestStateChartShowsEveryReplica(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.skipQuestions("13-deletion")
	p.visitStep("13-deletion", "parked")
	p.waitForHeadline("13-deletion", "parked", "en")
	require.True(t, p.exists(".stage.first .charts.first"))
	tokens := eval[[]string](p, "e2e.all('.chart.replica .token').map(g => g.textContent.trim())")
	require.ElementsMatch(t, []string{"✓ tmp-0·1", "✓ tmp-0·0", "▲ tmp-0·2"}, tokens)
	require.Contains(t, p.text(".charts .sr-only"), "tmp-0·2: Ineligible; may go to: Online, Offline")

	// No two edges leave or arrive at the same point.
	ends := eval[[]string](p, "e2e.replicaChartEndpoints()")
	seen := map[string]bool{}
	for _, e := range ends {
		require.False(t, seen[e], "two edges meet at %s", e)
		seen[e] = true
	}
	p.requireAccessible("state charts")
	p.requireNoErrors()
}

// TestExtraBrokersAreSummarized checks that the five cards shown for seven brokers include the
// controller and the failed broker.
func TestExtraBrokersAreSummarized(t *testing.T) {
	script := "cluster brokers=0,1,2,3,4,5,6\nbroker start 0\nuntil idle\n"
	for b := 1; b <= 6; b++ {
		script += fmt.Sprintf("broker start %d\n", b)
	}
	script += "until idle\ntopic create pay 12x3\nuntil idle\nbroker kill 6\nuntil idle\n"
	p, tr := openSyntheticLesson(t, script, pageOptions{}, false)
	p.waitUntil("controllerscopePage.length() > 0")
	p.press("End")
	p.execute(fmt.Sprintf("location.hash = '#r=0&i=%d'", len(tr.Events)-1))
	p.waitUntil(fmt.Sprintf("controllerscopePage.at() === %d", len(tr.Events)-1))
	require.Equal(t, []string{"0", "1", "2", "3", "6"},
		eval[[]string](p, "e2e.all('.slot[data-b]').map(e => e.dataset.b)"))
	require.Contains(t, p.visibleText(".slot.rest"), "2 more brokers: 4 5")
	require.Contains(t, p.visibleText(".slot[data-b='6']"), "✕ down")
	require.Empty(t, eval[[]string](p, "e2e.overfullCards()"))
	require.Equal(t, "7 sessions, 1 lost", p.visibleText(".sessions .many"))
	p.requireAccessible("many brokers")
	p.requireNoErrors()
}

// largeCluster returns a script that starts ten brokers and creates 200 partitions.
func largeCluster() string {
	var script strings.Builder
	script.WriteString("cluster brokers=0,1,2,3,4,5,6,7,8,9\n")
	for id := range 10 {
		fmt.Fprintf(&script, "broker start %d\nuntil idle\n", id)
	}
	return script.String() + "topic create orders 200x3\nuntil idle\n"
}

func TestLargeClusterShowsReplicaCounts(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.load("sandbox/")
	p.waitFor(".presets .card:not([disabled])")
	p.execute(fmt.Sprintf(`const field = e2e.all('.start-screen textarea').at(-1);
		field.value = %q;
		field.form.requestSubmit()`, largeCluster()+"broker kill 9\nuntil idle\n"))
	p.waitUntil("controllerscopePage.length() > 1000", "controllerscopePage.ready()",
		"document.querySelector('.card .state-badge') !== null")
	for _, size := range []viewport{desktop, tablet} {
		p.resize(size)
		p.waitForCount(".card", 5)
		cards := eval[[]string](p, "e2e.brokerSummaries()")
		require.Equal(t, "broker 0: ● ON 60 ★ 40leader", cards[0],
			"broker 0 leads its own 20 partitions and 20 from broker 9")
		require.Equal(t, "broker 9: ✕ OF 60", cards[4])
		require.Equal(t, "ISR 0/60", p.text(".slot:nth-child(5) .topic > span"))
		require.True(t, strings.HasPrefix(cards[1], "broker 1: ● ON 60 "), cards[1])
		// The cards adapt to the new size asynchronously.
		p.waitUntil("!e2e.all('.card').some(c => c.scrollHeight > c.clientHeight + 1)")
		require.Equal(t, size.width, p.scrollWidth())
		require.Less(t, p.count("*"), 1500)
	}
	p.resize(phone)
	p.waitFor(".phone-tabs")
	p.click(".phone-tabs button:nth-child(3)")
	p.waitUntil("document.querySelectorAll('.card .state-badge').length >= 5")
	require.Equal(t, int64(390), p.scrollWidth())
	require.Less(t, p.count("*"), 1500)
	p.requireNoErrors()
}

// crowdedScript has nine brokers, three of which fail, 48 partitions and a very long topic name.
const crowdedScript = `cluster brokers=0,1,2,3,4,5,6,7,8
broker start 0
until idle
broker start 1
broker start 2
broker start 3
broker start 4
broker start 5
broker start 6
broker start 7
broker start 8
until idle
topic create orders 24x3
topic create payments-with-a-name-that-is-rather-long-for-a-column 24x3
until idle
broker kill 6
broker kill 7
broker crash 8
until idle`

func TestCrowdedClusterFitsViewport(t *testing.T) {
	for i, size := range []viewport{desktop, tablet, phone} {
		p, tr := openScript(t, crowdedScript, pageOptions{viewport: size})
		for _, eighth := range sample([]int{1, 2, 3, 4, 5, 6, 7, 8}, 3, i) {
			at := eighth*len(tr.Events)/8 - 1
			p.goToEvent(at)
			require.Empty(t, eval[[]string](p, "e2e.unclippedOverflow()"), "step %d at %d",
				at, size.width)
			require.Equal(t, size.width, p.scrollWidth(),
				"step %d at %d: the page is wider than the window", at, size.width)
		}
		p.requireNoErrors()
	}
}

// TestLessonFitsLongerTranslations makes every UI string 40% longer.
func TestLessonFitsLongerTranslations(t *testing.T) {
	setUp(t)
	stretched := func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.HasPrefix(r.URL.Path, "/a/strings-") || !strings.Contains(r.URL.Path, "-en-") {
			return false
		}
		data, err := os.ReadFile(filepath.Join(shared.dir, filepath.FromSlash(r.URL.Path)))
		words := map[string]string{}
		if err == nil {
			err = json.Unmarshal(data, &words)
		}
		for k, s := range words {
			words[k] = "[" + s + strings.Repeat("~", (len(s)*2+4)/5) + "]"
		}
		text, _ := json.Marshal(words)
		w.Header().Set("Content-Type", "application/json")
		w.Write(text)
		return err == nil
	}
	for _, size := range []viewport{desktop, tablet, phone} {
		p := newPage(t, pageOptions{viewport: size, intercept: stretched})
		p.skipQuestions("10-bounce")
		for _, hash := range []string{"#s=1", "#s=9"} {
			p.visit("lessons/10-bounce/" + hash)
			require.Equal(t, size.width, p.scrollWidth())
			overflowing := eval[[]string](p,
				"e2e.overflowing('.top *, .toolbar *, .stage, .outline, .inspector, .sidebar-handle *')")
			require.Empty(t, overflowing, "%d %s", size.width, hash)
		}
		p.requireNoErrors()
	}
}
