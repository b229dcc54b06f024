package exercise

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"controllerscope/core/trace"
)

// This file encodes and parses the file that a student hands in.

// Submission is one student's work on a whole assignment.
type Submission struct {
	Format     int             `json:"format"`
	Student    string          `json:"student"`
	Class      string          `json:"class"`
	Assignment string          `json:"assignment"`
	Work       map[string]Work `json:"work"` // by exercise ID
}

// Work is a student's work on one exercise.
type Work struct {
	Version int                 `json:"version"` // of the exercise
	Variant string              `json:"variant"`
	Parts   map[string]PartWork `json:"parts"`
}

// PartWork is a student's work on one part.
type PartWork struct {
	Commands []string          `json:"commands,omitempty"`
	Answers  map[string]string `json:"answers,omitempty"` // by question ID or move
}

// MaxSubmissionBytes is the size limit of a submission file.
const MaxSubmissionBytes = 1 << 20

const (
	submissionFormat = 3
	maxNameLength    = 80 // in runes
)

// ErrOldFormat is the error for a submission from an earlier release. Its commands and answers may
// have meant something else there, so grading it could give a wrong score.
var ErrOldFormat = errors.New("this file is from an older release of Controllerscope")

// NewSubmission returns a submission without any work.
func NewSubmission(student, class, assignment string) *Submission {
	return &Submission{submissionFormat, student, class, assignment, map[string]Work{}}
}

// EmptyWork returns the work of a student who has not started.
func (v *Variant) EmptyWork() Work {
	return Work{v.exercise.Version, FormatSeed(v.seed), map[string]PartWork{}}
}

// JSON encodes the submission as the contents of a file.
func (s *Submission) JSON() []byte {
	var file bytes.Buffer
	encoder := json.NewEncoder(&file)
	encoder.SetEscapeHTML(false) // keeps redirections readable
	encoder.SetIndent("", "  ")
	_ = encoder.Encode(s) // strings and integers cannot fail
	return file.Bytes()
}

// ParseSubmission decodes and validates a submission file.
func ParseSubmission(data []byte) (*Submission, error) {
	if len(data) > MaxSubmissionBytes {
		return nil, fmt.Errorf("submission is larger than %d bytes", MaxSubmissionBytes)
	}
	data = bytes.TrimSpace(bytes.TrimPrefix(data, []byte("\ufeff")))
	var header struct {
		Format int
		Who    string // only in the first format
	}
	switch err := json.Unmarshal(data, &header); {
	case header.Format > 0 && header.Format < submissionFormat,
		header.Who != "", bytes.HasPrefix(data, []byte("KCL1.")):
		return nil, ErrOldFormat
	case err != nil:
		return nil, fmt.Errorf("not a submission file: %w", trace.JSONError(err))
	case header.Format > submissionFormat:
		return nil, errors.New("this file is from a newer release of Controllerscope; grade it with that release")
	case header.Format != submissionFormat:
		return nil, errors.New("not a submission file")
	}
	var s Submission
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&s); err != nil {
		return nil, fmt.Errorf("invalid submission: %w", trace.JSONError(err))
	}
	if err := s.validate(); err != nil {
		return nil, err
	}
	return &s, nil
}

func (s *Submission) validate() error {
	if strings.TrimSpace(s.Student) == "" {
		return errors.New("missing student name or ID")
	}
	for _, name := range []string{s.Student, s.Class, s.Assignment} {
		if utf8.RuneCountInString(name) > maxNameLength || strings.ContainsFunc(name, unicode.IsControl) {
			return fmt.Errorf("%.20q is longer than %d characters or contains control characters", name, maxNameLength)
		}
	}
	return nil
}
