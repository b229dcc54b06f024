package render

import (
	"cmp"
	"fmt"
	"path"
	"strconv"
	"strings"

	"controllerscope/core/course/lesson"
	"controllerscope/site/render/lessonjson"
)

// This file writes each lesson's interactive page and the JSON files that the page plays.

// lessonData is the template data of the interactive lesson page.
type lessonData struct {
	Lesson lessonjson.Lesson
	File   string // the lesson as JSON, relative to the site root
}

// writeLesson writes a lesson's interactive page, data files, short links and handout.
func (b *builder) writeLesson(l *tracedLesson, lang string) error {
	p := b.newPage(l.path(), lang)
	renderer := b.newLessonRenderer(l, p)
	doc, err := b.lessonDocument(renderer)
	if err != nil {
		return err
	}
	data := lessonData{Lesson: doc, File: b.files.AddHashed(l.ID+"-"+lang+".json", toJSON(doc))}
	p.Name = "lesson"
	p.Title = doc.Title + " · " + p.Words["appName"]
	p.Description = l.Texts[lang].Description
	p.Stylesheet = b.assets.AppStyle
	p.Script = b.assets.Scripts["lesson"]
	p.Data = data
	if err := b.render("lesson", p); err != nil {
		return err
	}
	if err := b.writeShortLinks(l, lang); err != nil {
		return err
	}
	return b.writeHandout(l, lang, data)
}

// lessonDocument returns a lesson with its scenes, and writes the practice files that it refers to.
func (b *builder) lessonDocument(r *lessonRenderer) (lessonjson.Lesson, error) {
	l := r.lesson
	doc := lessonjson.Lesson{ID: l.ID, Number: l.number, Title: r.text.Title}
	for _, s := range l.Sections {
		doc.Sections = append(doc.Sections, lessonjson.Section{Title: r.text.Sections[s.ID], Optional: s.Optional})
	}
	for i, file := range l.traceFiles {
		inputs := l.Experiment(l.Runs[i])
		doc.Runs = append(doc.Runs, lessonjson.Run{Trace: path.Base(file), Setup: inputs.Setup, Script: inputs.Script})
	}
	for _, s := range l.steps {
		step := r.step(s.ResolvedStep)
		step.Scene, step.Log, step.Slider = s.pictures[r.lang].Scene, s.log, r.slider(s)
		step.Held = s.held
		if s.pictures[r.lang].Practice != nil {
			step.Question.Practice = b.writePractice(r, s)
		}
		doc.Steps = append(doc.Steps, step)
	}
	doc.Summary = r.summary()
	doc.Route = b.route(r.lang)
	return doc, r.err
}

// writePractice writes the variants of a step's practice question and returns the file's name.
func (b *builder) writePractice(r *lessonRenderer, step tracedStep) string {
	var variants []lessonjson.PracticeVariant
	for _, variant := range step.pictures[r.lang].Practice {
		variants = append(variants, lessonjson.PracticeVariant{
			Question: *r.question(variant.Prompt), Before: variant.Before, After: variant.After,
		})
	}
	return path.Base(b.files.AddHashed(r.lesson.ID+"-practice-"+step.ID+"-"+r.lang+".json", toJSON(variants)))
}

// shortPath returns the start of a lesson's short links, relative to the language root.
func (l *tracedLesson) shortPath() string { return fmt.Sprintf("l/%d/", l.number) }

// writeShortLinks writes a redirect page for a lesson at a URL such as l/10/, and for each step and the summary
// at one such as l/10/bounced/, which is short enough to read aloud in class. As in any link, the step's number
// works too.
func (b *builder) writeShortLinks(l *tracedLesson, lang string) error {
	targets := map[string]string{ // by the rest of the URL
		"":                     l.path(),
		lesson.SummaryID + "/": stepPath(l.ID, lesson.SummaryID),
	}
	for _, step := range l.steps {
		target := stepPath(l.ID, step.ID)
		targets[step.ID+"/"], targets[strconv.Itoa(step.Number)+"/"] = target, target
		// A link that is not found is tried again in lowercase, and an ID may have capitals.
		lower := strings.ToLower(step.ID) + "/"
		targets[lower] = cmp.Or(targets[lower], target)
	}
	for rest, target := range targets {
		p := b.newPage(l.shortPath()+rest, lang)
		p.Title = fmt.Sprintf("%d · %s", l.number, l.Texts[lang].Title)
		p.Data = p.Home + target
		if err := b.render("redirect", p); err != nil {
			return err
		}
	}
	return nil
}
