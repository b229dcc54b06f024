//go:build slow

package e2e

// These tests cover the search dialog on the static and the interactive pages.

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/site/render/searchjson"
)

const (
	searchButton   = "[data-action=search]"
	searchField    = ".search input"
	searchStatus   = ".search [role=status]"
	selectedResult = "#search-results [aria-selected=true]"
)

// search enters a query, in a new dialog if none is open, and waits for its results.
func (p *page) search(text string) {
	p.t.Helper()
	if !p.exists(searchField) {
		p.click(searchButton)
		p.waitFor(searchField)
	}
	p.typeInto(searchField, 0, text)
	p.waitFor(selectedResult)
}

func TestJourneySearchByKeyboard(t *testing.T) {
	t.Parallel()
	var downloads atomic.Int32
	p := newPage(t, pageOptions{prefix: "/a/b/", intercept: func(_ http.ResponseWriter, r *http.Request) bool {
		file := strings.TrimPrefix(r.URL.Path, "/a/b/")
		script, _ := os.ReadFile(filepath.Join(shared.dir, file))
		if file == "search.json" || filepath.Ext(file) == ".js" && bytes.Contains(script, []byte("fuzzyGet")) {
			downloads.Add(1)
		}
		return false
	}})
	find := func(text string) {
		require.NoError(t, chromedp.Do(p.ctx, chromedp.KeyEvent("k", chromedp.KeyModifiers(kb.ModifierCtrl))))
		p.waitFor(searchField + ":focus")
		p.typeKeys(text)
		p.waitFor(selectedResult)
	}
	steps := builtLesson(t, sampleLesson, "en").Steps
	openStep := func(number int) {
		link := fmt.Sprintf("[href$='%s#s=%s']", sampleLessonPath, steps[number-1].ID)
		require.True(t, p.exists("#search-results "+link))
		for !p.exists(selectedResult + link) {
			p.typeKeys(kb.ArrowDown)
		}
		p.typeKeys(kb.Enter)
	}
	p.visit("")
	require.Zero(t, downloads.Load(), "search must load only when it is opened")
	find(steps[2].Title)
	require.EqualValues(t, 2, downloads.Load(), "want the script and the documents")
	openStep(3)
	p.waitForText(lessonRendered, steps[2].Title)

	find(steps[4].Title) // The letters must not act as the player's shortcuts.
	require.Equal(t, 2, p.stepIndex())
	openStep(5)
	p.waitForText("#headline", steps[4].Title)
	require.False(t, p.exists("dialog[open]"))

	find("NOT_ENOUGH_REPLICAS") // This replaces the previous query.
	titles := p.texts("#search-results b")
	p.typeKeys(kb.ArrowUp)
	require.Equal(t, titles[len(titles)-1], p.text(selectedResult+" b"))
	p.typeKeys(kb.ArrowDown + kb.Enter)
	p.waitForText(".definitions > :target", "smaller than min.insync.replicas")
}

func TestSearchPutsTheBestAnswerFirst(t *testing.T) {
	t.Parallel()
	for lang, answers := range map[string]map[string]string{
		"": {
			"group coordinator":          "glossary/#group-coordinator",
			"what is the high watermark": "glossary/#high-watermark",
			"split brain":                "glossary/#zombie-controller",
			"NOT_LEADER_FOR_PARTITION":   "glossary/#not-leader-or-follower",
			"ControllerMovedException":   "names/#STALE_CONTROLLER_EPOCH",
			"KIP-380":                    "bugs/broker-epoch/",
			"LEO":                        "glossary/#offset",
			"HW":                         "glossary/#high-watermark",
			"leader -1":                  "glossary/#offline-partition",
			"临时节点":                       "zh/glossary/#ephemeral-znode",
			"controller.log":             "logs/",
			"Cached zkVersion":           "logs/#cached-zkversion",
			"Shrinking ISR":              "logs/#isr-shrinking",
			"broker failure":             "lessons/08-states/",
			"zookeeper down":             "lessons/18-zookeeper-down/",
			"znodes become a log":        "kraft/#znodes-and-watches-become-a-log",
			"zookeeperleader":            "names/#ZookeeperLeaderElector",
			"onBrokerUpdate":             "names/#KafkaController.onBrokerUpdate",
			"shutdownBroker":             "names/#KafkaController.shutdownBroker",
			"RunningAsBroker":            "names/#RunningAsBroker",
			"KafkaController.elect":      "names/#KafkaController.elect",
			"kafka_server_replicamanager_underreplicatedpartitions": "logs/#UnderReplicatedPartitions",
			"org.apache.kafka.common.errors.NotControllerException": "names/#NOT_CONTROLLER",

			"how many controllers are there in a cluster":                                 "questions/#how-many",
			"will there be downtime for producers when I take one node down for patching": "questions/#maintenance",
			"topic reappears after deletion":                                              "questions/#topic-reappears",
		},
		"zh/": {
			"临时节点":           "glossary/#ephemeral-znode",
			"什么是高水位":         "glossary/#high-watermark",
			"high watermark": "glossary/#high-watermark",
			"僵尸控制器":          "glossary/#zombie-controller",
		},
	} {
		p := newPage(t, pageOptions{})
		p.load(lang + "about/")
		for text, href := range answers {
			p.search(text)
			assert.Equal(t, p.base+lang+href, eval[string](p, query(selectedResult)+".href"), text)
		}
	}
}

func TestSearchFromLogLineToStepAndBack(t *testing.T) {
	t.Parallel()
	const line = "kafka_1  | [2026-03-02 04:12:42,920] ERROR [Controller id=7 epoch=9] Controller 7 epoch 9 failed " +
		"to change state for partition events-%d from %sPartition to OnlinePartition (state.change.logger)"
	p := newPage(t, pageOptions{wasm: true, prefix: "/a/b/"})
	p.load("about/")
	p.search(fmt.Sprintf(line, 0, "Online"))
	require.True(t, p.exists(selectedResult+"[href$='#leader-move-failed']"))

	p.typeInto(searchField, 0, "ERROR The plugin could not flush its leader cache to the broker")
	p.waitForText(searchStatus, "not in the reference")
	require.False(t, p.exists("#search-results a"))
	p.typeInto(searchField, 0, "ERROR The plugin failed: org.apache.kafka.common.errors.NotLeaderOrFollowerException")
	p.waitForText(selectedResult, "NOT_LEADER_OR_FOLLOWER")

	log := fmt.Sprintf("WARN Plugin failed, password=hunter2\n"+line+"\n"+line, 0, "Offline", 1, "Offline")
	p.pasteIntoSearch(log)
	p.waitForText(searchStatus, "recognized: 2 of 3")
	require.Equal(t, []string{"A partition has no leader", "Not in the reference"}, p.texts("#search-results b"))
	require.Contains(t, p.text(selectedResult), "2 times · 2026-03-02 04:12:42 · Partitions: events-0, events-1")
	require.NotContains(t, p.text(".search"), "hunter2")

	p.click(selectedResult)
	p.waitFor(".log-entry:target a")
	p.click(".log-entry:target a")
	p.waitFor(".step-note:has(.log-line)")
	p.click(".step-note:has(.log-line) summary")
	p.waitForText(".log-line:has([href='../../logs/#partition-offline'])", "ERROR · state-change.log · broker 0")
}

func TestSearchFindsAPastedException(t *testing.T) {
	t.Parallel()
	const (
		name      = "NotLeaderOrFollowerException"
		exception = "org.apache.kafka.common.errors." + name + ": For requests intended only for the leader"
		frame     = "\n\tat com.example.Sender.run(Sender.java:12)"
	)
	p := newPage(t, pageOptions{})
	p.load("about/")
	for text, want := range map[string][]string{
		name + frame:      {"NOT_LEADER_OR_FOLLOWER"},
		exception + frame: {"NOT_LEADER_OR_FOLLOWER"},
		"INFO Sending a batch\n" + exception + frame:    {"NOT_LEADER_OR_FOLLOWER"},
		"ERROR The plugin failed\n" + exception + frame: {"NOT_LEADER_OR_FOLLOWER", "Not in the reference"},
		"java.util.concurrent.TimeoutException" + frame: {"Not in the reference"},
	} {
		p.search("controller")
		p.pasteIntoSearch(text)
		p.waitUntil(query(searchField) + ".value === ''")
		p.waitFor(selectedResult)
		assert.Equal(t, want, p.texts("#search-results b"), text)
	}

	// A log collector has joined the lines, and the cause is further in than a query is searched.
	p.search("controller")
	frames := strings.Repeat("#012#011at com.example.Sender.run(Sender.java:12)", 10)
	p.search("java.lang.RuntimeException: send failed" + frames + "#012Caused by: " + exception + frames)
	p.waitForText(selectedResult, "NOT_LEADER_OR_FOLLOWER")
	assert.Equal(t, []string{"NOT_LEADER_OR_FOLLOWER"}, p.texts("#search-results b"))
}

func TestSearchPutsAFatalErrorRightAfterDataLoss(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.load("about/")
	p.search("controller")
	p.pasteIntoSearch("ERROR Forcing the controller to resign\nERROR Plugin failed\n" +
		"ERROR Error when handling request\njava.lang.OutOfMemoryError\nINFO Truncating to offset 0")
	p.waitForText(searchStatus, "recognized: 1 of 3")
	require.Regexp(t, `(?s)Possible data loss.*A fatal error.*OutOfMemoryError.*Problem.*Not in the reference`,
		strings.Join(p.texts("#search-results a"), " "))
}

func (p *page) pasteIntoSearch(text string) {
	p.t.Helper()
	eval[bool](p, fmt.Sprintf(`{
		const clipboardData = new DataTransfer();
		clipboardData.setData('text', %q);
		%s.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
	}`, text, query(searchField)))
}

func TestEverySearchResultHasATarget(t *testing.T) {
	t.Parallel()
	pages := htmlPages(t)
	for _, lang := range []string{"", "zh/"} {
		var documents []searchjson.Document
		require.NoError(t, json.Unmarshal([]byte(readSiteFile(t, lang+"search.json")), &documents))
		require.NotEmpty(t, documents)
		for _, d := range documents {
			path, fragment, _ := strings.Cut(d.Href, "#")
			page, found := pages[lang+strings.TrimSuffix(path, "?resume")]
			assert.True(t, found, d.Href)
			if fragment != "" && strings.Contains(page, `class="static-page`) {
				assert.Equal(t, 1, strings.Count(page, fmt.Sprintf(` id=%q`, fragment)), d.Href)
			}
		}
	}
}

func TestSearchRecoversFromFailedDownload(t *testing.T) {
	t.Parallel()
	var online atomic.Bool
	p := newPage(t, pageOptions{intercept: func(w http.ResponseWriter, r *http.Request) bool {
		return r.URL.Path == "/search.json" && !online.Load() && dropConnection(w)
	}})
	p.expectErrors("/search.json")
	p.load("exercises/")
	p.waitFor(searchButton)
	p.focus(searchButton)
	p.typeKeys(kb.Enter)
	p.waitForText(searchStatus, "could not be loaded")
	p.typeKeys(kb.Escape)
	p.waitFor(searchButton + ":focus")
	p.waitForCount(searchField, 0)
	online.Store(true)
	p.search("watch")
	p.typeInto(searchField, 0, "xyzzy")
	require.Contains(t, p.text(searchStatus), "No results")
}

func TestSearchLayouts(t *testing.T) {
	t.Parallel()
	for name, path := range map[string]string{"search page": "glossary/", "search lesson": sampleLessonPath} {
		checkLayouts(t, name, func(p *page, lang string, _ int64) {
			p.load(lang + path)
			p.search("epoch")
		})
	}
}

func TestSearchOpensANote(t *testing.T) {
	t.Parallel()
	for _, size := range []viewport{shortLaptop, shortPhone} {
		p := newPage(t, pageOptions{viewport: size})
		p.load("lessons/")
		p.search("How do the LEO and the high watermark advance?")
		p.click(selectedResult)
		p.waitFor(".step-note[open]")
		p.waitUntil(`(title => {
			const {x, y, height} = title.getBoundingClientRect();
			return title.contains(document.elementFromPoint(x + 20, y + height / 2));
		})(document.querySelector('.step-note[open] summary'))`)
		assert.Equal(t, []string{"How do the LEO and the high watermark advance?"}, p.texts(".step-note[open] summary"))
	}
}
