// Package load reads and validates lessons, exercises and courses, built in or from disk.
//
// A lesson is a folder NN-name containing lesson.yaml and one Markdown file per language.
// lessons/docs/writing-lessons.md is the author's guide.
package load

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"controllerscope/core/course/lesson"
	"controllerscope/core/input"
	"controllerscope/lessons"
	"controllerscope/lessons/load/prose"
)

// LessonIDs returns the IDs of the embedded lessons in course order.
func LessonIDs() []string { return foldersWith("lesson.yaml", lessons.Content) }

// BuiltInLesson loads and validates the embedded lesson with the given ID.
func BuiltInLesson(name string) (*lesson.Lesson, error) {
	return Lesson(lessons.Content, name, lesson.Languages())
}

// LessonFolder loads and validates the lesson in a folder on disk, in the languages that it has.
func LessonFolder(folder string) (*lesson.Lesson, error) {
	// The folder's name is the lesson's ID, and its parent holds the prerequisites. "." and ".." show neither.
	if folder = filepath.Clean(folder); folder == "." || filepath.Base(folder) == ".." {
		dir, err := os.Getwd()
		if err == nil {
			dir, err = filepath.EvalSymlinks(dir) // filepath.Abs would apply ".." to a symlink in $PWD
		}
		if err != nil {
			return nil, fmt.Errorf("open lesson %q: %w", folder, err)
		}
		folder = filepath.Join(dir, folder)
	}
	fsys, name := os.DirFS(filepath.Dir(folder)), filepath.Base(folder)
	languages := slices.DeleteFunc(lesson.Languages(), func(lang string) bool {
		return !exists(fsys, name+"/"+lang+".md")
	})
	if len(languages) == 0 {
		languages = lesson.Languages()
	}
	return Lesson(fsys, name, languages)
}

// Lesson loads and validates the lesson in a top-level folder of fsys.
func Lesson(fsys fs.FS, name string, languages []string) (*lesson.Lesson, error) {
	file := name + "/lesson.yaml"
	if !exists(fsys, file) {
		return nil, fmt.Errorf("open lesson %q: %s: %w", name, file, fs.ErrNotExist)
	}
	data, err := readTextFile(fsys, file)
	if err != nil {
		return nil, err
	}
	l := &lesson.Lesson{ID: name, YAML: string(data), Texts: map[string]*lesson.Text{}, Images: map[string][]byte{}}
	l.Positions, err = decodeYAML(file, data, l)
	problems := []error{err}
	for _, lang := range languages {
		l.Texts[lang], err = loadText(fsys, name+"/"+lang+".md", l.Images)
		problems = append(problems, err)
	}
	if l.Positions != nil {
		problems = append(problems, l.Validate(), checkPrerequisites(l, fsys))
	}
	if err := errors.Join(problems...); err != nil {
		return nil, err
	}
	return l, nil
}

// loadText also adds the images that the text includes to images.
func loadText(fsys fs.FS, file string, images map[string][]byte) (*lesson.Text, error) {
	data, err := readTextFile(fsys, file)
	if err != nil {
		return nil, err
	}
	if err := prose.Check(file, string(data)); err != nil {
		return nil, err
	}
	folder, _ := fs.Sub(fsys, path.Dir(file)) // the path is valid, since the file was read
	if err := prose.ReadImages(file, string(data), folder, images); err != nil {
		return nil, err
	}
	return lesson.ParseText(file, string(data))
}

// checkPrerequisites checks that each prerequisite is embedded or in a sibling folder.
func checkPrerequisites(l *lesson.Lesson, fsys fs.FS) error {
	all := foldersWith("lesson.yaml", fsys, lessons.Content)
	for i, need := range l.Prerequisites {
		if !slices.Contains(all, need) {
			return l.ErrorAt(fmt.Sprintf("prerequisites[%d]", i),
				fmt.Errorf("unknown lesson %q; want one of %s", need, strings.Join(all, ", ")))
		}
	}
	return nil
}

// readTextFile reads a file that an author wrote.
func readTextFile(fsys fs.FS, name string) ([]byte, error) {
	switch info, err := fs.Stat(fsys, name); {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("%s is missing", name)
	case err == nil && !info.Mode().IsRegular():
		return nil, fmt.Errorf("%s must be a regular file", name)
	}
	file, err := fsys.Open(name)
	if cause, ok := errors.AsType[*fs.PathError](err); ok {
		err = cause.Err
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	defer file.Close()
	text, err := input.CourseFile.Read(file)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if !utf8.Valid(text) {
		return nil, fmt.Errorf("%s is not valid UTF-8; save it with that encoding", name)
	}
	return text, nil
}
