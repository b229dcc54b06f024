package e2e

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/lessons/load"
)

// These tests check that nothing a student does on the page lowers a score.

const (
	resetButton   = "[data-action=reset]"
	restoreButton = "[data-action=restore]"
)

func TestJourneySolutionSurvivesExploring(t *testing.T) {
	t.Parallel()
	// The commands were saved by a release that did not keep solutions yet.
	solution := modelAnswers(t, "", "Ada", "bounce").Commands
	p := openSample(t, "bounce", pageOptions{script: seedCommands(t, solution)})
	p.click(resetButton)
	p.waitForText(".kept-solution", "Your best solution is kept")
	p.requireAccessible("a kept solution")
	require.Equal(t, "1 of 16 points", p.submitDialog())
	require.Equal(t, 1, gradeSample(t, p.submission()).Points)
	p.click(restoreButton)
	p.waitForCommands(solution...)
	p.waitForCount(".kept-solution", 0)
	p.requireNoErrors()
}

func TestSolutionIsKeptSilentlyWithCheckingOff(t *testing.T) {
	t.Parallel()
	p := newExercisePage(t, pageOptions{script: seedCommands(t, modelAnswers(t, "", "Ada", "bounce").Commands)})
	p.openAssignment("exercises/?assignment=unchecked", "Ada")
	p.openPart(sampleExercise, "bounce")
	p.click(resetButton)
	p.waitForCommands()
	require.False(t, p.exists(".kept-solution"))
	submission := p.submission()
	require.Nil(t, submission.Work[sampleExercise].Parts["bounce"][0].Shown)
	require.Equal(t, 1, gradeSample(t, submission).Points)
}

func TestCodeKeptByAnEarlierReleaseCounts(t *testing.T) {
	t.Parallel()
	c, err := exerciseCourse()
	require.NoError(t, err)
	e := c.Exercise(programmingExercise)
	const key = `localStorage['controllerscope.exercise.["write-controller","ada",""].leader.%s'] ??= %s;`
	p := newExercisePage(t, pageOptions{script: "if (location.host) {" +
		fmt.Sprintf(key+key, "hash", quote(e.Hash(e.Parts[0])), "passingCode", quote(safeLeader)) + "}"})
	p.openAssignment("exercises/?assignment=only-"+e.ID, "Ada")
	require.Equal(t, "5 of 20 points", p.submitDialog())
	require.Equal(t, []exercise.Solution{{Code: safeLeader}}, p.submission().Work[e.ID].Parts["leader"][0].Kept)
}

// loadFile loads a submission from the list of exercises. If warning is set, it expects and confirms it.
func (p *page) loadFile(name string, file *exercise.Submission, warning string) {
	p.t.Helper()
	p.execute("location.hash = ''")
	p.waitFor("#student")
	p.upload(loadInput, name, string(file.JSON()))
	if warning != "" {
		p.waitForText(".modal[open]", warning)
		p.click(confirmButton)
	}
	p.waitForText(".notice", "Loaded the work in "+name)
}

func TestLoadingKeepsUntestedCodeThatPasses(t *testing.T) {
	t.Parallel()
	const draft = leaderHeader + "    return -1\n"
	p := newExercisePage(t, pageOptions{})
	p.openAssignment("exercises/?assignment=only-"+programmingExercise, "Ada")
	p.openPart(programmingExercise, "leader")
	p.pasteCode(safeLeader)
	file := p.submission()
	file.Work[programmingExercise].Parts["leader"][0].Code = draft
	p.loadFile("draft.json", file, "any solution here that earns points is kept")
	// The draft that is replaced next fails its tests, so it must not be kept.
	file.Work[programmingExercise].Parts["leader"][0].Code = draft + "# later\n"
	p.loadFile("later.json", file, "different work")

	require.Equal(t, "5 of 20 points", p.submitDialog())
	work := p.submission().Work[programmingExercise].Parts["leader"][0]
	require.Equal(t, draft+"# later\n", work.Code)
	require.Equal(t, []exercise.Solution{{Code: safeLeader}}, work.Kept)
	p.requireNoErrors()
}

func TestLoadingKeepsTheBetterAnswers(t *testing.T) {
	t.Parallel()
	right := modelAnswers(t, "", "Ada", "failover").Answers[leaderMove]
	const wrong, ends = "-1", "that attempt ends here too"
	const choice = "whether or not they are right"
	for name, c := range map[string]struct {
		here, inFile             string
		checkedHere, checkedFile bool
		warning, want            string
	}{
		"two drafts":                   {wrong, right, false, false, choice, right},
		"a draft is not compared":      {right, wrong, false, false, choice, wrong},
		"a better draft here":          {right, wrong, false, true, ends, right},
		"a worse draft here":           {wrong, right, false, true, ends, right},
		"both checked, better here":    {right, wrong, true, true, "", right},
		"both checked, better in file": {wrong, right, true, true, "", right},
	} {
		t.Run(name, func(t *testing.T) {
			p := openSample(t, "failover", pageOptions{})
			p.answerQuestion(leaderMove, c.here)
			file := p.submission()
			attempt := &file.Work[sampleExercise].Parts["failover"][0]
			attempt.Answers[leaderMove], attempt.Checked = c.inFile, c.checkedFile
			if c.checkedHere {
				p.endAttempt()
			}
			p.loadFile("other.json", file, c.warning)
			require.Equal(t, c.want != c.inFile, strings.Contains(p.text(".notice"), "answers were kept"))
			if c.checkedFile {
				require.Equal(t, "1 of 16 points", p.submitDialog())
			}
			attempts := p.submission().Work[sampleExercise].Parts["failover"]
			require.Len(t, attempts, 1)
			require.Equal(t, c.want, attempts[0].Answers[leaderMove])
			require.Equal(t, c.checkedFile, attempts[0].Checked)
			p.requireNoErrors()
		})
	}
}

func TestLoadingShowsDifferentUncheckedAnswers(t *testing.T) {
	t.Parallel()
	const epoch = "leader-epoch orders-0"
	p := openSample(t, "failover", pageOptions{})
	p.answerQuestion(epoch, "<i>4")
	file := p.submission()
	p.answerQuestion(epoch, "7")
	p.execute("location.hash = ''")
	p.waitFor("#student")
	p.upload(loadInput, "other.json", string(file.JSON()))
	p.waitForText(".modal[open]", "This browser: 7")
	require.Contains(t, p.text(".modal[open]"), "File: <i>4")
	p.requireAccessible("different answers in a file")
	p.click(".modal[open] [data-action=cancel]")
	require.Equal(t, "7", p.submittedPart("failover").Answers[epoch])
	p.requireNoErrors()
}

func TestNameCorrectionDoesNotHideWork(t *testing.T) {
	t.Parallel()
	p := openSample(t, "bounce", pageOptions{script: seedCommands(t, modelAnswers(t, "", "Ada", "bounce").Commands)})
	p.openAssignment("exercises/?assignment=pair", "Adda")
	p.waitFor("[data-action=rename]")
	p.openPart(sampleExercise, "failover")
	p.answerQuestion(leaderMove, "-1")
	file := p.submission()
	p.openAssignment("exercises/?assignment=pair", "Ada")
	p.waitForText(".other-names", "cannot be combined")
	require.False(t, p.exists("[data-action=rename]"))

	// The same correction, made on another computer.
	file.Student, file.OriginalName = "Ada", "adda"
	p.upload(loadInput, "corrected.json", string(file.JSON()))
	p.waitForText(".modal[open]", "its points are left out")
	p.click(".modal[open] [data-action=cancel]")
	require.Equal(t, 1, gradeSample(t, p.submission()).Points)
	p.requireNoErrors()
}

func TestVerdictCountsTheKeptSolution(t *testing.T) {
	t.Parallel()
	model := modelAnswers(t, "", "Ada", "page")
	p := openSample(t, "page", pageOptions{})
	p.runCommand(model.Commands[0])
	p.click(resetButton)
	p.waitForCommands()
	p.answerQuestion("cause", model.Answers["cause"])
	p.endAttempt()
	p.waitForText(".exercise-attempts", "Best: 2 of 2 points")
	require.Equal(t, "2 of 2 points", p.text(".exercise-buttons [role=status]"))
	p.requireNoErrors()
}

// randomStudent works on the sample exercise in two tabs, while the instructor edits it.
type randomStudent struct {
	t        *testing.T
	rng      *rand.Rand
	course   *editableCourse
	versions []*exercise.Exercise
	files    []*exercise.Submission // one from after each action
	points   int

	tab, otherTab *versionedTab
}

// versionedTab shows the version of the exercise that it was loaded with.
type versionedTab struct {
	*page
	version *exercise.Exercise
	part    string
}

const sampleDefinition = sampleExercise + "/exercise.yaml"

func newRandomStudent(t *testing.T, seed uint64) *randomStudent {
	setUp(t)
	c := &editableCourse{t: t, dir: filepath.Join(t.TempDir(), "course"), exercise: sampleExercise}
	require.NoError(t, load.CreateCourse(c.dir, "en"))
	require.NoError(t,
		os.CopyFS(filepath.Join(c.dir, sampleExercise), os.DirFS("../../lessons/load/testdata/"+sampleExercise)))
	c.edit("course.yaml", "lessons:", "exercises: ["+sampleExercise+"]\nlessons:")
	e := c.edit("course.yaml", "exercises: [20-failover]", "exercises: ["+sampleExercise+"]")
	options := pageOptions{script: "e2e.captureExports()", intercept: c.serve}
	first := newPage(t, options)
	first.openAssignment("exercises/?assignment=homework-1", "Ada")
	first.openPart(e.ID, "restore")
	s := &randomStudent{t: t, rng: rand.New(rand.NewPCG(seed, 0)), course: c, versions: []*exercise.Exercise{e}}
	s.otherTab = &versionedTab{first, e, "restore"}
	s.tab = &versionedTab{newTab(t, first.base, pageOptions{script: options.script}), e, "restore"}
	s.reload()
	return s
}

func (s *randomStudent) pick(values ...string) string { return values[s.rng.IntN(len(values))] }

func (s *randomStudent) settle() {
	s.tab.waitUntil("controllerscopePage.ready()")
	s.tab.waitForRender()
}

// press clicks a button if it is there, and confirms whatever the page asks.
func (s *randomStudent) press(button string) {
	if s.tab.exists(button) {
		s.tab.click(button)
		s.confirm()
	}
}

func (s *randomStudent) confirm() {
	s.tab.waitUntil("controllerscopePage.ready() || e2e.all('.modal[open]').length > 0") // a task may be asking
	if s.tab.waitForRender(); s.tab.exists(confirmButton) {
		s.tab.click(confirmButton)
		s.tab.waitForCount(".modal[open]", 0)
		s.settle()
	}
}

func (s *randomStudent) reload() {
	s.tab.load("exercises/?assignment=homework-1#" + sampleExercise + "/" + s.tab.part)
	s.tab.waitForPart(sampleExercise, s.tab.part)
	s.tab.version = s.versions[len(s.versions)-1]
}

func (s *randomStudent) switchParts() {
	s.tab.part = map[string]string{"restore": "page", "page": "restore"}[s.tab.part]
	s.tab.openPart(sampleExercise, s.tab.part)
}

// solve enters the model solution of the open attempt, or only its commands.
func (s *randomStudent) solve(withAnswers bool) {
	e, draw := s.tab.version, 0
	for _, attempt := range s.files[len(s.files)-1].Work[e.ID].Parts[s.tab.part] {
		if e.PartWithHash(s.tab.part, attempt.Hash) >= 0 {
			draw = attempt.Draw
		}
	}
	model, err := e.Variant("my-class", "Ada").SolveDraw(s.tab.part, draw)
	require.NoError(s.t, err)
	if len(model.Commands) > 0 {
		s.press(resetButton)
		s.tab.tryCommand(strings.Join(model.Commands, "\n"))
	}
	if answer := model.Answers["cause"]; withAnswers && answer != "" {
		s.tab.answerQuestion("cause", answer)
	}
	s.press(checkButton)
}

func (s *randomStudent) actions() map[string]func() {
	return map[string]func(){
		"solve":                func() { s.solve(true) },
		"solve the other part": func() { s.switchParts(); s.solve(s.rng.IntN(2) == 0) },
		"explore": func() {
			s.tab.tryCommand(s.pick("broker stop 1\nbroker stop 2\nbroker stop 3", "broker kill 2", "nonsense"))
		},
		"undo":         func() { s.press(undoButton) },
		"redo":         func() { s.press("[data-action=redo]") },
		"reset":        func() { s.press(resetButton) },
		"restore":      func() { s.press(restoreButton + ", [data-action=reuse]") },
		"answer":       func() { s.press(".exercise-question input[value=" + s.pick("deletion", "imbalance") + "]") },
		"new attempt":  func() { s.press(checkButton); s.press(attemptButton) },
		"reload":       s.reload,
		"switch tabs":  func() { s.tab, s.otherTab = s.otherTab, s.tab },
		"switch parts": s.switchParts,
		"load an older file": func() {
			s.tab.execute("location.hash = ''")
			s.tab.upload(loadInput, "old.json", string(s.files[s.rng.IntN(len(s.files))].JSON()))
			s.tab.waitUntil("e2e.all('.modal[open]').length > 0 || document.body.innerText.includes('old.json')")
			s.confirm()
			s.tab.openPart(sampleExercise, s.tab.part)
		},
		"edit the course": func() { // the other tab stays on the old version
			orders := []string{"[1, 2, 3]", "[3, 1, 2]", "[2, 3, 1]"}
			n := len(s.versions)
			s.versions = append(s.versions, s.course.edit(sampleDefinition, orders[(n-1)%3], orders[n%3]))
			s.reload()
		},
	}
}

// verify checks that the page and the grader agree on a total that has not fallen. Answers are a draft
// until they are checked, so the page leaves those out, and changing one can change the grade.
func (s *randomStudent) verify() {
	s.settle()
	shown := s.tab.submitDialog()
	file := s.tab.submission()
	s.files = append(s.files, file)
	work := exercise.Work{Variant: file.Work[sampleExercise].Variant, Parts: map[string][]exercise.PartWork{}}
	for part, attempts := range file.Work[sampleExercise].Parts {
		for _, attempt := range attempts {
			if !attempt.Checked {
				attempt.Answers = nil
			}
			work.Parts[part] = append(work.Parts[part], attempt)
		}
	}
	latest := s.versions[len(s.versions)-1]
	report, err := latest.Variant(file.Class, file.Student).Grade(work, file.Attempts, s.versions...)
	require.NoError(s.t, err)
	require.Regexp(s.t, fmt.Sprintf("^%d of %d points", report.Points, report.MaxPoints), shown)
	require.GreaterOrEqual(s.t, report.Points, s.points)
	s.points = report.Points
}

func TestPointsNeverFall(t *testing.T) {
	t.Parallel()
	seeds, rounds := uint64(1), 2
	if exhaustive {
		seeds, rounds = 6, 4
	}
	for seed := uint64(1); seed <= seeds; seed++ {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			s := newRandomStudent(t, seed)
			s.verify()
			actions := s.actions()
			names := slices.Sorted(maps.Keys(actions))
			for range rounds { // each round has every action once
				for _, i := range s.rng.Perm(len(names)) {
					t.Logf("%d points, in %s: %s", s.points, s.tab.part, names[i])
					actions[names[i]]()
					s.verify()
				}
			}
			require.Positive(t, s.points)
			s.tab.requireNoErrors()
			s.otherTab.requireNoErrors()
		})
	}
}
