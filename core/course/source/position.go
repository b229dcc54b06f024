// Package source has what the files of lessons and exercises have in common: errors that point to a
// line of YAML, setups, and Markdown that is structured by its headings.
package source

import (
	"errors"
	"fmt"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/core/scenario"
)

// Position locates a value in a YAML file for error messages. For a block scalar, Line is the first
// line of its content and Indent is the content's indentation in spaces.
type Position struct{ Line, Indent int }

// fieldError attaches a YAML path to an error without changing its message.
type fieldError struct {
	field string // relative to the value being validated, such as "practice.options[1].key"
	error
}

func (e *fieldError) Unwrap() error { return e.error }

// InField prepends field to the YAML path attached to err. It returns nil if err is nil.
func InField(field string, err error) error {
	if err == nil {
		return nil
	}
	return &fieldError{fieldPath(field, err), err}
}

// FieldErrorf returns an error that names field and is attached to it.
func FieldErrorf(field, format string, args ...any) error {
	return InField(field, fmt.Errorf("%s: %w", field, fmt.Errorf(format, args...)))
}

// fieldPath returns parent followed by the path attached to err, if any.
func fieldPath(parent string, err error) string {
	if nested, ok := errors.AsType[*fieldError](err); ok {
		return strings.TrimPrefix(parent+"."+nested.field, ".")
	}
	return parent
}

// relocatedError replaces the position at the start of the error that it wraps.
type relocatedError struct {
	from, to string
	err      error
}

func (e *relocatedError) Error() string { return e.Text("en") }
func (e *relocatedError) Unwrap() error { return e.err }

func (e *relocatedError) Text(language string) string {
	return e.to + strings.TrimPrefix(locale.Describe(e.err, language), e.from)
}

// Relocate wraps an error that starts with the position from, so that it starts with another.
func Relocate(err error, from, to string) error { return &relocatedError{from, to, err} }

// Positions locates the fields of a YAML file by path, such as "runs[0].seed".
type Positions map[string]Position

// ErrorAt prefixes err with the file and line of a field. If the field has no known position, it
// uses the nearest enclosing field, or else only the file name.
func (p Positions) ErrorAt(file, field string, err error) error {
	field = fieldPath(field, err)
	for {
		if position, ok := p[field]; ok {
			return fmt.Errorf("%s:%d: %w", file, position.Line, err)
		}
		if field == "" {
			return fmt.Errorf("%s: %w", file, err)
		}
		field = field[:max(0, strings.LastIndexAny(field, ".["))]
	}
}

// CheckScript parses a script, padded so that errors report lines and columns of the file.
func (p Positions) CheckScript(file, field, text string) error {
	position := p[field]
	indent := strings.Repeat(" ", position.Indent)
	text = indent + strings.ReplaceAll(text, "\n", "\n"+indent)
	_, err := scenario.Parse(file, strings.Repeat("\n", max(0, position.Line-1))+text)
	return err
}
