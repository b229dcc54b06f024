//go:build slow

package e2e

// These tests open what users of each release have stored, and compare the page with what that
// release showed. Package cli does the same for the command line.

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/released"
)

func newEmptyBrowser(t *testing.T) *page {
	p := newPage(t, pageOptions{script: "e2e.captureExports()"})
	p.reduceMotion()
	return p
}

// eachRelease runs a test in an empty browser for every release that has the named file.
func eachRelease(t *testing.T, name string, test func(*page, released.Release)) {
	t.Parallel()
	released.Each(t, "../..", name, func(t *testing.T, r released.Release) {
		p := newEmptyBrowser(t)
		test(p, r)
	})
}

// assertAllWork checks the progress through the lessons, the practice and every student's homework.
func (p *page) assertAllWork(r released.Release) {
	assert.Equal(p.t, released.Expected[shownPlace](p.t, r, "place"), p.readPlace())
	for id, want := range released.Expected[map[string]shownAnswers](p.t, r, "answers") {
		assert.Equal(p.t, want, p.readAnswers(id), id)
	}
	p.load("exercises/")
	for part, want := range released.Expected[map[string]shownPart](p.t, r, "practice") {
		assert.Equal(p.t, want, p.readPart(part), part)
	}
	for _, want := range released.Expected[[]shownHomework](p.t, r, "homework") {
		// The link has no class code and no limit, so both must come from the saved data.
		p.openAssignment("exercises/?assignment="+want.Assignment, want.Student)
		assert.Equal(p.t, want, p.readHomework())
	}
}

func TestReleasedStorage(t *testing.T) {
	eachRelease(t, "local-storage.json", func(p *page, r released.Release) {
		p.load("glossary/")
		p.execute("Object.assign(localStorage, " + string(r.Read(p.t, "local-storage.json")) + ")")
		p.assertAllWork(r)
		assert.Equal(p.t, released.Expected[shownPreferences](p.t, r, "preferences"), p.readPreferences())
	})
}

func TestReleasedProgressFile(t *testing.T) {
	eachRelease(t, "progress.json", func(p *page, r released.Release) {
		p.load("lessons/")
		p.upload("input[type=file]", "progress.json", string(r.Read(p.t, "progress.json")))
		p.waitForText("[data-slot=message]", "imported")
		p.assertAllWork(r)
	})
}

func TestReleasedSubmissions(t *testing.T) {
	t.Parallel()
	released.Each(t, "../..", "submissions", func(t *testing.T, r released.Release) {
		for _, want := range released.Expected[[]shownHomework](t, r, "homework") {
			p := newEmptyBrowser(t)
			p.openAssignment(want.instructorLink(), want.Student)
			p.upload(loadInput, want.File, string(r.Read(t, "submissions/"+want.File)))
			p.waitForText(".notice", want.File)
			assert.Equal(t, want, p.readHomework())
		}
	})
}

func TestReleasedSandboxLink(t *testing.T) {
	eachRelease(t, "sandbox-link.txt", func(p *page, r released.Release) {
		want := released.Expected[[]released.State](p.t, r, "history")
		p.load(string(r.Read(p.t, "sandbox-link.txt")))
		p.waitForHistory(len(want))
		require.Empty(p.t, p.text(".notice"))
		assert.Equal(p.t, want, p.undoEverything())
	})
}

func TestReleasedScript(t *testing.T) {
	eachRelease(t, "sandbox.txt", func(p *page, r released.Release) {
		p.openSandbox("sandbox/")
		p.runScriptFile(string(r.Read(p.t, "sandbox.txt")))
		assert.Equal(p.t, released.Expected[released.State](p.t, r, "final-state"), p.finalState())
	})
}

func TestReleasedTrace(t *testing.T) {
	eachRelease(t, "sandbox.trace.json.gz", func(p *page, r released.Release) {
		text := string(r.Read(p.t, "sandbox.trace.json.gz"))
		p.openSandbox("sandbox/")
		p.openTool("cluster")
		p.changeRun(func() { p.upload("[data-source=script] [type=file]", "sandbox.trace.json", text) })
		require.Empty(p.t, p.text(".notice"))
		assert.Equal(p.t, released.Expected[released.State](p.t, r, "final-state"), p.finalState())
	})
}

func TestReleasedCourseSite(t *testing.T) {
	t.Parallel()
	setUp(t)
	released.Each(t, "../..", "course", func(t *testing.T, r released.Release) {
		want := released.Expected[struct {
			Lesson, Link string
			Titles       []string
		}](t, r, "course")
		i := instructor{t: t, dir: r.Path("course")}
		p := newTab(t, serveAtNewOrigin(t, i.site())+"/", pageOptions{})
		p.reduceMotion()
		p.visit("lessons/" + want.Lesson + "/")
		for step, title := range want.Titles {
			p.goTo(step)
			p.waitForText("#headline", title)
		}
		p.openAssignment(want.Link, "Ada")
		p.waitFor(".card[data-id=" + quote(want.Lesson) + "]")
	})
}
