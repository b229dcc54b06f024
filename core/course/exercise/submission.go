package exercise

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file encodes, parses and validates the work that a student hands in for an exercise.

// Submission is a student's work on an exercise. It is exchanged as a JSON file or as a single line
// of text. The fields are declared in the order of their JSON names to keep the encoding stable.
type Submission struct {
	Answers       map[string]string `json:"answers,omitempty"` // keyed by "PART.CRITERION"
	EngineVersion string            `json:"core"`              // version of the simulator
	Exercise      string            `json:"exercise"`
	Hashes        map[string]string `json:"hashes,omitempty"` // browser's trace hashes by part; not scored
	Commands      map[string]string `json:"ops,omitempty"`    // script commands by part, one per line
	Schema        int               `json:"schema"`           // version of this format
	Variant       string            `json:"variant"`          // the variant's seed; see FormatSeed
	Version       int               `json:"version"`          // version of the exercise
	Student       string            `json:"who"`              // student's name or ID
}

// MaxSubmissionBytes is the size limit of an encoded submission.
const MaxSubmissionBytes = 64 << 10

const (
	schemaVersion = 1
	linePrefix    = "KCL1."
	maxNameLength = 80 // in runes
)

// Line encodes the submission as one line that can be pasted into a form: "KCL1." followed by the
// JSON in URL-safe base64.
func (s *Submission) Line() string {
	return linePrefix + base64.RawURLEncoding.EncodeToString(s.JSON())
}

// JSON encodes the submission as the contents of a file.
func (s *Submission) JSON() []byte { return encodeJSON(s) }

// encodeJSON is json.Marshal without HTML escaping, which would obscure channel names such as
// "net.0>1". Values that JSON cannot represent become null.
func encodeJSON(v any) []byte {
	var buf bytes.Buffer
	encoder := json.NewEncoder(&buf)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(v); err != nil {
		return []byte("null")
	}
	return bytes.TrimSpace(buf.Bytes())
}

// ParseSubmission decodes and validates the output of [Submission.JSON] or [Submission.Line],
// ignoring a byte order mark and surrounding whitespace.
func ParseSubmission(data []byte) (*Submission, error) {
	if len(data) > MaxSubmissionBytes {
		return nil, fmt.Errorf("submission is larger than %d bytes", MaxSubmissionBytes)
	}
	data = bytes.TrimSpace(bytes.TrimPrefix(data, []byte("\ufeff")))
	if line, ok := bytes.CutPrefix(data, []byte(linePrefix)); ok {
		decoded, err := base64.RawURLEncoding.DecodeString(string(bytes.TrimRight(line, "=")))
		if err != nil {
			return nil, errors.New("submission line is corrupt or truncated; copy the whole line again")
		}
		data = bytes.TrimRightFunc(decoded, unicode.IsSpace)
	}
	var s Submission
	if err := s.decode(data); err != nil {
		return nil, fmt.Errorf("invalid submission: %w", err)
	}
	return &s, s.validate()
}

// decode is stricter than unmarshaling into the struct, which would match field names
// case-insensitively, ignore nulls and merge repeated objects.
func (s *Submission) decode(data []byte) error {
	var fields map[string]json.RawMessage
	err := json.Unmarshal(data, &fields)
	if _, ok := errors.AsType[*json.SyntaxError](err); ok {
		return err
	}
	if err != nil || fields == nil {
		return errors.New("expected a JSON object")
	}
	targets := map[string]any{
		"answers": &s.Answers, "core": &s.EngineVersion, "exercise": &s.Exercise,
		"hashes": &s.Hashes, "ops": &s.Commands, "schema": &s.Schema,
		"variant": &s.Variant, "version": &s.Version, "who": &s.Student,
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		target, ok := targets[name]
		if !ok {
			return fmt.Errorf("unknown field %.40q", name)
		}
		if json.Unmarshal(fields[name], target) != nil || containsNull(fields[name]) {
			return fmt.Errorf("field %q has the wrong type", name)
		}
	}
	return nil
}

// containsNull reports whether value is null or an object with a null member.
func containsNull(value json.RawMessage) bool {
	var members map[string]any
	if json.Unmarshal(value, &members) != nil {
		return false
	}
	return members == nil || slices.Contains(slices.Collect(maps.Values(members)), nil)
}

func (s *Submission) validate() error {
	switch {
	case s.Schema != schemaVersion:
		return fmt.Errorf("unsupported submission schema %d (want %d)", s.Schema, schemaVersion)
	case strings.TrimSpace(s.Student) == "":
		return errors.New("missing student name or ID")
	case utf8.RuneCountInString(s.Student) > maxNameLength || strings.ContainsFunc(s.Student, unicode.IsControl):
		return fmt.Errorf("student name is longer than %d characters or contains control characters", maxNameLength)
	}
	return nil
}
