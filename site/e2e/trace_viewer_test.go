package e2e

// These tests cover opening, filtering and comparing trace files in the trace viewer.

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

// bounceTrace returns the bounce lesson's first trace as the CLI would write it.
func bounceTrace(t *testing.T) (traceJSON string, events int, hash string) {
	l := loadLesson(t, "10-bounce")
	tr := runNatively(t, l.Inputs(l.Runs[0]))
	return string(tr.JSON()), len(tr.Events), tr.Hash().String()
}

const traceFileInput = ".trace-chooser input[type=file]"

func TestTraceViewerOpensFilesAndExamples(t *testing.T) {
	traceJSON, events, hash := bounceTrace(t)
	head, rest, _ := strings.Cut(traceJSON, `"steps":[`)
	rest = rest[:strings.LastIndex(rest, "]")]
	lines := strings.TrimSuffix(head, ",") + "}\n" + strings.ReplaceAll(rest, `},{"i":`,
		"}\n{\"i\":") + "\n"
	p := newPage(t, pageOptions{})
	p.load("trace/")
	for name, text := range map[string]string{"whole.json": traceJSON, "lines.jsonl": lines} {
		p.upload(traceFileInput, name, text)
		p.waitUntil("document.querySelector('section.file h2')?.textContent.trim() === " + quote(name))
		require.Equal(t, events, eval[int](p, "controllerscopePage.length()"))
		p.click("section.file > button:last-child")
		p.waitFor(".trace-chooser")
	}
	p.click(".trace-chooser li a[href*='10-bounce-main']")
	p.waitUntil("controllerscopePage.hash() === " + quote(hash))
	p.clickButton("section.file .box", "Replay it")
	p.waitFor("section.file .ok")
	p.requireNoErrors()
}

func TestTraceViewerFiltersAndLinks(t *testing.T) {
	p := newPage(t, pageOptions{})
	p.load("trace/")
	p.click(".trace-chooser li a[href*='10-bounce-main']")
	p.waitUntil("controllerscopePage.length() > 0")
	all := eval[int](p, "controllerscopePage.shown()")
	p.click(".filters .pill:first-child") // Deselect all event kinds.
	require.Equal(t, 0, eval[int](p, "controllerscopePage.shown()"))
	p.click(".filters .pill:nth-child(7)") // Select state changes.
	moves := eval[int](p, "controllerscopePage.shown()")
	require.Greater(t, moves, 0)
	require.Less(t, moves, all)
	p.press("ArrowRight")
	require.Equal(t, "sm.move", p.text(".rows .current code"))
	p.click(".detail tbody button")
	p.waitUntil("document.querySelectorAll('.chain li').length > 1")
	at := p.eventIndex()
	hash := eval[string](p, "location.hash")
	require.Contains(t, hash, fmt.Sprintf("&i=%d&c=", at))
	p.load("trace/" + hash)
	p.waitUntil(fmt.Sprintf("controllerscopePage.at() === %d", at))
	p.load("trace/" + hash[:len(hash)-8] + "00000000")
	p.waitForText(".notice", "00000000")
	p.load("trace/#t=../secret.json")
	p.waitForText(".notice", "names no recording of this site")
	p.requireNoErrors()
}

// TestTraceViewerSections checks that sections are named after script commands and controller
// events.
func TestTraceViewerSections(t *testing.T) {
	for lang, first := range map[string]string{
		"":    "Broker 2 crashes",
		"zh/": "Broker 2 的进程崩溃",
	} {
		p := newPage(t, pageOptions{})
		p.load(lang + "trace/")
		p.click(".trace-chooser li a[href*='08-broker-dies']")
		p.waitUntil("controllerscopePage.length() > 0", "document.querySelector('.overview-sections span') !== null")
		require.Equal(t, []string{first, "AutoPreferredReplicaLeaderElection", "BrokerChange"},
			p.texts(".overview-sections span"))
		p.requireNoErrors()
	}
}

func TestTraceViewerComparesFiles(t *testing.T) {
	traceJSON, _, _ := bounceTrace(t)
	l := loadLesson(t, "10-bounce")
	inputs := l.Inputs(l.Runs[0])
	inputs.Script = strings.Replace(inputs.Script, "release 0\n", "broker kill 1\nrelease 0\n", 1)
	other := runNatively(t,
		scenario.Inputs{Setup: inputs.Setup, Script: inputs.Script, Seed: inputs.Seed})
	p := newPage(t, pageOptions{})
	p.load("trace/")
	p.upload(traceFileInput, "one.json", traceJSON)
	p.upload("section.file input[type=file]", "same.json", traceJSON)
	p.waitForText(".compared", "agrees")
	p.upload("section.file input[type=file]", "other.json", string(other.JSON()))
	p.waitForText(".compared", "parts from it")
	p.requireNoErrors()
}

func TestTraceViewerReportsInvalidFiles(t *testing.T) {
	traceJSON, _, _ := bounceTrace(t)
	p := newPage(t, pageOptions{})
	p.load("trace/")
	for name, c := range map[string][2]string{
		"empty.json":  {"", "empty.json cannot be opened."},
		"cut.json":    {traceJSON[:2000], "line 1: "},
		"lines.jsonl": {"{\"schema\":1}\n{\"i\":0,\n", "line 2: "},
		"newer.json":  {strings.Replace(traceJSON, `"schema":1`, `"schema":7`, 1), "7"},
		"damaged.json": {strings.Replace(traceJSON, `"before":"{\"controller_epoch\":1,\"leader\":2`,
			`"before":"{\"controller_epoch\":1,\"leader\":1`, 1), "damaged.json cannot be opened."},
		"other.json": {`{"a":1}`, "other.json cannot be opened."},
	} {
		p.upload(traceFileInput, name, c[0])
		p.waitForText(".notice", c[1])
		require.True(t, p.exists(".trace-chooser"))
	}
	p.requireNoErrors()
}

func TestTraceViewerTruncatesLargeEvent(t *testing.T) {
	tr := runNatively(t, scenario.Inputs{
		Name: "large",
		Seed: 1,
		Setup: "cluster brokers=0,1,2\nbroker start 0\nbroker start 1\nbroker start 2\nuntil idle\n" +
			"topic create orders 100x3\nuntil idle\n",
		Script: "broker kill 2\nuntil idle\n",
	})
	at, maxChanges := 0, 0
	for i, s := range tr.Events {
		n := 0
		for _, d := range s.Diff {
			if d.Path[0] != "view" {
				n++
			}
		}
		if n > maxChanges {
			at, maxChanges = i, n
		}
	}
	require.Greater(t, maxChanges, 100)
	p := newPage(t, pageOptions{})
	p.load("trace/")
	p.upload(traceFileInput, "large.json", string(tr.JSON()))
	p.waitUntil(fmt.Sprintf("controllerscopePage.length() === %d", len(tr.Events)))
	p.waitFor(".overview input")
	p.typeInto(".overview input", 0, strconv.Itoa(at))
	require.Equal(t, at, p.eventIndex())
	const rows, more = "document.querySelectorAll('.detail tbody tr').length", ".detail table + p button"
	visible, remaining := eval[int](p, rows), 0
	require.LessOrEqual(t, visible, 60, "a JSON change takes one row per field")
	_, err := fmt.Sscanf(p.text(more), "Show %d more changes", &remaining)
	require.NoError(t, err)
	require.GreaterOrEqual(t, remaining, maxChanges-visible)
	p.click(more)
	require.GreaterOrEqual(t, eval[int](p, rows), visible+remaining)
	require.False(t, p.exists(more))
	require.Zero(t, p.count(".detail pre"))
	p.click(".detail summary")
	p.waitUntil("document.querySelector('.detail pre')?.textContent.trim().startsWith('{') === true")
	p.requireNoErrors()
}

func TestTraceViewerLayouts(t *testing.T) {
	openViewer := func(p *page, lang string, _ int64) {
		p.load(lang + "trace/")
		p.waitFor(".trace-chooser li a")
	}
	checkLayouts(t, "trace start", openViewer)
	checkLayouts(t, "trace", func(p *page, lang string, width int64) {
		openViewer(p, lang, width)
		p.click(".trace-chooser li a[href*='10-bounce-main']")
		p.waitUntil("controllerscopePage.length() > 0")
		p.click(".rows li:nth-child(12) button")
	})
}
