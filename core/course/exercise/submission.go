package exercise

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"controllerscope/core/input"
	"controllerscope/core/locale"
)

// This file encodes and parses the file that a student hands in.

// Submission is one student's work on a whole assignment.
type Submission struct {
	Format  int    `json:"format"`
	Student string `json:"student"`
	// OriginalName is set if the student corrected their name after starting.
	OriginalName string `json:"originalName,omitempty"`
	Class        string `json:"class"`
	Assignment   string `json:"assignment"`
	// Attempts is the limit that the student's page had. The grader applies the instructor's.
	Attempts int             `json:"attempts"`
	Work     map[string]Work `json:"work" ts:"Record<string, Work> | null"` // by exercise ID
}

// VariantName returns the name that selects the student's variants.
func (s *Submission) VariantName() string { return cmp.Or(s.OriginalName, s.Student) }

// Work is a student's work on one exercise.
type Work struct {
	Variant string `json:"variant"`
	// Parts has the attempts, oldest first, by part ID. It lists the parts that the student has not
	// started too, so that the grader can tell which were added later.
	Parts map[string][]PartWork `json:"parts" ts:"Record<string, SparsePartWork[] | null> | null"`
}

// PartWork is one attempt at a part.
type PartWork struct {
	// Hash and Engine are the part's [Exercise.Hash] and the simulator's version at the time. Release
	// is the version of Controllerscope that served the page, if it is known.
	Hash    string `json:"hash,omitempty"`
	Engine  string `json:"engine,omitempty"`
	Release string `json:"release,omitempty"`
	// Draw selects the attempt's variant. It is 0 at first, and then comes from [Variant.NextDraw].
	Draw int `json:"draw,omitempty"`
	// Checked is set once the answers have been revealed. An attempt counts either way.
	Checked bool `json:"checked,omitempty"`

	Commands []string          `json:"commands,omitempty"`
	Answers  map[string]string `json:"answers,omitempty"` // by question ID or move
	Code     string            `json:"code,omitempty"`

	// Kept has the best solution so far, so that later commands and edits cost nothing. It has several
	// until the page can compare them, as when it has just loaded a file.
	Kept []Solution `json:"kept,omitempty"`
	// Shown is the score that the student saw, which the page needs once it can no longer replay the
	// attempt. The grader never awards it.
	Shown *ShownScore `json:"shown,omitempty"`
}

// ShownScore has the points for an attempt's best solution and for its checked answers, out of Max.
type ShownScore struct {
	Solution int `json:"solution"`
	Answers  int `json:"answers"`
	Max      int `json:"max"`
}

// Started reports whether the student has entered anything.
func (w PartWork) Started() bool {
	return len(w.Commands) > 0 || len(w.Answers) > 0 || w.Code != "" || len(w.Kept) > 0
}

const (
	// Raising submissionFormat needs a migration: see "Format versions" in site/README.md.
	submissionFormat = 5
	maxNameLength    = 80 // in runes
	// These bound the grader's work on a part, including attempts at earlier versions.
	maxSavedAttempts = 3 * MaxAttempts
	maxKeptSolutions = 20 // in one attempt
)

// ErrNotSubmission is the error for a file that is not JSON, or has no format number.
var ErrNotSubmission = locale.NewMessage("file.notSubmission")

// ErrOtherFormat is the error for a submission whose format this release does not know. Its commands and
// answers may mean something else, so grading it could give a wrong score.
var ErrOtherFormat = locale.NewMessage("file.submissionFormat")

// brokenJSONError is an ErrNotSubmission for a file that may once have been one.
type brokenJSONError struct{ *locale.Message }

func (brokenJSONError) Unwrap() error { return ErrNotSubmission }

// NewSubmission returns a submission without any work.
func NewSubmission(student, class, assignment string) *Submission {
	return &Submission{
		Format: submissionFormat, Student: student, Class: class, Assignment: assignment,
		Attempts: DefaultAttempts, Work: map[string]Work{},
	}
}

// EmptyWork returns the work of a student who has not started.
func (v *Variant) EmptyWork() Work {
	work := Work{FormatSeed(v.seed), map[string][]PartWork{}}
	for _, part := range v.exercise.Parts {
		work.Parts[part.ID] = []PartWork{}
	}
	return work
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
	if int64(len(data)) > input.Submission.MaxBytes {
		return nil, &input.TooLargeError{Kind: input.Submission}
	}
	data = bytes.TrimRightFunc(data, unicode.IsSpace)
	object := bytes.TrimSpace(data)
	var header struct{ Format int }
	switch syntax, isBroken := errors.AsType[*json.SyntaxError](json.Unmarshal(object, &header)); {
	case header.Format > 0 && header.Format != submissionFormat:
		return nil, ErrOtherFormat
	case isBroken && bytes.HasPrefix(object, []byte("{")):
		read := len(data) - len(object) + max(int(syntax.Offset)-1, 0)
		line := 1 + bytes.Count(data[:min(read, len(data))], []byte("\n"))
		return nil, brokenJSONError{locale.NewMessage("file.brokenSubmission", "line", line)}
	case header.Format <= 0:
		return nil, ErrNotSubmission
	}
	var s Submission
	decoder := json.NewDecoder(bytes.NewReader(object))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&s); err != nil {
		return nil, locale.NewMessage("file.invalidSubmission")
	}
	if err := s.validate(); err != nil {
		return nil, err
	}
	return &s, nil
}

func (s *Submission) validate() error {
	if strings.TrimSpace(s.Student) == "" {
		return locale.NewMessage("file.noStudent")
	}
	for _, name := range []string{s.Student, s.OriginalName, s.Class, s.Assignment} {
		if utf8.RuneCountInString(name) > maxNameLength || strings.ContainsFunc(name, unicode.IsControl) {
			return locale.NewMessage("file.invalidName", "name", quoteStart(name, 20), "limit", maxNameLength)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(s.Work)) {
		for _, attempts := range s.Work[id].Parts {
			if len(attempts) > maxSavedAttempts {
				return locale.NewMessage("file.tooManyAttempts", "id", quoteStart(id, 80), "limit", maxSavedAttempts)
			}
			if slices.ContainsFunc(attempts, func(w PartWork) bool { return len(w.Kept) > maxKeptSolutions }) {
				return locale.NewMessage("file.tooManySolutions", "id", quoteStart(id, 80), "limit", maxKeptSolutions)
			}
		}
	}
	return ValidateAttempts(s.Attempts)
}

// quoteStart quotes up to n characters of a text.
func quoteStart(text string, n int) locale.Quoted { return locale.Quoted(fmt.Sprintf("%.*s", n, text)) }
