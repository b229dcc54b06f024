// This file parses the JSON files that hold ZooKeeper conformance cases.

package zktest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
)

// Error describes a problem found while parsing a case file.
type Error struct {
	File    string
	Case    string // "" outside a case
	Step    int    // 1-based; 0 outside a step
	Problem string
	Allowed string // the valid alternatives, if any
}

func (e *Error) Error() string {
	at := e.File
	if e.Case != "" {
		at += fmt.Sprintf(": case %q", e.Case)
	}
	if e.Step != 0 {
		at += fmt.Sprintf(", step %d", e.Step)
	}
	if e.Allowed != "" {
		return at + ": " + e.Problem + "; allowed: " + e.Allowed
	}
	return at + ": " + e.Problem
}

// reader parses a case file and tracks the current location for error messages.
type reader struct {
	file, caseName string
	step           int
}

func (r *reader) errorf(allowed, format string, args ...any) error {
	return &Error{r.file, r.caseName, r.step, fmt.Sprintf(format, args...), allowed}
}

// Read parses and validates a case file. A problem inside one case is stored in that case's Err,
// so the other cases can still run; only a problem with the file as a whole is returned. Both
// kinds are of type *Error and use file as the location.
func Read(file string, data []byte) (*File, error) {
	r := &reader{file: file}
	if err := r.checkSyntax(data); err != nil {
		return nil, err
	}
	top, err := r.object(data, "the file", "format about cases")
	if err != nil {
		return nil, err
	}
	f := &File{}
	if err := r.value(top, "format", &f.Format); err != nil {
		return nil, err
	}
	if f.Format != Format {
		return nil, r.errorf(Format, "unsupported format %q", f.Format)
	}
	if err := r.value(top, "about", &f.About); err != nil {
		return nil, err
	}
	var cases []json.RawMessage
	if err := r.value(top, "cases", &cases); err != nil {
		return nil, err
	}
	if len(cases) == 0 {
		return nil, r.errorf("", `"cases" must list at least one case`)
	}
	names := map[string]bool{}
	for i, raw := range cases {
		c, err := r.readCase(i, raw)
		if err == nil && names[c.Name] {
			err = r.errorf("", "duplicate case name")
		}
		c.Name, c.Err = r.caseName, err
		names[c.Name] = true
		f.Cases = append(f.Cases, c)
		*r = reader{file: file}
	}
	return f, nil
}

// checkSyntax checks that data is exactly one JSON value.
func (r *reader) checkSyntax(data []byte) error {
	d := json.NewDecoder(bytes.NewReader(data))
	var raw json.RawMessage
	err := d.Decode(&raw)
	var bad *json.SyntaxError
	switch {
	case err == io.EOF:
		return r.errorf("", "empty file (want a JSON object)")
	case errors.As(err, &bad):
		return r.errorf("", "line %d: invalid JSON: %v", 1+bytes.Count(data[:bad.Offset], []byte("\n")), bad)
	case err != nil:
		return r.errorf("", "unexpected end of JSON input")
	}
	if rest := bytes.TrimSpace(data[d.InputOffset():]); len(rest) > 0 {
		return r.errorf("", "line %d: unexpected text after the JSON object",
			1+bytes.Count(data[:d.InputOffset()], []byte("\n")))
	}
	return nil
}

// object decodes a JSON object and rejects keys that are not in the space-separated list allowed.
func (r *reader) object(raw []byte, subject, allowed string) (map[string]json.RawMessage, error) {
	var m map[string]json.RawMessage
	if json.Unmarshal(raw, &m) != nil || m == nil {
		return nil, r.errorf("", "%s must be a JSON object, but is %s", subject, abbreviate(raw))
	}
	for _, key := range slices.Sorted(maps.Keys(m)) {
		if !hasWord(allowed, key) {
			return nil, r.errorf(formatWords(allowed), "%s has no field %q", subject, key)
		}
	}
	return m, nil
}

// value decodes m[key] into v, if the key is present.
func (r *reader) value(m map[string]json.RawMessage, key string, v any) error {
	raw, found := m[key]
	if !found {
		return nil
	}
	err := json.Unmarshal(raw, v)
	var wrong *json.UnmarshalTypeError
	switch {
	case errors.As(err, &wrong):
		return r.errorf("", "field %q is %s (want %s)", key, abbreviate(raw), describeType(wrong.Type.String()))
	case err != nil:
		return r.errorf("", "field %q: %v", key, err)
	}
	return nil
}

// describeType describes the JSON value that corresponds to the Go type t.
func describeType(t string) string {
	switch strings.TrimLeft(t, "*") {
	case "string", "zktest.Data":
		return "a string"
	case "int", "int32", "int64", "float64":
		return "a number"
	case "bool":
		return "true or false"
	}
	if strings.HasPrefix(t, "[]") {
		return "a list"
	}
	return "an object"
}

func (r *reader) readCase(i int, raw []byte) (Case, error) {
	r.caseName = fmt.Sprintf("number %d", i+1)
	var named struct{ Name string }
	if json.Unmarshal(raw, &named) == nil && named.Name != "" {
		r.caseName = named.Name
	}
	var c Case
	m, err := r.object(raw, "a case", "name about tags steps")
	if err != nil {
		return c, err
	}
	var steps []json.RawMessage
	for _, f := range []struct {
		key string
		v   any
	}{{"name", &c.Name}, {"about", &c.About}, {"tags", &c.Tags}, {"steps", &steps}} {
		if err := r.value(m, f.key, f.v); err != nil {
			return c, err
		}
	}
	if c.Name == "" {
		return c, r.errorf("", `the case has no "name"`)
	}
	if len(steps) == 0 {
		return c, r.errorf("", `the case has no "steps"`)
	}
	known := scope{sessions: map[string]bool{}, watches: map[[2]string]bool{}, handles: map[[2]string]bool{}}
	for i, raw := range steps {
		r.step = i + 1
		s, err := r.readStep(raw)
		if err != nil {
			return c, err
		}
		if err := r.checkStep(&s, known); err != nil {
			return c, err
		}
		c.Steps = append(c.Steps, s)
	}
	r.step = 0
	return c, nil
}

func (r *reader) readStep(raw []byte) (Step, error) {
	var s Step
	m, err := r.object(raw, "a step", "session op args async expect")
	if err != nil {
		return s, err
	}
	for key, v := range map[string]*string{"session": &s.Session, "op": &s.Op, "async": &s.Async} {
		if err := r.value(m, key, v); err != nil {
			return s, err
		}
	}
	spec, known := opSpecs[s.Op]
	if !known {
		return s, r.errorf(strings.Join(slices.Sorted(maps.Keys(opSpecs)), ", "), "unsupported op %.40q", s.Op)
	}
	if raw, found := m["args"]; found {
		if err := r.readArgs(raw, &s, spec); err != nil {
			return s, err
		}
	}
	if raw, found := m["expect"]; found {
		subject := "expect of " + s.Op
		if _, err := r.object(raw, subject, spec.fields); err != nil {
			return s, err
		}
		if err := json.Unmarshal(raw, &s.Expect); err != nil {
			return s, r.errorf("", "%s: %v", subject, err)
		}
	}
	return s, nil
}

func (r *reader) readArgs(raw []byte, s *Step, spec opSpec) error {
	m, err := r.object(raw, "args of "+s.Op, spec.args)
	if err != nil {
		return err
	}
	a := &s.Args
	var subs []json.RawMessage
	for _, f := range []struct {
		key string
		v   any
	}{{"path", &a.Path}, {"data", &a.Data}, {"version", &a.Version}, {"flags", &a.Flags}, {"acl", &a.ACL},
		{"no_acl", &a.NoACL}, {"ttl_ms", &a.TTLMS}, {"watch", &a.Watch}, {"scheme", &a.Scheme}, {"auth", &a.Auth},
		{"count", &a.Count}, {"timeout_ms", &a.TimeoutMS}, {"no_barrier", &a.NoBarrier}, {"handle", &a.Handle},
		{"ops", &subs}} {
		if err := r.value(m, f.key, f.v); err != nil {
			return err
		}
	}
	for i, raw := range subs {
		o, err := r.readSubOp(i, raw)
		if err != nil {
			return err
		}
		a.Ops = append(a.Ops, o)
	}
	return nil
}

func (r *reader) readSubOp(i int, raw []byte) (SubOp, error) {
	var o SubOp
	subject := fmt.Sprintf("operation %d of the multi", i+1)
	m, err := r.object(raw, subject, "op path data flags version acl no_acl")
	if err != nil {
		return o, err
	}
	if err := r.value(m, "op", &o.Op); err != nil {
		return o, err
	}
	allowed, known := subOpFields[o.Op]
	if !known {
		return o, r.errorf(strings.Join(slices.Sorted(maps.Keys(subOpFields)), ", "),
			"%s: unsupported op %q", subject, o.Op)
	}
	if _, err := r.object(raw, subject+" ("+o.Op+")", allowed); err != nil {
		return o, err
	}
	for _, f := range []struct {
		key string
		v   any
	}{{"path", &o.Path}, {"data", &o.Data}, {"flags", &o.Flags}, {"version", &o.Version}, {"acl", &o.ACL},
		{"no_acl", &o.NoACL}} {
		if err := r.value(m, f.key, f.v); err != nil {
			return o, err
		}
	}
	return o, nil
}

func hasWord(list, word string) bool { return slices.Contains(strings.Fields(list), word) }

func formatWords(list string) string {
	if list == "" {
		return "none"
	}
	return strings.Join(strings.Fields(list), ", ")
}

// abbreviate shortens JSON for use in an error message.
func abbreviate(raw []byte) string {
	const limit = 40
	text := strings.Join(strings.Fields(string(raw)), " ")
	if runes := []rune(text); len(runes) > limit {
		return string(runes[:limit]) + "…"
	}
	return text
}
