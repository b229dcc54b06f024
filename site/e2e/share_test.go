package e2e

// These tests cover the links and file exports of the Share dialog.

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/trace"
)

func (p *page) openShareDialog() {
	p.t.Helper()
	p.press("s")
	p.waitFor("dialog.share[open]")
}

func (p *page) clickShareButton(label string) {
	p.t.Helper()
	p.clickButton("dialog.share button", label)
}

// download waits for a file captured by e2e.captureExports and returns its content. The file's name
// must end with suffix.
func (p *page) download(suffix string) []byte {
	p.t.Helper()
	data, err := base64.StdEncoding.DecodeString(eval[string](p,
		"e2e.downloadBase64("+quote(suffix)+")"))
	require.NoError(p.t, err)
	return data
}

func TestShareLinkOpensSameEvent(t *testing.T) {
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.skipQuestions("10-bounce")
	p.visitStep("10-bounce", "read")
	p.press("Shift+ArrowRight")
	// Find an event between lesson steps.
	for strings.Contains(eval[string](p, "location.hash"), "s=") {
		p.press("Shift+ArrowRight")
	}
	at, shown := p.eventIndex(),
		p.visibleText(".znode-table")
	p.openShareDialog()
	require.Equal(t, "Copy link", eval[string](p, "document.activeElement.textContent.trim()"),
		"focus goes into the dialog")
	p.clickShareButton("Copy link")
	p.waitUntil("e2e.clipboard !== undefined")
	p.waitUntil("document.querySelector('dialog.share [role=status]').innerText === 'Link copied'")
	url := eval[string](p, "e2e.clipboard")
	require.Regexp(t,
		`^http://127\.0\.0\.1:\d+/lessons/10-bounce/#r=0&i=`+fmt.Sprint(at)+`&c=[0-9a-f]{8}$`, url)
	p.clickShareButton("✕")
	p.waitForCount("dialog", 0)
	path := strings.TrimPrefix(url, p.base)
	p.visit(path)
	p.waitUntil(fmt.Sprintf("controllerscopePage.at() === %d", at))
	require.Equal(t, shown, p.visibleText(".znode-table"))
	require.Empty(t, eval[string](p, "document.querySelector('.notice')?.innerText.trim() ?? ''"))
	p.visit(path[:len(path)-8] + "01234567")
	p.waitForText(".notice", "another recording")
	require.Equal(t, at, p.eventIndex())
	p.requireNoErrors()
}

// TestShareWithAnswersHidden checks that the link hides outcomes even from a reader who has already
// answered, without changing the saved answers.
func TestShareWithAnswersHidden(t *testing.T) {
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.skipQuestions("10-bounce")
	p.visit("lessons/10-bounce/#s=3")
	p.waitUntil("location.hash.startsWith('#s=3&')")
	p.openShareDialog()
	p.clickShareButton("Copy link, answers hidden")
	p.waitUntil("e2e.clipboard !== undefined")
	url := eval[string](p, "e2e.clipboard")
	require.Regexp(t, `#s=3&c=[0-9a-f]{8}&h=1$`, url)
	before := p.savedAnswers("10-bounce")
	p.visit(strings.TrimPrefix(url, p.base))
	l := loadLesson(t, "10-bounce")
	p.waitForTraces(l)
	p.waitUntil("document.querySelector('#headline').innerText.trim() === '···'")
	require.NotContains(t, eval[string](p, "e2e.accessibleText()"),
		l.Texts["en"].Steps[l.Steps()[2].ID].Headline)
	require.Contains(t, eval[string](p, "location.hash"), "&h=1",
		"answers must stay hidden after a reload")
	p.clickOutline(6)
	p.waitFor("form.question-card")
	p.click("form.question-card .button-row button[type=button]")
	require.Equal(t, before, p.savedAnswers("10-bounce"))
	p.requireNoErrors()
}

// imageMetrics is the result of e2e.measureExportedImage.
type imageMetrics struct {
	ScaleX, ScaleY float64
	HasBackground  bool
	Colors         int
}

func TestExportImageTraceAndMarkdown(t *testing.T) {
	for _, theme := range sample(themes, 2, 1) {
		p := newPage(t, pageOptions{script: "e2e.captureExports()"})
		p.skipQuestions("10-bounce")
		p.visitStep("10-bounce", "read")
		p.setTheme(theme)
		p.openShareDialog()
		p.clickShareButton("Picture (PNG)")
		png := p.download("10-bounce.png")
		require.Equal(t, "\x89PNG", string(png[:4]))
		require.NoError(t,
			os.WriteFile(filepath.Join(screenshotDir(t), "share-"+theme+".png"), png, 0o644))
		image := eval[imageMetrics](p, "e2e.measureExportedImage()")
		require.Equal(t, []float64{2, 2}, []float64{image.ScaleX, image.ScaleY})
		require.True(t, image.HasBackground, theme)
		require.Greater(t, image.Colors, 100, "the image looks blank")
		p.clickShareButton("Picture (SVG)")
		require.Contains(t, string(p.download("10-bounce.svg")), "/brokers/ids")
		p.clickShareButton("Trace (JSON)")
		saved, err := trace.Read("10-bounce.trace.json", p.download("10-bounce.trace.json"))
		require.NoError(t, err)
		l := loadLesson(t, "10-bounce")
		require.Equal(t, runNatively(t, l.Inputs(l.Runs[0])).Hash(), saved.Hash())
		p.clickShareButton("Steps (Markdown)")
		lines := strings.Split(strings.TrimSpace(string(p.download("10-bounce.md"))), "\n")
		require.Contains(t, lines[2], saved.Hash().String())
		from := max(0, eval[int](p, "controllerscopePage.from(0)"))
		require.Len(t, lines[6:], len(saved.Events)-from)
		require.True(t, strings.HasPrefix(lines[6], fmt.Sprintf("| %d | ", from)), lines[6])
		p.requireNoErrors()
	}
}

func TestShareWhatIfAsSandboxLink(t *testing.T) {
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.skipQuestions("10-bounce")
	p.visit("lessons/10-bounce/#s=3")
	p.press("f")
	p.branchWith("broker kill 2")
	p.waitFor(".toolbar .leave")
	hash := eval[string](p, "controllerscopePage.hash()")
	p.openShareDialog()
	p.clickShareButton("Copy link to the sandbox")
	p.waitUntil("e2e.clipboard !== undefined")
	url := eval[string](p, "e2e.clipboard")
	require.Less(t, len(url), 1800)
	p.load(strings.TrimPrefix(url, p.base))
	p.waitUntil("globalThis.controllerscopePage?.ops?.() === 1", "controllerscopePage.ready()")
	require.Equal(t, hash, eval[string](p, "controllerscopePage.hash()"))
	require.Empty(t, strings.TrimSpace(p.visibleText(".notice")))
	p.requireNoErrors()
}

func TestShareFromSandbox(t *testing.T) {
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.openSandbox("sandbox/", "orders", 1)
	p.runCommand("broker kill 1")
	link := eval[string](p, "controllerscopePage.link()")
	p.openShareDialog()
	p.clickShareButton("Copy link")
	p.waitUntil("e2e.clipboard !== undefined")
	require.Equal(t, p.base+"sandbox/"+link, eval[string](p, "e2e.clipboard"))
	p.clickShareButton("Script")
	require.Contains(t, string(p.download("sandbox.txt")), "broker kill 1")
	p.clickShareButton("Picture (PNG)")
	require.Equal(t, "\x89PNG", string(p.download("sandbox.png")[:4]))
	p.requireNoErrors()
}
