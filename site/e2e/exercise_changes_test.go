//go:build slow

package e2e

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/lessons/load"
	"controllerscope/site/render"
)

// These tests check what a student sees when the course changes during the term.

// editableCourse is the starter course, whose site is rebuilt after each edit.
type editableCourse struct {
	t     *testing.T
	dir   string
	cache render.Cache
	files atomic.Pointer[render.Files]
}

// edit replaces a text in one of the course's files, and returns the exercise as it is then.
func (c *editableCourse) edit(file, old, replacement string) *exercise.Exercise {
	file = filepath.Join(c.dir, file)
	data, err := os.ReadFile(file)
	require.NoError(c.t, err)
	require.Contains(c.t, string(data), old)
	require.NoError(c.t, os.WriteFile(file, []byte(strings.Replace(string(data), old, replacement, 1)), 0o600))
	edited, err := load.Course(c.dir)
	require.NoError(c.t, err)
	assets, err := render.ReadAssets(os.DirFS(shared.dir))
	require.NoError(c.t, err)
	files, err := render.Generate(edited, assets, render.Options{Cache: &c.cache})
	require.NoError(c.t, err)
	c.files.Store(&files)
	return edited.Exercise("20-failover")
}

func (c *editableCourse) serve(w http.ResponseWriter, r *http.Request) bool {
	name := r.URL.Path[1:]
	if strings.HasSuffix(name, "/") {
		name += "index.html"
	}
	data, found := (*c.files.Load())[name]
	if !found {
		return false
	}
	http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(data))
	return true
}

func TestExerciseChangesDuringTheTerm(t *testing.T) {
	t.Parallel()
	const link, definition = "exercises/?assignment=homework-1", "20-failover/exercise.yaml"
	c := &editableCourse{t: t, dir: newCourse(t).dir}
	e := c.edit(definition, "", "")
	p := newPage(t, pageOptions{script: "e2e.captureExports()", intercept: c.serve})
	p.reduceMotion()
	p.openAssignment(link, "Ada")
	p.solveExercise(e, "my-class", "Ada")

	c.edit("20-failover/exercise.en.md", "\n\n## predict", " Good luck.\n\n## predict")
	c.edit(definition, "par: 2", "par: 3")
	p.load(link)
	p.continueAs("Ada")
	p.waitForText(".card", "Good luck")
	require.Equal(t, "3 of 3 points", p.submitDialog(), "rewording changes nothing")

	original := e
	e = c.edit(definition, "broker crash {a}", "broker crash {b}")
	p.load(link)
	p.continueAs("Ada")
	p.waitForText(".card", "1 of 2 parts started · Changed since you worked on it")
	require.Equal(t, "3 of 3 points · Changed since you worked on it", p.submitDialog())
	p.openPart(e.ID, "predict")
	p.click(".changed summary")
	p.waitForText(".changed", "leader: ")
	p.waitForText(".changed", "still counts")
	p.requireAccessible("a part that has changed")
	require.Empty(t, eval[string](p, query(".exercise-question input")+".value"))
	require.Equal(t, "Attempt 1 of 3", p.text(".exercise-attempts"))
	work := p.submission().Work[e.ID]
	require.NotZero(t, work.Parts["predict"][1].Draw, "the first variant's answer was revealed")
	report, err := e.Variant("my-class", "Ada").Grade(work, 3, original)
	require.NoError(t, err)
	require.Equal(t, 3, report.Points)

	c.edit(definition, "'6']", "'6', '7']")
	c.edit(definition, "points: 2", "points: 5")
	c.edit("course.yaml", "assignments:", "withdrawn: [20-failover/predict/leader]\nassignments:")
	p.load(link)
	p.continueAs("Ada")
	p.waitForText(".card", "Possible points: 5")
	require.Contains(t, p.submitDialog(), "5 of 5 points", "full marks stay full marks")
	p.openPart(e.ID, "predict")
	p.waitForText(".changed", "withdrawn")
	p.openPart(e.ID, "move")
	p.waitForCommands()
	p.click(".changed summary")
	p.click("[data-action=reuse]")
	p.waitForCommands(work.Parts["move"][0].Kept[0].Commands...)
}

func TestWorkFromAnEarlierReleaseIsKept(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{script: "if (location.host) " + savedCommands + ` ??= '["hold 0"]'`})
	p.waitForText(".changed", "changed after you worked on it")
	p.runCommand("clock 1s")
	attempts := p.submission().Work[sampleExercise].Parts["bounce"]
	require.Equal(t, exercise.PartWork{Commands: []string{"hold 0"}}, attempts[0])
	require.Equal(t, []string{"clock 1s"}, attempts[1].Commands)

	p.execute(strings.Replace(savedCommands, ".commands", "/1.engine", 1) + " = '0.0.1'")
	p.load("exercises/?assignment=only-" + sampleExercise + "#" + sampleExercise + "/bounce")
	p.continueAs("Ada")
	p.waitForText(".exercise-work", "Your answers are kept. The simulator was updated")
	require.Equal(t, "0.0.1", p.submission().Work[sampleExercise].Parts["bounce"][1].Engine)
}

func TestWorkOnARemovedExerciseIsHandedIn(t *testing.T) {
	t.Parallel()
	const link = "exercises/?assignment=homework-1"
	c := &editableCourse{t: t, dir: newCourse(t).dir}
	c.edit("course.yaml", "assignments:", "exercises: [03-election]\nassignments:")
	p := newPage(t, pageOptions{script: "e2e.captureExports()", intercept: c.serve})
	p.openAssignment(link, "Ada")
	p.openPart("20-failover", "predict")
	p.answerQuestion("leader", "4")

	c.edit("course.yaml", "exercises: [20-failover]", "exercises: [03-election]")
	p.load(link)
	p.continueAs("Ada")
	p.waitForText("[data-former]", "20-failover")
	require.Equal(t, "4", p.submission().Work["20-failover"].Parts["predict"][0].Answers["leader"])
}
