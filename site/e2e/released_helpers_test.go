//go:build slow

package e2e

// This file reads a user's work off the page, in the form of the files in testdata/released/*/expected.

import (
	"fmt"
	"html"
	"net/url"
	"strings"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/released"
)

// shownPlace is what the home page and the list of lessons say about the reader's progress.
type shownPlace struct {
	Path         string
	Cards        map[string]string // by lesson, for those that show progress
	Lesson, Step string            // where Continue leads
}

func (p *page) readPlace() (shown shownPlace) {
	p.t.Helper()
	p.visit("")
	shown.Path = eval[string](p, query(".path-choice :checked")+".value")
	p.load("lessons/")
	shown.Cards = eval[map[string]string](p, `Object.fromEntries(e2e.all('[data-slot=progress]:not(:empty)')
		.map(mark => [mark.closest('[data-lesson]').dataset.lesson, mark.textContent]))`)
	p.click(resumeLink)
	p.waitFor(lessonRendered)
	shown.Lesson = eval[string](p, "location.pathname.split('/').at(-2)")
	shown.Step = eval[string](p, "new URLSearchParams(location.hash.slice(1)).get('s')")
	return shown
}

// shownAnswers has a lesson's answered questions and sliders, by step ID.
type shownAnswers map[string]shownAnswer

type shownAnswer struct {
	Verdict string // quotes a wrong value, or a guess on a slider
	Option  string // the ID of the option that is marked as the reader's
}

func (p *page) readAnswers(lessonID string) shownAnswers {
	p.t.Helper()
	p.visit("lessons/" + lessonID + "/")
	shown := shownAnswers{}
	for _, step := range builtLesson(p.t, lessonID, "en").Steps {
		if step.Question == nil && step.Slider == nil {
			continue
		}
		p.openAnchor(step.ID)
		if !p.exists(".answer-verdict") {
			continue
		}
		if step.Slider != nil {
			shown[step.ID] = shownAnswer{Verdict: p.text(".slider-result")}
			continue
		}
		answer := shownAnswer{Verdict: p.text(".answer-verdict")}
		marked := eval[string](p, query(".answer-option b:has(+ em)")+"?.innerHTML.replace(/<!--.*?-->/g, '') ?? ''")
		for _, option := range step.Question.Options {
			if html.UnescapeString(string(option.HTML)) == html.UnescapeString(marked) {
				answer.Option = option.ID
			}
		}
		shown[step.ID] = answer
	}
	return shown
}

type shownPreferences struct {
	Theme         string
	CharacterKeys bool
}

func (p *page) readPreferences() shownPreferences {
	p.t.Helper()
	const theme = "document.documentElement.dataset.theme ?? ''"
	p.visit(sampleLessonPath)
	saved := eval[string](p, theme)
	p.press("d") // switches the theme
	return shownPreferences{saved, eval[string](p, theme) != saved}
}

// shownPart is the screen of one part of an exercise.
type shownPart struct {
	Attempt string // the number of the attempt and the best score, in an assignment
	Solved  bool
	Entered []string // the answers in the form, then the commands, then the code
}

// readPart opens "EXERCISE/PART" on the Exercises page.
func (p *page) readPart(path string) shownPart {
	p.t.Helper()
	id, part, _ := strings.Cut(path, "/")
	p.openPart(id, part)
	entered := eval[[]string](p, `e2e.all('.exercise-question :is(:checked, [type=text])').filter(input => input.value)
		.map(input => input.closest('[data-id]').dataset.id + ': ' + input.value)`)
	entered = append(entered, p.texts(".exercise-commands > ol > li")...)
	if p.exists(".exercise[data-kind=program]") {
		entered = append(entered, p.editorCode())
	}
	return shownPart{strings.Join(p.texts(".exercise-attempts > span"), ""), p.exists(".solved"), entered}
}

// shownHomework is one student's work on an assignment.
type shownHomework struct {
	Assignment, Student, OriginalName, Class string
	AttemptLimit                             int
	File                                     string   // the name of the download
	Points                                   []string // for each exercise, from the Submit dialog
	// Attempts and Screens have the parts with work, by "EXERCISE/PART".
	Attempts map[string][]submittedAttempt
	Screens  map[string]shownPart
}

// submittedAttempt is what the student entered in an attempt, without the format's bookkeeping.
type submittedAttempt struct {
	Checked  bool
	Answers  map[string]string
	Commands []string
	Code     string
}

func (h shownHomework) instructorLink() string {
	return fmt.Sprintf("exercises/?assignment=%s&class=%s&attempts=%d",
		h.Assignment, url.QueryEscape(h.Class), h.AttemptLimit)
}

// readHomework starts from the list of an assignment's exercises.
func (p *page) readHomework() shownHomework {
	p.t.Helper()
	p.click(submitButton)
	p.waitFor(".modal[open] [data-action=download]:enabled")
	points := p.texts(".submission li b")
	p.click(".modal[open] .modal-heading button")
	file := p.submission()
	shown := shownHomework{
		Assignment: file.Assignment, Student: file.Student, OriginalName: file.OriginalName, Class: file.Class,
		AttemptLimit: file.Attempts, File: eval[string](p, "e2e.downloads[0].name"), Points: points,
		Attempts: map[string][]submittedAttempt{}, Screens: map[string]shownPart{},
	}
	for id, work := range file.Work {
		for part, attempts := range work.Parts {
			path := id + "/" + part
			for _, a := range attempts {
				shown.Attempts[path] = append(shown.Attempts[path],
					submittedAttempt{a.Checked, a.Answers, a.Commands, a.Code})
			}
			if len(attempts) > 0 {
				shown.Screens[path] = p.readPart(path)
			}
		}
	}
	return shown
}

// finalState returns the outcome of the run that the sandbox shows.
func (p *page) finalState() released.State {
	p.t.Helper()
	return released.FinalState(runNatively(p.t, p.requireMatchesNativeRun()))
}

// undoEverything returns the outcome of the sandbox's run now and after each Undo.
func (p *page) undoEverything() []released.State {
	p.t.Helper()
	p.execute("controllerscopePage.player.goTo(Infinity)")
	states := []released.State{p.finalState()}
	for !p.exists(undoButton + "[aria-disabled=true]") {
		p.changeRun(func() { p.click(undoButton) })
		states = append(states, p.finalState())
	}
	return states
}

// runScriptFile starts the sandbox over with "Run a script".
func (p *page) runScriptFile(text string) {
	p.t.Helper()
	const form = ".modal[open] [data-source=script] "
	p.openTool("cluster")
	p.upload(form+"[type=file]", "sandbox.txt", text)
	p.waitUntil(query(form+"textarea") + ".value !== ''")
	p.changeRun(func() { p.click(form + "button.primary") })
	require.Empty(p.t, p.text(".notice"))
}
