// Package lessons embeds the content in this directory. Package load reads it.
package lessons

import "embed"

// Content has the built-in course, without the solutions of its programs, and the files that a new
// course starts with.
//
//go:embed course.yaml */lesson.yaml */exercise.yaml */*.md starter schemas README.md EXERCISES.md
var Content embed.FS
