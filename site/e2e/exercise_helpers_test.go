//go:build slow

package e2e

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course"
	"controllerscope/core/course/exercise"
	"controllerscope/core/scenario"
	"controllerscope/lessons/load"
	"controllerscope/site/render"
)

// This file serves an Exercises page with test assignments, and works on exercises as a student does.

const (
	sampleExercise  = "every-kind"
	checkButton     = "[data-action=check]"
	submitButton    = "[data-action=submit]"
	onwardLink      = "[data-action=onward]"
	confirmButton   = ".modal[open] [data-action=confirm]"
	attemptButton   = "[data-action=attempt]"
	titleMenuButton = "[popovertarget=title-menu]"
	undoButton      = "[data-action=undo]"

	continueButton    = "[data-action=continue-as]"
	someoneElseButton = "[data-action=someone-else]"
)

// exerciseCourse is the built-in course plus the sample exercise. The assignment "only-ID" has one
// exercise, "pair" has two, "unchecked" has checking off, and "with-class" has a class code.
var exerciseCourse = sync.OnceValues(func() (*course.Course, error) {
	c, courseErr := load.Course("../../lessons") // with the solutions of the programs
	sample, err := load.Exercise(os.DirFS("../../lessons/load/testdata/"+sampleExercise), sampleExercise)
	if err := errors.Join(courseErr, err); err != nil {
		return nil, err
	}
	assign := func(id string, exercises ...string) {
		c.Assignments = append(c.Assignments, course.Assignment{
			ID: id, Title: course.Localized{"en": id}, Exercises: exercises, Checking: id != "unchecked",
			Attempts: exercise.DefaultAttempts,
		})
	}
	c.Exercises = append(c.Exercises, sample)
	for _, e := range c.Exercises {
		assign("only-"+e.ID, e.ID)
	}
	assign("pair", sampleExercise, c.Exercises[0].ID)
	assign("unchecked", sampleExercise)
	assign("with-class", sampleExercise)
	c.Assignment("with-class").Class = "fall"
	return c, nil
})

var exerciseSite = sync.OnceValues(func() (render.Files, error) {
	c, courseErr := exerciseCourse()
	assets, err := render.ReadAssets(os.DirFS(shared.dir))
	if err := errors.Join(courseErr, err); err != nil {
		return nil, err
	}
	return render.ExercisesPage(c, assets)
})

func newExercisePage(t *testing.T, options pageOptions) *page {
	t.Helper()
	setUp(t)
	files, err := exerciseSite()
	require.NoError(t, err)
	options.script += ";e2e.captureExports()"
	options.intercept = func(w http.ResponseWriter, r *http.Request) bool {
		if !strings.HasSuffix(r.URL.Path, "/exercises/") {
			return false
		}
		_, _ = w.Write(files[r.URL.Path[1:]+"index.html"])
		return true
	}
	p := newPage(t, options)
	p.reduceMotion()
	return p
}

// openSample opens a part of the sample as Ada, for whom orders-0 has the replicas 2, 3 and 1.
func openSample(t *testing.T, part string, options pageOptions) *page {
	t.Helper()
	p := newExercisePage(t, options)
	p.openAssignment("exercises/?assignment=pair", "Ada")
	p.openPart(sampleExercise, part)
	return p
}

func (p *page) openAssignment(link, student string) {
	p.t.Helper()
	p.load(link)
	p.waitFor("#student, " + someoneElseButton)
	if p.exists(someoneElseButton) {
		p.click(someoneElseButton)
	}
	p.waitFor("#student")
	p.typeInto("#student", 0, student)
}

// continueAs answers the question that an assignment asks when a visit starts.
func (p *page) continueAs(student string) {
	p.t.Helper()
	p.waitForText(continueButton, student)
	p.click(continueButton)
}

func (p *page) openPart(id, part string) {
	p.t.Helper()
	p.execute("location.hash = " + quote(id+"/"+part))
	p.waitForPart(id, part)
}

func (p *page) waitForPart(id, part string) {
	p.t.Helper()
	p.waitFor(".exercise[data-part=" + quote(id+"/"+part) + "]")
	p.waitUntil("controllerscopePage.ready()")
	p.waitForRender()
}

func (p *page) waitForCommands(commands ...string) {
	p.t.Helper()
	p.poll(fmt.Sprint("the commands ", commands), func() bool {
		return slices.Equal(commands, p.texts(".exercise-commands > ol > li"))
	})
}

// answerQuestion enters an answer with whichever control the question has. For a move, it opens the prompt first.
func (p *page) answerQuestion(id, answer string) {
	p.t.Helper()
	if entry := ".move-list [data-moves*=" + quote(quote(id)) + "]"; p.exists(entry) {
		p.click(entry)
	}
	question := ":is(.exercise-question, .move-machine)[data-id=" + quote(id) + "] "
	p.waitFor(question)
	switch {
	case p.exists(question + "[type=text]"):
		p.typeInto(question+"input", 0, answer)
	case answer == "none" && !p.exists(question+"[value=none]"):
		p.click(noChangeButton)
	default:
		for option := range strings.SplitSeq(answer, ",") {
			p.click(question + "[value=" + quote(option) + "]")
		}
	}
}

// solveExercise opens an exercise from the list and enters the model solution of every part.
func (p *page) solveExercise(e *exercise.Exercise, class, student string) {
	p.t.Helper()
	model, err := e.Variant(class, student).Solve()
	require.NoError(p.t, err)
	link := ".card[data-id=" + quote(e.ID) + "]"
	for _, part := range e.Parts {
		p.click(link)
		p.waitForPart(e.ID, part.ID)
		p.solvePart(model.Parts[part.ID][0])
		link = onwardLink + ".primary"
	}
}

func (p *page) solvePart(work exercise.PartWork) {
	p.t.Helper()
	if work.Code != "" {
		p.testCode(work.Code)
		p.waitFor(".solved")
		return
	}
	for id, answer := range work.Answers {
		p.answerQuestion(id, answer)
	}
	for _, command := range work.Commands {
		p.runCommand(command)
	}
	if p.exists(".exercise-attempts") {
		p.endAttempt()
	} else {
		p.click(checkButton)
	}
	p.waitFor(".solved")
	require.Empty(p.t, p.text(".notice"))
}

// endAttempt checks the answers to a part of an assignment.
func (p *page) endAttempt() {
	p.t.Helper()
	p.click(checkButton)
	p.click(confirmButton)
	p.waitForText(".exercise-attempts", "Best:")
}

// seedCommands returns a script that gives Ada saved commands for the sample's first part.
func seedCommands(t *testing.T, commands []string) string {
	c, err := exerciseCourse()
	require.NoError(t, err)
	e := c.Exercise(sampleExercise)
	save := func(field, value string) string {
		return strings.Replace(savedCommands, "commands", field, 1) + " ??= " + quote(value) + ";"
	}
	return "if (location.host) {" + save("commands", mustJSON(t, commands)) + save("hash", e.Hash(e.Parts[0])) +
		save("engine", scenario.Version) + "}"
}

// submission downloads the assignment and parses the file.
func (p *page) submission() *exercise.Submission {
	p.t.Helper()
	p.execute("e2e.downloads.length = 0")
	p.click(submitButton)
	p.click(".modal[open] [data-action=download]:enabled")
	p.waitUntil("e2e.downloads.length > 0")
	s, err := exercise.ParseSubmission(p.download(".json"))
	require.NoError(p.t, err)
	return s
}

// submittedPart returns the first attempt at a part of the sample.
func (p *page) submittedPart(part string) exercise.PartWork {
	p.t.Helper()
	return p.submission().Work[sampleExercise].Parts[part][0]
}
