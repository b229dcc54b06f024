package exercise_test

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
	"controllerscope/lessons/load"
)

// This file loads the sample exercise. In Ada's variant, orders-0 has the replicas 2, 3 and 1.

const sampleFolder = "../../../lessons/load/testdata/every-kind"

// loadEdited loads the sample after replacing the first occurrence of old in each file.
func loadEdited(t *testing.T, old, replacement string) (*exercise.Exercise, error) {
	folder := fstest.MapFS{}
	for _, name := range []string{"exercise.yaml", "exercise.en.md"} {
		data, err := os.ReadFile(filepath.Join(sampleFolder, name))
		require.NoError(t, err)
		folder[name] = &fstest.MapFile{Data: bytes.Replace(data, []byte(old), []byte(replacement), 1)}
	}
	return load.Exercise(folder, "every-kind")
}

// sample returns the sample exercise, reduced to one part.
func sample(t *testing.T, part string) *exercise.Exercise {
	e, err := loadEdited(t, "", "")
	require.NoError(t, err)
	e.Parts = slices.DeleteFunc(e.Parts, func(p exercise.Part) bool { return p.ID != part })
	return e
}

func english(t *testing.T) *locale.Catalog {
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	return catalog
}

// grade grades Ada's work on one part.
func grade(t *testing.T, part string, done exercise.PartWork) (exercise.PartReport, exercise.PartFeedback) {
	e := sample(t, part)
	variant := e.Variant("", "Ada")
	done.Hash = e.Hash(e.Parts[0])
	work := variant.EmptyWork()
	work.Parts[part] = []exercise.PartWork{done}
	report, err := variant.Grade(work, 1)
	require.NoError(t, err)
	return report.Parts[0], variant.Feedback(report.Parts, "en", english(t))[0]
}
