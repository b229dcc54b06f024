package load

// This file loads a course: its course.yaml file and the lessons and exercises that it selects.

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/course"
	"controllerscope/core/course/exercise"
	"controllerscope/core/course/lesson"
	"controllerscope/core/course/source"
	"controllerscope/core/input"
	"controllerscope/core/locale"
	"controllerscope/lessons"
)

// CourseFile is the name of the file that makes a directory a course.
const CourseFile = "course.yaml"

// courseSpec is the schema of course.yaml.
type courseSpec struct {
	// Title names the site. Like the other texts, it is a string or a map from language to string.
	Title course.Localized `yaml:"title"`
	// Description is a sentence for the home page.
	Description course.Localized `yaml:"description"`
	// Languages lists en (the default), zh or both. The first is at the root of the site.
	Languages []string `yaml:"languages"`
	// Lessons lists built-in lessons and the course's folders, in order. The default is all folders.
	Lessons []string `yaml:"lessons"`
	// Exercises lists exercises other than those that come with the lessons.
	Exercises []string `yaml:"exercises"`
	// Units divide the list of lessons.
	Units []course.Unit `yaml:"units"`
	// ShortPath lists the lessons to take if time is short.
	ShortPath []string `yaml:"shortPath"`
	// Assignments are sets of exercises that a student submits as one file.
	Assignments []assignmentSpec `yaml:"assignments"`
	// Withdrawn lists what no longer counts, as EXERCISE, EXERCISE/PART or EXERCISE/PART/ID.
	Withdrawn []string `yaml:"withdrawn"`
}

type assignmentSpec struct {
	ID    string           `yaml:"id"`
	Title course.Localized `yaml:"title"`
	// Class is a code that, with the student's name, selects the variants. Change it every term.
	Class string `yaml:"class"`
	// Exercises are named after their folders.
	Exercises []string `yaml:"exercises"`
	// Checking lets students check their work before they submit it. The default is true.
	Checking *bool `yaml:"checking"`
	// Attempts is how often students can check a part's answers, each time on a new variant. The best
	// attempt counts. The default is 3.
	Attempts *int `yaml:"attempts"`
}

// ErrNoCourse means that a directory has no course.yaml.
var ErrNoCourse = locale.NewMessage("file.noCourse")

// BuiltInCourse loads the embedded course.
func BuiltInCourse() (*course.Course, error) { return loadCourse(lessons.Content) }

// HasExercise reports whether the built-in course has an exercise with the given ID.
func HasExercise(id string) bool {
	_, err := fs.Stat(lessons.Content, id+"/exercise.yaml")
	return err == nil
}

// Course loads the course in dir. It reads nothing outside dir, even through symbolic links.
//
// The error joins all the problems found. Unless course.yaml itself is unreadable, it comes with
// the part of the course that did load, so that the caller can look for further problems.
func Course(dir string) (*course.Course, error) {
	if !exists(os.DirFS(dir), CourseFile) {
		return nil, locale.At(dir, ErrNoCourse)
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, input.OpenError(err)
	}
	defer root.Close()
	return loadCourse(root.FS())
}

// courseLoader fills in a course and collects its problems.
type courseLoader struct {
	own       fs.FS // the course's directory, whose folders take precedence over the built-in ones
	spec      courseSpec
	positions source.Positions
	course    *course.Course
	exercises []string // IDs, including those of the exercises that failed to load
	problems  []error
}

func loadCourse(own fs.FS) (*course.Course, error) {
	c := &courseLoader{own: own}
	data, err := readTextFile(own, CourseFile)
	if err != nil {
		return nil, err
	}
	if c.positions, err = decodeYAML(CourseFile, data, &c.spec); err != nil {
		return nil, err
	}
	c.course = &course.Course{
		Title:       c.spec.Title,
		Description: c.spec.Description,
		Languages:   c.languages(),
		Units:       c.spec.Units,
		ShortPath:   c.spec.ShortPath,
	}
	c.checkTitle("title", c.spec.Title)
	c.addContent()
	c.checkOutline()
	for i, path := range c.spec.Withdrawn {
		if err := c.course.Withdraw(path); err != nil {
			c.reportf(fmt.Sprintf("withdrawn[%d]", i), "%w", err)
		}
	}
	for i, spec := range c.spec.Assignments {
		c.addAssignment(fmt.Sprintf("assignments[%d]", i), spec)
	}
	return c.course, errors.Join(c.problems...)
}

// reportf records a problem at a field of course.yaml, or at the nearest enclosing field.
func (c *courseLoader) reportf(field, format string, args ...any) {
	c.problems = append(c.problems, c.positions.ErrorAt(CourseFile, field, fmt.Errorf(format, args...)))
}

// checkList reports the items of a list that are repeated or not among known, and returns the rest.
func (c *courseLoader) checkList(field, noun string, items, known []string) (valid []string) {
	for i, item := range items {
		at := fmt.Sprintf("%s[%d]", field, i)
		switch {
		case !slices.Contains(known, item):
			c.reportf(at, "unknown %s %q; want one of [%s]", noun, item, strings.Join(known, ", "))
		case slices.Contains(valid, item):
			c.reportf(at, "%s %s is listed twice", noun, item)
		default:
			valid = append(valid, item)
		}
	}
	return valid
}

func (c *courseLoader) languages() []string {
	if valid := c.checkList("languages", "language", c.spec.Languages, lesson.Languages()); valid != nil {
		return valid
	}
	return []string{"en"}
}

func (c *courseLoader) checkTitle(field string, title course.Localized) {
	for _, lang := range c.course.Languages {
		if strings.TrimSpace(title[lang]) == "" {
			c.reportf(field, "missing title in language %s", lang)
		}
	}
}

// addContent loads the selected folders. Without a list of lessons, a course has all of its own.
func (c *courseLoader) addContent() {
	available := foldersWith("exercise.yaml", c.own, lessons.Content)
	extra := c.checkList("exercises", "exercise", c.spec.Exercises, available)
	if c.spec.Lessons == nil {
		c.spec.Lessons = foldersWith("lesson.yaml", c.own)
		extra = append(extra, foldersWith("exercise.yaml", c.own)...)
	}
	if len(c.spec.Lessons) == 0 {
		c.reportf("lessons", "a course needs at least one lesson")
	}
	known := foldersWith("lesson.yaml", c.own, lessons.Content)
	ids := c.checkList("lessons", "lesson", c.spec.Lessons, known)
	for _, id := range ids {
		c.addLesson(id)
	}
	c.course.Omitted = slices.DeleteFunc(known, func(id string) bool { return c.course.Lesson(id) != nil })
	for _, id := range slices.Concat(ids, extra) {
		if !slices.Contains(c.exercises, id) {
			c.addExercise(id)
		}
	}
	for _, id := range slices.Concat(foldersWith("lesson.yaml", c.own), foldersWith("exercise.yaml", c.own)) {
		if !slices.Contains(slices.Concat(ids, extra, c.course.Unlisted), id) {
			c.course.Unlisted = append(c.course.Unlisted, id)
		}
	}
}

// IDs end up in URLs and file names.
var (
	validID       = regexp.MustCompile(`^\w[\w-]*$`)
	validLessonID = regexp.MustCompile(`^\d{1,4}-[\w-]+$`)
)

func (c *courseLoader) addLesson(id string) {
	field := fmt.Sprintf("lessons[%d]", slices.Index(c.spec.Lessons, id))
	if !validLessonID.MatchString(id) {
		c.reportf(field, "invalid lesson folder %q (want a number and a name, as in 20-my-lesson)", id)
		return
	}
	l, err := Lesson(c.source(id+"/lesson.yaml"), id, c.course.Languages)
	if err != nil {
		c.problems = append(c.problems, err)
		return
	}
	for _, other := range c.course.Lessons {
		if other.Number() == l.Number() {
			c.reportf(field, "lessons %s and %s have the same number", other.ID, id)
		}
	}
	c.course.Lessons = append(c.course.Lessons, l)
}

// addExercise loads the exercise in a folder, if there is one.
func (c *courseLoader) addExercise(id string) {
	if !validID.MatchString(id) {
		c.reportf("exercises", "invalid folder name %q (want letters, digits and hyphens)", id)
		return
	}
	folder, _ := fs.Sub(c.source(id+"/exercise.yaml"), id) // id is the name of a folder
	e, err := Exercise(folder, id)
	switch {
	case err != nil:
		c.problems = append(c.problems, err)
	case e == nil:
		return
	default:
		c.course.Exercises = append(c.course.Exercises, e)
	}
	c.exercises = append(c.exercises, id)
}

// source returns the course's directory if it has the file, and otherwise the built-in content.
func (c *courseLoader) source(file string) fs.FS {
	if exists(c.own, file) {
		return c.own
	}
	return lessons.Content
}

func (c *courseLoader) checkOutline() {
	c.checkList("shortPath", "lesson", c.spec.ShortPath, c.spec.Lessons)
	var starts []string
	for i, unit := range c.spec.Units {
		c.checkTitle(fmt.Sprintf("units[%d].title", i), unit.Title)
		starts = append(starts, unit.From)
	}
	c.checkList("units", "lesson", starts, c.spec.Lessons)
}

func (c *courseLoader) addAssignment(field string, spec assignmentSpec) {
	switch {
	case !validID.MatchString(spec.ID):
		c.reportf(field+".id", "invalid assignment id %q (want letters, digits and hyphens)", spec.ID)
	case c.course.Assignment(spec.ID) != nil:
		c.reportf(field+".id", "duplicate assignment id %q", spec.ID)
	case len(spec.Exercises) == 0:
		c.reportf(field+".exercises", "assignment %s has no exercises", spec.ID)
	}
	c.checkTitle(field+".title", spec.Title)
	attempts := *cmp.Or(spec.Attempts, new(exercise.DefaultAttempts))
	if err := exercise.ValidateAttempts(attempts); err != nil {
		c.reportf(field+".attempts", "%w", err)
	}
	ids := c.checkList(field+".exercises", "exercise", spec.Exercises, c.exercises)
	c.course.Assignments = append(c.course.Assignments, course.Assignment{
		ID:        spec.ID,
		Title:     spec.Title,
		Class:     spec.Class,
		Exercises: slices.DeleteFunc(ids, func(id string) bool { return c.course.Exercise(id) == nil }),
		Checking:  spec.Checking == nil || *spec.Checking,
		Attempts:  attempts,
	})
}

// exists counts an unreadable file as present, so that the attempt to read it reports the cause.
func exists(fsys fs.FS, file string) bool {
	_, err := fs.Stat(fsys, file)
	return !errors.Is(err, fs.ErrNotExist)
}

// foldersWith returns the sorted names of the top-level folders that contain the named file.
func foldersWith(name string, sources ...fs.FS) []string {
	var folders []string
	for _, fsys := range sources {
		found, _ := fs.Glob(fsys, "*/"+name) // fails only on a malformed pattern
		for _, file := range found {
			folders = append(folders, path.Dir(file))
		}
	}
	slices.Sort(folders)
	return slices.Compact(folders)
}
