package generator

// This file builds the bug gallery. Each entry is a folder in text/bugs, written like a lesson and
// named after the guard or fix that it demonstrates.

import (
	"html/template"
	"io/fs"
	"slices"

	"controllerscope/core/course/lesson"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/timeline"
	"controllerscope/core/kafka/env"
	"controllerscope/core/locale"
	"controllerscope/lessons"
	"controllerscope/site"
)

type bugGallery struct{ Guards, Fixes []bug }

type bug struct {
	ID, Title, Symptom string
	Background         template.HTML
	Runs               []bugRun // without the fix, then with it
}

type bugRun struct {
	Title, Script string
	File          string // the steps, relative to the site root
}

func (b *builder) bugGallery(lang string) (bugGallery, error) {
	var bugs []bug
	for _, name := range slices.Concat(env.Guards(), env.Fixes()) {
		entry, err := b.recordBug(name, lang)
		if err != nil {
			return bugGallery{}, err
		}
		bugs = append(bugs, entry)
	}
	guards := len(env.Guards())
	return bugGallery{Guards: bugs[:guards], Fixes: bugs[guards:]}, nil
}

func (b *builder) recordBug(name, lang string) (bug, error) {
	folders, err := fs.Sub(site.Content, "text/bugs")
	if err != nil {
		return bug{}, err
	}
	l, err := lessons.Load(folders, name, []string{lang})
	if err == nil {
		err = b.checkReferences(l)
	}
	if err != nil {
		return bug{}, err
	}
	r := b.newLessonRenderer(&tracedLesson{Lesson: l}, page{Lang: lang, Home: "../"})
	entry := bug{ID: name, Title: r.text.Title, Symptom: r.text.Description, Background: r.html(r.text.Summary)}
	for _, run := range l.Runs {
		steps, err := r.embeddedSteps(run)
		if err != nil {
			return bug{}, err
		}
		entry.Runs = append(entry.Runs, bugRun{
			Title:  r.text.Sections[run.ID],
			Script: run.Setup + run.Script,
			File:   b.files.AddHashed(name+"-"+run.ID+"-"+lang+".json", toJSON(steps)),
		})
	}
	return entry, r.err
}

// embeddedSteps records a run, checks its claims and returns its steps.
func (r *lessonRenderer) embeddedSteps(run lesson.Run) ([]embeddedStep, error) {
	t, err := traceScenario(r.lesson.Inputs(run))
	if err != nil {
		return nil, r.lesson.LocateError(run, err)
	}
	resolved, err := r.lesson.Resolve(run, t)
	if err != nil {
		return nil, err
	}
	catalog, err := locale.Load(r.lang)
	if err != nil {
		return nil, err
	}
	scenes, slots := diagram.NewBuilder(t, catalog), timeline.NewBuilder(t, catalog)
	var steps []embeddedStep
	for _, s := range resolved {
		step := r.step(s)
		html := r.html(step.NewRun) + step.HTML
		scene := scenes.Scene(s.From, s.To, s.Show)
		steps = append(steps, embeddedStep{step.Title, html, scene, slots.Slot(s.From, s.To)})
	}
	return steps, nil
}
