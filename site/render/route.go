package render

// This file defines the order in which to take a course: its route, and the two paths along it.

import (
	"slices"

	"controllerscope/site/render/lessonjson"
)

// route lists each lesson followed by its exercise, and then the exercises that have no lesson. The
// map of the controller ends both paths. It leaves out exercises that can be opened only in an assignment.
func (b *builder) route(lang string) []lessonjson.RouteItem {
	var route []lessonjson.RouteItem
	addExercise := func(id string) {
		if e := b.course.Exercise(id); e != nil && b.course.AllowsPractice(id) {
			route = append(route, lessonjson.RouteItem{
				Kind: "exercise", ID: id, Title: e.Text(lang).Title, Href: exercisePath(id),
			})
		}
	}
	for _, l := range b.lessons {
		short := slices.Contains(b.course.ShortPath, l.ID)
		route = append(route, lessonjson.RouteItem{
			Kind: "lesson", ID: l.ID, Title: l.Texts[lang].Title, Href: l.path(), Number: new(l.number), Short: short,
		})
		addExercise(l.ID)
	}
	for _, e := range b.course.Exercises {
		if b.course.Lesson(e.ID) == nil {
			addExercise(e.ID)
		}
	}
	return append(route, lessonjson.RouteItem{
		Kind: "page", ID: mapPath, Title: b.shared[lang].words["title.map"], Href: mapPath,
		Short: len(b.course.ShortPath) > 0,
	})
}

// mainPaths returns the IDs of the steps before each lesson's summary, by lesson. They are not part of the
// route, on which every lesson's recording depends.
func (b *builder) mainPaths() map[string][]string {
	paths := map[string][]string{}
	for _, l := range b.lessons {
		for _, step := range l.Steps()[:l.MainPathLength()] {
			paths[l.ID] = append(paths[l.ID], step.ID)
		}
	}
	return paths
}

// exercisePath returns the URL, relative to the language root, that resumes work on an exercise.
func exercisePath(id string) string { return "exercises/?resume#" + id }

// coursePath is a selection of lessons that a reader can choose to follow.
type coursePath struct {
	Name    string // "short" or "full"
	Lessons []lessonSummary
	Minutes int
}

// paths returns the short path, if the course has one, and then the full course.
func (b *builder) paths(lang string) []coursePath {
	short, full := coursePath{Name: "short"}, coursePath{Name: "full"}
	for _, l := range b.lessons {
		summary := b.summarize(l, lang)
		full.add(summary)
		if slices.Contains(b.course.ShortPath, l.ID) {
			short.add(summary)
		}
	}
	if len(short.Lessons) == 0 {
		return []coursePath{full}
	}
	return []coursePath{short, full}
}

func (p *coursePath) add(l lessonSummary) {
	p.Lessons = append(p.Lessons, l)
	p.Minutes += l.Minutes
}
