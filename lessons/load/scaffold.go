package load

// This file creates a new course for an instructor to edit.

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"controllerscope/lessons"
)

// CreateCourse writes a working course in one language to dir, which must be empty or not exist.
func CreateCourse(dir, lang string) error {
	if entries, _ := os.ReadDir(dir); len(entries) > 0 { // Writing reports any other obstacle.
		return fmt.Errorf("%s is not empty; choose a new directory", dir)
	}
	contents, err := starterFiles(lang)
	if err != nil {
		return err
	}
	for name, text := range contents {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// starterFiles returns the contents of a new course by path.
func starterFiles(lang string) (map[string]string, error) {
	sources := map[string]string{CourseFile: "starter/course." + lang + ".yaml"}
	for _, name := range []string{"lesson.yaml", lang + ".md", "exercise.yaml", "exercise." + lang + ".md"} {
		sources["20-failover/"+name] = "starter/20-failover/" + name
	}
	for _, name := range []string{"schemas/course.json", "schemas/lesson.json", "schemas/exercise.json"} {
		sources[name] = name
	}
	contents := map[string]string{}
	for name, source := range sources {
		data, err := fs.ReadFile(lessons.Content, source)
		if err != nil {
			return nil, err
		}
		contents[name] = string(data)
	}
	return contents, nil
}
