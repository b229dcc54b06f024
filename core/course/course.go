// Package course defines a course: a selection of lessons and exercises, and the assignments made
// from them.
//
// Package lesson models a narrated walk through one or more traces, with questions along the way.
// Package exercise models graded work: per-student variants, submissions and the grader.
//
// Both describe events and answers with expressions over a trace, so the material can be checked
// against the simulation. Neither performs I/O; the content and its loader are in the top-level
// lessons package.
package course

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"

	"controllerscope/core/course/exercise"
	"controllerscope/core/course/lesson"
)

// Course is a course.yaml file together with the content that it selects.
type Course struct {
	Title, Description Localized
	Languages          []string // the first is the default
	Lessons            []*lesson.Lesson
	Exercises          []*exercise.Exercise
	Assignments        []Assignment
	Units              []Unit
	ShortPath          []string // IDs of the lessons to take if time is short
	Omitted            []string // IDs of the lessons that exist but are not in the course
	// Unlisted has the course's own folders that it does not select, perhaps by mistake.
	Unlisted []string
}

// Unit is a group of consecutive lessons that extends to the start of the next unit.
type Unit struct {
	From  string    `yaml:"from"` // ID of the first lesson
	Title Localized `yaml:"title"`
}

// Assignment is a set of exercises that a student submits as one file.
type Assignment struct {
	ID        string
	Title     Localized
	Class     string   // with the student's name, selects the variant of each exercise
	Exercises []string // IDs
	Checking  bool     // whether students can check their work before submitting it
	Attempts  int      // at each part that has questions, unless the link sets another number
}

// Link returns the URL that students open, relative to the home page. It asks for a student ID, as the
// form on the For instructors page does by default.
func (a Assignment) Link() string {
	query := url.Values{"assignment": {a.ID}, "studentId": {"1"}}
	if a.Class != "" {
		query.Set("class", a.Class)
	}
	return "exercises/?" + query.Encode()
}

// Lesson returns the lesson with the given ID, or nil.
func (c *Course) Lesson(id string) *lesson.Lesson {
	if i := slices.IndexFunc(c.Lessons, func(l *lesson.Lesson) bool { return l.ID == id }); i >= 0 {
		return c.Lessons[i]
	}
	return nil
}

// Exercise returns the exercise with the given ID, or nil.
func (c *Course) Exercise(id string) *exercise.Exercise {
	if i := slices.IndexFunc(c.Exercises, func(e *exercise.Exercise) bool { return e.ID == id }); i >= 0 {
		return c.Exercises[i]
	}
	return nil
}

// Withdraw takes something out of grading, in every assignment. The path is EXERCISE, EXERCISE/PART
// or EXERCISE/PART/ID. It does not affect other copies of the Course.
func (c *Course) Withdraw(path string) error {
	id, rest, _ := strings.Cut(path, "/")
	original := c.Exercise(id)
	if original == nil {
		return fmt.Errorf("the course has no exercise %q; want EXERCISE, EXERCISE/PART or EXERCISE/PART/ID", id)
	}
	reduced, err := original.Withdraw(rest)
	if err != nil {
		return err
	}
	c.Exercises = slices.Clone(c.Exercises)
	c.Exercises[slices.Index(c.Exercises, original)] = reduced
	return nil
}

// Assignment returns the assignment with the given ID, or nil.
func (c *Course) Assignment(id string) *Assignment {
	if i := slices.IndexFunc(c.Assignments, func(a Assignment) bool { return a.ID == id }); i >= 0 {
		return &c.Assignments[i]
	}
	return nil
}

// Localized maps language codes to the translations of a text.
type Localized map[string]string

// In returns the text in lang if it has been translated, and otherwise in another language.
func (l Localized) In(lang string) string {
	text := l[lang]
	for _, other := range lesson.Languages() {
		text = cmp.Or(text, l[other])
	}
	return text
}

// UnmarshalYAML accepts a map of translations, or one string for all languages.
func (l *Localized) UnmarshalYAML(decode func(any) error) error {
	var text string
	if decode(&text) != nil {
		return decode((*map[string]string)(l))
	}
	*l = Localized{}
	for _, lang := range lesson.Languages() {
		(*l)[lang] = text
	}
	return nil
}

// AllowsPractice reports whether an exercise is offered outside of assignments. It is not if it is
// assigned only with checking off, because students could find their own variant there and check it.
func (c *Course) AllowsPractice(id string) bool {
	assigned := func(checking bool) bool {
		return slices.ContainsFunc(c.Assignments, func(a Assignment) bool {
			return a.Checking == checking && slices.Contains(a.Exercises, id)
		})
	}
	return assigned(true) || !assigned(false)
}
