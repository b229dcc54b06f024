package main

import (
	"path"
	"slices"
	"strings"

	"controllerscope/core/course/lesson"
)

// This file writes each lesson's interactive page and the JSON with its steps and questions.

// lessonJSON is the document that the interactive lesson page fetches: the lesson's structure
// merged with its text in one language. File names in it are relative to the document.
type lessonJSON struct {
	ID            string        `json:"id"`
	Number        int           `json:"number"`
	Title         string        `json:"title"`
	Sections      []sectionJSON `json:"sections"`
	Runs          []runJSON     `json:"runs"`
	Steps         []stepJSON    `json:"steps"`
	InspectorFile string        `json:"supplement"`
	Recap         *lesson.Recap `json:"recap"`
	// Messages has only the sentences that this lesson's traces need. The full catalog loads later.
	Messages map[string]string `json:"messages"`
}

type sectionJSON struct {
	Title  string `json:"title"`
	Charts string `json:"charts,omitempty"`
}

type runJSON struct {
	TraceFile string `json:"trace"`
	From      int    `json:"from"`
}

type stepJSON struct {
	ID       string        `json:"id"`
	Run      int           `json:"run"`     // index into Runs
	Section  int           `json:"section"` // index into Sections
	Event    int           `json:"at"`      // index into the run's trace
	Title    string        `json:"title"`
	Headline string        `json:"headline"`
	Sentence string        `json:"sentence"`
	Method   string        `json:"method,omitempty"`
	Focus    []string      `json:"focus,omitempty"`
	Question *questionJSON `json:"question,omitempty"`
}

type questionJSON struct {
	Kind    string       `json:"kind"`
	Text    string       `json:"prompt"`
	Options []optionJSON `json:"options"`
	Order   []string     `json:"order,omitempty"`  // kind "order": option IDs in the correct order
	States  []string     `json:"states,omitempty"` // kind "move": the states to choose from
	Listed  bool         `json:"-"`                // the options are shown with the question
}

type optionJSON struct {
	ID          string `json:"id"`
	Text        string `json:"text"`
	Explanation string `json:"why"`
	Correct     bool   `json:"right"`
}

// lessonData is the template data of the interactive lesson page.
type lessonData struct {
	Lesson           lessonJSON
	Intro            string
	File, FirstTrace string // preloaded; relative to the site root
}

// writeLesson writes a lesson's interactive page, data files, short links and handout.
func (b *builder) writeLesson(l *tracedLesson, lang string, sentences map[string]string) error {
	inspectorFile, err := b.writeInspectorData(l, lang)
	if err != nil {
		return err
	}
	doc := l.localize(lang, sentences)
	doc.InspectorFile = path.Base(inspectorFile)

	p := b.newPage(l.path(), lang)
	p.Name = "lesson"
	p.Title = doc.Title + " · " + p.Words["appName"]
	p.Description = l.Texts[lang].Intro
	p.Stylesheet = b.assets.appStyle
	p.Script = b.assets.scripts["lesson"]
	p.Data = lessonData{
		Lesson:     doc,
		Intro:      l.Texts[lang].Intro,
		File:       b.hashed(l.ID+"-"+lang+".json", toJSON(doc)),
		FirstTrace: l.traceFiles[0],
	}
	if err := b.render("lesson", p); err != nil {
		return err
	}
	if err := b.writeShortLinks(l, lang); err != nil {
		return err
	}
	return b.writeHandout(l, lang, doc)
}

// localize returns the lesson in one language. sentences is that language's message catalog.
func (l *tracedLesson) localize(lang string, sentences map[string]string) lessonJSON {
	text := l.Texts[lang]
	doc := lessonJSON{
		ID:       l.ID,
		Number:   l.number,
		Title:    text.Title,
		Recap:    text.Recap,
		Messages: map[string]string{},
	}
	for key, sentence := range sentences {
		if _, used := l.messages[key]; used || strings.HasPrefix(key, "value.") {
			doc.Messages[key] = sentence
		}
	}
	sectionIndex := map[string]int{}
	for i, s := range l.Sections {
		sectionIndex[s.ID] = i
		doc.Sections = append(doc.Sections, sectionJSON{Title: text.Sections[s.ID], Charts: s.Charts})
	}
	for _, file := range l.traceFiles {
		doc.Runs = append(doc.Runs, runJSON{TraceFile: path.Base(file)})
	}
	for _, step := range l.steps {
		stepText := text.Steps[step.ID]
		doc.Steps = append(doc.Steps, stepJSON{
			ID:       step.ID,
			Run:      step.runIndex,
			Section:  sectionIndex[step.Section],
			Event:    step.eventIndex,
			Title:    stepText.Title,
			Headline: stepText.Headline,
			Sentence: stepText.Explanation,
			Method:   step.Method,
			Focus:    step.Focus,
			Question: step.question(lang),
		})
	}
	return doc
}

// question returns the step's question in one language, or nil if it has none.
func (s tracedStep) question(lang string) *questionJSON {
	if s.Question == nil {
		return nil
	}
	q := &questionJSON{
		Kind:   s.Question.Kind,
		Text:   s.lesson.Texts[lang].Steps[s.ID].Question,
		States: s.Question.States(),
		Listed: s.Question.Listed(),
	}
	if q.Kind == "order" {
		q.Order = s.Question.Correct
	}
	for _, option := range s.lesson.Options(s.Step, lang) {
		q.Options = append(q.Options, optionJSON{
			ID:          option.ID,
			Text:        option.Text,
			Explanation: option.Feedback,
			Correct:     slices.Contains(s.Question.Correct, option.ID),
		})
	}
	return q
}

// Feedback lists the options for the handout's answer: as displayed or, for an ordering question,
// in the correct order.
func (q *questionJSON) Feedback() []optionJSON {
	if q.Order != nil {
		return q.correctOptions()
	}
	return q.Options
}

// correctOptions returns the correct options, in the correct order if the question has one.
func (q *questionJSON) correctOptions() []optionJSON {
	correct := slices.DeleteFunc(slices.Clone(q.Options), func(o optionJSON) bool { return !o.Correct })
	slices.SortStableFunc(correct, func(a, b optionJSON) int {
		return slices.Index(q.Order, a.ID) - slices.Index(q.Order, b.ID)
	})
	return correct
}
