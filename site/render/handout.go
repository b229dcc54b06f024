package render

import (
	"cmp"
	"html/template"
	"slices"
	"strings"

	"controllerscope/core/course/lesson"
	"controllerscope/core/locale"
	"controllerscope/lessons/load/prose"
	"controllerscope/site/render/lessonjson"
)

// This file generates each lesson's handout, which readers know as "Read as one page".

// handout is a lesson on a single page, for reading and printing, even without JavaScript. It leaves out
// the alternatives, and only the main path is printed.
type handout struct {
	lessonData
	MainPath, Optional []handoutSection
	Summary            template.HTML
	Questions          []handoutStep         // the steps in the answer key, which covers the main path
	Exercise           *lessonjson.RouteItem // nil if the lesson has none
	Next               lessonjson.RouteItem  // the next lesson of the full course, or else the page that ends it
}

type handoutSection struct {
	Title string
	Steps []handoutStep
}

type handoutStep struct {
	lessonjson.Step
	Number         int
	Description    []string // of the figure
	PrintsFigure   bool
	Correct, Wrong []lessonjson.Option
}

// writeHandout renders the prose a second time, because its links are relative to the page.
func (b *builder) writeHandout(l *tracedLesson, lang string, interactive lessonData) error {
	p := b.newPage(handoutPath(l.ID), lang)
	r := b.newLessonRenderer(l, p)
	r.resolve = b.handoutResolver(p.Home, r.resolve)
	p.Name = "textpage"
	p.Title = r.text.Title + " · " + p.Words["lesson.onePage"] + " · " + p.Words["appName"]
	p.Description = locale.Fill(p.Words["handoutDescription"], "description", r.text.Description)
	p.Script = b.assets.Scripts["handout"]
	p.Data = newHandout(r, interactive)
	if r.err != nil {
		return r.err
	}
	return b.render("handout", p)
}

func handoutPath(lessonID string) string { return lessonPath(lessonID) + "text/" }

// handoutResolver points links to lessons at their handouts. It leaves the rest to fallback, including
// links to alternatives, which only the player has.
func (b *builder) handoutResolver(home string, fallback prose.Resolver) prose.Resolver {
	return func(scheme, target string) (string, error) {
		id, stepID, _ := strings.Cut(target, "#")
		if l := b.course.Lesson(id); scheme == "lesson" && l != nil {
			if stepID == "" {
				return home + handoutPath(id), nil
			}
			if slices.ContainsFunc(l.Steps(), func(s lesson.Step) bool { return s.ID == stepID && s.Origin == 0 }) {
				return home + handoutPath(id) + "#step-" + stepID, nil
			}
		}
		return fallback(scheme, target)
	}
}

func newHandout(r *lessonRenderer, interactive lessonData) handout {
	l, doc := r.lesson, interactive.Lesson
	h := handout{lessonData: interactive, Summary: r.html(r.text.Summary)}
	h.Exercise, h.Next = onward(doc)
	printed := printedFigures(l.Lesson)
	for i, s := range l.steps {
		if s.Origin > 0 {
			break
		}
		step := handoutStep{Step: r.step(s.ResolvedStep), Number: s.Number, Description: doc.Steps[i].Scene.Description}
		step.PrintsFigure = slices.Contains(printed, s.Number)
		if step.Slider = r.slider(s); step.Slider != nil {
			step.Description = s.pictures[r.lang].SliderDescription
		}
		if s.Question != nil {
			correct, wrong := l.Prompt(s.Step, r.lang).Solution()
			step.Correct, step.Wrong = r.options(correct), r.options(wrong)
		}
		sections := &h.Optional
		if s.Number <= l.MainPathLength() {
			sections = &h.MainPath
			if s.Question != nil || s.Slider != nil {
				h.Questions = append(h.Questions, step)
			}
		}
		if i == 0 || s.Section != l.steps[i-1].Section {
			*sections = append(*sections, handoutSection{Title: r.text.Sections[s.Section]})
		}
		section := &(*sections)[len(*sections)-1]
		section.Steps = append(section.Steps, step)
	}
	return h
}

// onward returns a lesson's exercise, and the first item after it that is not an exercise.
func onward(l lessonjson.Lesson) (exercise *lessonjson.RouteItem, next lessonjson.RouteItem) {
	own := slices.IndexFunc(l.Route, func(item lessonjson.RouteItem) bool { return item.ID == l.ID })
	for _, next = range l.Route[own+1:] {
		if next.Kind != "exercise" {
			break
		}
		if next.ID == l.ID {
			exercise = new(next)
		}
	}
	return exercise, next
}

// summaryStepID returns the ID of the step whose picture sums up a lesson.
func summaryStepID(l *lesson.Lesson) string {
	return cmp.Or(l.SummaryStep, l.Steps()[l.MainPathLength()-1].ID)
}

// figureBudget is the number of figures that fit on six pages with the text. With legible labels, each takes
// almost half a page.
const figureBudget = 6

// printedFigures returns the numbers of the steps whose figures are printed: the first, those that a question or
// a slider is about, and those of the summary. What is left of the budget goes to the longest stretches without one.
func printedFigures(l *lesson.Lesson) (numbers []int) {
	steps := l.Steps()[:l.MainPathLength()]
	pointID := summaryStepID(l)
	for _, s := range steps {
		if s.Number == 1 || s.Question != nil || s.Slider != nil || s.ID == pointID || s.ID == l.ContrastStep {
			numbers = append(numbers, s.Number)
		}
	}
	distance := func(s lesson.Step) int {
		nearest := len(steps)
		for _, number := range numbers {
			nearest = min(nearest, max(number-s.Number, s.Number-number))
		}
		return nearest
	}
	slices.Reverse(steps) // In a tie, the later picture has more of the story.
	for len(numbers) < min(figureBudget, len(steps)) {
		farthest := slices.MaxFunc(steps, func(a, b lesson.Step) int { return distance(a) - distance(b) })
		numbers = append(numbers, farthest.Number)
	}
	return numbers
}
