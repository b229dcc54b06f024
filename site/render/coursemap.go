package render

// This file builds the Lessons page: every lesson, grouped into units, and the short path.

import (
	"cmp"

	"controllerscope/site/render/lessonjson"
)

type courseMap struct {
	Units     []courseUnit
	ShortPath *coursePath
	Route     []lessonjson.RouteItem
	MainPaths map[string][]string
	// ExercisesFile has the exercises' definitions, which importing a progress file needs to merge work on them.
	ExercisesFile string
}

// courseUnit is a group of consecutive lessons.
type courseUnit struct {
	Title   string
	Lessons []lessonSummary
}

// lessonSummary describes a lesson on the pages that link to it.
type lessonSummary struct {
	ID, Path           string
	Number, Minutes    int
	Title, Description string
}

func (b *builder) courseMap(lang string) (course courseMap, err error) {
	unitTitles := map[string]string{} // by first lesson
	for _, unit := range b.course.Units {
		unitTitles[unit.From] = unit.Title.In(lang)
	}
	for i, l := range b.lessons {
		if title, startsUnit := unitTitles[l.ID]; startsUnit || i == 0 {
			course.Units = append(course.Units, courseUnit{Title: cmp.Or(title, b.course.Title.In(lang))})
		}
		unit := &course.Units[len(course.Units)-1]
		unit.Lessons = append(unit.Lessons, b.summarize(l, lang))
	}
	if paths := b.paths(lang); len(paths) > 1 {
		course.ShortPath = &paths[0]
	}
	course.Route, course.MainPaths = b.route(lang), b.mainPaths()
	exercises, err := b.exercises(lang)
	course.ExercisesFile = b.files.AddHashed("exercises-"+lang+".json", toJSON(exercises.Entries))
	return course, err
}

func (b *builder) summarize(l *tracedLesson, lang string) lessonSummary {
	return lessonSummary{
		ID:          l.ID,
		Path:        l.path(),
		Number:      l.number,
		Minutes:     l.Minutes,
		Title:       l.Texts[lang].Title,
		Description: l.Texts[lang].Description,
	}
}
