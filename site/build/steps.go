package main

import (
	"fmt"
	"strings"

	"controllerscope/core/course/lesson"
	"controllerscope/core/kafka/env"
	"controllerscope/core/trace"
)

// This file resolves references to lesson steps, such as "10-bounce#fired", so that other pages can
// link to a step and quote the cluster state there.

// tracedStep is a lesson step resolved to the trace event that it explains. Pages use it to link to
// the step and to quote the cluster state at that point.
type tracedStep struct {
	lesson.Step
	lesson     *tracedLesson
	number     int // position in the lesson, from 1
	runIndex   int
	trace      *trace.Trace
	eventIndex int
}

// stepLink is a link to a lesson step.
type stepLink struct {
	Href, Text     string
	Lesson, Number int
}

// findStep resolves a reference of the form "LESSON#STEP", such as "10-bounce#fired".
func (b *builder) findStep(ref string) (tracedStep, error) {
	lessonID, stepID, _ := strings.Cut(ref, "#")
	l, err := b.findLesson(lessonID)
	if err != nil {
		return tracedStep{}, err
	}
	for _, step := range l.steps {
		if step.ID == stepID {
			return step, nil
		}
	}
	return tracedStep{}, fmt.Errorf("lesson %s has no step %q", lessonID, stepID)
}

func (s tracedStep) event() *trace.Event { return s.trace.Events[s.eventIndex] }

func (s tracedStep) message() env.Message { return s.trace.Messages[s.event().Msg] }

// href returns the URL of the step, relative to the language root. It includes the state hash,
// which lets the page detect a link made for another version of the lesson.
func (s tracedStep) href() string {
	return fmt.Sprintf("%s#s=%d&c=%s", s.lesson.path(), s.number, s.event().Hash)
}

func (s tracedStep) link(lang string) stepLink {
	return stepLink{
		Href:   s.href(),
		Text:   s.lesson.Texts[lang].Steps[s.ID].Title,
		Lesson: s.lesson.number,
		Number: s.number,
	}
}

// cursor returns a trace cursor positioned at the step's event.
func (s tracedStep) cursor() *trace.Cursor {
	cursor := trace.NewCursor(s.trace)
	cursor.Seek(s.eventIndex)
	return cursor
}
