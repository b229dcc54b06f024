package render

// This file builds the bug gallery and each bug's page. A bug is a folder in text/bugs, written like a
// lesson and named after the guard or fix that it demonstrates.
//
// Its description is the symptom, its summary gives the cause and the background, and its one prerequisite is
// the lesson that the story needs. It has the runs "broken" and "fixed", in that order and each in a section of
// the same name. They may differ only in the switch, so that the comparison is fair. The broken run starts with
// the step "setup". The first claim of its last step states the symptom, which the fixed run's last step denies.
//
// The last step of "broken" is also the gallery's picture, and the page ends with both last steps side by side.
// Choose their "show" so that the harm is evident, and write them so that they can be read alone.

import (
	"errors"
	"html/template"
	"io/fs"
	"slices"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafka/env"
	"controllerscope/core/locale"
	"controllerscope/lessons/load"
	"controllerscope/site"
)

// bug is an entry of the gallery in one language. The links in its HTML are relative to its own page.
type bug struct {
	ID, Title, Symptom string
	Present            bool      // in Kafka 2.8.2, rather than fixed before it
	Lesson             *stepLink // its prerequisite, or nil if the course lacks that
	Background         template.HTML
	Broken, Fixed      bugRun
	Summary            string // Background as Markdown
}

type bugRun struct {
	Title, Script string
	Steps         []prebuiltStep
}

// Result returns the run's last step.
func (r bugRun) Result() prebuiltStep { return r.Steps[len(r.Steps)-1] }

// bugNames returns the IDs of the bugs in the gallery's order: first those that a lesson teaches, and then
// by how much the reader has to keep in mind.
func bugNames() []string {
	return []string{
		env.GuardBrokerEpoch, env.GuardControllerEpoch, env.FixRetriedWrite, env.FixUncleanCancellation,
		env.FixRebalanceDuringReassignment, env.FixMetadataNewOffline, env.FixDeletionWaits, env.FixLogConfig,
		env.FixRetargetKeepsLeader, env.FixMissedElection, env.FixLeaderlessReassignment, env.FixClearBatchOnResign,
	}
}

// bugPath returns the URL of a bug's page, relative to the language root.
func bugPath(id string) string { return "bugs/" + id + "/" }

// Path returns the URL of the bug's page, relative to the language root.
func (e bug) Path() string { return bugPath(e.ID) }

func (b *builder) bugGallery(lang string) ([]bug, error) { return b.shared[lang].bugs() }

// bugData is the template data of a bug's page.
type bugData struct {
	bug
	File string // the steps of both runs, relative to the site root
	Next bug
}

func (b *builder) writeBugPages(lang string) error {
	bugs, err := b.shared[lang].bugs()
	if err != nil {
		return err
	}
	for i, entry := range bugs {
		steps := toJSON(slices.Concat(entry.Broken.Steps, entry.Fixed.Steps))
		file := b.files.AddHashed(entry.ID+"-"+lang+".json", steps)
		p := b.newPage(entry.Path(), lang)
		p.Name = "bug"
		p.Title = entry.Title + " · " + p.Words["title.bugs"] + " · " + p.Words["appName"]
		p.Description = entry.Symptom
		p.Script, p.Stylesheet = b.assets.Scripts["bug"], b.assets.AppStyle
		p.Data = bugData{bug: entry, File: file, Next: bugs[(i+1)%len(bugs)]}
		if err := b.render("bug", p); err != nil {
			return err
		}
	}
	return nil
}

func (b *builder) recordBugs(lang string) ([]bug, error) {
	return cachedOnDisk(b, "bugs-"+lang, b.outline(lang), func(b *builder) ([]bug, error) {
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
	broken, brokenErr := r.recordBugRun(0)
	fixed, fixedErr := r.recordBugRun(1)
	if err := errors.Join(brokenErr, fixedErr); err != nil {
		return bug{}, err
	}
	entry := bug{
		ID: name, Title: r.text.Title, Symptom: r.text.Description, Present: slices.Contains(env.Fixes(), name),
		Background: r.html(r.text.Summary),
		Broken:     broken,
		Fixed:      fixed,
		Summary:    r.text.Summary,
	}
	for _, needed := range b.lessons {
		if slices.Contains(l.Prerequisites, needed.ID) {
			entry.Lesson = &stepLink{Href: lessonPath(needed.ID), Text: needed.Texts[lang].Title, Lesson: needed.number}
		}
	}
	return entry, r.err
}

// recordBugRun records the run with an index and checks its claims.
func (r *lessonRenderer) recordBugRun(index int) (bugRun, error) {
	run := r.lesson.Runs[index]
	played, err := play(r.lesson.Lesson, run)
	if err != nil {
		return bugRun{}, err
	}
	catalog, err := locale.Load(r.lang)
	if err != nil {
		return bugRun{}, err
	}
	recorded := bugRun{Title: r.text.Sections[run.ID], Script: r.lesson.Inputs(run).Setup + run.Script}
	scenes := diagram.NewBuilder(played.trace, catalog)
	for _, s := range played.steps {
		step := r.step(s)
		html := r.html(step.NewRun) + step.HTML
		scene := scenes.Scene(s.From, s.To, s.Show)
		if step.NewRun != "" {
			scenes.MarkNewRun(&scene, s.To)
		}
		recorded.Steps = append(recorded.Steps, prebuiltStep{
			Title: step.Title, HTML: html, Scene: scene, Run: index,
			Log: logReference().Logged(played.trace, s.From, s.To),
		})
	}
	return recorded, nil
}
