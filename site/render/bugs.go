package render

// This file builds the bug gallery and each bug's page. A bug is a folder in text/bugs, written like a
// lesson and named after the guard or fix that it demonstrates.

import (
	"errors"
	"html/template"
	"io/fs"
	"slices"

	"controllerscope/core/course/lesson"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/timeline"
	"controllerscope/core/kafka/env"
	"controllerscope/core/locale"
	"controllerscope/lessons/load"
	"controllerscope/site"
)

// bug is an entry of the gallery in one language. The links in its HTML are relative to its own page.
type bug struct {
	ID, Title, Symptom string
	Present            bool         // in Kafka 2.8.2, rather than fixed before it
	Picture            embeddedStep // the last step without the fix, which shows the symptom
	Background         template.HTML
	Runs               []bugRun // without the fix, then with it

	summary string // Background as Markdown
}

type bugRun struct {
	ID, Title, Script string

	steps []embeddedStep
}

// bugNames returns the IDs of the bugs, in the gallery's order.
func bugNames() []string { return slices.Concat(env.Fixes(), env.Guards()) }

// bugPath returns the URL of a bug's page, relative to the language root.
func bugPath(id string) string { return "bugs/" + id + "/" }

// Path returns the URL of the bug's page, relative to the language root.
func (e bug) Path() string { return bugPath(e.ID) }

// bugGallery is the template data of the gallery.
type bugGallery struct{ Present, Fixed []bug }

func (b *builder) bugGallery(lang string) (gallery bugGallery, err error) {
	bugs, err := b.shared[lang].bugs()
	for _, entry := range bugs {
		if entry.Present {
			gallery.Present = append(gallery.Present, entry)
		} else {
			gallery.Fixed = append(gallery.Fixed, entry)
		}
	}
	return gallery, err
}

// bugData is the template data of a bug's page.
type bugData struct {
	bug
	Files []string // the steps of each run, relative to the site root
	Next  bug
}

func (b *builder) writeBugPages(lang string) error {
	bugs, err := b.shared[lang].bugs()
	if err != nil {
		return err
	}
	for i, entry := range bugs {
		data := bugData{bug: entry, Next: bugs[(i+1)%len(bugs)]}
		for _, run := range entry.Runs {
			data.Files = append(data.Files, b.files.AddHashed(entry.ID+"-"+run.ID+"-"+lang+".json", toJSON(run.steps)))
		}
		p := b.newPage(entry.Path(), lang)
		p.Name = "bug"
		p.Title = entry.Title + " · " + p.Words["title.bugs"] + " · " + p.Words["appName"]
		p.Description = entry.Symptom
		p.Script = b.assets.Scripts["bug"]
		p.Data = data
		if err := b.render("bug", p); err != nil {
			return err
		}
	}
	return nil
}

func (b *builder) recordBugs(lang string) ([]bug, error) {
	return cached(b, "bugs "+lang, b.outline(lang), func(b *builder) ([]bug, error) {
		var bugs []bug
		for _, name := range bugNames() {
			entry, err := b.recordBug(name, lang)
			if err != nil {
				return nil, err
			}
			bugs = append(bugs, entry)
		}
		return bugs, nil
	})
}

func (b *builder) recordBug(name, lang string) (bug, error) {
	folders, err := fs.Sub(site.Content, "text/bugs")
	if err != nil {
		return bug{}, err
	}
	l, err := load.Lesson(folders, name, []string{lang})
	if err == nil {
		err = b.checkReferences(l)
	}
	if err != nil {
		return bug{}, err
	}
	r := b.newLessonRenderer(&tracedLesson{Lesson: l}, b.newPage(bugPath(name), lang))
	broken, brokenErr := r.recordBugRun(l.Runs[0])
	fixed, fixedErr := r.recordBugRun(l.Runs[1])
	if err := errors.Join(brokenErr, fixedErr); err != nil {
		return bug{}, err
	}
	entry := bug{
		ID: name, Title: r.text.Title, Symptom: r.text.Description, Present: slices.Contains(env.Fixes(), name),
		Picture:    broken.steps[len(broken.steps)-1],
		Background: r.html(r.text.Summary),
		Runs:       []bugRun{broken, fixed},
		summary:    r.text.Summary,
	}
	return entry, r.err
}

// recordBugRun records a run and checks its claims.
func (r *lessonRenderer) recordBugRun(run lesson.Run) (bugRun, error) {
	t, err := traceScenario(r.lesson.Inputs(run))
	if err != nil {
		return bugRun{}, r.lesson.LocateError(run, err)
	}
	resolved, err := r.lesson.Resolve(run, t)
	if err != nil {
		return bugRun{}, err
	}
	catalog, err := locale.Load(r.lang)
	if err != nil {
		return bugRun{}, err
	}
	recorded := bugRun{ID: run.ID, Title: r.text.Sections[run.ID], Script: run.Setup + run.Script}
	scenes, slots := diagram.NewBuilder(t, catalog), timeline.NewBuilder(t, catalog)
	for _, s := range resolved {
		step := r.step(s)
		html := r.html(step.NewRun) + step.HTML
		scene := scenes.Scene(s.From, s.To, s.Show)
		recorded.steps = append(recorded.steps, embeddedStep{
			step.Title, html, scene, slots.Slot(s.From, s.To), logReference().Logged(t, s.From, s.To),
		})
	}
	return recorded, nil
}
