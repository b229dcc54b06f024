package main

import (
	"strings"

	"controllerscope/core/trace"
)

// This file generates each lesson's printable handout, with its steps, state changes, exercise and
// answers.

// handout is the text-only version of a lesson, for printing and for browsers without JavaScript.
type handout struct {
	lessonSummary
	Sections  []handoutSection
	Recap     *handoutRecap
	Exercise  *handoutExercise
	AnswerKey []handoutAnswer
}

type handoutSection struct {
	Title string
	Steps []handoutStep
}

// handoutStep is a step's text together with the details of its trace event.
type handoutStep struct {
	stepJSON
	Number                     int
	Href                       string // the same step in the interactive lesson
	TimeMS                     int64
	Thread                     string
	Changes                    []changeRow
	GoFunction, Kafka, Article string
}

type changeRow struct{ Path, Before, After string }

type handoutRecap struct {
	Points         []string
	Kafka39, KRaft string // how later versions differ
}

type handoutExercise struct {
	ID, Title, Goal string
	Parts           []handoutPart
}

type handoutPart struct{ Title, Task string }

type handoutAnswer struct {
	optionJSON
	Step int
}

func (b *builder) writeHandout(l *tracedLesson, lang string, doc lessonJSON) error {
	data := handout{lessonSummary: b.summarize(l, lang), Exercise: newHandoutExercise(l, lang)}
	if recap := doc.Recap; recap != nil {
		data.Recap = &handoutRecap{Points: recap.Points[:], Kafka39: recap.Kafka39, KRaft: recap.KRaft}
	}
	for _, section := range doc.Sections {
		data.Sections = append(data.Sections, handoutSection{Title: section.Title})
	}
	for i, step := range doc.Steps {
		section := &data.Sections[step.Section]
		section.Steps = append(section.Steps, newHandoutStep(l.steps[i], step))
		if step.Question != nil {
			for _, option := range step.Question.correctOptions() {
				data.AnswerKey = append(data.AnswerKey, handoutAnswer{optionJSON: option, Step: i + 1})
			}
		}
	}
	p := b.newPage(l.path()+"text/", lang)
	p.Name = "textpage"
	p.Title = doc.Title + " · " + p.Words["asText"] + " · " + p.Words["appName"]
	p.Description = data.Intro
	p.Data = data
	return b.render("handout", p)
}

// newHandoutExercise returns the lesson's exercise, or nil if it has none. Each student gets
// different values for the {placeholders}, so the handout prints their names instead.
func newHandoutExercise(l *tracedLesson, lang string) *handoutExercise {
	if l.Exercise == nil {
		return nil
	}
	stripBraces := strings.NewReplacer("{", "", "}", "").Replace
	text := l.Texts[lang].Exercise
	exercise := &handoutExercise{ID: l.Exercise.ID, Title: text.Title, Goal: stripBraces(text.Goal)}
	for _, part := range l.Exercise.Parts {
		partText := text.Parts[part.ID]
		exercise.Parts = append(exercise.Parts,
			handoutPart{Title: stripBraces(partText.Title), Task: stripBraces(partText.Task)})
	}
	return exercise
}

func newHandoutStep(step tracedStep, text stepJSON) handoutStep {
	event, message := step.event(), step.message()
	return handoutStep{
		stepJSON:   text,
		Number:     step.number,
		Href:       step.href(),
		TimeMS:     event.TimeMS,
		Thread:     event.Thread,
		Changes:    changeRows(event),
		GoFunction: message.Src,
		Kafka:      message.Kafka,
		Article:    message.Article,
	}
}

// changeRows tabulates the state changes of an event, omitting the derived view model. Creating or
// deleting a znode changes every field of its Stat, so those fields are merged into one row.
func changeRows(event *trace.Event) []changeRow {
	isStatField := func(path []string) bool {
		return len(path) == 3 && path[0] == "zk" && path[2] != "data"
	}
	createdOrDeleted := map[string]bool{}
	for _, change := range event.Diff {
		if isStatField(change.Path) && change.Path[2] == "czxid" {
			createdOrDeleted[change.Path[1]] = true
		}
	}
	var rows []changeRow
	addRow := func(path []string, before, after any) {
		rows = append(rows, changeRow{
			Path:   abbreviateTags(trace.PathText(path)),
			Before: formatValue(before),
			After:  formatValue(after),
		})
	}
	statRows := map[string]int{} // index into rows, by znode
	for _, change := range event.Diff {
		if change.Path[0] == "view" {
			continue
		}
		if !isStatField(change.Path) || !createdOrDeleted[change.Path[1]] {
			addRow(change.Path, change.Before, change.After)
			continue
		}
		znode, field := change.Path[1], change.Path[2]
		if _, ok := statRows[znode]; !ok {
			statRows[znode] = len(rows)
			addRow(change.Path[:2], nil, nil)
		}
		row := &rows[statRows[znode]]
		row.Before = appendStatField(row.Before, field, change.Before)
		row.After = appendStatField(row.After, field, change.After)
	}
	return rows
}

func appendStatField(stat, field string, value any) string {
	if value == nil {
		return stat
	}
	if stat == absentValue {
		return field + " " + formatValue(value)
	}
	return stat + " · " + field + " " + formatValue(value)
}
