//go:build slow

package e2e

// These tests cover the links and file exports of the Share dialog.

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

func (p *page) openShareDialog() {
	p.t.Helper()
	p.press("s")
	p.waitFor("dialog[open] .share")
}

func (p *page) clickShareButton(label string) {
	p.t.Helper()
	p.clickButton("dialog button", label)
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

// copyFromShareDialog clicks one of the dialog's Copy buttons and returns the copied text.
func (p *page) copyFromShareDialog(label string) string {
	p.t.Helper()
	p.openShareDialog()
	require.True(p.t, p.exists(".share .primary:focus"))
	p.clickShareButton(label)
	p.waitForText(".share [role=status]", "Copied")
	return eval[string](p, "e2e.clipboard")
}

func TestShareLinkOpensSameStepAndView(t *testing.T) {
	t.Parallel()
	p := openFixture(t, choiceStep, pageOptions{script: "e2e.captureExports()"})
	p.showDetails()
	shown := p.visibleText("main")
	const link = sampleLessonPath + "#s=step3&v=details"
	require.Equal(t, p.base+link, p.copyFromShareDialog("Copy link"))
	p.visit(link)
	require.Equal(t, shown, p.visibleText("main"))
}

// TestShareWithAnswersHidden checks that the link asks a reader who has already answered, without
// changing the saved answers, and saves the rest as any link does.
func TestShareWithAnswersHidden(t *testing.T) {
	t.Parallel()
	p := openFixture(t, choiceStep, pageOptions{script: "e2e.captureExports()"})
	p.click(".answer-option[value=b]")
	// The tab has the lesson already, so only the fragment changes.
	p.execute("location.href = " + quote(p.copyFromShareDialog("Copy link with answers hidden")))
	p.waitFor("[data-action=skip]")
	require.Equal(t, "#s=step3&h=1", eval[string](p, "location.hash"))
	require.False(t, p.exists(".answer-feedback"))
	p.click(".answer-option[value=a]")
	require.JSONEq(t, `{"step3":"b"}`, p.savedAnswers(sampleLesson))
	p.goTo(0)
	for range valueStep - 1 {
		p.next()
	}
	p.submitText(".step-question input", "b")
	require.JSONEq(t, `{"step3":"b", "step4":"b"}`, p.savedAnswers(sampleLesson))
	p.requireProgress("Completed")
}

// imageMetrics is the result of e2e.measureExportedImage.
type imageMetrics struct {
	ScaleX, ScaleY float64
	HasBackground  bool
	Colors         int
}

func TestExportImageTraceAndMarkdown(t *testing.T) {
	t.Parallel()
	for _, theme := range sample(themes, 2, 1) {
		p := newPage(t, pageOptions{script: "e2e.captureExports()"})
		p.visitStep(sampleLesson, 2)
		p.setTheme(theme)
		p.openShareDialog()
		p.clickShareButton("Image (PNG)")
		png := p.download("10-bounce.png")
		require.Equal(t, "\x89PNG", string(png[:4]))
		require.NoError(t,
			os.WriteFile(filepath.Join(screenshotDir(t), "share-"+theme+".png"), png, 0o644))
		image := eval[imageMetrics](p, "e2e.measureExportedImage()")
		require.Equal(t, []float64{2, 2}, []float64{image.ScaleX, image.ScaleY})
		require.True(t, image.HasBackground, theme)
		require.Greater(t, image.Colors, 100, "the image looks blank")
		p.execute("HTMLCanvasElement.prototype.toBlob = (done) => done(null)")
		p.clickShareButton("Image (PNG)")
		p.waitForText(".share [role=status]", "could not be made")
		p.clickShareButton("Trace (JSON)")
		saved, err := trace.Read("10-bounce.trace.json", p.download("10-bounce.trace.json"))
		require.NoError(t, err)
		l := loadLesson(t, "10-bounce")
		require.Equal(t, runNatively(t, l.Inputs(l.Runs[0])).Hash(), saved.Hash())
		p.clickShareButton("Events (Markdown)")
		lines := strings.Split(strings.TrimSpace(string(p.download("10-bounce.md"))), "\n")
		require.Contains(t, lines[2], saved.Hash().String())
		require.Len(t, lines[6:], len(saved.Events))
		require.True(t, strings.HasPrefix(lines[6], "| 0 | "), lines[6])
	}
}

func TestExportedImageHasTheSlidersPosition(t *testing.T) {
	t.Parallel()
	// The page draws the picture from an SVG image, which has the markup that counts.
	const keepImage = `const { decode } = HTMLImageElement.prototype;
		HTMLImageElement.prototype.decode = function () { window.drawn = this.src; return decode.call(this); };`
	p := newPage(t, pageOptions{script: "e2e.captureExports();" + keepImage})
	p.visit("lessons/16-purge/#s=how-wrong&value=18")
	p.waitForText(".slider label", "18")
	p.openShareDialog()
	p.clickShareButton("Image (PNG)")
	png := p.download("16-purge.png")
	require.NoError(t, os.WriteFile(filepath.Join(screenshotDir(t), "share-slider.png"), png, 0o644))
	require.Regexp(t, `<input [^>]*value="17"`, eval[string](p, "decodeURIComponent(drawn)"), "the 18th position")
}

// crashBrokerAndShare changes the displayed run and checks that the copied link reproduces it.
func (p *page) crashBrokerAndShare(label string) {
	p.t.Helper()
	const finalHash = "globalThis.controllerscopePage?.player.steps.value.at(-1)?.recording()?.trace.hash"
	p.waitFor("[data-action=tools]")
	p.waitForEngine()
	p.press("/")
	p.submitText(".command-line textarea", "broker kill 1")
	p.waitUntil("controllerscopePage.player.steps.value.length > 1", finalHash+" !== undefined")
	hash := eval[string](p, finalHash)
	link := p.copyFromShareDialog(label)
	require.Less(p.t, len(link), 1800)
	p.load(strings.TrimPrefix(link, p.base))
	p.waitUntil(finalHash + " === " + quote(hash))
	require.Empty(p.t, p.text(".notice"))
}

func TestShareTryItYourselfAsSandboxLink(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.visitStep(sampleLesson, 3)
	p.click("[data-action=try]")
	p.crashBrokerAndShare("Copy sandbox link")
}

func TestShareFromSandbox(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.openSandbox("sandbox/")
	require.False(t, p.exists("[data-action=play-from-start]"))
	p.crashBrokerAndShare("Copy link")
	p.execute(`e2e.shown = []; controllerscopePage.player.index.subscribe(i => e2e.shown.push(i))`)
	p.click("[data-action=play-from-start]")
	p.waitUntil("e2e.shown.length > 2")
	require.Equal(t, []int{0, 1}, eval[[]int](p, "e2e.shown.slice(1, 3)"))
	require.False(t, p.exists("[data-action=play-from-start]"))

	p.click(".app-header > [data-action=share]")
	p.waitFor("dialog[open] .share")
	p.clickShareButton("Script")
	require.Contains(t, string(p.download("sandbox.txt")), "broker kill 1")
	p.clickShareButton("Image (PNG)")
	require.Equal(t, "\x89PNG", string(p.download("sandbox.png")[:4]))
}

// unpackLink returns the payload of a link to the sandbox.
func unpackLink(t *testing.T, link string) string {
	t.Helper()
	_, fragment, _ := strings.Cut(link, "#")
	params, err := url.ParseQuery(fragment)
	require.NoError(t, err)
	packed, err := base64.RawURLEncoding.DecodeString(params.Get("k"))
	require.NoError(t, err)
	payload, err := io.ReadAll(flate.NewReader(bytes.NewReader(packed)))
	require.NoError(t, err)
	return string(payload)
}

func TestPasswordsAreNeitherSharedNorStored(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{wasm: true, script: "e2e.captureExports()"})
	p.openSandbox("sandbox/")
	p.runCommand("kafka-configs.sh --bootstrap-server k:9092 --alter --broker 0 --add-config ssl.key.password=hush")
	p.waitForText(".command-output", "Replaced the secrets in this command")
	p.execute("document.activeElement.blur()")
	p.waitUntil("Boolean(history.state)")
	remembered := unpackLink(t, eval[string](p, "history.state"))
	link := p.copyFromShareDialog("Copy link") // without a question
	p.clickShareButton("Script")
	p.clickShareButton("Trace (JSON)")
	for _, text := range []string{
		remembered, unpackLink(t, link), string(p.download("sandbox.txt")), string(p.download("sandbox.trace.json")),
	} {
		require.Contains(t, text, "ssl.key.password=(redacted-1)")
		require.NotContains(t, text, "hush")
	}

	p.load(strings.TrimPrefix(link, p.base))
	p.waitForHistory(2)
	p.runScriptFile(oneBroker)
	stored := eval[string](p, "JSON.stringify(sessionStorage)")
	require.Contains(t, stored, "ssl.key.password=(redacted-1)")
	require.NotContains(t, stored, "hush")
}

func TestShareAsksAboutLinesThatMayHoldASecret(t *testing.T) {
	t.Parallel()
	const (
		setup   = "cluster brokers=0 password.encoder.secret=hush1\nbroker start 0\nuntil idle\n"
		command = `zk create /a {"password":"<b>hush2"}`
	)
	events := runNatively(t, scenario.Inputs{Setup: setup, Script: command + "\nuntil idle\n", Seed: 1}).Events
	history := []any{[]any{-1, -1, "", ""}, []any{0, -1, command, "until idle"}}
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.load("sandbox/#v=5&seed=1&k=" + packLink(t, setup, "", history) + "&c=" + events[len(events)-1].Hash.String())
	p.waitForHistory(2)

	p.click("[data-action=share]")
	p.waitForText(".suspect-lines", command)
	require.Contains(t, p.text(".suspect-lines"), "cluster brokers=0 password.encoder.secret=hush1")
	require.Empty(t, p.text(".notice"), "a stored link replays with its hash")
	p.requireAccessible("question about secrets")
	p.click("[data-action=cancel]")
	p.waitUntil("controllerscopePage.ready()")
	require.False(t, p.exists(".share"))

	p.click("[data-action=share]")
	p.click("[data-action=confirm]")
	p.clickShareButton("Script")
	require.Contains(t, string(p.download("sandbox.txt")), command)
}

func TestShareAsksAboutARepeatedSecretAfterAReload(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.openSandbox("sandbox/")
	p.runCommand("broker config 1 ssl.key.password=hush")
	p.runCommand("zk create /a hush")
	p.waitUntil("JSON.stringify(sessionStorage).includes('/a hush')")
	require.NoError(t, chromedp.Do(p.ctx, chromedp.Reload()))
	p.waitForHistory(3)
	p.click("[data-action=share]")
	p.waitForText(".suspect-lines", "zk create /a hush")
}

func TestSandboxSaysOnceThatItReplacedSecrets(t *testing.T) {
	t.Parallel()
	const (
		output  = ".command-output"
		note    = "Replaced the secrets in "
		refusal = "the result depends on the text of a secret"
		set     = "config set brokers/0 my.plugin=hush"
	)
	for _, size := range []viewport{smallProjector, phone} {
		p := newPage(t, pageOptions{viewport: size})
		p.openSandbox("sandbox/")
		requireNote := func(place string) {
			t.Helper()
			require.True(t, strings.HasPrefix(p.text(output), note+place), p.text(output))
			require.Equal(t, 1, strings.Count(p.visibleText("body"), note))
			p.requireUncovered(output)
			require.Empty(t, p.text(".notice"), "it would cover the field")
		}
		p.runCommand(set)
		requireNote("this command")

		before := p.inputs()
		p.tryCommand("expect zk[/config/brokers/0].data contains hus")
		require.Contains(t, p.text(output), refusal)
		require.NotContains(t, p.text(output), note)
		require.Equal(t, before, p.inputs())
		p.runCommand("expect zk[/config/brokers/0].data contains hush")
		require.Empty(t, p.text(".notice"), "the whole value can be compared")

		p.runCommand(set + "2\n# a comment\n" + set + "3")
		requireNote("lines 1, 3")

		p.runCommand("cluster brokers=0\nbroker start 0\nuntil idle\n" + set + "\nuntil idle")
		require.Contains(t, p.text(".notice"), note+"line 4")
		require.Equal(t, 1, strings.Count(p.visibleText("body"), note))
	}
}
