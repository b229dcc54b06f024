package trace

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
)

// This file parses and verifies trace files in the JSON and JSON Lines formats.

// Read decodes and verifies a trace in either file format. Errors are prefixed with
// name. If a JSON Lines file ends in an incomplete line, as it may when its writer was killed, Read
// drops that line and sets Trace.Truncated.
func Read(name string, data []byte) (*Trace, error) {
	t, err := read(data)
	if err != nil {
		return nil, locale.At(name, err)
	}
	return t, nil
}

var errNotTrace = locale.NewMessage("file.notTrace")

// damaged returns the error for an invalid trace. The line is 0 if it is unknown. The cause follows in English, for
// a maintainer, unless it is the JSON parser's, which says no more than the line does.
func damaged(line int, cause error) error {
	err := locale.NewMessage("file.damagedTrace")
	if line > 0 {
		err = locale.NewMessage("file.damagedTraceLine", "line", line)
	}
	if _, isSyntax := errors.AsType[*json.SyntaxError](cause); isSyntax || errors.Is(cause, io.ErrUnexpectedEOF) {
		return err
	}
	return locale.NewMessage("file.withDetail", "error", err, "detail", cause)
}

// IsJSON reports whether text begins as a trace file does, which no script can.
func IsJSON(text string) bool {
	return strings.HasPrefix(strings.TrimLeft(text, " \t\r\n"), "{")
}

func read(data []byte) (*Trace, error) {
	in, end, err := readFirstObject(data)
	if err != nil {
		return nil, err
	}
	if err := validateHeader(in); err != nil {
		return nil, err
	}
	t := &Trace{
		Version: in.Version,
		Setup:   in.Setup,
		Seed:    in.Seed,
		Script:  strings.TrimPrefix(in.Script, "\ufeff"), // the first release kept a script's byte order mark
		Initial: NewDocument(),
	}
	if err := t.readInitial(in); err != nil {
		return nil, damaged(0, fmt.Errorf("initial: %w", err))
	}

	switch rest, line := data[end:], lineAt(data, end); {
	case in.Events == nil:
		in.Hash = nil // a JSON Lines file has no overall hash
		err = t.readLines(rest, line)
	case isBlank(rest):
		err = t.readEvents(in)
	default:
		err = damaged(line, errors.New("unexpected data after the trace"))
	}
	if err != nil {
		return nil, err
	}
	return t, t.verifyFile(in.Hash)
}

// readFirstObject decodes the whole trace or, for JSON Lines, its header. It also returns the
// offset at which that object ends.
func readFirstObject(data []byte) (in *inputTrace, end int64, err error) {
	in = &inputTrace{}
	// Go 1.26 counts leading white space in the offset of a type error, and Go 1.27 does not.
	object := bytes.TrimLeft(data, " \t\r\n")
	start := int64(len(data) - len(object))
	decoder := newDecoder(object)
	err = decoder.Decode(in)
	switch {
	case err == nil:
		return in, start + decoder.InputOffset(), nil
	case isBlank(data):
		return nil, 0, locale.NewMessage("file.emptyTrace")
	case object[0] != '{':
		return nil, 0, errNotTrace
	case errors.Is(err, io.ErrUnexpectedEOF):
		return nil, 0, locale.NewMessage("file.truncatedTrace")
	}
	return nil, 0, damaged(lineAt(data, start+errorOffset(err)), JSONError(err))
}

// errorOffset returns the offset of the last byte that the decoder read before it failed, or 0 if
// err has no position. That byte may be a newline, which belongs to the line that it ends.
func errorOffset(err error) int64 {
	var read int64
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		read = syntax.Offset
	} else if mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		read = mismatch.Offset
	}
	return max(read-1, 0)
}

func lineAt(data []byte, offset int64) int {
	return 1 + bytes.Count(data[:min(int(offset), len(data))], []byte("\n"))
}

func validateHeader(in *inputTrace) error {
	switch {
	case in.Schema == nil:
		return errNotTrace
	case *in.Schema != schemaVersion:
		return locale.NewMessage("file.traceVersion", "version", *in.Schema, "want", schemaVersion)
	case in.Seed < 0:
		return damaged(0, fmt.Errorf("negative seed %d", in.Seed))
	case in.Setup != nil && in.Setup[0] != '"' && in.Setup[0] != '{' && string(in.Setup) != "null":
		return damaged(0, errors.New("field setup: want a string or an object"))
	}
	return nil
}

func (t *Trace) readInitial(in *inputTrace) error {
	if in.Initial == nil {
		return nil
	}
	var leaves []diffJSON
	if err := unmarshal(in.Initial, &leaves); err != nil {
		return err
	}
	for i, encoded := range leaves {
		leaf, err := encoded.decode()
		if err != nil {
			return fmt.Errorf("leaf %d: %w", i, err)
		}
		if leaf.After == nil {
			return fmt.Errorf("leaf %d: value is missing", i)
		}
		t.Initial.Set(leaf.After, leaf.Path...)
	}
	return nil
}

// readEvents decodes the array of events in a single JSON object.
func (t *Trace) readEvents(in *inputTrace) error {
	var events []json.RawMessage
	if err := json.Unmarshal(in.Events, &events); err != nil || events == nil {
		return damaged(0, errors.New("field events: want an array"))
	}
	for i, data := range events {
		event, err := readEvent(data)
		if err != nil {
			return damaged(0, fmt.Errorf("event %d: %w", i, err))
		}
		t.Events = append(t.Events, event)
	}
	return nil
}

// readLines decodes one event per line. The data starts on line firstLine of the file.
func (t *Trace) readLines(data []byte, firstLine int) error {
	lines := bytes.Split(data, []byte("\n"))
	for i, line := range lines {
		if isBlank(line) {
			continue
		}
		if i == len(lines)-1 && !json.Valid(line) {
			t.Truncated = true
			break
		}
		event, err := readEvent(line)
		if err != nil {
			return damaged(firstLine+i, err)
		}
		t.Events = append(t.Events, event)
	}
	return nil
}

func readEvent(data []byte) (*Event, error) {
	var encoded eventJSON
	if err := unmarshal(data, &encoded); err != nil {
		return nil, err
	}
	return encoded.decode()
}

func (e *eventJSON) decode() (*Event, error) {
	switch {
	case e.ID == "":
		return nil, errors.New("field id is missing")
	case e.TimeMS == nil:
		return nil, errors.New("field timeMs is missing")
	case e.Thread == "":
		return nil, errors.New("field thread is missing")
	case e.Hash == "":
		return nil, errors.New("field hash is missing")
	case e.Name == "":
		return nil, errors.New("field name is missing")
	}
	data, err := events.Decode(e.Name, state.Record(e.Args))
	if err != nil {
		return nil, err
	}
	hash, err := parseHash(e.Hash)
	if err != nil {
		return nil, err
	}
	event := &Event{
		Index:      e.Index,
		ID:         e.ID,
		TimeMS:     *e.TimeMS,
		Thread:     e.Thread,
		Data:       data,
		Entity:     e.Entity,
		Causes:     e.Causes,
		Reads:      e.Reads,
		IDs:        env.IDs(e.IDs),
		Violations: e.Violations,
		Idle:       e.Idle,
		Retrying:   e.Retrying,
		Hash:       hash,
	}
	for i, encoded := range e.Diff {
		diff, err := encoded.decode()
		if err != nil {
			return nil, fmt.Errorf("diff %d: %w", i, err)
		}
		event.Diff = append(event.Diff, diff)
	}
	return event, nil
}

func (d diffJSON) decode() (Diff, error) {
	if len(d.Path) == 0 {
		return Diff{}, errors.New("path is missing")
	}
	before, err := decodeValue(d.Before)
	if err != nil {
		return Diff{}, err
	}
	after, err := decodeValue(d.After)
	return Diff{Path: d.Path, Before: before, After: after}, err
}

// verifyFile is like Verify, and also checks the overall hash if the file has one.
func (t *Trace) verifyFile(recordedHash *string) error {
	if err := t.Verify(); err != nil {
		return damaged(0, err)
	}
	if recordedHash != nil && !strings.EqualFold(*recordedHash, t.Hash().String()) {
		return damaged(0, fmt.Errorf("hash mismatch: recorded %s, computed %s", *recordedHash, t.Hash()))
	}
	return nil
}
