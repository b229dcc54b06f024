package e2e

// These tests cover opening and linking to trace files in the trace viewer.

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const traceFileInput = ".file-picker input"

func TestTraceViewerNarratesFiles(t *testing.T) {
	t.Parallel()
	traceJSON := recordTrace(t, ordersSetup, crashScript)
	head, events, _ := strings.Cut(traceJSON, `"events":[`)
	events = events[:strings.LastIndex(events, "]")]
	lines := strings.TrimSuffix(head, ",") + "}\n" + strings.ReplaceAll(events, `},{"index":`, "}\n{\"index\":") + "\n"
	p := newPage(t, pageOptions{})
	p.load("trace/")
	for name, text := range map[string]string{"whole.json": traceJSON, "lines.jsonl": lines} {
		p.upload(traceFileInput, name, text)
		p.waitFor(".step-title")
		require.Equal(t, name, p.text(".trace-file h2"))
		require.Equal(t, strings.Count(events, `{"index":`), eval[int](p, "controllerscopePage.length()"))
		p.goTo(1)
		require.Equal(t, "Broker 2 crashes", p.text(".step-title"), p.text(".narration"))
		p.waitFor("#stage svg [data-id]")
		p.clickButton(".trace-file button", "Close trace")
		p.waitFor(".trace-chooser")
	}
	p.requireNoErrors()
}

func TestTraceViewerLinksToExamples(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.load("trace/")
	p.click(".trace-chooser a[href*='" + sampleLesson + "']")
	p.waitFor("#stage svg [data-id]")

	p.showDetails()
	p.inspectEvent("PartitionStateChanged")
	at, hash := p.eventIndex(), eval[string](p, "location.hash")
	require.Contains(t, hash, fmt.Sprintf("&i=%d&c=", at))
	p.load("trace/" + hash)
	p.waitUntil(fmt.Sprintf("controllerscopePage.at() === %d", at))
	p.load("trace/" + hash[:len(hash)-8] + "00000000")
	p.waitForText(".notice", "00000000")
	p.load("trace/#t=../secret.json")
	p.waitForText(".notice", "only the traces hosted on this site")
	p.requireNoErrors()
}

func TestTraceViewerReplacesAnExampleWithADroppedFile(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.load("trace/")
	p.click(".trace-chooser a[href*='" + sampleLesson + "']")
	p.waitFor("#stage svg [data-id]")
	p.dropFile("run.json", recordTrace(t, ordersSetup, crashScript))
	p.waitForText(".trace-file h2", "run.json")
	require.Empty(t, eval[string](p, "location.hash"), "the address must not link to the example")
	p.requireNoErrors()
}

func TestTraceViewerReportsInvalidFiles(t *testing.T) {
	t.Parallel()
	traceJSON := recordTrace(t, ordersSetup, crashScript)
	const oldLeader = `"before":"{\"controller_epoch\":1,\"leader\":`
	p := newPage(t, pageOptions{})
	p.load("trace/")
	for _, file := range []struct{ name, content, reason string }{
		{"empty.json", "", "line 1: "},
		{"cut.json", traceJSON[:2000], "line 1: "},
		{"lines.jsonl", "{\"schema\":3}\n{\"index\":0,\n", "line 2: "},
		{"newer.json", strings.Replace(traceJSON, `"schema":3`, `"schema":7`, 1), "7"},
		{"damaged.json", strings.Replace(traceJSON, oldLeader+"2", oldLeader+"1", 1), "event"},
		{"other.json", `{"a":1}`, "not a Controllerscope trace"},
	} {
		p.upload(traceFileInput, file.name, file.content)
		p.waitForText(".notice", "Could not open "+file.name)
		require.Contains(t, p.text(".notice"), file.reason)
		require.True(t, p.exists(".trace-chooser"))
	}
	p.requireNoErrors()
}

func TestTraceViewerFallsBackToDetailsWithoutSimulator(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{intercept: func(_ http.ResponseWriter, r *http.Request) bool {
		return strings.HasSuffix(r.URL.Path, ".wasm") // an empty response
	}})
	p.load("trace/")
	p.upload(traceFileInput, "run.json", recordTrace(t, ordersSetup, crashScript))
	p.waitFor(".details")
	require.Equal(t, "Narration is unavailable", p.text(".step-title"))
	require.Equal(t, "Broker 2", p.firstRow("brokers", "not running")[0])
	require.Contains(t, p.text(".details-note"), "need the simulator")
}

func TestTraceViewerLayouts(t *testing.T) {
	t.Parallel()
	checkLayouts(t, "trace start", func(p *page, lang string, _ int64) {
		p.load(lang + "trace/")
		p.waitFor(".trace-chooser li a")
	})
}
