//go:build !disklessons

// Package lessons embeds the content in this directory. Package load reads it.
package lessons

import "embed"

// Content has the built-in course, without the solutions of its programs, the guides in docs, and
// the files that a new course starts with.
//
//go:embed course.yaml */lesson.yaml */exercise.yaml */*.md starter schemas
var Content embed.FS
