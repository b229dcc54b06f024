//go:build slow

package e2e

// These tests work on the programming tasks in the browser.

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

const (
	programmingExercise = "write-controller"
	testButton          = "[data-action=test]"
	testStatus          = ".exercise-buttons [role=status]"
	editorContent       = "document.querySelector('[data-editor]')?.shadowRoot?.querySelector('.cm-content')"

	leaderHeader = "def choose_leader(replicas, isr, live):\n"
	safeLeader   = leaderHeader + "    for b in isr:\n        if b in live:\n            return b\n"
	memoryBomb   = "def should_purge(number, last_processed, age_ms):\n    return len([0] * (1 << 27)) > 0\n"
)

// pressShortcut presses a key with the modifier of the editor's shortcuts: Cmd on a Mac, and Ctrl elsewhere.
func (p *page) pressShortcut(key string) {
	p.t.Helper()
	modifier := kb.ModifierCtrl
	if eval[bool](p, "navigator.platform.includes('Mac')") {
		modifier = kb.ModifierMeta
	}
	require.NoError(p.t, chromedp.Do(p.ctx, chromedp.KeyEvent(key, chromedp.KeyModifiers(modifier))))
}

func (p *page) editorCode() string {
	p.t.Helper()
	p.waitUntil("Boolean(" + editorContent + ")")
	return eval[string](p, "[..."+editorContent+".children].map(line => line.textContent).join('\\n')")
}

// pasteCode replaces the text in the editor.
func (p *page) pasteCode(code string) {
	p.t.Helper()
	p.waitUntil("Boolean(" + editorContent + ")")
	p.execute(editorContent + ".focus()")
	p.pressShortcut("a")
	p.execute("const clipboardData = new DataTransfer(); clipboardData.setData('text/plain', " + quote(code) + ");" +
		editorContent + ".dispatchEvent(new ClipboardEvent('paste', {clipboardData, bubbles: true}))")
	p.poll("the pasted code", func() bool { return p.editorCode() == code })
}

func (p *page) runTests() {
	p.t.Helper()
	p.click(testButton)
	p.waitForRender()
	p.waitFor(testButton + "[aria-disabled=false]")
	p.waitForRender()
}

func (p *page) testCode(code string) {
	p.t.Helper()
	p.pasteCode(code)
	p.runTests()
}

// The Content Security Policy would refuse the styles that Chrome copies from highlighted text.
func TestTypingReplacesHighlightedCode(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	p.load("exercises/#" + programmingExercise)
	p.pasteCode(safeLeader)
	p.pressShortcut("a")
	p.typeKeys("pass")
	p.poll("the typed code", func() bool { return p.editorCode() == "pass" })
}

// A student solves a task wrongly and then correctly, and hands it in. The instructor edits another
// exercise of the course, and grades the file.
func TestProgrammingFromEditorToGradebook(t *testing.T) {
	t.Parallel()
	setUp(t)
	i := instructor{t: t, binary: releaseBinary(t), dir: t.TempDir()}
	i.run("course", "new", "course")
	i.edit("course/course.yaml", builtInLessons, "")
	i.edit("course/course.yaml", "exercises: [", "exercises: ["+programmingExercise+", ")
	i.edit("course/course.yaml", "lessons:", "exercises: ["+programmingExercise+"]\nlessons:")
	host := httptest.NewServer(http.FileServer(http.Dir(i.dir)))
	t.Cleanup(host.Close)
	base := host.URL + "/public/"
	_, link, found := strings.Cut(i.run("course", "build", "course", "-o", "public", "--url", base), base)
	require.True(t, found)

	p := newTab(t, base, pageOptions{script: "e2e.captureExports();"})
	p.reduceMotion()
	p.openAssignment(strings.TrimSpace(link), "Ada Lovelace")
	p.typeInto("#student-id", 0, "1815")
	p.openPart("20-failover", "predict")
	p.answerQuestion("leader", "99")
	p.openPart(programmingExercise, "leader")
	p.runTests()
	require.Equal(t, "1 of 2 tests pass.", p.text(testStatus))
	require.Contains(t, p.text(".mistake"), "The leader is sure to have every acknowledged record.")
	require.Contains(t, p.text(".failing-call"), "choose_leader(replicas=[0, 1], isr=[0], live=[1])")
	require.False(t, p.exists(".kafka-rule, [data-view=code]"), "both would show Kafka's rule")
	p.testCode(safeLeader)
	require.Contains(t, p.text(".solved"), "follows the rules in all")
	p.pasteCode("oops(") // the version that passed still counts
	p.waitFor(".passing-code [data-action=passing]")
	p.openPart(programmingExercise, "purge")
	p.testCode(memoryBomb)
	require.Contains(t, p.text(".code-error"), "too much memory")
	p.click(submitButton)
	p.waitForText(".submission li", "5 of 20 points · not passed yet: Purge old notifications")
	p.click("[data-action=download]:enabled")
	p.waitUntil("e2e.downloads.length > 0")
	i.write("ada.json", string(p.download("Ada-Lovelace-1815-homework-1.json")))

	require.NoError(t, os.CopyFS(filepath.Join(i.dir, "before"), os.DirFS(filepath.Join(i.dir, "course"))))
	i.edit("course/20-failover/exercise.yaml", "parts:", "  - {names: [x], of: [1]}\nparts:")
	grade := i.command("grade", "ada.json", "--course", "course", "--earlier", "before", "--json", "-o", "grades")
	output, _ := grade.Output()
	require.Equal(t, 1, grade.ProcessState.ExitCode(), "there are problems to report")
	var results struct {
		Students []struct{ Points int }
		Problems []struct{ Kind, Message string }
	}
	require.NoError(t, json.Unmarshal(output, &results))
	require.Equal(t, 5, results.Students[0].Points)
	require.Contains(t, i.read("grades/feedback/ada-lovelace-1815.txt"), "|     for b in isr:")
	require.Len(t, results.Problems, 1)
	require.Contains(t, results.Problems[0].Message, "too much memory")
}

func TestJourneyFailingTestPlaysOnTheDiagram(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	p.load("exercises/#" + programmingExercise)
	p.waitForPart(programmingExercise, "leader")
	p.waitUntil("Boolean(" + editorContent + ")")

	// Letters that are shortcuts elsewhere must reach the editor.
	p.execute(editorContent + ".focus()")
	p.pressShortcut(kb.End)
	p.typeKeys("# dark mode?")
	p.pressShortcut(kb.Enter)
	p.waitFor(".program-calls")
	require.True(t, strings.HasSuffix(p.editorCode(), "# dark mode?"))
	require.False(t, p.exists("dialog[open], [data-theme]"))
	require.Regexp(t, `^choose_leader\(replicas=\[.*\]\) → `, p.text(".program-calls button"))
	p.click(".program-calls li:last-child button")
	p.waitFor(".program-calls [aria-current=true]")
	require.Contains(t, eval[string](p, "controllerscopePage.player.step.value.text"), "not in the ISR")
	require.Contains(t, eval[[]string](p, "controllerscopePage.player.steps.value.map(s => s.title)"),
		"Records are lost")

	p.requireAccessible("a failing test")

	p.execute(editorContent + ".focus()")
	p.typeKeys("!")
	p.waitForText(testStatus, "changed since")
	p.typeKeys(kb.Escape + kb.Tab)
	require.False(t, eval[bool](p, "document.activeElement.matches('[data-editor]')"), "the editor traps the focus")

	p.load("exercises/?again#" + programmingExercise)
	p.waitForPart(programmingExercise, "leader")
	require.True(t, strings.HasSuffix(p.editorCode(), "# dark mode?!"))
	p.click("[data-action=starter]")
	p.click("[data-action=confirm]")
	p.poll("the starter code", func() bool { return strings.HasSuffix(p.editorCode(), "return None\n") })
}

func TestErrorsInCodeCostOnlyTheAnswer(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=only-"+programmingExercise, "Ada")
	p.openPart(programmingExercise, "leader")
	const returnMarkup = "return '" + hostileMarkup + "'"
	markedLine := editorContent + ".querySelector('.cm-error')?.textContent.trim() ?? ''"
	for _, test := range []struct{ body, message, line string }{
		{"    if live\n        return 1", "Line 2: Syntax error", "if live"},
		{"    x = 1\n    " + returnMarkup, "Line 3: The function returned", returnMarkup},
		{"    x = 1\n    while True:\n        pass", "Line 3: The code took too many steps", "while True:"},
		{"    s = 'x'\n    while True:\n        s += s", "too much memory", ""},
		{"    return [0] * ((1 << 30) - 1)", "too much memory", ""},
	} {
		p.testCode(leaderHeader + test.body)
		require.Contains(t, p.text(".code-error"), test.message)
		require.Equal(t, test.line, eval[string](p, markedLine))
		require.False(t, p.exists(".exercise img"))
	}

	// Saved code must not run by itself, and the page's own simulator has never seen it.
	bomb := p.editorCode()
	p.load("exercises/?assignment=only-" + programmingExercise + "&again#" + programmingExercise + "/leader")
	p.continueAs("Ada")
	p.waitForPart(programmingExercise, "leader")
	require.Equal(t, bomb, p.editorCode())
	require.False(t, p.exists(".code-error"))
	p.testCode(safeLeader)
	p.click(".kafka-rule summary")
	p.waitUntil("document.querySelector('.kafka-rule .code-field').shadowRoot?.textContent.includes('broker in isr')")
	require.Equal(t, safeLeader, p.submission().Work[programmingExercise].Parts["leader"][0].Code)
}

func TestSlowCodeBlocksNothingElse(t *testing.T) {
	t.Parallel()
	const slow = leaderHeader + "    while all(range(1, 1 << 30)):\n        pass"
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=only-"+programmingExercise, "Ada")
	p.openPart(programmingExercise, "leader")
	p.pasteCode(slow)
	p.click(testButton)
	p.waitForText(testStatus, "Running")
	require.Equal(t, slow, p.submission().Work[programmingExercise].Parts["leader"][0].Code)
	require.Contains(t, p.text(testStatus), "Running", "the download must not wait for the tests")
	p.openPart(programmingExercise, "purge")
	p.runTests()
	require.Equal(t, "1 of 2 tests pass.", p.text(testStatus))
}
