package lessons

import (
	"cmp"
	"fmt"
	"io/fs"

	"controllerscope/core/course/exercise"
	"controllerscope/core/course/lesson"
	"controllerscope/lessons/prose"
)

// This file loads exercises. EXERCISES.md in this directory describes their format.

// LoadExercise loads and validates the exercise in a folder named id. It returns nil if the folder
// has no exercise.yaml.
func LoadExercise(folder fs.FS, id string) (*exercise.Exercise, error) {
	if !exists(folder, "exercise.yaml") {
		return nil, nil
	}
	read := func(name string) ([]byte, error) {
		data, err := readTextFile(folder, name)
		if err != nil {
			return nil, fmt.Errorf("%s/%w", id, err)
		}
		return data, nil
	}
	data, err := read("exercise.yaml")
	if err != nil {
		return nil, err
	}
	e := &exercise.Exercise{ID: id, Texts: map[string]*exercise.Text{}, Images: map[string][]byte{}}
	if e.Positions, err = decodeYAML(id+"/exercise.yaml", data, e); err != nil {
		return nil, err
	}
	for _, language := range lesson.Languages() {
		name := "exercise." + language + ".md"
		if !exists(folder, name) {
			continue
		}
		data, err := read(name)
		if err := cmp.Or(err, prose.Check(id+"/"+name, string(data))); err != nil {
			return nil, err
		}
		if err := prose.ReadImages(id+"/"+name, string(data), folder, e.Images); err != nil {
			return nil, err
		}
		if e.Texts[language], err = exercise.ParseText(id+"/"+name, string(data)); err != nil {
			return nil, err
		}
	}
	if err := e.Validate(); err != nil {
		return nil, err
	}
	return e, nil
}
