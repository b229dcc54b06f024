package api

import (
	"maps"

	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
)

// This file implements the API methods that present an exercise ("exercise") and write the file
// that a student hands in ("submit"). The module does not embed the course, so each request carries
// definitions, which the site's build has validated.

// exerciseRequest asks for the exercise.Screen of a part. It does not change the current run.
type exerciseRequest struct {
	Exercise exercise.Exercise `json:"exercise"`
	Student  string            `json:"student"`
	Class    string            `json:"class"`
	Part     string            `json:"part"`
	Work     exercise.PartWork `json:"work"`
	Language string            `json:"language"`
}

type submitRequest struct {
	Student    string `json:"student"`
	Class      string `json:"class"`
	Assignment string `json:"assignment"`
	Work       []struct {
		Exercise exercise.Exercise            `json:"exercise"`
		Parts    map[string]exercise.PartWork `json:"parts"`
	} `json:"work"`
}

type submitResponse struct {
	File string `json:"file"`
}

func (a *API) exercise(request exerciseRequest) (any, error) {
	catalog, err := locale.Load(request.Language)
	if err != nil {
		return nil, err
	}
	variant := request.Exercise.Variant(request.Class, request.Student)
	return variant.Present(request.Part, request.Work, request.Language, catalog)
}

func (a *API) submit(request submitRequest) (any, error) {
	submission := exercise.NewSubmission(request.Student, request.Class, request.Assignment)
	for _, entry := range request.Work {
		work := entry.Exercise.Variant(request.Class, request.Student).EmptyWork()
		maps.Copy(work.Parts, entry.Parts)
		submission.Work[entry.Exercise.ID] = work
	}
	// The student should be the first to learn that the grader would reject the file.
	file := submission.JSON()
	if _, err := exercise.ParseSubmission(file); err != nil {
		return nil, err
	}
	return submitResponse{string(file)}, nil
}
