package render

import (
	"errors"
	"fmt"
	"slices"

	"controllerscope/core/course/lesson"
	"controllerscope/core/kafkalog"
)

// This file joins each lesson with its recording.

// tracedLesson is a lesson together with the results of running it.
type tracedLesson struct {
	*lesson.Lesson
	number     int
	steps      []tracedStep
	traceFiles []string // one per run, relative to the site root
}

// traceLessons runs the course's lessons, and leaves out those that fail.
func (b *builder) traceLessons() error {
	traced := make([]*tracedLesson, len(b.course.Lessons))
	problems := b.inParallel(len(traced), func(b *builder, i int) (err error) {
		l := b.course.Lessons[i]
		traced[i], err = b.traceLesson(l)
		return errors.Join(err, b.checkReferences(l))
	})
	b.lessons = slices.DeleteFunc(traced, func(l *tracedLesson) bool { return l == nil })
	return errors.Join(problems...)
}

func (b *builder) traceLesson(l *lesson.Lesson) (*tracedLesson, error) {
	sources := []any{l.YAML}
	for _, lang := range l.Languages() {
		sources = append(sources, lang, l.Texts[lang].Markdown)
	}
	r, err := cachedOnDisk(b, "lesson-"+l.ID, sources, func(b *builder) (recording, error) { return b.record(l) })
	if err != nil {
		return nil, err
	}
	return newTracedLesson(l, r), nil
}

func newTracedLesson(l *lesson.Lesson, r recording) *tracedLesson {
	traced := &tracedLesson{Lesson: l, number: l.Number(), traceFiles: r.TraceFiles}
	for i, step := range l.Steps() {
		recorded := r.Steps[i]
		resolved := lesson.ResolvedStep{Step: step, From: recorded.From, To: recorded.To}
		traced.steps = append(traced.steps,
			tracedStep{resolved, traced, recorded.Held, recorded.Log, recorded.Pictures})
	}
	return traced
}

// path returns the URL of the lesson, relative to the language root.
func (l *tracedLesson) path() string { return lessonPath(l.ID) }

func (b *builder) findLesson(id string) (*tracedLesson, error) {
	for _, l := range b.lessons {
		if l.ID == id {
			return l, nil
		}
	}
	return nil, fmt.Errorf("unknown lesson %q", id)
}

// tracedStep is a lesson step together with its part of the recording.
type tracedStep struct {
	lesson.ResolvedStep
	lesson   *tracedLesson
	held     bool
	log      []kafkalog.LogLine
	pictures map[string]pictures // by language
}

// stepLink is a link to a lesson step.
type stepLink struct {
	Href, Text     string
	Lesson, Number int
}

func (s tracedStep) link(lang string) stepLink {
	return stepLink{
		Href:   stepPath(s.lesson.ID, s.ID),
		Text:   s.lesson.Texts[lang].Steps[s.ID].Title,
		Lesson: s.lesson.number,
		Number: s.Number,
	}
}
